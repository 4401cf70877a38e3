package io.agentsync.cli.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Page;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/**
 * The guide to long-lived teams shows the programs that are among the examples, as compact files.
 */
class TeamProgramTest {

  private static final Page GUIDE = Page.of("docs/teams.md");

  /** Returns the source of an example without its package and its Javadoc. */
  static String example(String name) throws IOException {
    return Files.readString(
            Page.ROOT.resolve("examples/src/main/java/io/agentsync/examples/" + name + ".java"))
        .replaceFirst("package .*;\\s+", "")
        .replaceFirst("(?s)/\\*\\*.*?\\*/\\s+", "");
  }

  /** Returns the first of the guide's excerpts that contains the text. */
  static String excerpt(String text) {
    return GUIDE.blocks("java excerpt").stream()
        .map(Page.Block::text)
        .filter(block -> block.contains(text))
        .findFirst()
        .orElseThrow();
  }

  private static String withoutLastBrace(String source) {
    return source.substring(0, source.lastIndexOf('}'));
  }

  private static String withoutJavaImports(String source) {
    return source.replaceAll("import java\\..*", "");
  }

  @Test
  void theProgramIsReviewLoop() throws IOException {
    String compact =
        withoutLastBrace(example("ReviewLoop"))
            .replace("ReviewLoop", "ReviewAgent")
            .replace("public static void main", "} void main");

    assertThat(GUIDE.program("ReviewLoop.java"))
        .isEqualToIgnoringWhitespace("// ReviewLoop.java" + withoutJavaImports(compact));
  }

  @Test
  void theProgramWithGuestsIsProcessor() throws IOException {
    String compact =
        withoutLastBrace(example("Processor"))
            .replaceAll(
                "class Processor \\{|private Processor\\(\\) \\{}|(private|public) static", "");

    assertThat(Page.of("docs/pool.md").program("Processor.java"))
        .isEqualToIgnoringWhitespace("// Processor.java" + withoutJavaImports(compact));
  }

  @Test
  void theEndlessLoopIsFromTeamMember() throws IOException {
    assertThat(example("TeamMember")).containsIgnoringWhitespaces(excerpt("while (true)"));
  }
}
