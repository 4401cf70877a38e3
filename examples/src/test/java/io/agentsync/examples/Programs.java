package io.agentsync.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Starts examples in separate processes, as a user would. Closing kills any that are left. */
final class Programs implements AutoCloseable {

  static final Duration MAX_WAIT = Duration.ofSeconds(60);

  private final Path directory;
  private final List<Process> started = new ArrayList<>();

  Programs(Path directory) {
    this.directory = directory;
  }

  /** A started example and the file that receives its output. */
  record Program(Process process, Path output) {

    /** Returns the output so far, including standard error. */
    String said() throws IOException {
      return Files.readString(output);
    }

    /** Waits for the process to exit with the expected code, and returns its output. */
    String ended(int expectedCode) throws IOException, InterruptedException {
      assertThat(process.waitFor(MAX_WAIT.toSeconds(), TimeUnit.SECONDS)).as(said()).isTrue();
      assertThat(process.exitValue()).as(said()).isEqualTo(expectedCode);
      return said();
    }

    /** Kills the process, like {@code kill -9}. */
    void kill() throws InterruptedException {
      process.destroyForcibly().waitFor();
    }
  }

  /** Returns the store of the examples that take it from the environment. */
  Path store() {
    return directory.resolve("store");
  }

  Program start(Class<?> example, Object... args) throws IOException {
    Path output = Files.createTempFile(directory, example.getSimpleName(), ".txt");
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    // Hides the notice that a long temporary directory, as on macOS, has no room for a socket.
    command.add("-Dorg.slf4j.simpleLogger.log.io.agentsync.internal.directory.SocketNotifier=warn");
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp"));
    command.add(System.getProperty("java.class.path"));
    command.add(example.getName());
    for (Object arg : args) {
      command.add(arg.toString());
    }
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
    builder.environment().remove("JAVA_TOOL_OPTIONS");
    builder.environment().put("AGENT_SYNC_STORE", store().toString());
    Process process = builder.start();
    started.add(process);
    return new Program(process, output);
  }

  /** Polls until the condition holds, and fails after {@link #MAX_WAIT}. */
  static void awaitThat(String what, BooleanSupplier condition) {
    long end = System.nanoTime() + MAX_WAIT.toNanos();
    while (!condition.getAsBoolean()) {
      assertThat(System.nanoTime()).as(what).isLessThan(end);
      LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
    }
  }

  @Override
  public void close() {
    started.forEach(Process::destroyForcibly);
  }
}
