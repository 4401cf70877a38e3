package io.agentsync.internal.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Stops real scripts, which print the IDs of the processes in question. */
@EnabledOnOs(OS.LINUX)
@Tag("needs-time")
class CommandProcessesTest {

  private static final Duration AMPLE = Duration.ofMinutes(1);

  @TempDir Path directory;
  private final List<ProcessHandle> started = new ArrayList<>();

  static List<ProcessProbe> probes() {
    return List.of(ProcessProbe.ofPlatform(), new PortableProbe());
  }

  @AfterEach
  void killTheRest() {
    started.forEach(ProcessHandle::destroyForcibly);
  }

  private Process start(CommandProcesses tree, String script) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder("sh", "-c", "exec 2>errors; " + script).directory(directory.toFile());
    tree.mark(builder.environment());
    Process process = builder.start();
    started.add(process.toHandle());
    return process;
  }

  private long nextPid(Process command) throws IOException {
    long pid = Long.parseLong(command.inputReader().readLine());
    ProcessHandle.of(pid).ifPresent(started::add);
    return pid;
  }

  private static boolean isRunning(long pid) {
    return ProcessProbe.ofPlatform().usage(pid).isPresent();
  }

  @ParameterizedTest
  @MethodSource("probes")
  void childrenAndOrphansAreStopped(ProcessProbe probe) throws Exception {
    CommandProcesses tree = new CommandProcesses(probe);
    Process command = start(tree, "(setsid sleep 600 & echo $!); env -i sleep 600 & echo $!; wait");
    List<Long> pids = List.of(nextPid(command), nextPid(command));
    assertThat(tree.stop(command, AMPLE)).isEmpty();
    assertThat(pids).noneMatch(CommandProcessesTest::isRunning);
    assertThat(command.waitFor()).isEqualTo(143);
  }

  @ParameterizedTest
  @MethodSource("probes")
  void whatIgnoresSigtermIsKilled(ProcessProbe probe) throws Exception {
    CommandProcesses tree = new CommandProcesses(probe);
    Process command = start(tree, "trap '' TERM; env -i sleep 600 & echo $!; wait");
    long child = nextPid(command);
    tree.stop(command, Duration.ofMillis(1));
    assertThat(isRunning(child)).isFalse();
    assertThat(command.waitFor()).isEqualTo(137);
  }

  @ParameterizedTest
  @MethodSource("probes")
  void aTrapMayCleanUp_butWhatItLeavesBehindIsStopped(ProcessProbe probe) throws Exception {
    CommandProcesses tree = new CommandProcesses(probe);
    Process command =
        start(
            tree,
            "trap 'sleep 0.3 || exit; sleep 600 & echo $! >left; exit' TERM; sleep 600 & echo $!; wait");
    nextPid(command);
    tree.stop(command, AMPLE);
    assertThat(isRunning(Long.parseLong(Files.readString(directory.resolve("left")).strip())))
        .isFalse();
  }

  @ParameterizedTest
  @MethodSource("probes")
  void anOrphanWithoutItsEnvironmentIsKnownFromAnEarlierReading(ProcessProbe probe)
      throws Exception {
    CommandProcesses tree = new CommandProcesses(probe);
    Process command = start(tree, "env -i sh -c 'echo $$; exec sleep 600' & read line");
    long orphan = nextPid(command);
    tree.remember(command);
    command.getOutputStream().close();
    command.waitFor();
    tree.stop(command, AMPLE);
    assertThat(isRunning(orphan)).isFalse();
  }

  @ParameterizedTest
  @MethodSource("probes")
  void aDaemonAndItsChildrenKeepRunning(ProcessProbe probe) throws Exception {
    CommandProcesses tree = new CommandProcesses(probe);
    Process command =
        start(
            tree,
            "cp /bin/sh gpg-agent; ./gpg-agent -c 'sleep 600 & echo $!; echo $$; wait' & wait");
    List<Long> pids = List.of(nextPid(command), nextPid(command));
    tree.stop(command, AMPLE);
    assertThat(pids).allMatch(CommandProcessesTest::isRunning);
  }

  @ParameterizedTest
  @MethodSource("probes")
  void anotherCommandInTheSameProcessGroupKeepsRunning(ProcessProbe probe) throws Exception {
    CommandProcesses tree = new CommandProcesses(probe);
    Process command = start(tree, "exec sleep 600");
    Process other = start(new CommandProcesses(probe), "exec sleep 600");
    tree.stop(command, AMPLE);
    assertThat(isRunning(other.pid())).isTrue();
  }
}
