package io.agentsync.internal.sampling;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.diagnosis.reason.Activity;
import io.agentsync.internal.machine.Blocking;
import io.agentsync.internal.machine.Blocking.Receiver;
import io.agentsync.internal.machine.ProcessUsage;
import io.agentsync.internal.machine.ProcessUsage.Counters;
import io.agentsync.internal.machine.ProcessUsage.Role;
import io.agentsync.internal.registry.ActivitySample;
import io.agentsync.internal.registry.WaitsFor;
import io.agentsync.internal.sampling.FakeProcesses.Entry;
import io.agentsync.model.ManualTime;
import io.agentsync.model.ProcessEvidence;
import io.agentsync.model.ProcessEvidence.Wait;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is recorded about a command, given a fake process table and a manual clock. */
class CommandSamplerTest {

  private static final Blocking INPUT = Blocking.specific(Wait.STANDARD_INPUT, "reading input");
  private static final Blocking LOCK = Blocking.specific(Wait.FILE_LOCK, "blocked by a lock");
  private static final Blocking SLEEP = Blocking.vague(Wait.SLEEP, "sleeping");

  private final ManualTime time = new ManualTime();
  private final FakeProcesses table = new FakeProcesses();
  private final Entry command = table.start("sh");
  private final List<ActivitySample> written = new ArrayList<>();
  private Optional<Instant> heartbeat = Optional.of(Instant.EPOCH);
  private boolean visible;

  private final CommandSampler sampler =
      new CommandSampler(
          table,
          command.pid,
          time,
          new CommandSampler.Target() {
            @Override
            public Optional<Instant> lastHeartbeat() {
              return heartbeat;
            }

            @Override
            public boolean hasSample() {
              return visible;
            }

            @Override
            public void write(ActivitySample sample) {
              written.add(sample);
              visible = true;
            }
          });

  private void read(int times, IntConsumer before) {
    for (int i = 0; i < times; i++) {
      before.accept(i);
      time.advance(CommandSampler.INTERVAL);
      sampler.sample();
    }
  }

  private void read(int times) {
    read(times, i -> {});
  }

  private ProcessEvidence latest() {
    return written.get(written.size() - 1).processes().orElseThrow();
  }

  private void assertNeverWorking() {
    assertThat(written).isNotEmpty().noneMatch(ActivitySample::progressing);
  }

  private static Blocking network(String socket, long timeout, long wakeups) {
    return new Blocking(
        Wait.NETWORK,
        "waiting",
        true,
        Optional.of(new Receiver(socket, timeout, wakeups)),
        Optional.empty(),
        WaitsFor.NOBODY);
  }

  @ParameterizedTest
  @CsvSource({"ARRIVAL, OTHERS", "OBSERVER, OTHERS", "RUNNER, OTHERS", "TOOL, NOBODY"})
  void aCommandMayWaitForOtherAgentsThroughTheTool(Role role, WaitsFor expected) {
    command.child("java").as(role);
    read(10);

    assertThat(written).extracting(ActivitySample::waitsFor).containsExactly(expected);
  }

  @Test
  void aCommandThatHangsAfterItsPromptNoLongerWaitsForAPerson() {
    Entry python = command.child("python").waits(INPUT.waitingFor(WaitsFor.PERSON));
    read(10);
    python.waits(INPUT);
    read(10);

    assertThat(written)
        .extracting(ActivitySample::waitsFor)
        .containsExactly(WaitsFor.PERSON, WaitsFor.NOBODY);
  }

  @Test
  void aServerWaitsForOthers_unlessAnotherProcessIsBlocked() {
    command.child("server").waits(INPUT.waitingFor(WaitsFor.OTHERS));
    read(10);
    command.child("curl").waits(INPUT);
    read(10);

    assertThat(written)
        .extracting(ActivitySample::waitsFor)
        .startsWith(WaitsFor.OTHERS)
        .endsWith(WaitsFor.NOBODY);
  }

  @Test
  void aHungCommandIsRecordedOnce() {
    command.child("cat").waits(INPUT);
    read(500);

    assertThat(written).hasSize(1);
    assertThat(latest().describe()).isEqualTo("cat (pid 101) is reading input");
  }

  @Test
  void aHangIsRecordedWithinEightSeconds() {
    read(10, i -> command.uses(1_500, 0, 0));
    // The last work falls just after a reading.
    command.uses(100, 0, 10).waits(INPUT);
    read((int) Duration.ofSeconds(8).dividedBy(CommandSampler.INTERVAL));

    assertThat(latest().working()).isFalse();
  }

  @Test
  void theFiguresOfAWorkingCommandAreRefreshedOnceAMinute() {
    read(100, i -> command.uses(875, 0, 8_000_000));

    assertThat(written).hasSize(3).allMatch(ActivitySample::progressing);
    assertThat(latest().describe())
        .isEqualTo("50% CPU, and 48 MB written over 11s when last sampled");
  }

