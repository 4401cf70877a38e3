package io.agentsync.internal.inspect;

import io.agentsync.internal.inspect.AgentPeriods.Period;
import io.agentsync.internal.registry.Ending;
import io.agentsync.model.CauseKind;
import io.agentsync.model.report.ChargedWait;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;

/** Adds to the waits without a known cause that an awaited agent was restarted after a crash. */
record CrashCauses(AgentPeriods periods) {

  List<ChargedWait> addedTo(List<ChargedWait> waits) {
    periods.prefetch(waits.stream().flatMap(it -> suspectsOf(it).stream()).toList());
    return waits.stream().map(this::withCrash).toList();
  }

  private static List<ScopedName> suspectsOf(ChargedWait wait) {
    Scope scope = wait.heading().name().scope();
    return wait.heading().cause().isPresent()
        ? List.of()
        : wait.waitedFor().stream().map(it -> ScopedName.ofAgent(it, scope)).toList();
  }

  private ChargedWait withCrash(ChargedWait wait) {
    Instant began = wait.heading().began();
    Instant ended = wait.heading().ended().filter(began::isBefore).orElse(began);
    for (ScopedName agent : suspectsOf(wait)) {
      NavigableMap<Instant, Period> all = periods.of(agent);
      for (Instant restart : all.subMap(began, false, ended, true).keySet()) {
        Map.Entry<Instant, Period> before = all.lowerEntry(restart);
        if (before != null && before.getValue().ending().isFailure()) {
          boolean died = before.getValue().ending() instanceof Ending.Died;
          return wait.because(died ? CauseKind.DIED : CauseKind.FAILED);
        }
      }
    }
    return wait;
  }
}
