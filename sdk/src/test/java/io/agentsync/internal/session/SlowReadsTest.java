package io.agentsync.internal.session;

import static io.agentsync.internal.session.TestProcess.POINT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.internal.evidence.WaitExplainer;
import io.agentsync.internal.follow.ReadOnlyWatch;
import io.agentsync.internal.machine.SystemTime;
import io.agentsync.internal.session.context.SessionLimits;
import io.agentsync.internal.session.context.Ticker;
import io.agentsync.internal.session.worker.SyncPointWorker;
import io.agentsync.internal.syncpoint.CompletionRule;
import io.agentsync.internal.syncpoint.RepairOperation;
import io.agentsync.internal.syncpoint.Spec;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Withdraw;
import io.agentsync.internal.syncpoint.WatchOperation;
import io.agentsync.internal.thread.Threads;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.StoreException;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncRepair;
import io.agentsync.model.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Calls end while a read from a server is still in progress. The tests hold that read up. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("needs-time")
class SlowReadsTest {

  private static final Duration SHORT = Duration.ofMillis(50);
  private static final Duration LONG = Duration.ofMinutes(5);

  private final TimeSource time = SystemTime.INSTANCE;
  private final JournalStore plain = new ScriptedStore().plain();
  private final StoreContent content = new StoreContent(plain);
  private final DistantStore distant = new DistantStore(plain);
  private final StoreSession session =
      new StoreSession(
          distant.store,
          time,
          Ticker.SYSTEM,
          time.now(),
          new SessionLimits(1 << 20, 16 << 20, 1 << 20, LONG),
          new WaitExplainer(new ScriptedStore().plain(), time, (_, _) -> false));
  private final StoreHandle owner =
      new StoreHandle(plain, time, Duration.ZERO, Optional.empty(), true);
  private final TestProcess other = new TestProcess("other", plain, time);

  SlowReadsTest() {
    session.notifications.start(() -> true);
  }

  @AfterEach
  void close() {
    distant.history.open();
    distant.current.open();
    session.close();
  }

  /** Leaves archived journals in each of which agent a has missed a generation. */
  private void archive(int journals, boolean completed) {
    for (int i = 0; i < journals; i++) {
      other.enqueueWithPayload("x".repeat(70_000), "b", "a");
      other.poll();
      if (completed) {
        other.force().result();
      } else {
        other.cancelNewestCall();
      }
      other.remove();
    }
  }

  private static Optional<Spec> team(String agent, String partner, Duration timeout) {
    return Optional.of(Spec.viewOf(agent, Set.of(agent, partner), CompletionRule.ALL, timeout));
  }

  private static SyncOptions within(Duration timeout) {
    return SyncOptions.builder().timeout(timeout).build();
  }

  private SyncFuture join(JournalName point, String agent, String partner, Duration timeout) {
    return session.join(owner, point, agent, team(agent, partner, timeout), within(timeout));
  }

  @Test
  void sp12_aCallThatCannotReadTheHistoryInTimeThrows_andItsRetryReadsNothingTwice() {
    archive(3, true);
    distant.history.close();

    assertThatThrownBy(join(POINT, "a", "b", SHORT)::join)
        .cause()
        .isExactlyInstanceOf(StoreException.class)
        .hasMessageContainingAll("the history", "read so far", "No arrival was recorded", "Retry");

    distant.history.open();
    assertThat(join(POINT, "a", "b", LONG).join().generation()).isEqualTo(1);
    assertThat(distant.archivedRead).hasValue(3);
    assertThat(plain.open(POINT)).isEmpty();
  }

  @Test
  void sp12_anArrivalWithoutWaitingHasTheSameLimit() {
    archive(1, true);
    distant.history.close();
    SyncOptions options = SyncOptions.builder().timeout(SHORT).after(0).build();

    assertThatThrownBy(() -> session.arrive(owner, POINT, "a", team("a", "b", SHORT), options))
        .hasMessageContaining("the history");
  }

  @Test
  void sp12_anObserverThatCannotReadTheHistoryInTimeThrows() {
    archive(1, true);
    distant.history.close();
    WatchOperation watch = WatchOperation.of("p", "memory", 1);

    assertThatThrownBy(() -> session.watch(owner, POINT, watch, Optional.of(SHORT)))
        .hasMessageContaining("the history");
  }

  @Test
  void sp12_aCallThatCannotReadTheCurrentJournalInTimeThrows_andNeverArrives() {
    other.call("b", "a");
    distant.current.close();

    assertThatThrownBy(join(POINT, "a", "b", SHORT)::join)
        .hasMessageContainingAll("the journal", "No arrival was recorded");

    distant.current.open();
    assertThat(join(POINT, "c", "d", LONG).join().outcome()).isEqualTo(SyncOutcome.MISMATCH);
    assertThat(content.fold().open().orElseThrow().arrived()).containsExactly("b");
  }

  @Test
  void sp12_aWaitEndsAfterItsDeadlineWhileTheJournalIsBeingRead() {
    other.call("b", "a", "c");
    Duration timeout = Duration.ofSeconds(2);
    SyncFuture a = join(POINT, "a", "b", timeout);
    distant.current.close();

    assertThatThrownBy(a::join).hasMessageContaining("outcome of the generation is unknown");
  }

