package io.agentsync.benchmark;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures batches whose results do not fit into their gather's journal: how the time grows, and
 * how much the reports read. Every command runs with a heap of 128 MB.
 */
final class ResultsWorkload {

  private record Batch(int inputs, int bytesEach) {
    @Override
    public String toString() {
      return "%,d results of %,d bytes".formatted(inputs, bytesEach);
    }
  }

  private static final Batch LARGE = new Batch(10_000, 20_000);
  private static final Batch FEWER = new Batch(1_000, 20_000);
  private static final Batch SMALLER = new Batch(10_000, 1_600);

  private static final List<List<String>> REPORTS =
      List.of(List.of("jobs"), List.of("diagnose", "--job", "bench"), List.of("stats", "--check"));

  private final Path disk;

  /** The directory of each batch's latest run. */
  private final Map<Batch, Path> directories = new HashMap<>();

  ResultsWorkload(Path disk) {
    this.disk = disk;
  }

  /** Prints the rows. */
  void measure(int turns) throws IOException {
    seconds(SMALLER);
    print("seconds to store and print", turns, this::seconds, FEWER);
    for (List<String> report : REPORTS) {
      print(
          "MB that `%s` reads".formatted(String.join(" ", report)),
          1,
          batch -> megabytesRead(batch, report),
          SMALLER);
    }
  }

  private double seconds(Batch batch) throws IOException {
    Path directory = Files.createTempDirectory(disk, "");
    directories.put(batch, directory);
    Path in = Files.writeString(directory.resolve("in"), "1\n".repeat(batch.inputs()));
    Path out = directory.resolve("out");
    String format = "%0" + (batch.bytesEach() - 1) + "d\\n";
    ProcessBuilder fanout =
        tool(batch, List.of("fanout", "all", "--job", "bench", "--", "printf", format));
    long start = System.nanoTime();
    run(fanout.redirectInput(in.toFile()).redirectOutput(out.toFile()));
    double seconds = (System.nanoTime() - start) / 1e9;
    if (Files.size(out) != (long) batch.inputs() * batch.bytesEach()) {
      throw new IOException(batch + " were not printed whole");
    }
    Files.delete(out);
    return seconds;
  }

  private double megabytesRead(Batch batch, List<String> report) throws IOException {
    long before = bytesReadWithChildren();
    run(tool(batch, report).redirectOutput(Redirect.DISCARD));
    return (bytesReadWithChildren() - before) / 1e6;
  }

  /** Linux adds what a child has read to its parent's count once the child has ended. */
  private static long bytesReadWithChildren() throws IOException {
    String first = Files.readAllLines(Path.of("/proc/self/io")).get(0);
    return Long.parseLong(first.substring("rchar: ".length()));
  }

  private ProcessBuilder tool(Batch batch, List<String> arguments) {
    List<String> words =
        new ArrayList<>(List.of("scripts/sync-diag", "--store", directories.get(batch) + "/store"));
    words.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(words).redirectError(Redirect.INHERIT);
    builder.environment().put("SYNC_DIAG_JAVA_OPTS", "-Xmx128m");
    return builder;
  }

  private static void run(ProcessBuilder command) throws IOException {
    int code = command.start().onExit().join().exitValue();
    if (code != 0) {
      throw new IOException(command.command() + " exited with " + code);
    }
  }

  private static void print(
      String measured, int turns, Comparison.Reading<Batch> reading, Batch other)
      throws IOException {
    Comparison.inTurn(turns, new ArrayList<>(List.of(LARGE, other)), reading)
        .rows(measured)
        .forEach(System.out::println);
  }
}
