package io.agentsync.internal.session.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.registry.UpdateAgent;
import io.agentsync.internal.session.ManualClock;
import io.agentsync.internal.session.RecordingSink;
import io.agentsync.internal.session.ScriptedStore;
import io.agentsync.internal.session.StoreContent;
import io.agentsync.internal.session.SyncFuture;
import io.agentsync.internal.session.TestProcess;
import io.agentsync.internal.session.TestRegistry;
import io.agentsync.internal.session.agents.AgentTransaction;
import io.agentsync.internal.session.context.OperationIds;
import io.agentsync.internal.session.context.Ticker;
import io.agentsync.internal.session.watch.AgentLives;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.internal.syncpoint.SyncRecord.Removed;
import io.agentsync.internal.syncpoint.WatchOperation;
import io.agentsync.journal.JournalStore.StoreLock;
import io.agentsync.journal.Space;
import io.agentsync.model.Durability;
import io.agentsync.model.NotDurableException;
import io.agentsync.model.StoreException;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A journal that has grown long continues in another one, with all that binds it (J-8). */
class JournalRotationTest {

  private static final long SHORT = 1;
  private static final long MANY_GENERATIONS = 256 * 1024;

  private final ManualClock time = new ManualClock("here");
  private final ScriptedStore store = new ScriptedStore();
  private final StoreContent content = new StoreContent(store.plain());
  private final TestProcess mine = rotating("mine");
  private final TestProcess other = new TestProcess("other", store.plain(), time);

  @Test
  void j08_theJournalIsRotatedWhenTheNextGenerationOpens_andNumbersGoOn() {
    other.call("z").result();

    assertThat(mine.call("a", "b").waits()).isTrue();
    assertThat(content.fold().head().map(Head::epoch)).hasValue(2L);
    assertThat(content.fold().generations()).extracting(Generation::number).containsExactly(2L);
    assertThat(other.call("b", "a").result().generation()).isEqualTo(2);
  }

  @Test
  void j08_theEndOfAGenerationRotatesNothing() {
    RecordingSink<SyncResult> b = mine.call("b", "a");

    assertThat(mine.call("a", "b").result().generation()).isEqualTo(1);
    assertThat(b.result().generation()).isEqualTo(1);
    assertThat(content.fold().generations()).extracting(Generation::number).containsExactly(1L);
  }

  @Test
  void j08_callsThatOpenNoGenerationRotateNothing() {
    other.declare("a", "b");
    assertThat(other.force().result()).isTrue();

    assertThat(mine.call("a", "b").result().late()).isTrue();
    assertThat(mine.call("c", "a").result().outcome()).isEqualTo(SyncOutcome.MISMATCH);
    assertThat(mine.force().result()).isFalse();
    assertThat(mine.run(WatchOperation.of("p", "store", 0)).result()).isPresent();
    assertThat(store.calls("lock")).isZero();
  }

  @Test
  void j08_aDeclarationRotatesTheJournal() {
    other.call("z").result();
    mine.declare("a", "b");

    assertThat(content.fold().generations()).extracting(Generation::number).containsExactly(2L);
  }

  @Test
  void j08_waitingAgentsGetTheOutcomeOfARotatedJournal() {
    RecordingSink<SyncResult> b = other.call("b", "a");
    assertThat(mine.call("a", "b").result().generation()).isEqualTo(1);
    assertThat(mine.call("a", "b").waits()).isTrue();
    assertThat(content.fold().head().map(Head::epoch)).hasValue(2L);

    other.poll();
    assertThat(b.result().generation()).isEqualTo(1);
  }

  @Test
  void j07_aSyncPointWithoutAJournalAfterARotationIsRemovedWithItsSpec() {
    forcedAndRotated();

    assertThat(mine.remove()).isTrue();
    assertThat(new SyncPointReader(store.plain()).read(TestProcess.POINT)).isEmpty();
    assertThat(newcomer().call("c").result().generation()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"lock", "create", "append"})
  void j07_aGenerationThatOpensDuringSuchARemovalStays(String call) {
    forcedAndRotated();
    store.before(call, () -> assertThat(other.call("b", "a").waits()).isTrue());

    assertThat(mine.remove()).isFalse();
    assertThat(content.fold().open().orElseThrow().arrived()).containsExactly("b");
  }

  @Test
  void j07_anAgentThatFindsSuchARemovalInterruptedArrivesInTheNextGeneration() {
    forcedAndRotated();
    store.failBefore("remove");
    assertThatThrownBy(mine::remove).isInstanceOf(StoreException.class);

    assertThat(other.call("b", "a").waits()).isTrue();
    assertThat(content.fold().open().orElseThrow().number()).isEqualTo(2);
  }

  private void forcedAndRotated() {
    other.declare("a", "b");
    other.call("b", "a");
    assertThat(other.force().result()).isTrue();
    content.rotate(time.now());
  }

