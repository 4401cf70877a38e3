package io.agentsync.cli.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Page;
import io.agentsync.cli.testing.ReadersShell;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** One command in a {@code console} block of the manual, with the output that the page shows. */
record TranscriptStep(String command, String shown) {

  private static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(45);

  static List<TranscriptStep> in(Page.Block block) {
    return Stream.of(block.text().split("(?m)^\\$ ", -1))
        .skip(1)
        .map(step -> step.split("\n", 2))
        .map(parts -> new TranscriptStep(parts[0], parts[1]))
        .toList();
  }

  /**
   * Runs the command and checks its output. A command that only reads is retried, because a reader
   * gives background processes more time to start than a test does.
   */
  void checkIn(ReadersShell shell) throws IOException, InterruptedException {
    boolean onlyReads = command.matches("(cat|sync-diag (--)?(list|registry|diagnose))\\b.*");
    long start = System.nanoTime();
    String printed = shell.run(command);
    while (onlyReads
        && !comparable(printed).equals(comparable(shown))
        && System.nanoTime() - start < MAX_WAIT_NANOS) {
      Thread.sleep(200);
      printed = shell.run(command);
    }
    assertThat(comparable(printed)).as("$ %s%n%s", command, printed).isEqualTo(comparable(shown));
  }

  /**
   * Masks what differs between runs: times, durations, processes, user names, library frames and
   * line breaks.
   */
  private static String comparable(String output) {
    return output
        .replaceAll("\\s+", " ")
        .replaceAll("(\\d{4}-\\d\\d-\\d\\d[T ])?\\d\\d:\\d\\d:[\\d.]+Z?", "TIME")
        .replaceAll("\\b([\\d.]+(ms|s|m|h))+\\b", "DURATION")
        .replaceAll("at (jdk|io\\.agentsync)\\.\\S+|of \\d+ frames", "FRAME")
        .replaceAll("pid \\d+ on [\\w.-]+", "PROCESS")
        .replaceAll("\\b(you|\\Q%s\\E)\\b".formatted(System.getProperty("user.name")), "USER")
        .strip();
  }
}
