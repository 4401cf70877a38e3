package io.agentsync.cli.runner;

import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.StoredOutput;
import io.agentsync.internal.machine.Pipes;
import java.io.Closeable;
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
import java.util.Optional;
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
 *
 * <p>The pipe is enlarged for commands that do not wait when it is full. A regular file would
 * always have room, but on Linux, {@code > /dev/stdout} would erase it, and nothing would show when
 * the last writer has finished.
 */
final class OutputRelay implements AutoCloseable {

  /**
   * The arguments are the pipe, the descriptor to copy it to, the descriptor for reporting that it
   * is open, a file to use instead if this process dies, and that file's limit in blocks. Signals
   * to the process group are ignored, because the command may answer them with more output.
   */
  private static final String STANDBY =
      """
      trap '' HUP INT QUIT TERM PIPE USR1 USR2 XFSZ
      mkfifo "$1" 2>/dev/null || exit
      exec 4<>"$1" 3<"$1" 4>&-
      echo >&"$3"
      command exec >&"$2"
      exec 2>/dev/null
      read -r released || [ -z "$4" ] || { ulimit -f "$5"; command exec >>"$4"; }
      cat <&3 || exec cat <&3 >/dev/null
      """;

  /**
   * The kernel may leave half of each page unused, so this is the capacity at which a full pipe
   * holds more than a small result. For a larger one, see {@link CutCheck}.
   */
  private static final int STDOUT_CAPACITY = 2 * TextSource.LONGEST;

  /** No more than necessary, because Linux gives all pipes of a user 64 MiB together. */
  private static final int STDERR_CAPACITY = StderrTail.SIZE;

  private static final int ULIMIT_BLOCK = 512;
  private static final int CHUNK = CutCheck.CHUNK;
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  private final Path pipe;
  private final int capacity;
  private final Process standby;

  /** A writer until the command starts, without which opening the pipe for reading would block. */
  private final RandomAccessFile placeholder;

  /** Closing this channel ends a blocked read. The other reader then takes what is in the pipe. */
  private final FileChannel reader;

  private final FileInputStream lastReader;

  private final Consumer<byte[]> observer;
  private final WritableByteChannel destination;
  private final Thread pump =
      Thread.ofPlatform().daemon().name("sync-diag-relay").unstarted(this::pump);
  private final Object reading = new Object();
  private final CompletableFuture<byte[]> remainder = new CompletableFuture<>();
  private volatile boolean ended;
  private volatile Optional<CutCheck> check = Optional.empty();

  private OutputRelay(
      Path pipe,
      int wantedCapacity,
      Process standby,
      Consumer<byte[]> observer,
      OutputStream destination)
      throws IOException {
    this.pipe = pipe;
    this.capacity = Pipes.enlarge(pipe, wantedCapacity);
    this.standby = standby;
    this.observer = observer;
    this.destination = Channels.newChannel(destination);
    this.placeholder = new RandomAccessFile(pipe.toFile(), "rw");
    this.reader = FileChannel.open(pipe);
    this.lastReader = new FileInputStream(pipe.toFile());
  }

  /** A Node that may not wait gets the largest pipe that Linux allows by default. */
  static int stdoutCapacity(boolean mayBeNode) {
    return mayBeNode ? 2 * STDOUT_CAPACITY : STDOUT_CAPACITY;
  }

  /** Shows a command's standard error to an observer, and passes it on. */
  static OutputRelay ofStderr(Invocation call, ProcessBuilder command, Consumer<byte[]> observer)
      throws IOException {
    Path pipe = TemporaryFiles.directory(call).resolve("stderr");
    try {
      Process standby = standby(pipe, "2", "1", "").redirectError(Redirect.INHERIT).start();
      awaitOpen(standby.getInputStream(), pipe);
      OutputRelay relay =
          new OutputRelay(pipe, STDERR_CAPACITY, standby, observer, call.console().err());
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
   * @param rest receives what other processes write after the command has ended
   */
  static OutputRelay ofStdout(
      Invocation call,
      ProcessBuilder command,
      Consumer<byte[]> observer,
      Path rescue,
      Redirect rest,
      int capacity)
      throws IOException {
    Path pipe = TemporaryFiles.directory(call).resolve("stdout" + StoredOutput.PIPE_SUFFIX);
    try {
      Process standby = standby(pipe, "1", "2", rescue.toString()).redirectOutput(rest).start();
      awaitOpen(standby.getErrorStream(), pipe);
      OutputRelay relay =
          new OutputRelay(pipe, capacity, standby, observer, OutputStream.nullOutputStream());
      command.redirectOutput(pipe.toFile());
      return relay;
    } catch (IOException e) {
      unlink(pipe);
      throw e;
    }
  }

  private static ProcessBuilder standby(Path pipe, String target, String report, String rescue) {
    String blocks = Integer.toString(SpooledText.LARGEST_FILE / ULIMIT_BLOCK);
    return HelperShell.of(
        STANDBY, "sync-diag-relay", pipe.toString(), target, report, rescue, blocks);
  }

  private static void awaitOpen(InputStream report, Path pipe) throws IOException {
    try (report) {
      if (report.read() != '\n') {
        throw new IOException(
            "mkfifo could not create %s; set TMPDIR to a directory on a local disk"
                .formatted(pipe));
      }
    }
  }

  /** Like {@link #start}, and checks whether the output is whole. */
  void startChecking(CutCheck.Writer writer) {
    check = Optional.of(new CutCheck(capacity, lastReader, writer));
    start();
  }

  /** Begins to read, once the command has been started. */
  void start() {
    closeQuietly(placeholder);
    unlink(pipe);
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
      observe(bytes);
      return bytes;
    }
  }

  private void observe(byte[] bytes) {
    if (bytes.length > 0) {
      check.ifPresent(it -> it.note(bytes));
      observer.accept(bytes);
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
        observe(bytes);
        remainder.complete(bytes);
      } catch (IOException e) {
        // The standby copies what could not be read here.
        remainder.complete(new byte[0]);
      }
    }
    awaitPassedOn(grace);
    return ended;
  }

  /** See {@link CutCheck}. */
  boolean mayBeCut() {
    return check.filter(CutCheck::mayBeCut).isPresent();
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
