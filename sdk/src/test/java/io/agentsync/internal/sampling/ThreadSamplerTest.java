package io.agentsync.internal.sampling;

import static io.agentsync.internal.registry.ActivitySample.ExecutingThread.ELSEWHERE;
import static io.agentsync.internal.registry.ActivitySample.ExecutingThread.IN_WAIT;
import static io.agentsync.internal.registry.ActivitySample.ExecutingThread.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.registry.ActivitySample;
import io.agentsync.internal.registry.ActivitySample.ExecutingThread;
import io.agentsync.internal.sampling.FutureWait.Use;
import io.agentsync.journal.JournalName;
import io.agentsync.model.ManualTime;
import io.agentsync.model.ThreadEvidence;
import io.agentsync.model.ThreadEvidence.State;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the sampler's rounds by hand, with a clock and threads that the test controls. */
class ThreadSamplerTest {

  private static final JournalName A = AgentJournals.of("a");
  private static final String SLEEP = "java.lang.Thread.sleep";
  private static final String SOCKET = "java.net.Socket.connect";
  private static final String MEET = "io.agentsync.internal.session.SyncFuture.block";
  private static final String POOL = "java.util.concurrent.ThreadPoolExecutor.runWorker";

  private static final String READ = "sun.nio.ch.NioSocketImpl.read";
  private static final String FUTURE = "java.util.concurrent.FutureTask.get";

  private final ManualTime time = new ManualTime();
  private final FakeProbe probe = new FakeProbe();
  private final ThreadSampler sampler =
      new ThreadSampler(time, probe) {
        @Override
        synchronized void start() {}
      };
  private final Map<String, List<ActivitySample>> written = new HashMap<>();
  private final SampledAgents agents = new SampledAgents(time, this::write, sampler);
  private final List<Thread> reachable = new ArrayList<>();
  private boolean storeFails;
  private int failedWrites;
  private int elapsedSeconds;
  private final FakeFuture future = new FakeFuture();
  private final Thread parked = new Thread(this::pinAndPark);

  private static final class FakeFuture implements FutureWait {
    boolean declared;
    Use use = Use.BLOCKED;

    @Override
    public boolean isDeclaredBlocking() {
      return declared;
    }

    @Override
    public Use useBy(Thread thread) {
      return use;
    }
  }

  private static final class FakeProbe implements ThreadProbe {
    List<String> stack = List.of(SOCKET, "Reviewer.ask");
    Thread.State state = Thread.State.WAITING;
    int cpuPercent;
    int gcPercent;
    long cpuNanos;
    long gcMillis;
    int dumps;
    List<Thread> others = List.of(new Thread(() -> {}, "embedder-1"));
    int othersPercent;
    long othersNanos;
    int listings;
    int fullDumps;
    Optional<Set<Long>> working = Optional.empty();

    @Override
    public List<Thread> applicationThreads() {
      listings++;
      return others;
    }

    @Override
    public long cpuNanos(Thread thread) {
      return thread.equals(Thread.currentThread()) ? cpuNanos : othersNanos;
    }

    @Override
    public long gcMillis() {
      return gcMillis;
    }

    @Override
    public Map<Thread, ThreadDump> dump(Set<Thread> threads) {
      dumps++;
      Map<Thread, ThreadDump> dumped = new HashMap<>();
      threads.forEach(it -> dumped.put(it, StackReaderTest.dump("pool-1-thread-3", state, stack)));
      return dumped;
    }

    @Override
    public Optional<Set<Long>> workingThreads() {
      fullDumps++;
      return working;
    }
  }

  @AfterEach
  void endParkedThread() throws InterruptedException {
    parked.interrupt();
    parked.join();
  }

  @Test
  void aThousandStalledAgentsInTwoStoresShareOneDumpEveryFiveSeconds() {
    SampledAgents otherStore = new SampledAgents(time, this::write, sampler);
    for (int i = 0; i < 1000; i++) {
      (i % 2 == 0 ? agents : otherStore).add(AgentJournals.of("agent" + i));
    }

    run(3);
    assertThat(probe.dumps).isEqualTo(1);
    assertThat(written).hasSize(1000);

    run(20);
    assertThat(probe.dumps).isEqualTo(5);
  }

