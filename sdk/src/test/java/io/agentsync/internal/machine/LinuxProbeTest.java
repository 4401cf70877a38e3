package io.agentsync.internal.machine;

import static io.agentsync.testing.Installed.assumeInstalled;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.machine.ProcessUsage.Role;
import io.agentsync.internal.registry.WaitsFor;
import io.agentsync.model.ProcessEvidence.Wait;
import io.agentsync.testing.NeedsProc;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code /proc} reveals about real processes, and about kernels that hide parts of it. */
@NeedsProc
@Tag("needs-time")
class LinuxProbeTest {

  @TempDir Path directory;
  private final ProcessProbe probe = ProcessProbe.ofPlatform();
  private final List<Process> started = new ArrayList<>();

  @AfterEach
  void killTheRest() {
    for (Process process : started) {
      List<ProcessHandle> below = process.descendants().toList();
      process.destroyForcibly();
      below.forEach(ProcessHandle::destroyForcibly);
    }
  }

  private Process start(String... command) throws IOException {
    Process process = new ProcessBuilder(command).directory(directory.toFile()).start();
    started.add(process);
    return process;
  }

  private Process shell(String script) throws IOException {
    return start("bash", "-c", script);
  }

  private Process python(String script) throws IOException {
    assumeInstalled("python3");
    return start("python3", "-uc", script);
  }

  private static <T> T await(Supplier<Optional<T>> reading, Predicate<T> wanted) {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
    Optional<T> seen = reading.get();
    for (; seen.filter(wanted).isEmpty(); seen = reading.get()) {
      assertThat(System.nanoTime() - end).as("last saw %s", seen).isNegative();
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
    }
    return seen.get();
  }

  private Blocking awaitWait(Process process, Wait on, String detail) {
    return await(
        () -> probe.usage(process.pid()).flatMap(probe::blocking),
        wait -> wait.on() == on && wait.detail().contains(detail));
  }

  @Test
  void aProcessThatIsLoadingAnotherProgramStillHasItsEnvironment() throws IOException {
    for (int i = 0; i < 200; i++) {
      ProcessBuilder builder = new ProcessBuilder("env", "env", "env", "env", "sleep", "60");
      builder.environment().put("MARK", directory.toString() + i);
      Process process = builder.start();
      started.add(process);
      long since = probe.usage(process.pid()).orElseThrow().started();

      assertThat(probe.inheritors(Set.of("MARK=" + directory + i), since)).hasSize(1);
      process.destroyForcibly();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "exec cat | STANDARD_INPUT | standard input, which is a pipe",
        "exec yes | PIPE | a pipe that is full",
        "mkfifo f; exec cat f | PIPE | to open a named pipe",
        "mkfifo f; exec 3<>f; read -u 3 | PIPE | reading from a named pipe",
        "exec sleep 60 | SLEEP | sleeping",
        "kill -STOP $$ | OTHER | stopped",
      })
  void aShellCommandIsBlocked(String script, Wait on, String detail) throws IOException {
    awaitWait(shell(script), on, detail);
  }

  @ParameterizedTest
  @ValueSource(strings = {"exec cat < <(sleep 60)", "mkfifo f; sleep 60 >f & exec cat <f"})
  void onlyTheWriterHoldsTheWritingEndOfAPipe(String script) throws IOException {
    long pid = shell(script).pid();
    ProcessUsage reader = await(() -> probe.usage(pid), it -> it.program().equals("cat"));
    Set<String> pipe =
        Set.of(await(() -> probe.blocking(reader).flatMap(Blocking::pipe), any -> true));
    ProcessUsage writer = probe.usage(probe.children(reader).get(0)).orElseThrow();

    await(() -> Optional.of(probe.writesTo(writer, pipe)), pipe::equals);
    assertThat(probe.writesTo(reader, pipe)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"os.read(watcher, 4096)", "select.select([watcher], [], [])"})
  void aWatchOnFilesIsRecognized(String waiting) throws IOException {
    String script = "import ctypes, os, select; watcher = ctypes.CDLL(None).inotify_init(); ";
    awaitWait(python(script + waiting), Wait.OTHER, "a file to change");
  }

  @Test
  void aTerminalIsRecognized() throws IOException {
    Process reader = python("import os; os.dup2(os.openpty()[1], 0); input()");
    assertThat(awaitWait(reader, Wait.STANDARD_INPUT, "which is a terminal").waitsFor())
        .isEqualTo(WaitsFor.PERSON);
  }