  @Test
  void theFiguresOfABusyStartAreSoonReplaced() {
    command.uses(0, 50_000_000, 0);

    read(8, i -> command.uses(0, 0, 10));

    assertThat(latest().bytesRead()).isZero();
  }

  @Test
  void aLineEveryFiveSecondsIsSteadyWork() {
    read(30, i -> command.uses(0, 0, i % 3 == 1 ? 20 : 0));

    assertThat(written).singleElement().matches(ActivitySample::progressing);
  }

  @Test
  void childrenThatEndBetweenReadingsCount() {
    read(5, i -> command.child("cc").uses(900, 0, 0).exit());

    assertThat(latest().working()).isTrue();
  }

  @Test
  void aCommandThatCannotBeMeasuredIsNotCalledIdle() {
    table.measuresCpu = false;
    read(10);

    assertThat(written).isEmpty();
  }

  @Test
  void theChildrenOfACommandThatCannotBeMeasuredAreStillFollowed() {
    table.measuresCpu = false;
    Entry child = command.child("worker");
    read(1);

    assertThat(sampler.lastSeen()).contains(child.usage());
  }

  @Test
  void aSeriesOfBusyChildrenIsWorkWhereParentsDoNotInheritCounters() {
    for (int i = 0; i < 10; i++) {
      Entry child = command.child("cc").uses(900, 0, 0);
      read(1);
      child.exit();
      command.reaped = Counters.ZERO;
    }

    assertThat(latest().working()).isTrue();
  }

  @Test
  void aChildThatEndsDoesNotCountTwice() {
    Entry child = command.child("cc").uses(1_500, 0, 100_000);
    read(10);
    written.clear();
    child.exit();
    read(10);

    assertThat(written).noneMatch(ActivitySample::progressing);
  }

  @Test
  void aLoopThatPollsIsIdle_andIsRecordedOnce() {
    Entry[] sleep = {command.child("sleep")};
    read(
        100,
        i -> {
          sleep[0].exit();
          command.child("cat").uses(20, 15_000, 8).exit();
          command.uses(10, 8, 0);
          sleep[0] = command.child("sleep").uses(0, 4_000, 0).waits(SLEEP);
        });

    assertThat(written).hasSize(1);
    assertThat(latest().describe()).isEqualTo("sh (pid 100) is sleeping");
  }

  @Test
  void aProgramThatAppendsToALogIsWork() {
    command.reaped = new Counters(0, 0, 0, 0, 4_096);
    read(10, i -> command.child("date").uses(0, 4_000, 29).exit());

    assertThat(latest().working()).isTrue();
  }

  @Test
  void theTicksOfAnIdleRuntimeAreNotWork() {
    command.threads = 12;
    read(20, i -> command.uses(20, 8, 8));

    assertNeverWorking();
  }

  @Test
  void theProgressMeterOfCurlIsNotWork() {
    Entry curl = command.child("curl");
    read(20, i -> curl.uses(0, 0, 2 * 79));

    assertNeverWorking();
  }

  @Test
  void aNestedWaitIsObserving() {
    command.child("java").as(Role.OBSERVER);
    read(10);

    assertThat(Activity.of(latest())).isEqualTo(Activity.OBSERVING);
  }

  @Test
  void aNestedSyncIsNotWork_evenWhenItEnds() {
    Entry sync = command.child("java").as(Role.ARRIVAL);
    read(10, i -> sync.uses(500, 100_000, 300));
    assertThat(latest().describe()).isEqualTo("sync-diag (pid 101) is waiting at a sync point");
    sync.uses(500, 0, 300).exit();
    read(10);

    assertNeverWorking();
  }

  @Test
  void aHeartbeatLoopIsNotWork() {
    read(
        20,
        i -> {
          command.child("java").uses(600, 900_000, 200).exit();
          heartbeat = Optional.of(time.now().wall().plusSeconds(1));
        });

    assertNeverWorking();
  }

  @Test
  void aSlowStreamIsWork() {
    read(10, i -> command.waits(network("s", 60_000, i)));

    assertThat(latest().describe()).startsWith("data received from the network");
  }

  @Test
  void theTimeoutsOfAPollAreNotAStream() {
    read(20, i -> command.waits(network("s", 1_000, 2L * i)));

    assertNeverWorking();
  }

  @Test
  void repeatedConnectionsAreNotAStream() {
    read(20, i -> command.uses(0, 200, 0).waits(network("s" + i, -1, 5L * i)));

    assertNeverWorking();
  }

  @Test
  void aNewWaitIsRecorded() {
    command.waits(SLEEP);
    read(10);
    command.waits(LOCK);
    read(2);

    assertThat(latest().describe()).endsWith("blocked by a lock");
  }

