package io.agentsync.internal.session.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.codec.SyncRecordCodec;
import io.agentsync.internal.follow.JournalFollower;
import io.agentsync.internal.session.ManualClock;
import io.agentsync.internal.session.RecordingSink;
import io.agentsync.internal.session.ScriptedStore;
import io.agentsync.internal.session.StoreContent;
import io.agentsync.internal.session.TestProcess;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.IsOpenOperation;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.internal.syncpoint.SyncRecord.Removed;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalStore.StoreLock;
import io.agentsync.journal.Space;
import io.agentsync.model.StoreBusyException;
import io.agentsync.model.StoreException;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.model.UnknownSyncPointException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Which journal is the current one while other processes archive and create journals. */
class NextJournalTest {

  private final ManualClock time = new ManualClock("here");
  private final ScriptedStore store = new ScriptedStore();
  private final StoreContent content = new StoreContent(store.plain());
  private final TestProcess mine = new TestProcess("mine", store.scripted(), time);
  private final TestProcess other = new TestProcess("other", store.plain(), time);

  @AfterEach
  void theScriptHasRun() {
    assertThat(store.playedOut()).isTrue();
  }

  @Test
  void j07_aProcessLeavesAJournalThatItBeganAfterARemoval() {
    store.before("create", this::completeAndRemove);

    assertCompleted(mine.call("a"), 2);
    assertThat(content.fold().head()).map(Head::epoch).hasValue(2L);
  }

  @Test
  void j07_aProcessLeavesItAlsoIfTheFirstAppendFails() {
    store.before("create", this::completeAndRemove).failAfter("append");

    // Its journal does not count, so it asks to append again, and is given the failure.
    assertThat(mine.call("a").failure()).isInstanceOf(StoreException.class);
    assertThat(content.records()).isEmpty();
    assertCompleted(mine.call("a"), 2);
  }

  @Test
  void j07_aStaleJournalIsIgnored() {
    completeAndRemove();
    content.write(Head.FIRST, StoreContent.arrival("stale", 1, "b", time.now(), "a", "b"));

    RecordingSink<SyncResult> a = mine.call("a", "b");
    assertThat(a.waits()).isTrue();
    assertCompleted(other.call("b", "a"), 2);
    mine.poll();
    assertCompleted(a, 2);
  }

  @Test
  void j07_anEmptyJournalIsFoundToBeStaleOnceItHasRecords() {
    completeAndRemove();
    store.plain().create(TestProcess.POINT).close();
    assertThat(mine.join("a").failure()).isInstanceOf(UnknownSyncPointException.class);
    content.write(Head.FIRST, StoreContent.arrival("stale", 1, "a", time.now(), "a", "b"));

    assertCompleted(mine.call("a"), 2);
  }

  @Test
  void j07_aJournalThatIsArchivedWhileItIsReadIsNotStale() {
    // The first time it reads the tombstone it has found no journal; the second, it has begun one.
    store.before("tombstone", 2, () -> assertThat(other.remove()).isTrue());

    assertCompleted(mine.call("a"), 1);
    assertThat(content.records()).isEmpty();
    assertCompleted(mine.call("a"), 2);
  }

  @Test
  void j07_anEmptyJournalThatIsFilledAndArchivedIsNotStale() {
    store.plain().create(TestProcess.POINT).close();
    assertThat(mine.join("z").failure()).isInstanceOf(UnknownSyncPointException.class);
    complete();
    store.before("tombstone", () -> assertThat(other.remove()).isTrue());

    SyncResult z = mine.call("z").result();
    assertThat(z.generation()).isEqualTo(1);
    assertThat(z.late()).isTrue();
  }

  @Test
  void j07_aJournalThatIsArchivedBeforeTheTombstoneIsReadIsLeft() {
    complete();
    store.before("tombstone", () -> assertThat(other.remove()).isTrue());

    assertCompleted(mine.call("a"), 2);
    assertThat(content.fold().head().map(Head::epoch)).hasValue(2L);
  }

