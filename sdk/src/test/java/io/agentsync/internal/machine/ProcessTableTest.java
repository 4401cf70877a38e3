package io.agentsync.internal.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.machine.LinuxProcesses.Entry;
import io.agentsync.internal.registry.AgentProcess;
import io.agentsync.internal.registry.SignsOfLife.ProcessLife;
import io.agentsync.model.Domain;
import io.agentsync.testing.NeedsProc;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whether processes run, as {@code /proc} shows it. */
@EnabledOnOs(OS.LINUX)
class ProcessTableTest {

  private static final AgentProcess SELF =
      ProcessTable.describe(ProcessHandle.current().pid()).orElseThrow();

  @Test
  void r02_aProcessRunsUntilItsEnd() throws Exception {
    Process process = new ProcessBuilder("sleep", "60").start();
    AgentProcess described = ProcessTable.describe(process.pid()).orElseThrow();

    assertThat(ProcessTable.life(described)).isEqualTo(ProcessLife.RUNNING);
    process.destroyForcibly().waitFor();
    assertThat(ProcessTable.life(described)).isEqualTo(ProcessLife.GONE);
  }

  @Test
  void r02_aProcessKnowsItselfAndTheOneThatHasStartedIt() {
    long parent = ProcessHandle.current().parent().orElseThrow().pid();

    assertThat(ProcessTable.life(SELF)).isEqualTo(ProcessLife.OWN);
    assertThat(ProcessTable.life(ProcessTable.describe(parent).orElseThrow()))
        .isEqualTo(ProcessLife.OWN);
  }

  @Test
  @NeedsProc
  void r02_aLaterProcessWithTheSameIdIsAnotherOne() {
    AgentProcess earlier = with(SELF.started() - 1, SELF.domain(), SELF.pidNamespace());

    assertThat(ProcessTable.life(earlier)).isEqualTo(ProcessLife.GONE);
  }

  @Test
  void r02_ofAnotherMachineOrNamespaceNothingIsKnown() {
    Domain elsewhere = new Domain("elsewhere", SELF.domain().timeNamespace());

    assertThat(ProcessTable.life(with(SELF.started(), elsewhere, SELF.pidNamespace())))
        .isEqualTo(ProcessLife.UNKNOWN);
    assertThat(ProcessTable.life(with(SELF.started(), SELF.domain(), "1")))
        .isEqualTo(ProcessLife.UNKNOWN);
  }

  @ParameterizedTest
  @CsvSource({"S, 1, false", "T, 1, false", "Z, 1, true", "X, 1, true", "Z, 2, false"})
  void r02_aZombieHasEnded_unlessOneOfItsThreadsRuns(String state, int threads, boolean ended) {
    String stat =
        "42 (odd) name) %s 1 42 42 0 -1 4194560 1 0 0 0 0 0 0 0 20 0 %d 0 123 0 0"
            .formatted(state, threads);

    assertThat(Entry.parse(stat)).isEqualTo(new Entry(ended, 123));
  }

  private static AgentProcess with(long started, Domain domain, String namespace) {
    return new AgentProcess(SELF.pid(), started, domain, namespace, SELF.host(), false);
  }
}
