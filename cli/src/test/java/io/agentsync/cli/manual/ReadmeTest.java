package io.agentsync.cli.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Page;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the README's examples other than its transcripts, which {@link PageExamplesTest} runs. */
class ReadmeTest {

  private final Page readme = Page.of("README.md");

  @Test
  void onlyTheQuickStartHasCommandsOutsideATranscript() {
    assertThat(readme.blocks(""))
        .flatMap(Page.Block::lines)
        .map(line -> line.replaceFirst(" +#.*", ""))
        .containsExactly("scripts/demo", "scripts/check");
  }

  @Test
  void aTranscriptRunsTheThreeAgents() {
    assertThat(readme.program("Author.java")).contains("extends SynchronizedAgent");
    assertThat(readme.blocks("console").get(0).text())
        .contains("Author.java writer", "Author.java reviewer", "Author.java editor");
  }

  @Test
  void theCrontabIsTheBeginningOfTheTestedOneInTheManual() {
    assertThat(Page.of("docs/monitoring.md").blocks("crontab").get(0).text())
        .startsWith(readme.blocks("crontab").get(0).text());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"--list", "--stats", "--monitor", "--diagnose", "--registry", "--cleanup"})
  void eachFlagFollowsASampleAfterWhichItIsRun(String flag) {
    assertThat(readme.blocks("console"))
        .flatMap(RecommendedCommand::after)
        .map(RecommendedCommand::command)
        .anyMatch(command -> command.startsWith("sync-diag " + flag));
  }
}
