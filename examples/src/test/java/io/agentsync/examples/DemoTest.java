package io.agentsync.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code scripts/demo}, the first command in the README. */
@Tag("needs-idle-machine")
class DemoTest {

  private static final Pattern SHARE =
      Pattern.compile("Round \\d+ \\[[a-z, ]+]: [a-z]{3} did \\[(\\d+\\.txt(, )?)*]");

  @TempDir Path directory;

  @Test
  void theDemoShowsAHungAgent_andAJobThatRunsAgain() throws Exception {
    assertThat(demo("basics"))
        .contains("called from HungReviewer.askModel")
        .containsSubsequence(
            "sync-diag fanout findings",
            "explain --job",
            "exited with code 1: Error: 429 Too Many Requests",
            "researching wind",
            "- There are 4 sources about wind.")
        .containsOnlyOnce("researching solar");
  }

  @Test
  void theTeamLosesAMember_whichContinuesWhereTheTeamIs() throws Exception {
    assertThat(demo("crash"))
        .containsSubsequence("kill -9", " diagnose", "scorer", "started again", "scorer begins")
        .doesNotContain("in round 1\n");
  }

  @Test
  void theTeamGrowsAndShrinks_andSkipsNoItem() throws Exception {
    String output = demo("scale");

    assertThat(output)
        .containsSubsequence(
            "[ann, bob]: ",
            "[ann, bob, cat, dan]: ",
            "[ann, bob, dan]: ",
            "After 15 seconds",
            "[ann, bob]: ");
    // The members share one log, so a line that is written in pieces gets mixed with others.
    String log = output.substring(0, output.indexOf(" explain --job "));
    assertThat(log.lines().filter(it -> it.contains("Round ") || it.contains(" did ")))
        .allMatch(SHARE.asMatchPredicate(), "is one whole line of one member");
    TreeSet<Integer> done =
        Pattern.compile("did \\[(.+)]")
            .matcher(output)
            .results()
            .flatMap(share -> Stream.of(share.group(1).split(", ", -1)))
            .map(it -> Integer.valueOf(it.replace(".txt", "")))
            .collect(Collectors.toCollection(TreeSet::new));
    assertThat(done).hasSize(done.last() - 99);
  }

  private String demo(String name) throws Exception {
    // Otherwise the demo would start a build of its own.
    assumeTrue(Files.exists(Path.of("../cli/target/sync-diag.jar")), "needs the packaged tool");
    Path output = directory.resolve("output");
    Process demo =
        new ProcessBuilder(
                "../scripts/demo", name, "--store", directory.resolve("store").toString())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(demo.waitFor(3, TimeUnit.MINUTES)).isTrue();
      assertThat(demo.exitValue()).as("%s", Files.readString(output)).isZero();
      return Files.readString(output);
    } finally {
      demo.destroy();
    }
  }
}