  @Test
  void j07_aJournalThatIsArchivedWhileItIsOpenedIsLeft() {
    complete();
    store.after("open", () -> assertThat(other.remove()).isTrue());

    assertCompleted(mine.call("a"), 2);
    assertThat(store.plain().tombstones(Space.of("syncpoints"))).containsExactly(TestProcess.POINT);
  }

  @Test
  void j07_aClosedJournalThatIsFoundIsArchived() {
    leaveClosedJournal();

    assertCompleted(mine.call("a"), 2);
    assertThat(content.fold().head().map(Head::after)).hasValue(1L);
  }

  @Test
  void j07_anOpenJournalThatAnotherProcessClosedIsArchived() {
    assertCompleted(mine.call("a"), 1);
    leaveClosedJournal();

    assertCompleted(mine.call("a"), 2);
    assertThat(content.fold().head().map(Head::after)).hasValue(1L);
  }

  @Test
  void j07_aClosedJournalThatIsFoundWhenCreatingOneIsArchived() {
    store.before("create", this::leaveClosedJournal);

    assertCompleted(mine.call("a"), 2);
  }

  @Test
  void j07_aStaleJournalThatIsFoundWhenCreatingOneIsArchived() {
    completeAndRemove();
    store.before(
        "create",
        () ->
            content.write(Head.FIRST, StoreContent.arrival("stale", 1, "b", time.now(), "a", "b")));

    assertThat(mine.call("a", "b").waits()).isTrue();
    assertThat(content.fold().open().orElseThrow().number()).isEqualTo(2);
    assertThat(content.fold().open().orElseThrow().missing()).containsExactly("b");
  }

  @Test
  void j07_theNextCallFinishesAFailedRemoval() {
    leaveClosedJournal();
    store.failBefore("remove");

    assertThat(mine.call("a").failure()).isInstanceOf(StoreException.class);
    assertCompleted(mine.call("a"), 2);
  }

  @Test
  void j07_aProcessUsesTheJournalThatAnotherOneCreatesMeanwhile() {
    store.before("create", () -> assertThat(other.call("b", "a").waits()).isTrue());

    assertCompleted(mine.call("a", "b"), 1);
    assertThat(content.records(Head.class)).hasSize(1);
    assertThat(content.records(Arrive.class)).hasSize(2);
  }

  @Test
  void j07_agentsOfTwoProcessesThatBeginOneJournalCompleteTheirGeneration() {
    // Both have found it empty, and both write a head.
    store.before("append", () -> assertThat(other.call("b", "a").waits()).isTrue());

    assertCompleted(mine.call("a", "b"), 1);
    assertThat(content.records(Head.class)).hasSize(2);
  }

  @Test
  void j07_aJournalIsReadOnceMoreBeforeItIsLeft() {
    RecordingSink<SyncResult> waiting = mine.call("a", "b");
    assertCompleted(other.call("b", "a"), 1);
    assertThat(other.remove()).isTrue();

    mine.poll();
    assertCompleted(waiting, 1);
  }

  @Test
  void j07_anEndAndARemovalBetweenTwoCallsAreBothSeen() {
    RecordingSink<SyncResult> waiting = mine.call("a", "b");
    store.before(
        "isCurrent",
        () -> {
          assertCompleted(other.call("b", "a"), 1);
          assertThat(other.remove()).isTrue();
        });

    mine.poll();
    assertCompleted(waiting, 1);
  }

  @Test
  void sp03_theLastAgentGetsTheOutcomeOfARemovedJournal() {
    assertThat(other.call("b", "a").waits()).isTrue();
    store.after(
        "append",
        () -> {
          other.poll();
          assertThat(other.remove()).isTrue();
        });

    assertCompleted(mine.call("a", "b"), 1);
  }

  @Test
  void sp03_anArrivalAfterTheRemovalIsInTheNextGeneration() {
    complete();
    store.before("append", () -> assertThat(other.remove()).isTrue());

    assertCompleted(mine.call("a"), 2);
    assertThat(content.records(Arrive.class)).singleElement().extracting("agent").isEqualTo("a");
  }