  @Test
  void fiftyAgentsInALongModelCallWriteOneSampleEach() {
    for (int i = 0; i < 50; i++) {
      agents.add(AgentJournals.of("agent" + i));
      agents.reported(AgentJournals.of("agent" + i));
    }

    run(120);

    assertThat(written).hasSize(50);
    assertThat(written.values()).allSatisfy(samples -> assertThat(samples).hasSize(1));
  }

  @Test
  void aStackFromBeforeTheThreadBlockedIsReplacedOnce() {
    List<String> running = List.of("java.lang.String.charAt", SOCKET, "Reviewer.ask");
    List<String> blocked = List.of("sun.nio.ch.Net.connect0", SOCKET, "Reviewer.ask");
    agents.add(A);

    run(120, second -> probe.stack = second % 20 < 10 ? running : blocked);

    assertThat(written.get("a")).hasSize(2);
    assertThat(thread("a").frames()).first().asString().contains("connect0");
  }

  @Test
  void anAgentThatKeepsReportingIsNeitherDumpedNorWritten() {
    agents.add(AgentJournals.of("a"));

    run(60, second -> agents.reported(AgentJournals.of("a")));

    assertThat(probe.dumps).isZero();
    assertThat(written).isEmpty();
  }

  @Test
  void anAgentThatKeepsArrivingWritesOneSampleOfProgress() {
    agents.add(AgentJournals.of("a"));

    run(60, second -> agents.arrived(AgentJournals.of("a")));

    assertThat(probe.dumps).isZero();
    assertThat(written.get("a")).extracting(ActivitySample::progressing).containsExactly(true);
  }

  @Test
  void aThreadThatComputesWritesOneSampleOfProgress() {
    agents.add(AgentJournals.of("a"));
    probe.cpuPercent = 90;

    run(60);

    assertThat(probe.dumps).isZero();
    assertThat(written.get("a")).extracting(ActivitySample::progressing).containsExactly(true);
    assertThat(thread("a").state()).isEqualTo(State.COMPUTING);
  }

