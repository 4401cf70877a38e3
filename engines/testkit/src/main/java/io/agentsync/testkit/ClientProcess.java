package io.agentsync.testkit;

import io.agentsync.model.Durability;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A running process with a main class of this class path. Closing it kills it. */
final class ClientProcess implements AutoCloseable {

  private static final String END = "(end of output)";

  private final Process process;
  private final PrintStream in;
  private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();

  private ClientProcess(Process process) {
    this.process = process;
    this.in = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
    Thread.ofPlatform().daemon().name("testkit-client-" + process.pid()).start(() -> read(process));
  }

  /** Starts a {@link ClientMain}. Its first answer is "ready". */
  static ClientProcess start(String location, Durability durability) throws IOException {
    return start(List.of(), ClientMain.class, List.of(location, durability.name()));
  }

  /**
   * Starts a process.
   *
   * @param wrapper a command that runs the rest of its line, such as one that creates a container
   */
  static ClientProcess start(List<String> wrapper, Class<?> main, List<String> arguments)
      throws IOException {
    return start(wrapper, 100, main, arguments);
  }

  /** Like the other form, with a heap of the given size. */
  static ClientProcess start(
      List<String> wrapper, int heapMegabytes, Class<?> main, List<String> arguments)
      throws IOException {
    List<String> command = new ArrayList<>(wrapper);
    command.addAll(
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:-PrintWarnings",
            "-XX:+IgnoreUnrecognizedVMOptions",
            "-Xmx" + heapMegabytes + "m",
            "-XX:+ExitOnOutOfMemoryError",
            "-XX:TieredStopAtLevel=1",
            // Processes in two containers may have the same PID, which would cause JVM warnings.
            "-XX:-UsePerfData",
            "-Dslf4j.internal.verbosity=ERROR"));
    command.addAll(ClassPathOption.of(System.getProperty("java.class.path")));
    command.add(main.getName());
    command.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.redirectError(ProcessBuilder.Redirect.INHERIT);
    return new ClientProcess(builder.start());
  }

  long pid() {
    return process.pid();
  }

  void say(String line) {
    in.println(line);
  }

  String answer() throws InterruptedException {
    String answer = answers.poll(60, TimeUnit.SECONDS);
    if (answer == null || answer.equals(END) || answer.startsWith("failed: ")) {
      throw new AssertionError("client process %d: %s".formatted(pid(), answer));
    }
    return answer;
  }

  /** Returns whether an answer arrives in time. {@link #answer} still returns it. */
  boolean hasAnswered(Duration maxWait) {
    long deadline = System.nanoTime() + maxWait.toNanos();
    while (answers.isEmpty() && System.nanoTime() - deadline < 0) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
    }
    return !answers.isEmpty();
  }

  String ask(String line) throws InterruptedException {
    say(line);
    return answer();
  }

  /** Returns the records that an answer lists. */
  List<String> records() throws InterruptedException {
    String answer = answer();
    return answer.isEmpty() ? List.of() : List.of(answer.split(",", -1));
  }

  /** Waits for the end of the output, and returns the answers that have not been read. */
  List<String> remainingAnswers() {
    if (!Eventually.so(() -> answers.contains(END))) {
      throw new AssertionError("client process %d did not end its output".formatted(pid()));
    }
    return answers.stream().takeWhile(answer -> !answer.equals(END)).toList();
  }

  void endInput() {
    in.close();
  }

  /** Waits until the process has ended; returns whether it has. */
  boolean exits(Duration maxWait) throws InterruptedException {
    return process.waitFor(maxWait.toMillis(), TimeUnit.MILLISECONDS);
  }

  int exitCode() {
    return process.exitValue();
  }

  /** Returns the output without the answers that were read. */
  String output() {
    return String.join(System.lineSeparator(), answers);
  }

  /** Suspends the process; returns false where that is not possible. */
  boolean stop() throws IOException, InterruptedException {
    return signal("STOP");
  }

  /** Returns whether this platform has signals other than KILL. Windows does not. */
  static boolean hasSignals() {
    return ProcessHandle.current().supportsNormalTermination();
  }

  /** Sends a signal; returns false where that is not possible. KILL works everywhere. */
  boolean signal(String name) throws IOException, InterruptedException {
    if (name.equals("KILL")) {
      // Unlike the process, its handle leaves the output open for reading.
      return process.toHandle().destroyForcibly();
    }
    return hasSignals()
        && new ProcessBuilder("kill", "-" + name, Long.toString(pid()))
            .start()
            .waitFor(10, TimeUnit.SECONDS);
  }

  /** Kills the process and waits for its end. */
  void kill() throws InterruptedException {
    process.destroyForcibly().waitFor(Eventually.MAX_WAIT.toSeconds(), TimeUnit.SECONDS);
  }

  /** Kills the process and waits, because Windows cannot delete the files that it has open. */
  @Override
  public void close() {
    try {
      kill();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    in.close();
  }

  private void read(Process from) {
    try (BufferedReader out = from.inputReader(StandardCharsets.UTF_8)) {
      out.lines().forEach(answers::add);
    } catch (IOException | UncheckedIOException e) {
      answers.add("failed: " + e);
    }
    answers.add(END);
  }
}
