package io.agentsync.internal.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.registry.AgentProcess;
import io.agentsync.internal.registry.SignsOfLife.ProcessLife;
import io.agentsync.model.Domain;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whether processes run, as far as the JDK can tell. */
@Timeout(120)
class PortableProcessesTest {

  private static final long SELF = ProcessHandle.current().pid();

  private final ProcessSource processes = new PortableProcesses(OperatingSystem.CURRENT);

  /** Prints how it sees itself, and waits for the end of its input. */
  static final class Child {
    private Child() {}

    public static void main(String[] args) throws IOException {
      ProcessSource own = new PortableProcesses(OperatingSystem.CURRENT);
      System.out.println(own.started(ProcessHandle.current().pid()));
      System.out.println(own.space());
      System.out.println(System.nanoTime());
      System.in.readAllBytes();
    }
  }

  private static Process child() throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String classes = System.getProperty("java.class.path");
    return new ProcessBuilder(java, "-cp", classes, Child.class.getName()).start();
  }

  @Test
  void r02_aProcessRunsUntilItIsKilled() throws Exception {
    Process child = child();
    try {
      long started = Long.parseLong(child.inputReader().readLine());

      assertThat(processes.life(child.pid(), started)).isEqualTo(ProcessLife.RUNNING);
      child.destroyForcibly().waitFor();
      assertThat(processes.life(child.pid(), started)).isEqualTo(ProcessLife.GONE);
    } finally {
      child.destroyForcibly();
    }
  }

  @Test
  void sp11_anotherProcessReadsTheSameClock() throws Exception {
    long before = System.nanoTime();
    Process child = child();
    child.getOutputStream().close();
    String[] lines = child.inputReader().lines().toArray(String[]::new);

    assertThat(lines[1]).isEqualTo(processes.space().toString()).contains("portable");
    assertThat(Long.parseLong(lines[2])).isBetween(before, System.nanoTime());
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void r02_aZombieHasEnded() throws Exception {
    // Unlike a shell, sleep never asks for the exit code of its child.
    Process parent = new ProcessBuilder("sh", "-c", "sleep 200 & echo $!; exec sleep 200").start();
    try {
      long pid = Long.parseLong(parent.inputReader().readLine());
      long started = processes.started(pid);
      while (processes.arguments(parent.pid()).stream().noneMatch("200"::equals)) {
        pause();
      }
      ProcessHandle.of(pid).orElseThrow().destroyForcibly();
      while (!SystemCommand.output("ps", "-o", "stat=", "-p", "" + pid).startsWith("Z")) {
        pause();
      }

      assertThat(processes.life(pid, started)).isEqualTo(ProcessLife.GONE);
    } finally {
      parent.destroyForcibly();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "MACOS, 0, RUNNING",
    "MACOS, 1, GONE",
    "WINDOWS, 1, GONE",
    "OTHER, 1000, RUNNING",
    "OTHER, -1000, RUNNING",
    "OTHER, 3600000, UNKNOWN"
  })
  void r02_anotherStartTimeProvesAReusedId_onlyWhereStartTimesAreFixed(
      OperatingSystem system, long earlier, ProcessLife expected) {
    assertThat(new PortableProcesses(system).life(SELF, processes.started(SELF) - earlier))
        .isEqualTo(expected);
  }

  @Test
  void r02_anUnknownStartTimeProvesNothing() {
    assertThat(new PortableProcesses(OperatingSystem.MACOS).life(SELF, 0))
        .isEqualTo(ProcessLife.UNKNOWN);
  }

  @Test
  void r02_aProcessOfTheSystemIsNeverTakenForDead() {
    long system = OperatingSystem.CURRENT == OperatingSystem.WINDOWS ? lowestId() : 1;

    assertThat(processes.life(system, processes.started(system))).isNotEqualTo(ProcessLife.GONE);
  }

  @Test
  void r02_aRecordOfTheOtherImplementationProvesNothing() {
    Domain domain = SystemTime.INSTANCE.now().domain().orElseThrow();
    String other =
        OperatingSystem.CURRENT == OperatingSystem.LINUX
            ? processes.space().orElseThrow().pidNamespace()
            : "4026531836";
    AgentProcess absent = new AgentProcess(Integer.MAX_VALUE, 1, domain, other, "host", false);

    assertThat(ProcessTable.life(absent)).isEqualTo(ProcessLife.UNKNOWN);
  }

  private static long lowestId() {
    return ProcessHandle.allProcesses()
        .mapToLong(ProcessHandle::pid)
        .filter(pid -> pid > 0)
        .min()
        .orElseThrow();
  }

  private static void pause() throws InterruptedException {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
  }
}
