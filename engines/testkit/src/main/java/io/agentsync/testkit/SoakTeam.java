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
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** The supervisor of the {@link SoakMemberMain} processes. It never touches the store. */
final class SoakTeam implements AutoCloseable {

  static final List<String> MEMBERS =
      List.of("crawler", "parser", "scorer", "indexer", "publisher");

  /** The members that also meet inside a phase. They are in every team. */
  static final Set<String> PAIR = Set.of("crawler", "parser");

  static final Duration TIMEOUT = Duration.ofSeconds(1);

  /** The test fails long before this timeout can end a wait. */
  static final Duration LONG_TIMEOUT = Duration.ofHours(1);

  private static final Duration MAX_WAIT = Duration.ofSeconds(90);

  private final String location;
  private final Path logs;
  private final Path file;
  private final InputStream appended;
  private final SoakLedger ledger = new SoakLedger(MEMBERS, PAIR);
  private final Map<String, Process> running = new HashMap<>();
  private final List<Process> started = new ArrayList<>();
  private final Map<Process, Integer> pausesEnded = new HashMap<>();
  private List<String> members = MEMBERS;
  private Duration timeout = TIMEOUT;
  private String unfinishedLine = "";

  SoakTeam(String location, Path logs) throws IOException {
    this.location = location;
    this.logs = logs;
    this.file = Files.createFile(logs.resolve("ledger"));
    this.appended = Files.newInputStream(file);
  }

  List<String> members() {
    return members;
  }

  /** Starts the whole team, while none of it is running. */
  void startAll(List<String> members, Duration timeout) throws IOException {
    this.members = members;
    this.timeout = timeout;
    for (String member : members) {
      start(member);
    }
  }

  /** Starts a team with other members, after the old one has ended in the middle of a phase. */
  void changeTo(List<String> members, Duration timeout) throws IOException {
    print("team " + String.join(",", members));
    startAll(members, timeout);
  }

  /** Starts a process for a member, even if the member has one. */
  void start(String member) throws IOException {
    ProcessBuilder builder =
        process(
            SoakMemberMain.class,
            List.of(member, String.join(",", members), timeout.toString()),
            file,
            logs.resolve(member + ".log"));
    builder.environment().put("AGENT_SYNC_STORE", location);
    Process process = builder.start();
    started.removeIf(each -> !each.isAlive());
    started.add(process);
    running.put(member, process);
    note("started %s as %d".formatted(member, process.pid()));
  }

  /** Prepares a process that appends its standard output to a ledger. */
  static ProcessBuilder process(Class<?> main, List<String> arguments, Path ledger, Path log)
      throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of(
            "-XX:-PrintWarnings",
            "-XX:+IgnoreUnrecognizedVMOptions",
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
    command.add(main.getName());
    command.addAll(arguments);
    return new ProcessBuilder(command)
        .redirectOutput(Redirect.appendTo(ledger.toFile()))
        .redirectError(Redirect.appendTo(log.toFile()));
  }

  void kill(String member) throws IOException, InterruptedException {
    endAll(List.of(member), "KILL");
  }

  /** Sends a signal to some members, and waits until all of them have ended. */
  void endAll(List<String> some, String signal) throws IOException, InterruptedException {
    for (String member : some) {
      signal(member, processOf(member), signal);
    }
    for (String member : some) {
      awaitEnd(member, processOf(member), signal);
      running.remove(member);
    }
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

  /** Suspends a member that is to be replaced, and returns its process. */
  Process freeze(String member) throws IOException, InterruptedException {
    Process process = processOf(member);
    signal(member, process, "STOP");
    // A process can run for a while after the signal was sent, and the ledger needs the moment.
    while (!stateOf(process).startsWith("T")) {
      requireAlive(member, process);
      Thread.sleep(5);
    }
    print("%d %s frozen".formatted(process.pid(), member));
    return process;
  }

  private static String stateOf(Process process) throws IOException, InterruptedException {
    Process ps = new ProcessBuilder("ps", "-o", "stat=", "-p", "" + process.pid()).start();
    try (InputStream output = ps.getInputStream()) {
      String state = new String(output.readAllBytes(), UTF_8).strip();
      assertThat(ps.waitFor()).as("the exit code of ps for %d", process.pid()).isZero();
      return state;
    }
  }

  /** Thaws a process that has been replaced, and waits until it has exited for that reason. */
  void thaw(String member, Process old) throws IOException, InterruptedException {
    signal(member, old, "CONT");
    await("the replaced process of %s exits".formatted(member), () -> !old.isAlive());
    read();
    assertThat(ledger.hasStopped(old.pid()))
        .as("the old process of %s has exited because it was replaced", member)
        .isTrue();
  }

  /** Makes a member pause when it next comes to a place, and waits until it has. */
  void pause(String member, String place) throws IOException, InterruptedException {
    send(member, place);
    awaitPause(member, place);
  }

  /** Lets a member that has paused continue to another place, and waits until it pauses there. */
  void resumeUntil(String member, String place) throws IOException, InterruptedException {
    send(member, place);
    resume(member);
    awaitPause(member, place);
  }

  void resume(String member) throws IOException {
    pausesEnded.merge(processOf(member), 1, Integer::sum);
    send(member, SoakMemberMain.RESUME);
  }

  private void awaitPause(String member, String place) throws IOException, InterruptedException {
    Process process = processOf(member);
    await(
        "%s pauses at %s".formatted(member, place),
        () -> ledger.pauses(process.pid()) > pausesEnded.getOrDefault(process, 0));
  }

  private void send(String member, String command) throws IOException {
    Process process = processOf(member);
    requireAlive(member, process);
    note("sends \"%s\" to %s (%d)".formatted(command, member, process.pid()));
    process.getOutputStream().write((command + "\n").getBytes(UTF_8));
    process.getOutputStream().flush();
  }

  private void end(String member, Process process, String signal)
      throws IOException, InterruptedException {
    signal(member, process, signal);
    awaitEnd(member, process, signal);
  }

  private static void awaitEnd(String member, Process process, String signal)
      throws InterruptedException {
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
    await(
        "all members are working, and have reached step " + goal,
        () ->
            ledger.step() >= goal
                && members.stream().allMatch(each -> ledger.isWorking(processOf(each).pid())));
  }

  void awaitRegistration(String member) throws IOException, InterruptedException {
    await(member + " has registered", () -> ledger.hasRegistered(processOf(member).pid()));
  }

  /** Waits for a condition, while it checks the ledger and the current processes. */
  void await(String what, BooleanSupplier condition) throws IOException, InterruptedException {
    read();
    long end = System.nanoTime() + MAX_WAIT.toNanos();
    while (!condition.getAsBoolean()) {
      running.forEach(SoakTeam::requireAlive);
      assertThat(System.nanoTime() - end)
          .withFailMessage(
              "The team needs an operator at step %d. The test timed out waiting until %s",
              ledger.step(), what)
          .isNegative();
      Thread.sleep(20);
      read();
    }
  }

  static void requireAlive(String member, Process process) {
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

  private void print(String line) throws IOException {
    Files.writeString(file, line + "\n", StandardOpenOption.APPEND);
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
