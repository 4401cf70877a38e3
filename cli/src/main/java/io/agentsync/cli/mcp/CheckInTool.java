package io.agentsync.cli.mcp;

import io.agentsync.admin.StoreAdmin;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Delivery;
import io.agentsync.model.Remedy;
import io.agentsync.model.Severity;
import io.agentsync.model.SyncDiagnosis;
import io.agentsync.model.text.Phrases;
import java.util.Comparator;
import java.util.List;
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

  /**
   * Rewords the causes that tell the user to start an unknown agent. A model that read one would
   * propose to continue without a colleague that is merely busy.
   */
  static List<Cause> allowingForUnknownAgents(List<Cause> causes) {
    return causes.stream()
        .map(cause -> cause.kind() == CauseKind.NEVER_STARTED ? notCheckedIn(cause) : cause)
        .sorted(Comparator.comparing(cause -> !cause.urgent()))
        .toList();
  }

  static SyncDiagnosis allowingForUnknownAgents(SyncDiagnosis found) {
    return new SyncDiagnosis(
        found.status(),
        found.participants(),
        allowingForUnknownAgents(found.causes()),
        found.findings(),
        found.problems());
  }

  private static Cause notCheckedIn(Cause cause) {
    String names = Phrases.and(cause.agents());
    boolean one = cause.agents().size() == 1;
    String advice =
        cause.over()
            ? "Check whether %s %s running with this store, then retry."
            : "Keep waiting. Only your user can tell whether %s %s running with this store.";
    return new Cause(
        cause.kind(),
        cause.over() ? cause.severity() : Severity.INFO,
        cause.run(),
        cause.agents(),
        cause.blocked(),
        cause.syncIds(),
        cause.syncId(),
        cause.since(),
        cause.over(),
        "%s %s not checked in and may be at work"
            .formatted(names, cause.over() ? "had" : one ? "has" : "have"),
        cause.evidence(),
        cause.waits(),
        List.of(new Remedy(advice.formatted(names, one ? "is" : "are"), List.of())));
  }
}
