package io.agentsync.benchmark;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Compares the CPU time of a batch with long texts and with short ones, taken from the manual. */
final class PromptsWorkload {

  private static final int INPUTS = 100;

  /** How far apart the prompts begin in the manual, so that no two are equal. */
  private static final int STRIDE = 900;

  private record Length(int characters) {
    @Override
    public String toString() {
      return "%,d characters".formatted(characters);
    }
  }

  private static final Length LONG = new Length(50_000);
  private static final Length SHORT = new Length(200);

  private final Path disk;
  private final StringBuilder prose = new StringBuilder();

  PromptsWorkload(Path disk) throws IOException {
    this.disk = disk;
    try (Stream<Path> files = Files.walk(Path.of("docs"))) {
      for (Path page : files.filter(it -> it.toString().endsWith(".md")).sorted().toList()) {
        prose.append(Files.readString(page));
      }
    }
  }

  /** Prints the rows. */
  void measure(int turns) throws IOException {
    // Meanwhile, the launcher finishes its class archive.
    prompts(SHORT, 2);
    print("prompts", turns, length -> prompts(length, 1));
    print("prompts whose results are stored", turns, length -> prompts(length, 2));
    print("logs, half of them from failed commands", turns, this::logs);
  }

  /** Returns the CPU time of the last of some runs. */
  private double prompts(Length length, int runs) throws IOException {
    Path directory = Files.createTempDirectory(disk, "");
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < INPUTS; i++) {
      lines.add(prose.substring(i * STRIDE, i * STRIDE + length.characters()).replace('\n', ' '));
    }
    double seconds = 0;
    for (int run = 0; run < runs; run++) {
      seconds = cpuSeconds(directory, lines, "echo ${#1}", 0);
    }
    return seconds;
  }

  private double logs(Length length) throws IOException {
    Path directory = Files.createTempDirectory(disk, "");
    Files.writeString(directory.resolve("log"), prose.substring(0, length.characters()));
    List<String> numbers =
        Stream.iterate(0, it -> it + 1).limit(INPUTS).map(String::valueOf).toList();
    return cpuSeconds(directory, numbers, "cat log >&2; [ $(($1 % 2)) = 0 ]", 1);
  }

  private static double cpuSeconds(Path directory, List<String> lines, String script, int expected)
      throws IOException {
    String tool = Path.of("scripts/sync-diag").toAbsolutePath().toString();
    ProcessBuilder fanout =
        new ProcessBuilder(
                tool, "--store", "store", "--job", "bench", "fanout", "all", "--", "sh", "-c",
                script, "sh")
            .directory(directory.toFile())
            .redirectInput(Files.write(directory.resolve("in"), lines).toFile())
            .redirectOutput(Redirect.DISCARD)
            .redirectError(Redirect.DISCARD);
    double before = FanoutWorkload.cpuSecondsOfChildren();
    int code = fanout.start().onExit().join().exitValue();
    if (code != expected) {
      throw new IOException("fanout exited with " + code);
    }
    return FanoutWorkload.cpuSecondsOfChildren() - before;
  }

  private static void print(String texts, int turns, Comparison.Reading<Length> reading)
      throws IOException {
    Comparison.inTurn(turns, new ArrayList<>(List.of(LONG, SHORT)), reading)
        .rows("seconds of CPU time for %d %s".formatted(INPUTS, texts))
        .forEach(System.out::println);
  }
}
