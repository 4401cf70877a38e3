package io.agentsync.cli.mcp;

import io.agentsync.admin.StoreAdmin;
import io.agentsync.model.Delivery;
import java.util.Optional;

/**
 * The {@code check_in} tool, with which an agent announces its name when its task begins. A model
 * may skip that call, and is then unknown until its first other call. A worker can also name its
 * gather, which records its start (G-6).
 */
record CheckInTool(StoreAdmin admin, ClientAgents agents) {

  ToolAnswer call(ToolCall call) {
    ToolArguments arguments = call.arguments();
    String agent = arguments.name("agent");
    Optional<String> gatherId =
        arguments.nonBlank("deliver_to").map(any -> arguments.name("deliver_to"));
    agents.register(agent, call, MeetTool.MAX_WAIT);
    return ToolAnswer.of(
        "%sYou are checked in as %s, so the other agents can see that you are at work. %s"
            .formatted(
                arguments.notes(),
                agent,
                gatherId
                    .map(id -> start(id, agent))
                    .orElse(
                        "Call meet when your part is finished, or deliver if you work for a lead.")));
  }

  /** Records the start of a worker, and returns its next step. */
  private String start(String gatherId, String worker) {
    StringBuilder notes = new StringBuilder();
    Delivery start =
        admin.courier(gatherId, worker, note -> notes.append(' ').append(note)).start();
    return start.status() == Delivery.Status.RECORDED
        ? "Call deliver with sync_point=%s when your part is finished.".formatted(start.gatherId())
        : start.message() + notes + " Tell your user before you start working.";
  }
}
