package io.agentsync.cli.render;

import io.agentsync.cli.text.JsonFields;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.ProcessEvidence;
import io.agentsync.model.ThreadEvidence;
import java.util.Optional;

/** Turns an agent's progress and its evidence into JSON objects. */
public final class ActivityFields {

  private ActivityFields() {}

  public static JsonFields json(AgentActivity activity) {
    return new JsonFields()
        .put("agentId", activity.agentId())
        .time("lastProgress", Optional.of(activity.lastProgress()))
        .put("step", activity.step().map(ActivityFields::step))
        .seconds("longestEarlierStepSeconds", activity.longestEarlierStep())
        .put("thread", activity.thread().map(ActivityFields::thread))
        .put("processes", activity.processes().map(ActivityFields::processes))
        .put("rejectedArrival", activity.rejectedArrival().map(ActivityFields::rejected));
  }

  private static JsonFields step(AgentActivity.Step step) {
    return new JsonFields()
        .put("action", step.action())
        .time("since", Optional.of(step.since()))
        .seconds("expectedSeconds", step.expected());
  }

  private static JsonFields thread(ThreadEvidence thread) {
    return new JsonFields()
        .put("name", thread.name())
        .put("state", thread.state().name())
        .put("call", thread.call())
        .put("caller", thread.caller())
        .put("frames", thread.frames())
        .put("lockOwners", thread.lockOwners())
        .put("pool", thread.pool())
        .put("gcPercent", thread.gcPercent())
        .put("busyThreads", thread.busyThreads())
        .put("description", thread.describe());
  }

  private static JsonFields processes(ProcessEvidence processes) {
    return new JsonFields()
        .put("working", processes.working())
        .seconds("periodSeconds", processes.period())
        .put("cpuPercent", known(processes.cpuPercent()))
        .put("bytesRead", known(processes.bytesRead()))
        .put("bytesWritten", known(processes.bytesWritten()))
        .put("blocked", processes.blocked().stream().map(ActivityFields::blocked).toList())
        .put("detached", processes.detached())
        .put("description", processes.describe());
  }

  /** A figure that the platform does not provide is negative. */
  private static Optional<Long> known(long figure) {
    return figure < 0 ? Optional.empty() : Optional.of(figure);
  }

  private static JsonFields blocked(ProcessEvidence.Blocked process) {
    return new JsonFields()
        .put("program", process.program())
        .put("pid", process.pid())
        .put("on", process.on().name())
        .put("detail", process.detail());
  }

  private static JsonFields rejected(AgentActivity.RejectedArrival arrival) {
    return new JsonFields()
        .put("syncId", arrival.syncId())
        .time("at", Optional.of(arrival.at()))
        .put("reason", arrival.reason());
  }
}