  @Test
  void sp03_aGenerationThatEndedInALeftJournalIsToldLate() {
    complete();
    store.before(
        "append",
        () -> {
          assertThat(other.call("b", "a").waits()).isTrue();
          assertThat(other.force().result()).isTrue();
          assertThat(other.remove()).isTrue();
        });

    SyncResult a = mine.call("a", "b").result();
    assertThat(a.generation()).isEqualTo(2);
    assertThat(a.outcome()).isEqualTo(SyncOutcome.FORCED);
    assertThat(a.late()).isTrue();
  }

  @Test
  void sp03_aGenerationOfAnArchivedJournalIsToldLate() {
    assertThat(other.call("b", "a").waits()).isTrue();
    assertThat(other.force().result()).isTrue();
    assertThat(other.remove()).isTrue();

    SyncResult a = mine.call("a", "b").result();
    assertThat(a.generation()).isEqualTo(1);
    assertThat(a.late()).isTrue();
    assertThat(a.missing()).containsExactly("a");
    assertThat(mine.call("a", "b").waits()).isTrue();
    assertThat(content.fold().open().orElseThrow().number()).isEqualTo(2);
  }

  @Test
  void sp03_archivedJournalsAreReadOnce_andOnlyForAgentsThatMayHaveMissedAGeneration() {
    completeAndRemove();
    assertCompleted(mine.call("a"), 2);
    assertCompleted(mine.call("c"), 3);
    assertThat(store.calls("history")).isEqualTo(1);

    assertCompleted(newcomer().call("a"), 4);
    assertThat(store.calls("history")).isEqualTo(1);
  }

  @Test
  void sp03_anUnreadableArchiveFailsOnlyCallsThatNeedIt() {
    completeAndRemove();
    store.breakDown("history");

    assertThat(mine.call("a").failure()).hasMessageContaining("history fails on purpose");
    assertCompleted(newcomer().call("a"), 2);
    store.heal();
    assertCompleted(mine.call("b"), 3);
  }

  @Test
  void sp03_aGenerationThatBeginsAndIsArchivedDuringACallIsToldLate() {
    completeAndRemove();
    // It has found no journal.
    store.before(
        "tombstone",
        () -> {
          assertThat(other.call("b", "a").waits()).isTrue();
          assertThat(other.force().result()).isTrue();
          assertThat(other.remove()).isTrue();
        });

    SyncResult a = mine.call("a", "b").result();
    assertThat(a.generation()).isEqualTo(2);
    assertThat(a.late()).isTrue();
  }

  @Test
  void sp03_aGenerationThatIsClosedButNotArchivedDuringACallIsToldLate() {
    completeAndRemove();
    // It has found no journal; then only the tombstone of the next one is there.
    store.before(
        "tombstone",
        () -> {
          assertThat(other.call("b", "a").waits()).isTrue();
          assertThat(other.force().result()).isTrue();
          leaveClosedJournal();
        });

    SyncResult a = mine.call("a", "b").result();
    assertThat(a.generation()).isEqualTo(2);
    assertThat(a.late()).isTrue();
  }

  @Test
  void j07_twoProcessesArchiveAClosedJournalOnce() {
    leaveClosedJournal();
    store.before("lock", () -> other.run(new IsOpenOperation()));

    assertCompleted(mine.call("a"), 2);
  }

  @Test
  void sp16_aRepairChangesTheCurrentJournal() {
    assertCompleted(mine.call("z"), 1);
    assertThat(other.remove()).isTrue();
    assertThat(other.call("b", "a").waits()).isTrue();

    assertThat(mine.force().result()).isTrue();
    assertThat(content.fold().newest().flatMap(Generation::end).map(End::outcome))
        .hasValue(SyncOutcome.FORCED);
  }