  @Test
  void anEventLoopThatWatchesATerminalWaitsForAPerson() throws IOException {
    Process loop =
        python("import os, select; e = select.epoll(); e.register(os.openpty()[1], 1); e.poll()");

    assertThat(awaitWait(loop, Wait.OTHER, "the terminal").waitsFor()).isEqualTo(WaitsFor.PERSON);
  }

  @Test
  void aServerWithoutAClientWaitsForOthers() throws IOException {
    Process server =
        python(
            "import select, socket; s = socket.create_server(('127.0.0.1', 0)); p = select.poll(); p.register(s, 1); p.poll()");

    assertThat(awaitWait(server, Wait.OTHER, "an event").waitsFor()).isEqualTo(WaitsFor.OTHERS);
  }

  @Test
  void aPipeIsNotTakenForAPerson() throws IOException {
    assertThat(awaitWait(start("cat"), Wait.STANDARD_INPUT, "a pipe").waitsFor())
        .isEqualTo(WaitsFor.NOBODY);
  }

  @Test
  void aPromptOfAShellIsNotBlamedOnStandardInput() throws IOException {
    String script =
        """
        import fcntl, os, termios
        os.setsid()
        fcntl.ioctl(os.openpty()[1], termios.TIOCSCTTY, 0)
        os.dup2(os.open("/dev/tty", os.O_RDONLY), 0)
        os.read(0, 1)
        """;
    assertThat(awaitWait(python(script), Wait.OTHER, "input from the terminal").waitsFor())
        .isEqualTo(WaitsFor.PERSON);
  }

  @ParameterizedTest
  @CsvSource({
    "wait p, OBSERVER",
    "fanout f -- aws s3 sync, RUNNER",
    "exec a -- kubectl wait, TOOL"
  })
  void theWordsOfTheUsersCommandDoNotDecideTheRoleOfTheTool(String line, Role role) {
    List<String> words = List.of(("java -jar sync-diag.jar " + line).split(" ", -1));

    assertThat(ProgramRoles.of("java", () -> words)).isEqualTo(role);
  }

  @Test
  void aThreadLockIsRecognized() throws IOException {
    Process stuck = python("import threading; l = threading.Lock(); l.acquire(); l.acquire()");
    awaitWait(stuck, Wait.OTHER, "a thread lock");
  }

  @ParameterizedTest
  @ValueSource(strings = {"flock", "lockf"})
  void aFileLockNamesTheFileAndItsHolder(String call) throws IOException {
    String script =
        "import fcntl; f = open('x.lock', 'w'); fcntl.%s(f, fcntl.LOCK_EX); print(); input()"
            .formatted(call);
    Process holder = python(script);
    holder.inputReader().readLine();

    String detail = "x.lock, which python3 (pid %d) holds".formatted(holder.pid());
    awaitWait(python(script), Wait.FILE_LOCK, detail);
  }

