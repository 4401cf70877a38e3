package io.agentsync.cli.render.diagnose;

import io.agentsync.cli.render.ProgressMark;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Liveness;
import io.agentsync.model.Participant;
import io.agentsync.model.ThreadEvidence;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The agents that were too slow for a wait, and are still in the same execution. The wait has
 * ended, but their program may be hanging, so the failure must not be called over.
 */
final class StillRunning {

  private static final Set<CauseKind> TOO_SLOW =
      Set.of(
          CauseKind.DEADLINE_PASSED,
          CauseKind.SILENT,
          CauseKind.FAILS_REPEATEDLY,
          CauseKind.TIMEOUT_TOO_SHORT,
          CauseKind.STOPPED);

  private final Map<ScopedName, AgentInfo> registered = new HashMap<>();
  private final Map<ScopedName, Instant> lastArrivals = new HashMap<>();
  private final ProgressMark progress;

  StillRunning(List<WaitDiagnosis> diagnoses, ProgressMark progress) {
    this.progress = progress;
    for (WaitDiagnosis diagnosis : diagnoses) {
      for (Participant each : diagnosis.participants()) {
        ScopedName name = ScopedName.ofAgent(each.agent(), diagnosis.point().scope());
        each.registered().ifPresent(it -> registered.put(name, it));
        each.arrivedAt()
            .ifPresent(it -> lastArrivals.merge(name, it, (a, b) -> a.isAfter(b) ? a : b));
      }
    }
  }

  /** Returns a remark for the verdict, if some causes blame such an agent. */
  Optional<Text> remark(List<Explanation> causes) {
    Set<ScopedName> agents = new LinkedHashSet<>();
    for (Explanation found : causes) {
      Cause cause = found.cause();
      if (cause.over() && cause.urgent() && TOO_SLOW.contains(cause.kind())) {
        cause.agents().stream()
            .map(id -> ScopedName.ofAgent(id, found.scope()))
            .filter(it -> hasRunSince(it, cause.since().orElse(Instant.MIN)))
            .forEach(agents::add);
      }
    }
    return agents.stream().findFirst().map(first -> words(first, agents.size() - 1));
  }

  private boolean hasRunSince(ScopedName name, Instant failure) {
    AgentInfo agent = registered.get(name);
    return agent != null
        && agent.process().isPresent()
        && agent.liveness() != Liveness.UNKNOWN
        && progress.in(name.scope()).expectsProgress(agent)
        && !agent.registeredAt().isAfter(failure)
        && !lastArrivals.getOrDefault(name, Instant.MIN).isAfter(failure);
  }

  private Text words(ScopedName agent, int others) {
    AgentInfo info = registered.get(agent);
    boolean alive = info != null && info.liveness() == Liveness.ALIVE;
    return Text.of(
        " (",
        Text.agent(agent.id()).in(agent.scope()),
        alive ? " is still running" : " may still be running",
        progress
            .in(agent.scope())
            .of(agent.id())
            .flatMap(AgentActivity::thread)
            .flatMap(ThreadEvidence::caller)
            .map(line -> Text.of(", at ", Text.quote(line)))
            .orElse(Text.EMPTY),
        others == 0 ? "" : "; %s may be too".formatted(Phrases.count(others, "other agent")),
        ")");
  }
}
