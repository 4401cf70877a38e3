package io.agentsync.cli.coding.mcp;

import io.agentsync.AgentSynchronizer;
import io.agentsync.admin.StoreAdmin;
import io.agentsync.cli.live.ReceiptReader;
import io.agentsync.cli.render.JobAdvice;
import io.agentsync.cli.render.agent.JobReceipt;
import io.agentsync.model.Delivery;
import io.agentsync.model.report.Cancellation;
import java.util.Optional;

/**
 * The {@code check_in} tool, with which an agent announces its name when its task begins. A model
 * may skip that call, and is then unknown until its first other call. A worker can also name its
 * gather, which records its start (G-6).
 */
record CheckInTool(AgentSynchronizer synchronizer, StoreAdmin admin, ClientAgents agents) {

  private static final String NOT_NEEDED = " Do not start working. Tell your user.";

  ToolAnswer call(ToolCall call) {
    ToolArguments arguments = call.arguments();
    String agent = arguments.name("agent");
    Optional<String> gatherId =
        arguments.nonBlank("deliver_to").map(any -> arguments.name("deliver_to"));
    Optional<Cancellation> canceled = new ReceiptReader(synchronizer).cancellation();
    if (canceled.isPresent()) {
      return ToolAnswer.failure(
          arguments.notes() + JobAdvice.canceled(canceled.get()) + NOT_NEEDED);
    }
    agents.register(agent, call, MeetTool.MAX_WAIT);
    return ToolAnswer.of(
        "%sYou are checked in as %s%s, so the other agents can see that you are at work. %s"
            .formatted(
                arguments.notes(),
                agent,
                admin.scope().job().map(" in job "::concat).orElse(""),
                gatherId
                    .map(id -> start(id, agent))
                    .orElse(
                        "Call meet when your part is finished, or deliver if you work for a lead.")));
  }

  /** Records the start of a worker, and returns its next step. */
  private String start(String gatherId, String worker) {
    StringBuilder notes = new StringBuilder();
    Delivery start =
        admin.gathers().courier(gatherId, worker, note -> notes.append(' ').append(note)).start();
    Optional<JobReceipt> late = new ReceiptReader(synchronizer).lateReceipt(start);
    if (late.isPresent()) {
      return late.get().reason() + NOT_NEEDED;
    }
    return start.status() == Delivery.Status.RECORDED
        ? "Call deliver with sync_point=%s when your part is finished.".formatted(start.gatherId())
        : start.message() + notes + " Tell your user before you start working.";
  }
}
