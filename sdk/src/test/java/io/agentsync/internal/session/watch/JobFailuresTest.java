package io.agentsync.internal.session.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.diagnosis.reason.EndedAgent.ArrivedFailed;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Exited;
import io.agentsync.internal.diagnosis.reason.StoredReasons;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.JournalFollower;
import io.agentsync.internal.follow.SyncPointJournals;
import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.internal.registry.Profile;
import io.agentsync.internal.session.ManualClock;
import io.agentsync.internal.session.ScriptedStore;
import io.agentsync.internal.session.StoreContent;
import io.agentsync.internal.session.TestRegistry;
import io.agentsync.internal.session.context.OperationIds;
import io.agentsync.internal.session.context.Ticker;
import io.agentsync.internal.syncpoint.Caller;
import io.agentsync.internal.syncpoint.EndRules;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.GatherPlan;
import io.agentsync.internal.syncpoint.GatherRecord.Deliver;
import io.agentsync.internal.syncpoint.GatherRecord.Lead;
import io.agentsync.internal.syncpoint.GatherRecord.Lose;
import io.agentsync.internal.syncpoint.GatherRecord.Reopen;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.InputChanges;
import io.agentsync.internal.syncpoint.Membership;
import io.agentsync.internal.syncpoint.StoredFailure;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Lost;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** When a failure of agent b ends the later waits of its job (JOB-7). */
class JobFailuresTest {
  private static final Duration GRACE = Duration.ofSeconds(15);
  private static final Scope JOB = Scope.ofJob("j");
  private static final JournalName B = AgentJournals.of(JOB, "b");
  private static final JournalName FIRST = SyncSpaces.syncPoints(JOB).journal("first");
  private static final JournalName LATER = SyncSpaces.syncPoints(JOB).journal("later");
  private static final JournalName GATHER = SyncSpaces.gathers(JOB).journal("found");

  private final ManualClock time = new ManualClock("boot");
  private final JournalStore store = new ScriptedStore().plain();
  private final TestRegistry process = new TestRegistry(store, time);
  private final AgentLives lives = new AgentLives(store, time, Ticker.SYSTEM);
  private final OperationIds ids = new OperationIds("s");
  private final LostAgentMonitor monitor = monitorAt(LATER);

  @AfterEach
  void close() {
    process.close();
  }

  @Test
  void anUnregisteredAgentThatArrivedWithFailedIsLostForThatReason() {
    arriveFailed(FIRST);

    assertThat(lostAfter(GRACE).flatMap(Lost::cause).map(it -> StoredReasons.read(it).reason()))
        .containsInstanceOf(ArrivedFailed.class);
  }

  @Test
  void aBlockThatThrewIsLostAfterTheGracePeriod() {
    throwInBlock();

    assertThat(lostAfter(GRACE).orElseThrow().reason()).contains("boom");
  }

  @Test
  void aRestartedTeamHasTheGracePeriodToComeBack() {
    throwInBlock();

    assertThat(lostAfter(GRACE.dividedBy(2))).isEmpty();
  }

  @Test
  void aFailedCommandIsLostWithItsExitCode() {
    reportError("exit code 3");
    process.close();

    assertThat(lostAfter(GRACE).flatMap(Lost::cause).map(it -> StoredReasons.read(it).reason()))
        .containsInstanceOf(Exited.class);
  }

  @Test
  void aRunningAgentThatReportsAnErrorIsNotLost() {
    reportError("retrying");

    assertThat(lostAfter(GRACE)).isEmpty();
  }

  @Test
  void aFailureInAnotherJobDoesNotCount() {
    arriveFailed(SyncSpaces.syncPoints(Scope.ofJob("other")).journal("first"));

    assertThat(lostAfter(GRACE)).isEmpty();
  }

  @Test
  void startingAgainEndsAFailure() {
    arriveFailed(FIRST);
    register();

    assertThat(lostAfter(GRACE)).isEmpty();
  }

  @Test
  void arrivingAgainEndsAFailureEvenWithoutARegistration() {
    throwInBlock();
    write(FIRST, arrival(1, "b"));

    assertThat(lostAfter(GRACE)).isEmpty();
  }

