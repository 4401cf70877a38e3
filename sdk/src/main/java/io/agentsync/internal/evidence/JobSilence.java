package io.agentsync.internal.evidence;

import io.agentsync.internal.judge.JobWait;
import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.registry.JobAgent;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.ProcessEvidence;
import io.agentsync.model.ThreadEvidence;
import io.agentsync.model.report.QuietProgram;
import io.agentsync.model.report.QuietProgram.NextRun;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds out whether nothing is happening in a job whose program is running. */
record JobSilence(Scope job, AgentFacts agents, Instant now) {

  /** A shorter pause is ordinary, and may end before the program has even been sampled. */
  private static final Duration SHORTEST = Duration.ofSeconds(10);

  Optional<QuietProgram> find(Supplier<List<JobWait>> ofJob) {
    List<AgentInfo> running =
        agents.unfinishedIn(job).stream()
            .filter(it -> it.ending() instanceof Ending.Running)
            .map(JobAgent::info)
            .flatMap(Optional::stream)
            .filter(it -> it.status() != AgentStatus.INACTIVE)
            .toList();
    // The outermost program comes first.
    List<AgentInfo> programs =
        running.stream()
            .filter(it -> Programs.standsForProgram(it.agentId()))
            .sorted(Comparator.comparing(it -> !it.agentId().equals(Programs.AGENT)))
            .toList();
    if (programs.isEmpty()) {
      return Optional.empty();
    }
    List<JobWait> waits = ofJob.get();
    // A stage that an earlier run has left open says nothing about this one.
    if (waits.stream().anyMatch(JobWait::hasLiveCaller)) {
      return Optional.empty();
    }
    List<Instant> signs = new ArrayList<>();
    waits.forEach(it -> it.lastChange().ifPresent(signs::add));
    for (AgentInfo agent : running) {
      AgentActivity activity = agents.activity(agent.agentId()).orElse(null);
      if (activity == null || isExcused(agent, activity) || isRecent(activity.lastProgress())) {
        return Optional.empty();
      }
      signs.add(activity.lastProgress());
    }
    Instant since = Collections.max(signs);
    if (isRecent(since)) {
      return Optional.empty();
    }
    AgentInfo program = programs.get(0);
    return Optional.of(
        new QuietProgram(
            new ScopedName(program.agentId(), job),
            program.process(),
            since,
            agents.activity(program.agentId()).flatMap(JobSilence::evidence),
            programs.stream()
                .flatMap(it -> agents.runsBehind(it.agentId()).stream())
                .min(Comparator.comparing(NextRun::since))));
  }

  private boolean isRecent(Instant sign) {
    return sign.plus(SHORTEST).isAfter(now);
  }

  /** Returns whether an agent has said why it makes no progress. */
  private boolean isExcused(AgentInfo agent, AgentActivity activity) {
    return agent.needs().isPresent()
        || agent.waitingAt().isPresent()
        || activity
            .step()
            .flatMap(step -> step.expected().map(step.since()::plus))
            .filter(now::isBefore)
            .isPresent();
  }

  private static Optional<String> evidence(AgentActivity activity) {
    return Stream.concat(
            activity.thread().map(ThreadEvidence::describe).stream(),
            activity.processes().map(ProcessEvidence::describe).stream())
        .reduce((thread, processes) -> thread + "; " + processes);
  }
}
