package io.agentsync.internal.inspect.cleanup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.internal.follow.JournalFollower;
import io.agentsync.internal.session.ManualClock;
import io.agentsync.internal.session.ScriptedStore;
import io.agentsync.internal.session.StoreContent;
import io.agentsync.internal.session.TestProcess;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalStore.Session;
import io.agentsync.journal.JournalStore.StoreLock;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.CleanupReport;
import io.agentsync.model.Moment;
import io.agentsync.model.Problem;
import io.agentsync.model.StoreBusyException;
import io.agentsync.model.SyncState;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.Progress;
import io.agentsync.model.text.Scope;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a cleanup removes tombstones while other processes begin and remove (J-7, W-3). */
@Tag("needs-time")
class StoreCleanupTest {

  private static final Duration LATER = Duration.ofSeconds(1);

  private final ManualClock time = new ManualClock("here");
  private final ScriptedStore store = new ScriptedStore();
  private final TestProcess other = new TestProcess("other", store.plain(), time);
  private final List<Session> sessions = new ArrayList<>();

  @AfterEach
  void closeSessions() {
    assertThat(store.playedOut()).isTrue();
    sessions.forEach(Session::close);
  }

  @Test
  void j07_aTombstoneIsRemovedIfNoRunningSessionIsOlder() {
    completeAndRemove();
    begin();

    assertThat(ids(clean())).containsExactly("tombstone p");
    assertThat(store.plain().tombstone(TestProcess.POINT)).isEmpty();
  }

  @Test
  void j07_aTombstoneStaysAsLongAsThereIsHistory() {
    completeAndRemove();
    other.call("z").result();
    assertThat(other.remove()).isTrue();

    assertThat(clean().removed()).isEmpty();
    assertThat(store.plain().tombstone(TestProcess.POINT)).isPresent();
  }

  @Test
  void j07_aTombstoneStaysWhileAnOlderSessionRuns() {
    begin();
    completeAndRemove();

    assertThat(clean().removed()).isEmpty();
    assertThat(store.plain().tombstone(TestProcess.POINT)).isPresent();
  }

  @Test
  void j07_aTombstoneStaysForASessionThatBeginsDuringTheCleanup() {
    store.after(
        "sessions",
        () -> {
          begin();
          completeAndRemove();
        });

    assertThat(clean().removed()).isEmpty();
    assertThat(store.plain().tombstone(TestProcess.POINT)).isPresent();
  }

  @Test
  void j07_removalsAreRefusedWhileTombstonesAreRemoved() {
    completeAndRemove();
    other.call("z").result();
    store.before(
        "deleteTombstones",
        () -> assertThatThrownBy(other::remove).isInstanceOf(StoreBusyException.class));

    assertThat(ids(clean())).containsExactly("tombstone p");
    assertThat(other.remove()).isTrue();
    assertThat(store.plain().tombstone(TestProcess.POINT)).isPresent();
  }

  @Test
  void w03_tombstonesStayDuringARemoval() {
    completeAndRemove();
    CleanupReport report;
    try (StoreLock held = store.plain().lock(JournalFollower.REMOVAL, Duration.ZERO)) {
      report = clean();
    }

    assertThat(report.removed()).isEmpty();
    assertThat(report.skipped()).extracting(CleanupReport.Item::id).containsExactly("tombstones");
    assertThat(store.plain().tombstone(TestProcess.POINT)).isPresent();
  }

  @Test
  void w03_anUnreadableTombstoneStaysAndIsReported() {
    completeAndRemove();
    try (Journal journal = store.plain().create(TestProcess.POINT)) {
      store.plain().remove(journal, "rubbish".getBytes(StandardCharsets.UTF_8));
    }

    CleanupReport report = clean();
    assertThat(report.removed()).isEmpty();
    assertThat(report.problems())
        .singleElement()
        .extracting(Problem::path)
        .asString()
        .contains("tombstone of syncpoints/p");
    assertThat(store.plain().tombstone(TestProcess.POINT)).isPresent();
  }

  @Test
  void j07_afterItsTombstoneWasRemovedASyncPointBeginsAtGenerationOne() {
    completeAndRemove();
    clean();

    TestProcess newcomer = new TestProcess("newcomer", store.plain(), time);
    assertThat(newcomer.call("a", "b").waits()).isTrue();
    assertThat(new StoreContent(store.plain()).fold().head()).hasValue(Head.FIRST);
  }

  @ParameterizedTest
  @ValueSource(longs = {365, -365, -20_000})
  void sp11_aStepOfTheWallClockRemovesNothing(long days) throws Exception {
    AtomicReference<Duration> step = new AtomicReference<>(Duration.ZERO);
    TimeSource stepping =
        () -> {
          Moment now = time.now();
          return new Moment(now.wall().plus(step.get()), now.domain(), now.nanos());
        };
    String location = "memory://" + UUID.randomUUID();
    try (AgentSynchronizer agent =
        AgentSynchronizer.builder().store(location).time(stepping).build()) {
      agent.joinOrCreateSyncPoint("p", "a", Set.of("a")).get();
      agent.registry().registerAgent("a", "", List.of());
      agent.registry().deregisterAgent("a");
      step.set(Duration.ofDays(days));
      Duration week = Duration.ofDays(7);
      CleanupOptions old =
          new CleanupOptions(week, Set.of(SyncState.COMPLETED), Optional.of(week), false);

      assertThat(agent.cleanup(old).removed()).isEmpty();
      time.advance(week);
      assertThat(ids(agent.cleanup(old))).contains("p", "a");
    }
  }

  /** Removes a sync point, and deletes its history. */
  private void completeAndRemove() {
    time.advance(LATER);
    other.call("z").result();
    assertThat(other.remove()).isTrue();
    store.plain().prune(Duration.ZERO, any -> true, false);
    time.advance(LATER);
  }

  private void begin() {
    sessions.add(store.plain().openSession(time.now()));
  }

  /** Removes leftovers only. */
  private CleanupReport clean() {
    CleanupOptions none = new CleanupOptions(Duration.ofDays(1), Set.of(SyncState.ERROR), false);
    Moment now = time.now();
    return new StoreCleanup(
            store.scripted(),
            Scope.NONE,
            List.of(TestProcess.POINT.space()),
            none,
            Optional.empty(),
            () -> {
              throw new AssertionError("nothing has to be written");
            },
            () -> now,
            Progress.NONE)
        .run();
  }

  private static List<String> ids(CleanupReport report) {
    return report.removed().stream().map(CleanupReport.Item::id).toList();
  }
}