  @Test
  void j08_theJournalOfADeregisteredAgentIsNotRotated() {
    try (TestRegistry registry = new TestRegistry(store.plain(), time)) {
      registry.register("a");
      registry.agents.updates().deregister(AgentJournals.of("a"));
      new AgentTransaction(
              store.plain(),
              AgentJournals.of("a"),
              time,
              new OperationIds("x"),
              SHORT,
              new HashMap<>())
          .run(UpdateAgent.beat());
    }

    assertThat(
            new AgentLives(store.plain(), time, Ticker.SYSTEM)
                .of(AgentJournals.of("a"), time.now())
                .state())
        .isEqualTo(AgentLives.AgentLife.State.DEREGISTERED);
  }

  @Test
  void j08_theSpecIsKeptForAgentsThatAcceptAnySpec() {
    other.declare("a", "b");
    assertThat(other.force().result()).isTrue();

    assertThat(newcomer().join("a").waits()).isTrue();
    assertThat(content.fold().open().orElseThrow().number()).isEqualTo(2);
    assertThat(content.fold().open().orElseThrow().missing()).containsExactly("b");
    assertThat(content.records(Arrive.class))
        .singleElement()
        .satisfies(arrival -> assertThat(arrival.view().like()).hasValue("head"));
  }

  @Test
  void sp02_aSpecThatWasNotDeclaredDoesNotBindInTheNextJournal() {
    other.call("z").result();

    assertThat(mine.call("b", "c").waits()).isTrue();
    assertThat(content.fold().open().orElseThrow().spec().required()).containsExactly("b", "c");
  }

  @Test
  void sp02_aDeclaredSpecBindsInTheNextJournalToo() {
    other.declare("a", "b");
    assertThat(other.force().result()).isTrue();

    TestProcess newcomer = newcomer();
    assertThat(newcomer.call("c", "a").result().outcome()).isEqualTo(SyncOutcome.MISMATCH);
    assertThat(newcomer.call("a", "b").waits()).isTrue();
    assertThat(content.fold().head().map(Head::declared)).hasValue(true);
    assertThat(content.fold().open().orElseThrow().number()).isEqualTo(2);
  }

  @Test
  void w02_aJournalThatCannotBeMadeDurableIsArchivedBeforeTheOutcomeIsTold() {
    TestProcess durable = durable();
    RecordingSink<SyncResult> b = durable.call("b", "a");
    store.before("sync", JournalRotationTest::refuse);

    assertThat(durable.call("a", "b").result().success()).isTrue();
    assertThat(b.result().success()).isTrue();
    assertThat(content.records()).isEmpty();
    assertThat(durable.call("a", "b").waits()).isTrue();
    assertThat(content.fold().head().map(Head::epoch)).hasValue(2L);
    assertThat(content.fold().open().orElseThrow().number()).isEqualTo(2);
  }

  @Test
  void w02_otherProcessesAreNotifiedOfAnOutcomeInAReplacedJournal() {
    RecordingSink<SyncResult> b = other.call("b", "a");
    store.before("sync", JournalRotationTest::refuse);
    TestProcess durable = durable();

    assertThat(durable.call("a", "b").result().success()).isTrue();
    assertThat(durable.notified()).containsExactly("other");
    other.poll();
    assertThat(b.result().success()).isTrue();
  }

  @Test
  void w02_itsLastOutcomeIsNotToldWhileAGenerationIsOpen() {
    content.write(
        Head.FIRST,
        StoreContent.arrival("one", 1, "a", time.now(), "a"),
        StoreContent.arrival("two", 2, "b", time.now(), "a", "b"));
    store.before("sync", JournalRotationTest::refuse);

    assertThat(durable().call("a").failure()).isInstanceOf(NotDurableException.class);
    assertThat(content.records(Removed.class)).isEmpty();
  }

  @Test
  void j08_anOpenGenerationIsNeverRotated() {
    assertThat(other.call("b", "a", "c").waits()).isTrue();

    assertThat(mine.call("a", "b", "c").waits()).isTrue();
    assertThat(store.calls("lock")).isZero();
  }

  @Test
  void j08_noJournalIsRotatedWhileAnotherProcessRemovesJournals() {
    other.call("z").result();
    try (StoreLock held = store.plain().lock("removal", Duration.ZERO)) {
      assertThat(mine.call("a", "b").waits()).isTrue();
    }

    assertThat(content.fold().head().map(Head::epoch)).hasValue(1L);
    assertThat(content.fold().open().orElseThrow().number()).isEqualTo(2);
  }

  @Test
  void j08_aProcessGoesOnAfterAnotherOneHasRemovedTheJournal() {
    other.call("z").result();
    store.before("lock", () -> assertThat(other.remove()).isTrue());

    assertThat(mine.call("a", "b").waits()).isTrue();
    assertThat(content.fold().head().map(Head::epoch)).hasValue(2L);
    assertThat(content.fold().open().orElseThrow().number()).isEqualTo(2);
  }

