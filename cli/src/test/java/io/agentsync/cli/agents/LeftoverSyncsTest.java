package io.agentsync.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.testing.Tool;
import io.agentsync.internal.machine.ProcessTable;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of a script's {@code sync} when that script ends under {@code exec}. */
@EnabledOnOs(OS.LINUX)
@Timeout(120)
@Tag("needs-time")
class LeftoverSyncsTest {

  /** Starts sync and a bystander, prints the three process IDs, and exits with the next line. */
  private static final String SCRIPT =
      "\"$@\" >/dev/null 2>&1 & sync=$!; sleep 600 >/dev/null 2>&1 & echo $$ $sync $!; read code; exit $code";

  @TempDir private Path store;

  private AgentSynchronizer reader;
  private Process exec;
  private ProcessHandle script;
  private ProcessHandle sync;
  private ProcessHandle bystander;

  @BeforeEach
  void start() throws Exception {
    reader = AgentSynchronizer.open(store);
    List<String> command = Tool.command(store, "exec", "a", "--", "sh", "-c", SCRIPT, "sh");
    command.addAll(Tool.command(store, "sync", "p", "--with", "a,b", "--timeout", "10m"));
    exec = new ProcessBuilder(command).start();
    List<ProcessHandle> started =
        Stream.of(exec.inputReader().readLine().split(" ", -1))
            .map(it -> ProcessHandle.of(Long.parseLong(it)).orElseThrow())
            .toList();
    script = started.get(0);
    sync = started.get(1);
    bystander = started.get(2);
  }

  @AfterEach
  void end() {
    Stream.of(exec.toHandle(), script, sync, bystander).forEach(ProcessHandle::destroyForcibly);
    reader.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void sp26_afterAStop_theArrivalIsWithdrawnBeforeExecExits(boolean ofExec) throws Exception {
    awaitArrival();

    (ofExec ? exec.toHandle() : script).destroy();
    exec.waitFor();

    assertThat(reader.getSyncStatus("p").arrived()).isEmpty();
  }

  @Test
  void sp26_afterAKill_theSyncIsGoneBeforeExecExits_andItsArrivalStays() throws Exception {
    awaitArrival();

    script.destroyForcibly();
    exec.waitFor();

    assertThat(isRunning(sync)).isFalse();
    assertThat(reader.getSyncStatus("p").arrived()).containsExactly("a");
  }

  @Test
  void sp26_aSyncThatIsStillStartingEndsToo_butNoOtherProcess() throws Exception {
    while (ProcessTable.arguments(sync.pid()).stream()
        .limit(1)
        .noneMatch(it -> it.endsWith("java"))) {
      Thread.sleep(1);
    }

    script.destroyForcibly();
    exec.waitFor();

    assertThat(isRunning(sync)).isFalse();
    assertThat(isRunning(bystander)).isTrue();
  }

  @Test
  void sp26_ifExecIsKilledToo_theSyncEndsByItself() throws Exception {
    awaitArrival();

    exec.toHandle().destroyForcibly();
    script.destroyForcibly();
    while (isRunning(sync)) {
      Thread.sleep(20);
    }

    assertThat(reader.getSyncStatus("p").arrived()).containsExactly("a");
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "1"})
  void sp26_aSyncThatOutlivesAnOrdinaryExitKeepsWaiting(String code) throws Exception {
    awaitArrival();

    exec.outputWriter().append(code).append('\n').close();
    exec.waitFor();
    // Long enough for the sync to have checked on its command several times.
    Thread.sleep(1000);

    assertThat(isRunning(sync)).isTrue();
  }

  private void awaitArrival() throws InterruptedException {
    while (reader.listActiveSyncPoints().isEmpty()) {
      Thread.sleep(20);
    }
  }

  /** An orphan that has ended may never be reaped. */
  private static boolean isRunning(ProcessHandle process) {
    return ProcessTable.arguments(process.pid()).stream().anyMatch(it -> !it.isEmpty());
  }
}