  @Test
  void sp02_aDeclaredSpecDoesNotBindAfterACleanup() {
    mine.declare("a", "b");
    assertThat(mine.force().result()).isTrue();
    assertThat(mine.call("c").result().outcome()).isEqualTo(SyncOutcome.MISMATCH);
    assertThat(other.remove()).isTrue();

    assertCompleted(mine.call("c"), 2);
  }

  @Test
  void sp12_anAgentThatWaitsInADeletedJournalArrivesInTheNextOne() {
    RecordingSink<SyncResult> waiting = mine.call("a", "b");
    try (Journal journal = store.plain().open(TestProcess.POINT).orElseThrow()) {
      store.plain().remove(journal, SyncRecordCodec.encode(Head.FIRST));
    }

    mine.poll();
    assertThat(waiting.waits()).isTrue();
    assertThat(content.fold().open().orElseThrow().arrived()).containsExactly("a");
    assertCompleted(other.call("b", "a"), 1);
    mine.poll();
    assertCompleted(waiting, 1);
  }

  @Test
  void sp12_theNotificationThreadDoesNotWaitForASuspendedProcess() {
    RecordingSink<SyncResult> waiting = mine.call("a", "b");
    leaveAnotherJournalThatIsClosed();
    try (StoreLock held = store.plain().lock(JournalFollower.REMOVAL, Duration.ZERO)) {
      mine.poll();
      time.advance(JournalFollower.LOCK_TIMEOUT.minusMillis(1));
      mine.poll();
      assertThat(waiting.waits()).isTrue();
    }

    mine.poll();
    assertThat(waiting.waits()).isTrue();
    assertThat(content.fold().open().orElseThrow().number()).isEqualTo(2);
    assertCompleted(other.call("b", "a"), 2);
    mine.poll();
    assertCompleted(waiting, 2);
  }

  @Test
  void sp12_anAgentFailsAfterWaitingTooLongForASuspendedProcess() {
    RecordingSink<SyncResult> waiting = mine.call("a", "b");
    leaveAnotherJournalThatIsClosed();
    try (StoreLock held = store.plain().lock(JournalFollower.REMOVAL, Duration.ZERO)) {
      mine.poll();
      time.advance(JournalFollower.LOCK_TIMEOUT);
      mine.poll();
    }

    assertThat(waiting.failure()).isInstanceOf(StoreBusyException.class);
  }

  @Test
  void j07_anUnreadableTombstoneIsAFailure_andNothingIsWritten() {
    complete();
    try (Journal journal = store.plain().open(TestProcess.POINT).orElseThrow()) {
      store.plain().remove(journal, "rubbish".getBytes(StandardCharsets.UTF_8));
    }

    assertThat(mine.call("a").failure()).hasMessageContaining("tombstone of syncpoints/p");
    assertThat(content.records()).isEmpty();
  }

  /** Returns a process that begins after all these generations. */
  private TestProcess newcomer() {
    time.advance(Duration.ofSeconds(1));
    return new TestProcess("newcomer", store.scripted(), time);
  }

  private void complete() {
    other.call("z").result();
  }

  private void completeAndRemove() {
    complete();
    assertThat(other.remove()).isTrue();
  }

  /** Deletes the journal, and leaves a closed one. */
  private void leaveAnotherJournalThatIsClosed() {
    try (Journal journal = store.plain().open(TestProcess.POINT).orElseThrow()) {
      store.plain().remove(journal, SyncRecordCodec.encode(Head.FIRST));
    }
    leaveClosedJournal();
  }

  /** Leaves a journal as a process does that dies after closing and before archiving it. */
  private void leaveClosedJournal() {
    if (content.records().isEmpty()) {
      complete();
    }
    var newest = content.fold().newest().orElseThrow();
    content.write(new Removed("closed", newest.number(), newest.nonce(), false, time.now()));
  }

  private static void assertCompleted(RecordingSink<SyncResult> recorded, long generation) {
    assertThat(recorded.result().outcome()).isEqualTo(SyncOutcome.COMPLETED);
    assertThat(recorded.result().generation()).isEqualTo(generation);
    assertThat(recorded.result().late()).isFalse();
  }
}
