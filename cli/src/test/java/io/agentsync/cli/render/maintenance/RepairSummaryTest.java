package io.agentsync.cli.render.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.model.RepairReport;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncRepair;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.WaitRepair;
import io.agentsync.model.report.WaitStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The sentence about a repair that competes with other operators and agents (rule SP-16). */
class RepairSummaryTest {

  private static final Instant NOW = Instant.parse("2025-03-01T12:00:00Z");
  private static final SyncRepair FORCE = new SyncRepair.Force(Optional.empty());
  private static final SyncRepair EXCUSE = new SyncRepair.Excuse("b", Optional.empty());
  private static final SyncRepair EXTEND =
      new SyncRepair.Extend(Duration.ofMinutes(5), Optional.empty());
  private static final SyncStatus OPEN = point(SyncState.SYNCING, Optional.empty(), 20);
  private static final SyncStatus COMPLETED =
      point(SyncState.COMPLETED, Optional.of(SyncOutcome.COMPLETED), 20);
  private static final SyncStatus ABORTED =
      point(SyncState.ERROR, Optional.of(SyncOutcome.ABORTED), 20);

  @Test
  void sp16_aLaterEndIsNotAttributedToTheRepair() {
    assertThat(sentence(EXTEND, COMPLETED, true))
        .startsWith("Extended generation 3 of p in run r by 5m")
        .endsWith("has since ended as COMPLETED by ops (why)");
    assertThat(sentence(EXCUSE, ABORTED, true))
        .startsWith("Excused b from generation 3 of p in run r")
        .endsWith("has since ended as ABORTED by ops (why)");
  }

  @Test
  void sp16_theFasterOperatorIsNamed() {
    assertThat(sentence(FORCE, ABORTED, false))
        .isEqualTo(
            "generation 3 of p in run r ended as ABORTED by ops (why) before the repair could take effect");
    assertThat(sentence(EXTEND, OPEN, false))
        .startsWith("another operator has just changed the deadline of generation 3 of p in run r");
  }

  @Test
  void sp14_aGenerationOfAnEarlierBootEndsBeforeTheRepair() {
    WaitRepair report = report(OPEN, ABORTED, false);
    assertThat(new RepairSummary("store", FORCE, true, report, NOW).sentence())
        .isEqualTo(
            "generation 3 of p in run r would end as ABORTED by ops (why) before the repair could take effect");
  }

  @Test
  void aGenerationThatHasNotBegunCannotBeForced() {
    SyncStatus ready = point(SyncState.READY, Optional.empty(), 0);
    WaitRepair report = report(ready, ready, false);
    assertThat(new RepairSummary("store", FORCE, false, report, NOW).sentence())
        .startsWith("generation 3 of p in run r has not started");
  }

  private static String sentence(SyncRepair how, SyncStatus after, boolean effective) {
    return new RepairSummary("store", how, false, report(OPEN, after, effective), NOW).sentence();
  }

  private static WaitRepair report(SyncStatus before, SyncStatus after, boolean effective) {
    return new WaitRepair(
        new RepairReport(before, after, effective, false, "me", Optional.empty()),
        WaitStatus.barrier(before),
        Set.of());
  }

  private static SyncStatus point(SyncState state, Optional<SyncOutcome> outcome, int seconds) {
    boolean open = outcome.isEmpty();
    return new SyncStatus(
        "p",
        Optional.of("r"),
        state,
        3,
        Set.of("a", "b"),
        Set.of("a"),
        Set.of("b"),
        Set.of(),
        Optional.of(NOW),
        open ? Optional.empty() : Optional.of(NOW),
        open && seconds > 0 ? Optional.of(NOW.plusSeconds(seconds)) : Optional.empty(),
        outcome,
        Duration.ofSeconds(30),
        Duration.ZERO,
        open ? Optional.empty() : Optional.of("why"),
        open ? Optional.empty() : Optional.of("ops"));
  }
}
