package io.agentsync.cli.digest;

import io.agentsync.internal.machine.SecondJvm;
import io.agentsync.internal.origin.Sha256;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A second JVM that computes digests. The launcher turns off the optimizing compiler, because it
 * slows down everything else that the tool does, but only that compiler uses the processor's
 * instructions for SHA-256.
 *
 * <p>The process reads the list of files from its standard input, and ends when that is closed, so
 * it cannot outlive the tool. It prints a line for each file, and the bytes that it has read.
 */
public final class HashingProcess {

  private static final String FAILED = "failed";
  private static final String LINE = "read (\\d+)|file (\\d+) ([0-9a-f]{64}|" + FAILED + ")";
  private static final int MOST_THREADS = 8;
  private static final long REPORT_MILLIS = 200;

  /**
   * Each process takes 20 MB, and all workers of a batch may check their files at the same time.
   */
  private static final Semaphore TURN = new Semaphore(1, true);

  private HashingProcess() {}

  /**
   * Passes on each digest with the position of its file. This leaves out the files that the process
   * cannot read, and the rest if the process fails or this thread is interrupted. Only one process
   * runs at a time, so this may have to wait.
   */
  static void hash(List<Path> files, AtomicLong progress, BiConsumer<Integer, String> digests) {
    try {
      TURN.acquire();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return;
    }
    try {
      runProcess(files, progress, digests);
    } finally {
      TURN.release();
    }
  }

  private static void runProcess(
      List<Path> files, AtomicLong progress, BiConsumer<Integer, String> digests) {
    Process process;
    try {
      process = start();
    } catch (IOException e) {
      return;
    }
    try (DataOutputStream request = new DataOutputStream(process.getOutputStream());
        BufferedReader response = process.inputReader(StandardCharsets.US_ASCII)) {
      request.writeInt(files.size());
      for (Path file : files) {
        request.writeUTF(file.toString());
        request.writeUTF(keyOf(file));
      }
      request.flush();
      Pattern format = Pattern.compile(LINE);
      for (int left = files.size(); left > 0 && !Thread.currentThread().isInterrupted(); ) {
        String line = response.readLine();
        if (line == null) {
          return;
        }
        // Any other line is from the JVM itself.
        Matcher parts = format.matcher(line);
        if (parts.matches() && parts.group(1) != null) {
          progress.set(Long.parseLong(parts.group(1)));
        } else if (parts.matches()) {
          left--;
          if (!parts.group(3).equals(FAILED)) {
            digests.accept(Integer.valueOf(parts.group(2)), parts.group(3));
          }
        }
      }
    } catch (IOException e) {
      // The caller reads what is left, and so gets the real error.
    } finally {
      process.destroyForcibly().onExit().join();
    }
  }

  private static Process start() throws IOException {
    return SecondJvm.of(List.of("-XX:-UsePerfData", "-Xmx32m"), HashingProcess.class).start();
  }

  /** A name such as {@code /dev/stdin} means another file in each process. */
  private static String keyOf(Path file) throws IOException {
    return String.valueOf(Files.readAttributes(file, BasicFileAttributes.class).fileKey());
  }

  /** The program of the second JVM. It avoids lambdas and other things that are slow to start. */
  public static void main(String[] args) throws IOException {
    DataInputStream in =
        new DataInputStream(new BufferedInputStream(new FileInputStream(FileDescriptor.in)));
    Hasher hasher = new Hasher();
    int count = in.readInt();
    for (int i = 0; i < count; i++) {
      hasher.queue.add(new Request(i, in.readUTF(), in.readUTF()));
    }
    int threads =
        Math.min(count, Math.min(MOST_THREADS, Runtime.getRuntime().availableProcessors()));
    for (int i = 0; i < threads; i++) {
      startDaemon(hasher);
    }
    startDaemon(new Reporter(hasher));
    in.transferTo(OutputStream.nullOutputStream());
  }

  private static void startDaemon(Runnable work) {
    Thread.ofPlatform().daemon().start(work);
  }

  private record Request(int position, String name, String key) {}

  private static final class Hasher implements Runnable {
    final Queue<Request> queue = new ConcurrentLinkedQueue<>();
    final AtomicLong read = new AtomicLong();
    final PrintStream out =
        new PrintStream(
            new BufferedOutputStream(new FileOutputStream(FileDescriptor.out)),
            true,
            StandardCharsets.US_ASCII);

    @Override
    public void run() {
      for (Request next = queue.poll(); next != null; next = queue.poll()) {
        out.println("file " + next.position() + " " + digestOf(next));
      }
    }

    private String digestOf(Request request) {
      try {
        Path file = Path.of(request.name());
        return keyOf(file).equals(request.key()) ? Sha256.of(file, read) : FAILED;
      } catch (IOException | RuntimeException | Error e) {
        // The tool is waiting for a line about each file.
        return FAILED;
      }
    }
  }

  private record Reporter(Hasher hasher) implements Runnable {
    @Override
    public void run() {
      while (true) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(REPORT_MILLIS));
        hasher.out.println("read " + hasher.read.get());
      }
    }
  }
}
