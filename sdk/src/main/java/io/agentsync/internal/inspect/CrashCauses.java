package io.agentsync.internal.inspect;

import io.agentsync.internal.evidence.Registries;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.Ending;
import io.agentsync.model.CauseKind;
import io.agentsync.model.report.ChargedWait;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.List;

/** Adds to the waits without a known cause that an awaited agent was restarted after a crash. */
record CrashCauses(Registries agents) {

  List<ChargedWait> addedTo(List<ChargedWait> waits) {
    agents.prefetch(waits.stream().flatMap(it -> suspectsOf(it).stream()).toList());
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
      Biography life = agents.biography(agent);
      for (int next = Math.max(1, life.countBy(began)); next < life.countBy(ended); next++) {
        Ending before = life.starts().get(next - 1).ending();
        if (before.isCrash()) {
          return wait.because(before instanceof Ending.Died ? CauseKind.DIED : CauseKind.FAILED);
        }
      }
    }
    return wait;
  }
}
