package io.agentsync.causes;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.ErrorDetail;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the death of an agent, and a series of deaths, is reported. */
@EnabledOnOs(OS.LINUX)
class CrashLoopTest extends BlameTestBase {

  private final List<Process> processes = new ArrayList<>();

  @AfterEach
  void stopProcesses() {
    processes.forEach(Process::destroyForcibly);
  }

  private Process startWorker() throws IOException {
    later(1);
    Process process = new ProcessBuilder("sleep", "120").start();
    processes.add(process);
    sync.registry().registerProcess("worker", "", List.of(), Map.of(), process.toHandle());
    return process;
  }

  private void kill(int times) throws Exception {
    for (int i = 0; i < times; i++) {
      startWorker().destroyForcibly().waitFor();
      later(3);
    }
  }

  private void crash(int times, int code) throws Exception {
    for (int i = 0; i < times; i++) {
      kill(1);
      exit("worker", code);
    }
  }

  @Test
  void theCrashesDuringTheWaitAreCounted_andEarlierOnesAreNot() throws Exception {
    crash(2, 3);
    later(1);
    arrive(0, "lead", "worker");
    crash(5, 3);

    assertThat(cause().evidence()).startsWith("worker has crashed 5 times during this wait");
  }

  @Test
  void theAdviceIsToFixTheCrash() throws Exception {
    arrive(0, "lead", "worker");
    crash(2, 3);

    assertThat(advice(causeOfTimeout())).contains("fix the crash").doesNotContain("Restart worker");
  }

  @Test
  void betweenCrashes_theAgentIsNotHealthy_butIsNotDroppedEither() throws Exception {
    arrive(0, "lead", "worker");
    crash(2, 3);
    startWorker();

    Cause cause = cause();
    assertThat(cause.message()).isEqualTo("worker keeps crashing");
    assertThat(cause.urgent()).isTrue();
    assertThat(cause.fix()).isEmpty();
  }

  @Test
  void killsWithoutAnExitCodeCountToo() throws Exception {
    arrive(0, "lead", "worker");
    kill(3);

    assertThat(cause().evidence()).startsWith("worker has crashed 3 times");
  }

  @Test
  void processesThatCloseTheirAgentOnTheWayOutCountToo() {
    arrive(0, "lead", "worker");
    sync.close();
    for (int i = 0; i < 3; i++) {
      later(1);
      try (AgentSynchronizer process = builder().build()) {
        process.agent("worker").join().close();
      }
    }
    open();

    assertThat(cause().message()).isEqualTo("worker keeps exiting without arriving");
  }

  @Test
  void oneProcessMayJoinAndLeaveAsOftenAsItLikes() {
    arrive(0, "lead", "worker");
    for (int i = 0; i < 5; i++) {
      later(1);
      sync.agent("worker").join().close();
    }

    try (var _ = sync.agent("worker").join()) {
      assertThat(cause().urgent()).isFalse();
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 3, false", "2, 143, true"})
  void oneRetryRaisesNoAlarm_butASignalWithoutAStopIsACrash(int times, int code, boolean alarm)
      throws Exception {
    arrive(0, "lead", "worker");
    crash(times, code);
    startWorker();

    assertThat(cause().urgent()).isEqualTo(alarm);
  }

  @ParameterizedTest
  @CsvSource({"1", "143"})
  void aRollingRestartRaisesNoAlarm(int code) throws Exception {
    arrive(0, "lead", "worker");
    for (int i = 0; i < 2; i++) {
      kill(1);
      InternalAccess.admin(sync).commands().recordStop("worker", code, ErrorDetail.NONE);
    }
    startWorker();

    assertThat(cause().urgent()).isFalse();
  }

  @Test
  void anAgentThatOutlivesItsEarlierAttemptsHasRecovered() throws Exception {
    arrive(0, "lead", "worker");
    crash(3, 3);
    startWorker();
    later(40);

    assertThat(cause().kind()).isEqualTo(CauseKind.BUSY);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "137 | exit code 137 (killed by SIGKILL, possibly for lack of memory),",
        "139 | exit code 139 (killed by SIGSEGV),",
        "138 | exit code 138 (killed by signal 10),",
        "128 | exit code 128,",
        "255 | exit code 255,"
      })
  void anExitCodeAbove128NamesTheSignal(int code, String evidence) throws Exception {
    arrive(0, "lead", "worker");
    crash(1, code);

    assertThat(cause().evidence()).contains(evidence);
  }
}