  @Test
  void anUnregisteredAgentIsLostOnlyOnceAtEachSyncPoint() {
    arriveFailed(FIRST);
    write(LATER, lostAfter(GRACE).orElseThrow());

    assertThat(lostAfter(GRACE, 2)).isEmpty();
  }

  @Test
  void aWorkerThatFailedEarlierIsLostInALaterGather() {
    throwInBlock();

    assertThat(lostWorkers()).extracting(Lose::agent).containsExactly("b");
  }

  @Test
  void aQueuedWorkerOfANewAttemptIsNotLostForItsOldException() {
    throwInBlock();
    failAndReopen();

    assertThat(lostWorkers()).isEmpty();
  }

  @Test
  void aQueuedWorkerOfANewAttemptIsNotLostForItsOldDeath() {
    reportError("exit code 137");
    process.close();
    failAndReopen();

    assertThat(lostWorkers()).isEmpty();
  }

  private void register() {
    process.agents.held().register(B, new Profile("", Set.of(), Map.of()));
    tick();
  }

  private void throwInBlock() {
    register();
    process
        .agents
        .leased()
        .deregisterIfHeld(B, Optional.of(new AgentFailure("boom", JOB.run(), Optional.empty())));
    tick();
  }

  private void reportError(String action) {
    register();
    process.agents.updates().update(B, AgentStatus.ERROR, Optional.of(action));
    tick();
  }

  private void arriveFailed(JournalName point) {
    Arrive ok = arrival(1, "b");
    write(
        point,
        new Arrive(
            ok.op(),
            1,
            "b",
            ok.session(),
            ok.view(),
            ok.timeout(),
            ok.atLeast(),
            ArrivalStatus.FAILED,
            ok.payload(),
            false,
            Membership.NONE,
            Caller.UNKNOWN,
            ok.at()));
  }

  private void failAndReopen() {
    lead();
    write(
        GATHER,
        new Deliver(
            ids.next(),
            "b",
            Optional.empty(),
            0,
            Optional.of(StoredFailure.of(WorkerFailure.reported("boom"))),
            time.now()));
    write(
        GATHER,
        new Reopen(
            ids.next(),
            2,
            Optional.empty(),
            "operator",
            Set.of(),
            Reopen.Why.REQUESTED,
            time.now()));
  }

  private Gather lead() {
    GatherPlan plan =
        new GatherPlan(Set.of("b"), 1, Optional.empty(), Duration.ofHours(1), EndRules.USUAL);
    return (Gather)
        write(
                GATHER,
                new Lead(
                    ids.next(),
                    "a",
                    Optional.empty(),
                    plan,
                    false,
                    true,
                    false,
                    Optional.empty(),
                    InputChanges.NONE,
                    false,
                    time.now()))
            .open()
            .orElseThrow();
  }

  private List<Lose> lostWorkers() {
    Gather open = lead();
    lives.of(B, time.now());
    time.advance(GRACE);
    return monitorAt(GATHER).lostWorkers(open, GRACE, ids, time.now());
  }

  private Optional<Lost> lostAfter(Duration waited) {
    return lostAfter(waited, 1);
  }

  private Optional<Lost> lostAfter(Duration waited, long generation) {
    Generation open = write(LATER, arrival(generation, "a")).open().orElseThrow();
    time.advance(waited);
    return monitor.lost(open, GRACE, false, ids, time.now());
  }

  private Arrive arrival(long generation, String agent) {
    return StoreContent.arrival(ids.next(), generation, agent, time.now(), "a", "b");
  }

  private SyncPoint write(JournalName point, SyncRecord record) {
    JournalFollower<SyncRecord, SyncPoint> journal =
        new JournalFollower<>(SyncPointJournals.KIND, store, point);
    journal.readOn();
    journal.appendAndRead(List.of(record));
    tick();
    return journal.state();
  }

  private void tick() {
    time.advance(Duration.ofMillis(1));
  }

  private LostAgentMonitor monitorAt(JournalName point) {
    return new LostAgentMonitor(lives, Ticker.SYSTEM, point, () -> Long.MAX_VALUE);
  }
}