  @Test
  void sp12_readingTheHistoryHoldsUpNoOtherWait() {
    archive(1, true);
    JournalName elsewhere = POINT.space().journal("q");
    SyncOptions after = SyncOptions.builder().timeout(LONG).after(1).build();
    distant.history.close();
    SyncFuture reading = join(POINT, "a", "b", LONG);

    assertThat(session.arrive(owner, POINT, "x", team("x", "y", LONG), after).open()).isTrue();
    assertThat(session.arrive(owner, POINT, "y", team("y", "x", LONG), after).open()).isFalse();
    assertThat(join(elsewhere, "x", "y", SHORT).join().outcome()).isEqualTo(SyncOutcome.TIMED_OUT);
    assertThat(reading).isNotDone();
  }

  @Test
  void sp12_syncPointsThatAreDueTogetherAreReadConcurrently() throws InterruptedException {
    List<JournalName> points =
        IntStream.range(0, 20).mapToObj(i -> POINT.space().journal("p" + i)).toList();
    for (JournalName point : points) {
      session.arrive(owner, point, "x", team("x", "x2", LONG), within(LONG));
    }
    distant.current.close();

    points.forEach(point -> session.workers.all().get(point).poll());

    distant.current.awaitThreads(points.size());
  }

  @Test
  void sp12_theTimeSpentReadingCountsAgainstTheTimeout_butNotAgainstTheSpec() {
    archive(1, false);
    distant.history.close();
    SyncFuture a = join(POINT, "a", "b", LONG);
    distant.history.open();
    while (content.records(Arrive.class).isEmpty()) {
      Threads.pause(SHORT.toNanos());
    }

    assertThat(content.records(Arrive.class).get(0).timeout().orElseThrow()).isLessThan(LONG);
    assertThat(content.fold().open().orElseThrow().spec().timeout()).isEqualTo(LONG);
    assertThat(a).isNotDone();
  }

  @Test
  void sp10_anExtendedWaitOutlastsItsOwnTimeout() throws InterruptedException {
    SyncFuture a = join(POINT, "a", "b", Duration.ofSeconds(2));
    other.run(
        RepairOperation.of("p", "memory", new SyncRepair.Extend(LONG, Optional.empty()), "op"));

    assertThat(a.await(4_200, TimeUnit.MILLISECONDS)).isFalse();
  }

  @Test
  void sp12_aReadOnlyObserverThatCannotReadInTimeThrows() {
    archive(1, true);
    distant.history.close();
    ReadOnlyWatch watch =
        new ReadOnlyWatch(distant.store, POINT, WatchOperation.of("p", "memory", 1), time);

    assertThatThrownBy(() -> watch.await(time.now(), Optional.of(SHORT), new CountDownLatch(1)))
        .isExactlyInstanceOf(StoreException.class)
        .hasCauseInstanceOf(TimeoutException.class);
  }

  @Test
  void sp06_aCallThatWasWithdrawnDuringItsAppendDoesNotArriveAgain() throws InterruptedException {
    other.call("b", "a", "c");
    distant.closeAfterAppend();
    SyncFuture a = enqueue(LONG);
    distant.current.awaitThreads(1);

    a.withdraw();
    distant.current.open();
    session.arrive(owner, POINT, "c", team("c", "b", LONG), within(LONG));

    assertThat(content.records(Arrive.class))
        .extracting(Arrive::agent)
        .containsExactly("b", "a", "c");
  }

  @Test
  void sp12_aCallThatExpiresInAnExtendedGenerationLeavesNoArrival() {
    session.arrive(owner, POINT, "b", team("b", "a", Duration.ofSeconds(1)), within(LONG));
    session.run(
        POINT,
        RepairOperation.of("p", "memory", new SyncRepair.Extend(LONG, Optional.empty()), "op"));
    distant.closeAfterAppend();

    assertThatThrownBy(join(POINT, "a", "b", Duration.ofSeconds(1))::join)
        .hasMessageContaining("is unknown");

    assertThat(content.records(Withdraw.class)).extracting(Withdraw::agent).containsExactly("a");
  }

  private SyncFuture enqueue(Duration timeout) {
    SyncPointWorker worker = session.workers.enter(POINT);
    SyncFuture future =
        session.newFuture(
            worker,
            owner,
            "a",
            team("a", "b", timeout),
            within(timeout),
            Optional.empty(),
            Thread.currentThread());
    future.arrive();
    worker.runQueued();
    worker.leave();
    return future;
  }

  @Test
  void sp06_cancelingDoesNotWaitForARead() {
    other.call("b", "a");
    distant.current.close();

    assertThat(join(POINT, "a", "b", LONG).cancel(false)).isTrue();
  }

  @Test
  void sp06_closingWithdrawsAnArrivalWhileTheJournalIsBeingRead() throws InterruptedException {
    other.call("b", "a", "c");
    SyncFuture a = join(POINT, "a", "b", LONG);
    distant.current.close();
    distant.current.awaitThreads(1);

    session.close();

    assertThat(a).isDone();
    assertThat(content.records(Withdraw.class)).extracting(Withdraw::agent).containsExactly("a");
  }
}