  @Test
  void aRetryLoopStopsWriting() {
    read(300, i -> command.waits(i / 4 % 2 == 0 ? SLEEP : LOCK));

    assertThat(written).hasSize(2);
  }

  @Test
  void theMostInformativeWaitComesFirst() {
    command.child("jq").waits(INPUT);
    command.child("sleep").waits(SLEEP);
    command.child("flock").waits(LOCK);
    read(5);

    assertThat(latest().blocked()).extracting("program").containsExactly("flock", "jq");
  }

  @Test
  void theWriterOfAPipeComesBeforeItsReader_andBeforeABystander() {
    command.child("sleep").waits(SLEEP);
    command.child("tail").writesTo("p").waits(Blocking.vague(Wait.OTHER, "watching"));
    command.child("grep").waits(INPUT.from("p"));
    read(5);

    assertThat(latest().describe())
        .isEqualTo("tail (pid 102) is watching, and grep (pid 103) is blocked on output from tail");
  }

  @Test
  void aPipelineIsReportedFromItsStart() {
    command.waits(INPUT.from("result"));
    Entry subshell = command.child("sh").writesTo("result");
    subshell.child("cat").writesTo("p").waits(INPUT.from("outside"));
    subshell.child("jq").writesTo("result").waits(INPUT.from("p"));
    read(5);

    assertThat(latest().blocked())
        .extracting("detail")
        .containsExactly(
            "reading input", "blocked on output from cat", "blocked on output from jq");
  }

  @Test
  void aPipeThatTheParentKeepsOpenIsNotStandardInput() {
    command.writesTo("p").child("cat").waits(INPUT.from("p"));
    read(5);

    assertThat(latest().blocked())
        .containsExactly(
            new ProcessEvidence.Blocked("cat", 101, Wait.PIPE, "blocked on output from sh"));
  }

  @Test
  void aLoopThatFeedsAPipeIsRecordedOnce() {
    Entry loop = command.child("sh").writesTo("p");
    command.child("tee").waits(INPUT.from("p"));
    for (int i = 0; i < 10; i++) {
      Entry sleep = loop.child("sleep").writesTo("p").waits(SLEEP);
      read(4);
      sleep.exit();
    }

    assertThat(written).hasSize(1);
  }

  @Test
  void aSampleThatAnActionMadeObsoleteIsWrittenAgain() {
    command.waits(INPUT);
    read(5);
    command.child("java").uses(200, 0, 100).exit();
    visible = false;
    read(1);

    assertThat(written).hasSize(2);
  }

  @Test
  void onlyPausesCountAsSteps() {
    read(41, i -> command.uses(i % 20 < 10 ? 1_000 : 0, 0, 0));

    assertThat(written.get(written.size() - 1).earlierSteps()).isEqualTo(2);
  }

  @Test
  void aWaitAtASyncPointIsNotAStep() {
    Entry sync = command.child("java").as(Role.ARRIVAL);
    read(40);
    sync.exit();
    read(3, i -> command.uses(1_000, 0, 0));

    assertThat(latest().working()).isTrue();
    assertThat(written.get(written.size() - 1).longestEarlierStep()).isZero();
  }

  @Test
  void unknownIoIsNotReportedAsNone() {
    command.ioKnown = false;
    read(5);

    assertThat(latest().bytesWritten()).isEqualTo(ProcessEvidence.UNKNOWN);
    assertThat(latest().describe()).endsWith("their I/O cannot be measured");
  }

  @Test
  void samplingStopsOnceTheAgentIsTakenOver() {
    heartbeat = Optional.empty();
    command.uses(1_000, 0, 0);
    time.advance(CommandSampler.INTERVAL);

    assertThat(sampler.sample()).isFalse();
    assertThat(written).isEmpty();
  }

  @Test
  void aDescendantWhoseParentHasEndedStillCounts() {
    Entry launcher = command.child("sh");
    Entry worker = launcher.child("python");
    read(1);
    launcher.exit();
    read(10, i -> worker.uses(1_000, 0, 0));

    assertThat(latest().working()).isTrue();
  }

  private Optional<String> survivor() {
    command.exit();
    return Survivors.find(table, sampler.lastSeen(), Set.of("A=b"), command.pid)
        .map(ProcessUsage::program);
  }

  @Test
  void aSurvivorIsKnownFromAnEarlierReading() {
    command.child("python").child("git");
    read(1);

    assertThat(survivor()).contains("python");
  }

  @Test
  void aSurvivorIsKnownByItsVariables() {
    command.child("python").marked = true;

    assertThat(survivor()).contains("python");
  }

  @Test
  void aDaemonAndItsChildrenAreNoSurvivors() {
    command.child("java").as(Role.DAEMON).child("worker");
    read(1);

    assertThat(survivor()).isEmpty();
  }
}