  @Test
  void aPollingLoopWithLittleCpuIsNotProgress() {
    agents.add(AgentJournals.of("a"));
    Instant joined = time.now().wall();

    run(60, second -> probe.cpuPercent = second % 10 == 5 ? 7 : 1);

    assertThat(written.get("a")).extracting(ActivitySample::lastProgress).containsExactly(joined);
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 11, 12, 13, 14})
  void theEvidenceIsWrittenWithinEightSeconds_wheneverTheLastDumpWas(int hangsAfter) {
    agents.add(AgentJournals.of("stalled"));
    agents.add(AgentJournals.of("a"));
    run(hangsAfter, second -> agents.arrived(AgentJournals.of("a")));

    run(7);

    assertThat(thread("a").state()).isEqualTo(State.NETWORK);
  }

  @Test
  void aSampleOfProgressIsWithdrawn_alsoAfterAReport() {
    agents.add(AgentJournals.of("a"));
    run(5, second -> agents.arrived(AgentJournals.of("a")));
    agents.reported(AgentJournals.of("a"));
    agents.beginWait("call", AgentJournals.of("a"));

    run(3);

    assertThat(last("a").progressing()).isFalse();
  }

  @Test
  void progressReplacesTheEvidenceOfAStall() {
    agents.add(AgentJournals.of("a"));
    run(5);

    agents.arrived(AgentJournals.of("a"));
    run(1);

    assertThat(last("a").thread()).isEmpty();
  }

  @Test
  void aStallInTheSamePlaceIsWrittenAgainAfterAReport() {
    agents.add(AgentJournals.of("a"));
    run(10);

    agents.reported(AgentJournals.of("a"));
    run(10);

    assertThat(written.get("a")).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 7, 30})
  void theStoreStopsGrowingDuringARetryLoop(int secondsInEachPlace) {
    agents.add(AgentJournals.of("a"));
    IntConsumer retry =
        second ->
            probe.stack =
                List.of(second / secondsInEachPlace % 2 == 0 ? SOCKET : SLEEP, "Reviewer.ask");
    run(120, retry);
    int before = written.get("a").size();

    run(1200, retry);

    assertThat(written.get("a")).hasSize(before).hasSizeLessThan(5);
  }

  @Test
  void aThreadThatLeavesItsLoopIsReportedWhereItStays() {
    agents.add(AgentJournals.of("a"));
    run(5);
    probe.stack = List.of(SLEEP, "Reviewer.ask");
    run(5);

    probe.stack = List.of(SOCKET, "Reviewer.ask");
    run(15);

    assertThat(thread("a").state()).isEqualTo(State.NETWORK);
  }

  @Test
  void anAgentThatWaitsOutsideOfAPoolIsNotSampled() {
    probe.stack = List.of(MEET, "Reviewer.main");
    agents.add(AgentJournals.of("a"));
    agents.beginWait("call", AgentJournals.of("a"));

    run(60);

    assertThat(probe.dumps).isEqualTo(1);
    assertThat(written).isEmpty();
  }

  @Test
  void anAgentThatWaitsInAPoolIsSampledOnce() {
    probe.stack = List.of(MEET, "Reviewer.run", POOL);
    agents.add(AgentJournals.of("a"));
    agents.beginWait("call", AgentJournals.of("a"));

    run(60);

    assertThat(written.get("a")).hasSize(1);
    assertThat(thread("a").pool()).contains("pool-1");
  }

  @Test
  void theTimeAtASyncPointIsNotAStep() {
    agents.add(AgentJournals.of("a"));
    run(2);
    agents.beginWait("call", AgentJournals.of("a"));
    run(60);
    agents.endWait("call", AgentJournals.of("a"));
    run(1);
    agents.reported(AgentJournals.of("a"));

    run(10);

    assertThat(last("a").earlierSteps()).isEqualTo(2);
    assertThat(last("a").longestEarlierStep()).isEqualTo(Duration.ofSeconds(2));
  }

  @Test
  void garbageCollectionThatVariesALittleIsWrittenOnce() {
    agents.add(AgentJournals.of("a"));

    run(60, second -> probe.gcPercent = 80 + second % 7);

    assertThat(written.get("a")).hasSize(1);
    assertThat(thread("a").gcPercent()).isBetween(80, 86);
  }

  @Test
  void aSampleThatCouldNotBeWrittenIsWrittenLater() {
    agents.add(AgentJournals.of("a"));
    storeFails = true;
    run(10);

    storeFails = false;
    run(5);

    assertThat(written.get("a")).hasSize(1);
  }

  @Test
  void aFailingStoreIsTriedOnlyOnceInEachRound() {
    for (int i = 0; i < 100; i++) {
      agents.add(AgentJournals.of("agent" + i));
    }
    storeFails = true;

    run(12);

    assertThat(failedWrites).isEqualTo(10);
  }

  @Test
  void anExceptionFromOneStoreDoesNotAffectAnother() {
    SampledAgents broken =
        new SampledAgents(
            time,
            (agent, sample) -> {
              throw new IllegalStateException("broken");
            },
            sampler);
    broken.add(AgentJournals.of("b"));
    agents.add(AgentJournals.of("a"));

    run(3);

    assertThat(written).containsOnlyKeys("a");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {READ, "jdk.internal.net.http.ResponseSubscribers$HttpResponseInputStream.read"})
  void aThreadThatKeepsReceivingWritesOneSampleOfProgress(String read) {
    probe.stack = List.of(read, "Corpus.download");
    agents.add(AgentJournals.of("a"));

    run(60, second -> probe.cpuNanos += second % 7 == 6 ? 0 : 1000);

    assertThat(written.get("a")).extracting(ActivitySample::progressing).containsExactly(true);
    assertThat(thread("a").state()).isEqualTo(State.RECEIVING);
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 11, 12, 13, 14})
  void aStreamThatStopsIsReportedWithinEightSeconds(int stopsAfter) {
    probe.stack = List.of(READ, "Corpus.download");
    agents.add(AgentJournals.of("a"));
    run(stopsAfter, second -> probe.cpuNanos += 1000);

    run(7);

    assertThat(thread("a").state()).isEqualTo(State.NETWORK);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        SLEEP,
        SOCKET,
        "sun.nio.ch.NioSocketImpl.timedRead " + READ,
        READ + " sun.net.www.http.HttpClient.parseHTTP"
      })
  void aLoopThatSleepsReconnectsOrTimesOutIsNotReceiving(String frames) {
    probe.stack = List.of((frames + " Corpus.download").split(" "));
    agents.add(AgentJournals.of("a"));

    run(60, second -> probe.cpuNanos += 1000);

    assertThat(written.get("a")).extracting(ActivitySample::progressing).containsExactly(false);
  }

  @Test
  void anOccasionalKeepAliveIsNotReceiving() {
    probe.stack = List.of(READ, "Corpus.download");
    agents.add(AgentJournals.of("a"));

    run(60, second -> probe.cpuNanos += second % 3 == 0 ? 1000 : 0);

    assertThat(written.get("a")).extracting(ActivitySample::progressing).containsExactly(false);
  }

  @Test
  void theOnlyAgentProgressesWhileItWaitsForThreadsThatCompute() {
    probe.stack = List.of(FUTURE, "Embedder.run");
    probe.othersPercent = 73;
    agents.add(AgentJournals.of("a"));

    run(60);

    assertThat(written.get("a")).extracting(ActivitySample::progressing).containsExactly(true);
    assertThat(thread("a").describe())
        .endsWith("; other threads in its JVM are computing (embedder-1)");
  }

  @Test
  void theProgressEndsWhenThoseThreadsStop() {
    probe.stack = List.of(FUTURE, "Embedder.run");
    agents.add(AgentJournals.of("a"));
    run(20, second -> probe.othersPercent = second < 13 ? 73 : 0);

    assertThat(last("a").progressing()).isFalse();
    assertThat(thread("a").busyThreads()).isEmpty();
  }

  @Test
  void withSeveralAgentsBusyThreadsAreOnlyMentioned() {
    probe.stack = List.of(FUTURE, "Embedder.run");
    probe.othersPercent = 73;
    agents.add(AgentJournals.of("a"));
    agents.add(AgentJournals.of("b"));

    run(60);

    assertThat(written.get("a")).extracting(ActivitySample::progressing).containsExactly(false);
    assertThat(thread("a").busyThreads()).containsExactly("embedder-1");
  }

  @Test
  void busyThreadsAreNotTheProgressOfAnAgentThatSleeps() {
    probe.stack = List.of(SLEEP, "Embedder.run");
    probe.othersPercent = 73;
    agents.add(AgentJournals.of("a"));

    run(60);

    assertThat(written.get("a")).extracting(ActivitySample::progressing).containsExactly(false);
  }

  @Test
  void theBurstsOfAPeriodicTaskAreNotProgress() {
    probe.stack = List.of(FUTURE, "Embedder.run");
    agents.add(AgentJournals.of("a"));

    run(120, second -> probe.othersPercent = second % 7 >= 5 ? 50 : 0);

    assertThat(written.get("a")).extracting(ActivitySample::progressing).containsExactly(false);
  }

  @Test
  void thousandsOfThreadsAreReadLessOften() {
    probe.others = Collections.nCopies(10_000, probe.others.get(0));
    agents.add(AgentJournals.of("a"));

    run(60);

    assertThat(probe.listings).isEqualTo(3);
  }

  @Test
  void aRemovedAgentIsNotSampled() {
    agents.add(AgentJournals.of("a"));
    agents.remove(AgentJournals.of("a"));

    run(10);

    assertThat(probe.dumps).isZero();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aHundredThousandCallsToProgressWriteOneSample(boolean sampling) {
    agents.add(A, sampling);

    run(
        10,
        second -> {
          for (int i = 0; i < 10_000; i++) {
            agents.progressed(A);
          }
        });

    assertThat(written.get("a"))
        .singleElement()
        .matches(it -> it.progressing() && it.selfReported());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aStalledStreamIsRecordedWithTheTimeOfItsLastToken(boolean sampling) {
    agents.add(A, sampling);
    run(5, second -> agents.progressed(A));
    time.advance(Duration.ofMillis(300));
    agents.progressed(A);
    Instant token = time.now().wall();

    run(10);

    assertThat(last("a")).matches(it -> !it.progressing() && it.selfReported());
    assertThat(last("a").lastProgress()).isEqualTo(token);
  }

  @Test
  void aPauseInTheNextStepIsNotAStalledStream() {
    agents.add(A);
    run(5, second -> agents.progressed(A));
    agents.reported(A);

    run(10);

    assertThat(last("a").selfReported()).isFalse();
  }

  @Test
  void withSamplingOffProgressRevealsNothingAboutTheThread() {
    agents.add(A, false);
    agents.progressed(A);

    run(20, second -> probe.cpuPercent = second < 10 ? 90 : 0);

    assertThat(written.get("a")).allMatch(it -> it.thread().isEmpty());
  }

  @Test
  void withSamplingOffNothingIsWrittenWithoutACallToProgress() {
    agents.add(A, false);

    run(10, second -> agents.arrived(A));

    assertThat(written).isEmpty();
  }

  @Test
  void aReportFromACallbackDoesNotChangeTheThreadOfABlock() throws InterruptedException {
    agents.add(A);
    agents.pin(A);
    Thread callback = new Thread(() -> agents.reported(A));
    callback.start();
    callback.join();

    run(5);

    assertThat(thread("a").state()).isEqualTo(State.NETWORK);
  }

  @Test
  void aStoppedAgentRecordsWhereItWasWaiting() {
    agents.add(A);
    run(5);

    agents.stopped(A);

    assertThat(last("a")).matches(it -> it.stopped() && it.thread().isPresent());
  }

  @Test
  void aStoppedAgentDoesNotRecordAWaitFromBeforeItsLastProgress() {
    agents.add(A);
    run(5);
    agents.progressed(A);

    agents.stopped(A);

    assertThat(last("a").stopped()).isFalse();
  }

  @Test
  void aThreadThatIsBlockedOnItsFutureIsWrittenAfterOneRound_withoutADump() {
    beginFutureWait();

    run(1);

    assertThat(places()).containsExactly(IN_WAIT);
    assertThat(probe.dumps).isZero();
  }

  @Test
  void theTimeInAFutureIsNotAStep_evenAfterAReport() {
    beginFutureWait();
    agents.reported(A);
    future.use = Use.NONE;
    run(4);
    future.use = Use.BLOCKED;
    run(60);
    agents.endWait(future, A);
    agents.reported(A);

    run(10);

    assertThat(last("a").longestEarlierStep()).isEqualTo(Duration.ofSeconds(4));
  }

  @Test
  void anUnchangedPlaceIsWrittenOnce() {
    beginFutureWait();

    run(60);

    assertThat(places()).containsExactly(IN_WAIT);
  }

  @Test
  void aWaitThatIsShorterThanARoundWritesNothing() {
    beginFutureWait();
    time.advance(Duration.ofMillis(900));

    sampler.round();

    assertThat(written).isEmpty();
  }

  @Test
  void aWaitThatIsDeclaredBlockingWritesNothing() {
    future.declared = true;
    beginFutureWait();

    run(60);

    assertThat(written).isEmpty();
  }

  @Test
  void anAgentWithoutABlockHasNoExecutingThread() {
    agents.add(A);
    agents.beginWait(future, A);

    run(60);

    assertThat(written).isEmpty();
  }

  @Test
  void withSamplingOffTheExecutingThreadStaysUnknown() {
    agents.add(A, false);
    agents.pin(A);
    agents.beginWait(future, A);

    run(10, second -> agents.progressed(A));

    assertThat(places()).containsOnly(UNKNOWN);
  }

  @Test
  void eachChangeOfPlaceIsWritten() {
    beginFutureWait();

    run(30, second -> future.use = second / 10 == 1 ? Use.BLOCKED : Use.NONE);

    assertThat(places()).containsExactly(ELSEWHERE, IN_WAIT, ELSEWHERE);
  }

  @Test
  void thePlaceIsWrittenAgainAfterAReport() {
    beginFutureWait();
    run(1);

    agents.reported(A);
    run(1);

    assertThat(places()).containsExactly(IN_WAIT, IN_WAIT);
  }

  @Test
  void eachWaitHasASampleOfItsOwn() {
    beginFutureWait();
    run(5);
    agents.endWait(future, A);
    agents.beginWait(future, A);

    run(1);

    assertThat(places()).containsExactly(IN_WAIT, IN_WAIT);
  }

  @Test
  void aPlaceThatCouldNotBeWrittenIsDroppedWhenItsWaitEnds() {
    beginFutureWait();
    storeFails = true;
    run(1);
    storeFails = false;

    agents.endWait(future, A);
    run(10);

    assertThat(places()).containsOnly(UNKNOWN);
  }

  @Test
  void aPollingLoopIsElsewhere() {
    future.use = Use.POLLING;
    beginFutureWait();

    run(60);

    assertThat(places()).containsExactly(ELSEWHERE);
  }

  @Test
  void aThreadThatKeepsLeavingItsWaitStopsBeingWritten() {
    beginFutureWait();

    run(601, second -> future.use = second % 2 == 0 ? Use.BLOCKED : Use.NONE);

    assertThat(places()).hasSizeLessThan(10).endsWith(ELSEWHERE);
  }

  @Test
  void thePlaceDoesNotReplaceTheEvidenceOfAPool() {
    probe.stack = List.of(MEET, "Reviewer.run", POOL);
    beginFutureWait();

    run(60);

    assertThat(last("a").executingThread()).isEqualTo(IN_WAIT);
    assertThat(thread("a").pool()).contains("pool-1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        SLEEP,
        "java.util.concurrent.CompletableFuture.get jdk.internal.net.http.HttpClientImpl.send",
        "java.util.concurrent.locks.ReentrantLock.lock",
        "java.lang.ProcessImpl.waitFor"
      })
  void aThreadThatIsParkedInOtherWorkIsElsewhere(String frames) throws InterruptedException {
    beginFutureWaitParkedIn(frames);

    run(1);

    assertThat(places()).containsExactly(ELSEWHERE);
  }

  @ParameterizedTest
  @ValueSource(strings = {MEET, FUTURE, "java.util.concurrent.LinkedBlockingQueue.take"})
  void aThreadThatMayDependOnTheWaitStaysUnknown(String frames) throws InterruptedException {
    beginFutureWaitParkedIn(frames);

    run(60);

    assertThat(written).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        SLEEP + " Reviewer.save",
        "java.util.concurrent.locks.LockSupport.parkNanos Reviewer.save",
        "java.lang.ProcessImpl.waitFor Reviewer.save",
        FUTURE + " jdk.internal.net.http.HttpClientImpl.send Reviewer.save",
        READ + " okhttp3.Call.execute java.util.concurrent.CompletableFuture$AsyncSupply.run"
      })
  void anAgentIsElsewhereWhileAThreadThatItHasStartedIsWorking(String frames) {
    beginFutureWaitBeside(frames);

    run(1);

    assertThat(places()).containsExactly(ELSEWHERE);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "java.util.concurrent.ThreadPoolExecutor.getTask " + POOL,
        MEET + " Reviewer.save",
        FUTURE + " Reviewer.save",
        "java.util.concurrent.locks.LockSupport.parkNanos java.util.concurrent.DelayQueue.poll A.b",
        "java.util.concurrent.locks.ReentrantLock.lock Reviewer.save",
        "sun.nio.ch.Net.accept java.net.ServerSocket.accept Reviewer.serve",
        "sun.nio.ch.SelectorImpl.select jdk.internal.net.http.HttpClientImpl$SelectorManager.run",
        SLEEP + " org.apache.catalina.core.StandardServer.await org.springframework.boot.Web.run"
      })
  void anIdleThreadThatItHasStartedDoesNotDelayTheSample(String frames) {
    beginFutureWaitBeside(frames);

    run(1);

    assertThat(places()).containsExactly(IN_WAIT);
  }

  @Test
  void aWorkingThreadThatTheAgentHasNotStartedDoesNotCount() {
    beginFutureWaitBeside(SLEEP + " Reviewer.save");
    probe.others = List.of(parked);

    run(10);

    assertThat(places()).containsExactly(IN_WAIT);
  }

  @Test
  void theAgentIsInItsWaitOnceItsOtherThreadHasEnded() {
    beginFutureWaitBeside(SLEEP + " Reviewer.save");
    run(1);

    probe.others = List.of();
    run(1);

    assertThat(places()).containsExactly(ELSEWHERE, IN_WAIT);
  }

  @Test
  void theAgentIsInItsWaitOnceItsPoolHasFinishedItsTask() {
    beginFutureWaitBeside(SLEEP + " Reviewer.save");
    run(1);

    probe.stack = List.of("java.util.concurrent.ThreadPoolExecutor.getTask", POOL);
    probe.othersNanos++;
    run(5);

    assertThat(places()).containsExactly(ELSEWHERE, IN_WAIT);
  }

  @Test
  void aStartedThreadThatHasNotRunIsNotDumpedAgain() {
    beginFutureWaitBeside(SLEEP + " Reviewer.save");
    run(5);
    int before = probe.dumps;

    run(60);

    assertThat(probe.dumps).isEqualTo(before);
  }

  @Test
  void aTaskThatKeepsReturningStopsBeingWritten() {
    beginFutureWaitBeside(SLEEP + " Reviewer.save");
    List<Thread> task = probe.others;

    run(3_600, second -> probe.others = second % 30 == 0 ? task : List.of());

    assertThat(places()).hasSizeLessThan(12).endsWith(ELSEWHERE);
  }

  @Test
  void aVirtualThreadIsUnseenWithoutAFullDump() {
    beginFutureWaitBesideAVirtualThread();

    run(60);

    assertThat(places()).containsExactly(ExecutingThread.UNSEEN);
  }

  @Test
  void virtualThreadsThatKeepReturningStopBeingWritten() {
    beginFutureWait();

    for (int i = 0; i < 4; i++) {
      reachable.add(Thread.ofVirtual().unstarted(() -> {}));
      run(2);
      reachable.clear();
      System.gc();
      run(2);
    }

    assertThat(places()).containsExactly(ExecutingThread.UNSEEN, IN_WAIT, ExecutingThread.UNSEEN);
  }

  @Test
  void theWorkOfOtherVirtualThreadsDoesNotCount() {
    beginFutureWaitBesideAVirtualThread();
    probe.working = Optional.of(Set.of(parked.threadId()));

    run(60);

    assertThat(places()).containsExactly(IN_WAIT);
  }

  @Test
  void anAgentWithoutVirtualThreadsNeedsNoFullDump() {
    beginFutureWaitBeside(SLEEP + " Reviewer.save");

    run(60);

    assertThat(probe.fullDumps).isZero();
  }

  @Test
  void anAgentIsElsewhereWhileAStageOfItsFutureIsWorking() throws InterruptedException {
    probe.stack = List.of(SLEEP, "Reviewer.save");
    beginFutureWait();

    Thread ofLibrary = new Thread(null, agents.asWorkOf(A, () -> run(1)), "stage", 0, false);
    ofLibrary.start();
    ofLibrary.join();
    run(1);

    assertThat(places()).containsExactly(ELSEWHERE, IN_WAIT);
  }

  @Test
  void aThreadThatStaysParkedIsNotDumpedAgain() throws InterruptedException {
    beginFutureWaitParkedIn(SLEEP);
    run(5);
    int before = probe.dumps;

    run(60);

    assertThat(probe.dumps).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aStallIsUnmeasuredIfTheCpuTimeIsUnknown(boolean unknown) {
    probe.cpuNanos = unknown ? ThreadProbe.UNKNOWN : 0;
    agents.add(A);

    run(10);

    assertThat(last("a").unmeasured()).isEqualTo(unknown);
  }

  @Test
  void aWaitIsNotUnmeasured() {
    probe.cpuNanos = ThreadProbe.UNKNOWN;
    probe.stack = List.of(MEET, "Reviewer.run", POOL);
    beginFutureWait();

    run(10);

    assertThat(written.get("a")).noneMatch(ActivitySample::unmeasured);
  }

  @Test
  void aThreadThatUsesWhatGarbageCollectionLeavesIsComputing_withoutADump() {
    probe.gcPercent = 97;
    probe.cpuPercent = 2;
    agents.add(A);

    run(2);

    assertThat(thread("a").state()).isEqualTo(State.COMPUTING);
    assertThat(thread("a").gcPercent()).isEqualTo(97);
  }

  @Test
  void aRiseInGarbageCollectionDoesNotWaitForTheNextDump() {
    agents.add(A);
    run(3);

    probe.gcPercent = 95;
    run(2);

    assertThat(thread("a").gcPercent()).isEqualTo(95);
  }

  @Test
  void aSmallRiseInGarbageCollectionCountsIfItReachesHalfOfTheTime() {
    agents.add(A);

    run(30, second -> probe.gcPercent = second < 11 ? 45 : 60);

    assertThat(thread("a").gcPercent()).isEqualTo(60);
  }

  @Test
  void garbageCollectionIsWrittenForAThreadThatHasBeenInManyPlaces() {
    agents.add(A);
    IntConsumer wander = second -> probe.stack = List.of(SLEEP, "Reviewer.step" + second);
    run(61, wander);

    probe.gcPercent = 95;
    run(10, wander);

    assertThat(thread("a").gcPercent()).isEqualTo(95);
  }

  @Test
  void garbageCollectionStaysInTheSampleWhenTheThreadStopsComputing() {
    probe.gcPercent = 95;
    agents.add(A);

    run(60, second -> probe.cpuPercent = second % 7 == 0 ? 4 : 0);

    assertThat(written.get("a")).allMatch(it -> it.thread().orElseThrow().gcPercent() == 95);
  }

  @Test
  void aStarvedThreadThatIsRunningIsNeverBlocked() {
    probe.stack = List.of("Reviewer.think");
    probe.state = Thread.State.RUNNABLE;
    probe.cpuPercent = 1;
    agents.add(A);

    run(60);

    assertThat(states()).containsExactly(State.COMPUTING);
  }

  @ParameterizedTest
  @ValueSource(strings = {"RUNNABLE", "TIMED_WAITING"})
  void aDumpBetweenTwoSleepsIsIgnored(Thread.State stateAfterTheDump) {
    probe.cpuPercent = 1;
    agents.add(A);

    run(
        60,
        second -> {
          boolean caught = second / 5 == 3;
          probe.stack = caught ? List.of("Reviewer.check") : List.of(SLEEP, "Reviewer.poll");
          probe.state = caught ? stateAfterTheDump : Thread.State.TIMED_WAITING;
        });

    assertThat(states()).containsExactly(State.WAITING);
  }

  @Test
  void aRunnableThreadWithoutAnyCpuTimeIsBlocked() {
    probe.stack = List.of("Reviewer.loadClass");
    probe.state = Thread.State.RUNNABLE;
    agents.add(A);

    run(60);

    assertThat(states()).containsExactly(State.WAITING);
  }

  private List<State> states() {
    return written.get("a").stream()
        .flatMap(it -> it.thread().stream())
        .map(ThreadEvidence::state)
        .toList();
  }

  private void beginFutureWait() {
    agents.add(A);
    agents.pin(A);
    agents.beginWait(future, A);
  }

  private void beginFutureWaitBesideAVirtualThread() {
    beginFutureWait();
    reachable.add(Thread.ofVirtual().unstarted(() -> {}));
  }

  private void beginFutureWaitBeside(String frames) {
    probe.stack = List.of(frames.split(" "));
    beginFutureWait();
    probe.others = List.of(new Thread("saver"));
  }

  @SuppressWarnings("ReferenceEquality") // Only the same instance will do.
  private void beginFutureWaitParkedIn(String frames) throws InterruptedException {
    probe.stack = List.of((frames + " Reviewer.run").split(" "));
    future.use = Use.NONE;
    agents.add(A);
    parked.start();
    while (LockSupport.getBlocker(parked) != this || parked.getState() != Thread.State.WAITING) {
      Thread.sleep(1);
    }
    agents.beginWait(future, A);
  }

  private void pinAndPark() {
    agents.pin(A);
    while (!Thread.interrupted()) {
      LockSupport.park(this);
    }
  }

  private List<ExecutingThread> places() {
    return written.get("a").stream().map(ActivitySample::executingThread).toList();
  }

  private void run(int seconds) {
    run(seconds, second -> {});
  }

  private void run(int seconds, IntConsumer beforeEach) {
    for (int i = 0; i < seconds; i++) {
      beforeEach.accept(elapsedSeconds++);
      time.advance(Duration.ofSeconds(1));
      probe.cpuNanos += probe.cpuPercent * 10_000_000L;
      probe.othersNanos += probe.othersPercent * 10_000_000L;
      probe.gcMillis += probe.gcPercent * 10L;
      sampler.round();
    }
  }

  /** Skips a repeated sample, as the real log does. */
  private boolean write(JournalName name, ActivitySample sample) {
    String agent = name.id();
    if (storeFails) {
      failedWrites++;
      return false;
    }
    if (!written.containsKey(agent) || !last(agent).equals(sample)) {
      written.computeIfAbsent(agent, any -> new ArrayList<>()).add(sample);
    }
    return true;
  }

  private ActivitySample last(String agent) {
    return written.get(agent).get(written.get(agent).size() - 1);
  }

  private ThreadEvidence thread(String agent) {
    Optional<ThreadEvidence> thread = last(agent).thread();
    return thread.orElseThrow();
  }
}
