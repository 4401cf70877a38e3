package io.agentsync.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** The supervisor of five {@link TeamMember} processes. It never touches the store. */
final class SoakTeam implements AutoCloseable {

  static final List<String> MEMBERS =
      List.of("crawler", "parser", "scorer", "indexer", "publisher");
  static final Duration TIMEOUT = Duration.ofSeconds(1);

  private static final Duration MAX_WAIT = Duration.ofSeconds(90);

  private final String location;
  private final Path logs;
  private final Path file;
  private final InputStream appended;
  private final SoakLedger ledger = new SoakLedger(MEMBERS);
  private final Map<String, Process> running = new HashMap<>();
  private final List<Process> started = new ArrayList<>();
  private String unfinishedLine = "";

  SoakTeam(String location, Path logs) throws IOException {
    this.location = location;
    this.logs = logs;
    this.file = Files.createFile(logs.resolve("ledger"));
    this.appended = Files.newInputStream(file);
  }

  /** Starts a process for a member, even if the member has one. */
  void start(String member) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of(
            "-Xmx64m",
            "-XX:+ExitOnOutOfMemoryError",
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-XX:-UsePerfData",
            // The standard output is the ledger.
            "-XX:+DisplayVMOutputToStderr",
            "-Xlog:disable",
            "-Dorg.slf4j.simpleLogger.showDateTime=true",
            "-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS"));
    command.addAll(ClassPathOption.of(System.getProperty("java.class.path")));
    command.add(SoakMemberMain.class.getName());
    command.addAll(List.of(member, String.join(",", MEMBERS), TIMEOUT.toSeconds() + "s"));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectOutput(Redirect.appendTo(file.toFile()))
            .redirectError(Redirect.appendTo(logs.resolve(member + ".log").toFile()));
    builder.environment().put("AGENT_SYNC_STORE", location);
    Process process = builder.start();
    started.removeIf(each -> !each.isAlive());
    started.add(process);
    running.put(member, process);
    note("started %s as %d".formatted(member, process.pid()));
  }

  void kill(String member) throws IOException, InterruptedException {
    end(member, processOf(member), "KILL");
  }

  /** Stops a member gracefully, and starts it again after that, or shortly before. */
  void replace(String member, boolean overlapping) throws IOException, InterruptedException {
    Process old = processOf(member);
    if (overlapping) {
      start(member);
      Thread.sleep(500);
      end(member, old, "TERM");
    } else {
      end(member, old, "TERM");
      start(member);
    }
  }

  void suspend(String member, long millis) throws IOException, InterruptedException {
    signal(member, processOf(member), "STOP");
    Thread.sleep(millis);
    signal(member, processOf(member), "CONT");
  }

  private void end(String member, Process process, String signal)
      throws IOException, InterruptedException {
    signal(member, process, signal);
    assertThat(process.waitFor(MAX_WAIT.toSeconds(), TimeUnit.SECONDS))
        .as("%s ends after SIG%s", member, signal)
        .isTrue();
  }

  private void signal(String member, Process process, String signal)
      throws IOException, InterruptedException {
    requireAlive(member, process);
    note("sends %s to %s (%d)".formatted(signal, member, process.pid()));
    new ProcessBuilder("kill", "-" + signal, Long.toString(process.pid())).start().waitFor();
  }

  /** Waits until all current processes are working, and the team has passed this many phases. */
  void awaitProgress(int steps) throws IOException, InterruptedException {
    read();
    long goal = ledger.step() + steps;
    long end = System.nanoTime() + MAX_WAIT.toNanos();
    while (ledger.step() < goal
        || !MEMBERS.stream().allMatch(each -> ledger.isWorking(each, processOf(each).pid()))) {
      running.forEach(SoakTeam::requireAlive);
      assertThat(System.nanoTime() - end)
          .withFailMessage("The team needs an operator: it is stuck at step %d", ledger.step())
          .isNegative();
      Thread.sleep(20);
      read();
    }
  }

  private static void requireAlive(String member, Process process) {
    if (!process.isAlive()) {
      throw new AssertionError(
          "%s has exited by itself, with code %d".formatted(member, process.exitValue()));
    }
  }

  private void read() throws IOException {
    String text = unfinishedLine + new String(appended.readAllBytes(), UTF_8);
    int end = text.lastIndexOf('\n') + 1;
    text.substring(0, end).lines().forEach(ledger::add);
    unfinishedLine = text.substring(end);
    assertThat(ledger.violations().stream().limit(20)).as("violations in the ledger").isEmpty();
  }

  /** Adds a line to the supervisor's log. */
  void note(String event) throws IOException {
    Files.writeString(
        logs.resolve("supervisor.log"),
        "%s step %d: %s%n".formatted(LocalTime.now(ZoneId.systemDefault()), ledger.step(), event),
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }

  private Process processOf(String member) {
    return Objects.requireNonNull(running.get(member));
  }

  @Override
  public void close() throws IOException {
    started.forEach(Process::destroyForcibly);
    started.forEach(process -> process.onExit().join());
    appended.close();
  }
}
