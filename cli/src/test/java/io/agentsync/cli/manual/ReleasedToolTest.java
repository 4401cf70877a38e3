package io.agentsync.cli.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Scripts that were written for a release find its modes, options and JSON fields in today's tool.
 */
class ReleasedToolTest {

  private static List<String> released;
  private static Set<String> today;

  /** Also writes today's facts, which a release puts in place of the released ones. */
  @BeforeAll
  static void read() throws IOException {
    released = Files.readAllLines(Path.of("src/test/resources/released-tool.txt"));
    today = PublicTool.today();
    Files.write(Path.of("target/released-tool.txt"), today);
  }

  @Test
  void nothingThatScriptsUseHasGoneOrChanged() {
    assertThat(
            released.stream()
                .filter(fact -> !fact.contains(PublicTool.REQUIRES) && !today.contains(fact)))
        .isEmpty();
  }

  @Test
  void noSubcommandOrMcpToolRequiresMoreThanBefore() {
    assertThat(
            today.stream()
                .filter(fact -> fact.contains(PublicTool.REQUIRES) && !released.contains(fact))
                .filter(fact -> released.contains(fact.split(PublicTool.REQUIRES, -1)[0])))
        .isEmpty();
  }
}