  @Test
  void j08_anAgentArrivesInAGenerationThatOpensJustBeforeTheRotation() {
    other.call("z").result();
    store.before("lock", () -> assertThat(other.call("b", "a", "c").waits()).isTrue());

    assertThat(mine.call("a", "b", "c").waits()).isTrue();
    assertThat(content.fold().open().orElseThrow().arrived()).containsExactly("a", "b");
    assertThat(content.fold().head().map(Head::epoch)).hasValue(1L);
  }

  @Test
  void j08_aGenerationThatOpensBeforeTheClosingRecordKeepsTheJournalOpen() {
    other.call("z").result();
    store.before("append", () -> assertThat(other.call("b", "a", "c").waits()).isTrue());

    assertThat(mine.call("a", "b", "c").waits()).isTrue();
    assertThat(content.records(Removed.class)).hasSize(1);
    assertThat(content.fold().removed()).isEmpty();
    assertThat(content.fold().open().orElseThrow().arrived()).containsExactly("a", "b");
    assertThat(store.plain().tombstones(Space.of("syncpoints"))).isEmpty();
  }

  @Test
  void j08_aRotationThatCameTooLateIsNotTriedAgainInEachGeneration() {
    TestProcess process = rotatingAt(MANY_GENERATIONS, "slow");
    store.before("lock", () -> assertThat(other.call("b", "a").waits()).isTrue());
    generationsUntilItTries(process);

    assertThat(process.call("a").result().success()).isTrue();
    assertThat(store.calls("lock")).isOne();
  }

  @Test
  void j08_aRotationThatWasPutOffDoesNotPutOffThatOfTheNextJournal() {
    TestProcess process = rotatingAt(MANY_GENERATIONS, "slow");
    int first;
    try (StoreLock held = store.plain().lock("removal", Duration.ZERO)) {
      first = generationsUntilItTries(process);
    }
    assertThat(other.remove()).isTrue();

    assertThat(generationsUntilItTries(process)).isLessThanOrEqualTo(first);
  }

  private int generationsUntilItTries(TestProcess process) {
    int tries = store.calls("lock");
    int generations = 0;
    while (store.calls("lock") == tries) {
      process.call("a").result();
      assertThat(++generations).isLessThan(10_000);
    }
    return generations;
  }

  @Test
  void j08_anInterruptedRotationIsFinished_andTheSpecIsKept() {
    other.declare("a", "b");
    assertThat(other.force().result()).isTrue();
    store.failBefore("remove");
    assertThat(newcomer().join("a").failure()).isInstanceOf(StoreException.class);

    assertThat(newcomer().join("b").waits()).isTrue();
    assertThat(content.fold().head().map(Head::declared)).hasValue(true);
    assertThat(content.fold().open().orElseThrow().missing()).containsExactly("a");
  }

  @Test
  void j08_agentsArriveOnceInAFullJournal_andItsGenerationCanBeForced() {
    other.declare("a", "b", "c");
    SyncFuture first = mine.future("a", "b", "c");
    first.arrive();
    mine.worker().runQueued();
    first.withdraw();

    assertThat(mine.call("a", "b", "c").failure())
        .isInstanceOf(StoreException.class)
        .hasMessageContaining("generation 1");
    assertThat(mine.call("b", "a", "c").waits()).isTrue();
    assertThat(mine.force().result()).isTrue();
    assertThat(mine.call("a", "b", "c").result().generation()).isEqualTo(1);
    assertThat(mine.call("a", "b", "c").waits()).isTrue();
  }

  @Test
  void sp12_anAgentThatIsOneJournalLateReadsNoOlderHistory() {
    for (int i = 0; i < 20; i++) {
      forcedAndArchived();
    }
    TestProcess late = newcomer();
    forcedAndArchived();

    assertThat(late.call("a", "b").result().generation()).isEqualTo(21);
    assertThat(store.archivedRead()).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 8, 9, 20})
  void sp03_anAgentThatIsManyJournalsLateGetsEachOutcome(int journals) {
    forcedAndArchived();
    TestProcess late = newcomer();
    for (int i = 0; i < journals; i++) {
      forcedAndArchived();
    }

    for (int i = 0; i < journals; i++) {
      assertThat(late.call("a", "b").result().generation()).isEqualTo(i + 2);
    }
  }

  /** Lets a generation end without agent a, in a journal of its own. */
  private void forcedAndArchived() {
    time.advance(Duration.ofSeconds(1));
    other.call("b", "a");
    assertThat(other.force().result()).isTrue();
    assertThat(other.remove()).isTrue();
  }

  /** A process that begins when all of this has ended. */
  private TestProcess newcomer() {
    time.advance(Duration.ofSeconds(1));
    return rotating("newcomer");
  }

  private TestProcess rotating(String session) {
    return rotatingAt(SHORT, session);
  }

  private TestProcess rotatingAt(long length, String session) {
    return new TestProcess(session, store.scripted(), time, Durability.PROCESS, length);
  }

  private TestProcess durable() {
    return new TestProcess("durable", store.scripted(), time, Durability.POWER, Long.MAX_VALUE);
  }

  private static void refuse() {
    throw new NotDurableException("memory", "refused on purpose", new IOException());
  }
}
