package io.agentsync.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.cli.testing.Checkout;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Liveness;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** There is a moment between the end of a command and the record that {@code exec} writes. */
@EnabledOnOs(OS.LINUX)
@Timeout(120)
@Tag("needs-time")
class ExecExitTest {

  @TempDir private Path store;

  @Test
  void sp22_aCommandThatSucceedsNeverShowsAsDead(@TempDir Path work) throws Exception {
    Set<Liveness> seen = EnumSet.noneOf(Liveness.class);
    // The JDK on Linux shows no arguments for a command line as long as the tests' class path.
    Checkout checkout = Checkout.in(work);
    checkout.putJarInPlace();
    ProcessBuilder builder =
        new ProcessBuilder(
            checkout.launcher().toString(),
            "--store",
            store.toString(),
            "exec",
            "a",
            "sh",
            "-c",
            "echo started; exec cat");
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Process exec = builder.start();
    try (AgentSynchronizer sync = AgentSynchronizer.open(store)) {
      assertThat(exec.inputReader().readLine()).isEqualTo("started");
      exec.getOutputStream().close();
      while (exec.isAlive()) {
        InternalAccess.admin(sync).reports().registry().agents().stream()
            .map(AgentInfo::liveness)
            .forEach(seen::add);
      }
    } finally {
      exec.destroyForcibly();
    }

    assertThat(exec.exitValue()).isZero();
    assertThat(seen).doesNotContain(Liveness.DEAD);
  }

  /** Stands in for an {@code exec} that gets no CPU time after its command has ended. */
  static final class SlowExec {
    private SlowExec() {}

    public static void main(String[] args) throws Exception {
      try (AgentSynchronizer sync = AgentSynchronizer.open(Path.of(args[0]))) {
        System.out.println(
            sync.registry().startAgent("a", "", new ProcessBuilder("true")).waitFor());
        System.in.readAllBytes();
      }
    }
  }

  @Test
  void sp22_aCommandIsDeadOnlyOnceItsExecCannotRecordTheExit() throws Exception {
    Process exec =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                SlowExec.class.getName(),
                store.toString(),
                "sync-diag",
                "exec")
            .start();
    try (AgentSynchronizer sync = AgentSynchronizer.open(store)) {
      assertThat(exec.inputReader().readLine()).isEqualTo("0");
      assertThat(sync.registry().getAgent("a").map(AgentInfo::liveness)).contains(Liveness.ALIVE);

      exec.destroyForcibly().waitFor();
      assertThat(sync.registry().getAgent("a").map(AgentInfo::liveness)).contains(Liveness.DEAD);
    } finally {
      exec.destroyForcibly();
    }
  }
}
