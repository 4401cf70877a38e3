package io.agentsync.cli.command.agent;

import io.agentsync.cli.invocation.Invocation;
import java.io.Closeable;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.lang.ProcessBuilder.Redirect;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Reads one output stream of a command, without making the command depend on this process.
 *
 * <p>The JDK closes its pipes when the command exits, and the system closes them when this process
 * does, so whoever wrote next would die of SIGPIPE. The command therefore writes to a named pipe,
 * which an idle shell holds open too. That standby takes over if this process is killed, or if the
 * command leaves a process behind, and it ends when the last writer has closed the pipe.
 */
final class OutputRelay implements AutoCloseable {

  /**
   * The arguments are the pipe, the descriptor to copy it to, the descriptor for reporting that it
   * is open, and a file to use instead if this process dies. Signals to the process group are
   * ignored, because the command may answer them with more output.
   */
  private static final String STANDBY =
      """
      trap '' HUP INT QUIT TERM PIPE USR1 USR2
      mkfifo "$1" 2>/dev/null || exit
      exec 4<>"$1" 3<"$1" 4>&-
      echo >&"$3"
      command exec >&"$2"
      exec 2>/dev/null
      read -r released || [ -z "$4" ] || command exec >>"$4"
      cat <&3 || exec cat <&3 >/dev/null
      """;

  private static final int CHUNK = 64 * 1024;
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  private final Path pipe;
  private final Process standby;

  /** A writer until the command starts, without which opening the pipe for reading would block. */
  private final RandomAccessFile placeholder;

  /** Closing this channel ends a blocked read. The other reader then takes what is in the pipe. */
  private final FileChannel reader;

  private final FileInputStream lastReader;

  private final Consumer<byte[]> observer;
  private final WritableByteChannel destination;
  private final Thread pump = new Thread(this::pump, "sync-diag-relay");
  private final Object reading = new Object();
  private final CompletableFuture<byte[]> remainder = new CompletableFuture<>();
  private volatile boolean ended;

  private OutputRelay(
      Path pipe, Process standby, Consumer<byte[]> observer, OutputStream destination)
      throws IOException {
    this.pipe = pipe;
    this.standby = standby;
    this.observer = observer;
    this.destination = Channels.newChannel(destination);
    this.placeholder = new RandomAccessFile(pipe.toFile(), "rw");
    this.reader = FileChannel.open(pipe);
    this.lastReader = new FileInputStream(pipe.toFile());
  }

  /** Shows a command's standard error to an observer, and passes it on. */
  static OutputRelay ofStderr(Invocation call, ProcessBuilder command, Consumer<byte[]> observer)
      throws IOException {
    Path pipe = TemporaryFiles.directory(call).resolve("stderr");
    try {
      Process standby = standby(pipe, "2", "1", "").redirectError(Redirect.INHERIT).start();
      awaitOpen(standby.getInputStream(), pipe);
      OutputRelay relay = new OutputRelay(pipe, standby, observer, call.console().err());
      command.redirectError(pipe.toFile());
      return relay;
    } catch (IOException e) {
      unlink(pipe);
      throw e;
    }
  }

  /**
   * Gives a command's standard output to an observer only.
   *
   * @param rescue the file to which the rest is appended if this process dies
   */
  static OutputRelay ofStdout(
      Invocation call, ProcessBuilder command, Consumer<byte[]> observer, Path rescue)
      throws IOException {
    Path pipe = TemporaryFiles.directory(call).resolve("stdout");
    try {
      Process standby =
          standby(pipe, "1", "2", rescue.toString()).redirectOutput(Redirect.INHERIT).start();
      awaitOpen(standby.getErrorStream(), pipe);
      OutputRelay relay = new OutputRelay(pipe, standby, observer, OutputStream.nullOutputStream());
      command.redirectOutput(pipe.toFile());
      return relay;
    } catch (IOException e) {
      unlink(pipe);
      throw e;
    }
  }