  @Test
  void aLockThatAShellHoldsNamesTheShell() throws IOException {
    Process holder = shell("exec 9>x.lock; flock 9; echo; read");
    holder.inputReader().readLine();

    String detail = "x.lock, which bash (pid %d) holds".formatted(holder.pid());
    awaitWait(start("flock", "x.lock", "true"), Wait.FILE_LOCK, detail);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "s.recv(1)",
        "s.settimeout(60); s.recv(1)",
        "select.select([s], [], [])",
        "e = select.epoll(); e.register(s, select.EPOLLIN); e.poll()",
        "t = threading.Thread(target=s.recv, args=[1]); t.start(); t.join()",
      })
  void aServerThatNeverAnswersIsTheNetwork(String waiting) throws IOException {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String script =
          "import select, socket, threading; s = socket.create_connection(('localhost', %d)); %s"
              .formatted(server.getLocalPort(), waiting);
      awaitWait(python(script), Wait.NETWORK, "data from the network");
    }
  }

  @Test
  void aLocalSocketIsNotTheNetwork() throws IOException {
    Process idle =
        python("import select, socket; a, b = socket.socketpair(); select.select([a], [], [])");
    awaitWait(idle, Wait.OTHER, "an event or a timer");
  }

  @Test
  void theOutputOfEndedChildrenIsSeparateFromThatOfTheirParent() throws IOException {
    Process script = shell("head -c 5000 /dev/zero >out; echo; read");
    script.inputReader().readLine();

    ProcessUsage usage = await(() -> probe.usage(script.pid()), it -> it.own().written() > 0);
    assertThat(usage.own().written()).isLessThan(5_000);
    assertThat(usage.reaped().written()).isGreaterThanOrEqualTo(5_000);
  }

  @Test
  void bothProbesFindChildren() throws IOException {
    Process script = shell("sleep 60 & echo $!; wait");
    long child = Long.parseLong(script.inputReader().readLine());

    for (ProcessProbe each : List.of(probe, new PortableProbe())) {
      assertThat(each.children(each.usage(script.pid()).orElseThrow())).containsExactly(child);
    }
  }

  @Test
  void linuxProvidesAllEvidence() {
    assertThat(ProcessProbe.ofPlatform().provides())
        .isEqualTo("CPU time, I/O and what each process is waiting for");
  }

  @Test
  void withoutProcTheIoIsUnknown() {
    ProcessUsage self = new PortableProbe().usage(ProcessHandle.current().pid()).orElseThrow();

    assertThat(self.own().cpuMillis()).isPositive();
    assertThat(self.ioKnown()).isFalse();
  }

  /** Returns a probe for a fake /proc with one process, 7, that has only the given file. */
  private LinuxProbe fake(String architecture, String file, String content) throws IOException {
    Path task = Files.createDirectories(directory.resolve("7/task/7"));
    Files.writeString(
        directory.resolve("7/stat"), "7 (a) b) S 1 7 7 0 -1 0 0 0 0 0 3 4 0 0 20 0 1 0 99 0\n");
    Files.writeString(task.resolve(file), content);
    return new LinuxProbe(new ProcFiles(directory.toString()), architecture);
  }

  @ParameterizedTest
  @CsvSource({
    "aarch64, syscall, 63 0x0 0x1 0x1 0x0 0x0 0x0 0x1 0x1, STANDARD_INPUT",
    "aarch64, syscall, 32 0x3 0x2 0x0 0x0 0x0 0x0 0x1 0x1, FILE_LOCK",
    "aarch64, syscall, 115 0x0 0x0 0x1 0x0 0x0 0x0 0x1 0x1, SLEEP",
    "riscv64, syscall, 0 0x0 0x1 0x1 0x0 0x0 0x0 0x1 0x1,",
    "amd64, syscall, running,",
    "amd64, wchan, pipe_write, PIPE",
    "amd64, wchan, sk_wait_data, NETWORK",
    "amd64, wchan, 0,",
  })
  void otherKernelsRevealWhatTheyCan(String architecture, String file, String content, Wait on)
      throws IOException {
    LinuxProbe other = fake(architecture, file, content);

    assertThat(other.usage(7).flatMap(other::blocking).map(Blocking::on))
        .isEqualTo(Optional.ofNullable(on));
  }

  @Test
  void aKernelThatHidesIoStillGivesTheCpuTime() throws IOException {
    ProcessUsage usage = fake("amd64", "wchan", "0").usage(7).orElseThrow();

    assertThat(usage.own().cpuMillis()).isEqualTo(70);
    assertThat(usage.ioKnown()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "java -jar /opt/lib/sync-diag.jar -q sync p, ARRIVAL",
    "java -jar /opt/lib/sync-diag.jar heartbeat a, TOOL",
    "java -jar /opt/lib/sync-diag.jar exec a -- make sync, TOOL",
    "bash /usr/bin/sync-diag sync p, TOOL",
    "java -cp /opt/lib/sync-diag.jar Reviewer sync, WORKER",
    "java org.gradle.launcher.daemon.bootstrap.GradleDaemon 8.5, DAEMON",
    "ssh-agent -s, DAEMON",
  })
  void theToolAndDaemonsAreRecognized(String line, Role role) {
    List<String> words = ProcFiles.words(line);

    assertThat(ProgramRoles.of(words.get(0), () -> words)).isEqualTo(role);
  }

  @Test
  void aKernelThatHidesWaitsIsNotSaidToShowThem() throws IOException {
    assertThat(fake("amd64", "wchan", "0").providesFor(7))
        .isEqualTo("CPU time, but /proc does not show what a process is waiting for");
  }

  @Test
  void aKernelWithoutAListOfLocksIsNotSaidToHaveOne() throws IOException {
    assertThat(fake("amd64", "wchan", "pipe_read").providesFor(7))
        .endsWith("does not list who holds a file lock");
  }
}
