package io.agentsync.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.model.CleanupOptions;
import io.agentsync.model.CleanupReport;
import io.agentsync.model.CleanupReport.Kind;
import io.agentsync.model.SyncState;
import io.agentsync.postgresql.LargeStore.Layout;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A cleanup takes few round trips, apart from those for the journals that it removes. */
@Timeout(120)
class CleanupRoundTripsTest {

  private static final int MANY = 100;
  private static final Set<SyncState> COMPLETED = Set.of(SyncState.COMPLETED);
  private static final Optional<Duration> ANY_AGE = Optional.of(Duration.ZERO);

  private static long removed(CleanupReport report, Kind kind) {
    assertThat(report.problems()).isEmpty();
    return report.removed().stream().filter(item -> item.kind() == kind).count();
  }

  @ParameterizedTest
  @EnumSource
  void eachRemovedSyncPointTakesAtMostFive(Layout layout) {
    LargeStore store = new LargeStore(layout).withCompleted(MANY);

    CleanupReport report = store.within(50 + 5 * MANY, it -> it.cleanup(CleanupOptions.COMPLETED));

    assertThat(removed(report, Kind.SYNC_POINT)).isEqualTo(MANY);
    assertThat(store.sql("SELECT count(*) FROM tombstone")).isEqualTo(String.valueOf(MANY));
  }

  @ParameterizedTest
  @EnumSource
  void eachCollectedGatherTakesAtMostFive_andAnUncollectedOneNone(Layout layout) {
    LargeStore store =
        new LargeStore(layout).withCollectedGathers(MANY).withUncollectedGathers(2_000);

    CleanupReport report = store.within(50 + 5 * MANY, it -> it.cleanup(CleanupOptions.COMPLETED));

    assertThat(removed(report, Kind.SYNC_POINT)).isEqualTo(MANY);
    assertThat(report.skipped()).hasSize(2_000);
  }

  @Test
  void eachDiscardedGatherTakesAtMostTen() {
    LargeStore store = new LargeStore(Layout.ONE_SPACE).withUncollectedGathers(MANY);

    CleanupReport report =
        store.within(50 + 10 * MANY, it -> it.cleanup(CleanupOptions.COMPLETED, Duration.ZERO));

    assertThat(removed(report, Kind.SYNC_POINT)).isEqualTo(MANY);
  }

  @ParameterizedTest
  @EnumSource
  void whatStaysTakesNone(Layout layout) {
    LargeStore store =
        new LargeStore(layout).withDeadAgents(MANY).withFailed(MANY).withOpen(MANY, "b");

    CleanupReport report = store.within(50, sync -> sync.cleanup(CleanupOptions.COMPLETED));

    assertThat(removed(report, Kind.SYNC_POINT)).isZero();
  }

  @ParameterizedTest
  @EnumSource
  void aDryRunTakesNoneForWhatItWouldRemove(Layout layout) {
    LargeStore store = new LargeStore(layout).withDeadAgents(MANY).withCompleted(MANY);
    CleanupOptions options = new CleanupOptions(Duration.ZERO, COMPLETED, ANY_AGE, ANY_AGE, true);

    assertThat(removed(store.within(50, sync -> sync.cleanup(options)), Kind.AGENT))
        .isEqualTo(MANY);
  }

  @ParameterizedTest
  @EnumSource
  void historyAndTombstonesAreDeletedTogether(Layout layout) {
    LargeStore store = new LargeStore(layout).withCompleted(MANY).cleanedUp();
    CleanupOptions options =
        new CleanupOptions(Duration.ZERO, COMPLETED, Optional.empty(), ANY_AGE, false);

    store.within(50, sync -> sync.cleanup(options));

    assertThat(store.sql("SELECT count(*) FROM journal")).isEqualTo("0");
    assertThat(store.sql("SELECT count(*) FROM tombstone")).isEqualTo("0");
  }

  @Test
  void deadSessionsAreDeletedTogether() {
    LargeStore store = new LargeStore(Layout.ONE_SPACE).withDeadAgents(MANY);
    store.sql("DELETE FROM journal");

    store.within(50, sync -> sync.cleanup(CleanupOptions.COMPLETED));

    assertThat(store.sql("SELECT count(*) FROM session")).isEqualTo("0");
  }

  @Test
  void eachStaleAgentTakesAtMostTen_withItsActivityAndItsSession() {
    LargeStore store = new LargeStore(Layout.ONE_SPACE).withDeadAgents(MANY);
    CleanupOptions options = new CleanupOptions(Duration.ZERO, COMPLETED, ANY_AGE, false);

    assertThat(removed(store.within(50 + 10 * MANY, sync -> sync.cleanup(options)), Kind.AGENT))
        .isEqualTo(MANY);
    assertThat(store.sql("SELECT count(*) FROM journal WHERE archived IS NULL")).isEqualTo("0");
  }
}