  private static ProcessBuilder standby(Path pipe, String target, String report, String rescue) {
    ProcessBuilder builder =
        new ProcessBuilder(
            "/bin/sh", "-c", STANDBY, "sync-diag-relay", pipe.toString(), target, report, rescue);
    // With an agent's variables, the standby would count as a process that the agent left running.
    builder.environment().clear();
    builder
        .environment()
        .put("PATH", "/usr/bin:/bin:" + System.getenv().getOrDefault("PATH", "/bin"));
    return builder.directory(new File("/"));
  }

  private static void awaitOpen(InputStream report, Path pipe) throws IOException {
    if (report.read() != '\n') {
      throw new IOException(
          "mkfifo could not create %s; set TMPDIR to a directory on a local disk".formatted(pipe));
    }
  }

  /** Begins to read, once the command has been started. */
  void start() {
    closeQuietly(placeholder);
    unlink(pipe);
    pump.setDaemon(true);
    pump.start();
  }

  private void pump() {
    ByteBuffer buffer = ByteBuffer.allocate(CHUNK);
    try {
      while (!ended) {
        passOn(read(buffer));
      }
    } catch (IOException closedByFinish) {
      passOn(remainder.join());
      release();
    }
  }

  private byte[] read(ByteBuffer buffer) throws IOException {
    synchronized (reading) {
      ended = reader.read(buffer.clear()) < 0;
      byte[] bytes = new byte[buffer.position()];
      buffer.flip().get(bytes);
      observer.accept(bytes);
      return bytes;
    }
  }

  private void passOn(byte[] bytes) {
    ByteBuffer rest = ByteBuffer.wrap(bytes);
    try {
      while (rest.hasRemaining()) {
        // Another process, such as Node, may have made a shared pipe non-blocking.
        if (destination.write(rest) == 0) {
          LockSupport.parkNanos(RETRY_NANOS);
        }
      }
    } catch (IOException e) {
      // A closed pipe or a full disk must not affect the command.
    }
  }

  /**
   * Shows the observer everything that the command wrote before it exited, even if the destination
   * is blocked. Later output bypasses the observer.
   *
   * @param grace how long to wait for other writers, such as a {@code tee} that the command started
   * @return whether the end of the stream was reached
   */
  boolean finish(Duration grace) throws InterruptedException {
    pump.join(grace.toMillis());
    closeQuietly(reader);
    synchronized (reading) {
      try {
        byte[] bytes = new byte[lastReader.available()];
        bytes = Arrays.copyOf(bytes, lastReader.readNBytes(bytes, 0, bytes.length));
        observer.accept(bytes);
        remainder.complete(bytes);
      } catch (IOException e) {
        // The standby copies what could not be read here.
        remainder.complete(new byte[0]);
      }
    }
    awaitPassedOn(grace);
    return ended;
  }

  /** Waits until the destination has taken what was read. */
  void awaitPassedOn(Duration limit) throws InterruptedException {
    pump.join(limit.toMillis());
  }

  private void release() {
    try (OutputStream control = standby.getOutputStream()) {
      control.write('\n');
    } catch (IOException e) {
      // Someone has killed the standby.
    }
  }

  @Override
  public void close() {
    remainder.complete(new byte[0]);
    Stream.of(placeholder, reader, lastReader).forEach(OutputRelay::closeQuietly);
    unlink(pipe);
    if (ended || pump.getState() == Thread.State.NEW) {
      standby.destroyForcibly().onExit().join();
    }
  }

  private static void unlink(Path pipe) {
    try {
      Files.deleteIfExists(pipe);
      Files.deleteIfExists(pipe.toFile().getParentFile().toPath());
    } catch (IOException e) {
      // What is left holds no data.
    }
  }

  private static void closeQuietly(Closeable end) {
    try {
      end.close();
    } catch (IOException e) {
      // Nothing was written through it.
    }
  }
}
