package io.agentsync.cli.screens;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.Durability;
import io.agentsync.testing.ShortPath;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** At 80 columns, the long names of a fan-out's workers leave room for their error. */
class FanOutScreensTest {

  private static final String LONG_ID = "nightly-research-report-for-the-energy-desk-of-the-year-";

  @TempDir(factory = ShortPath.class)
  private Path directory;

  private Tool.Ran run(String line) {
    return Tool.in(
            Map.of("AGENT_SYNC_STORE", directory.toString(), "COLUMNS", "80", "NO_COLOR", "1"))
        .onTerminal()
        .run((line + " --no-input").split(" ", -1));
  }

  private void fail(String id, String gather, int workers, String error) throws Exception {
    List<String> topics =
        IntStream.range(0, workers).mapToObj(i -> "solar power prices in Spain " + id + i).toList();
    try (AgentSynchronizer sync =
            AgentSynchronizer.builder().store(directory).durability(Durability.PROCESS).build();
        SyncJob job = sync.job(id)) {
      job.fanOut(
              gather,
              topics,
              String.class,
              (me, topic) -> {
                throw new IOException(error);
              })
          .awaitOutcome();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 40})
  void theErrorIsShown(int workers) throws Exception {
    fail("7k2m9x4qhd0c", "findings", workers, "quota exceeded");
    assertThat(List.of("jobs", "jobs --outcome failed", "explain --job 7k2m9x4qhd0c"))
        .allSatisfy(it -> assertThat(run(it).out()).contains("quota exceeded"));
  }

  @Test
  void aLongErrorTakesMostOfTheCell() throws Exception {
    fail("one", "findings", 2, "the monthly quota of this organization has been exceeded");
    assertThat(run("jobs --all").out()).contains("the monthly quota");
  }

  @ParameterizedTest
  @ValueSource(strings = {"jobs", "jobs --all"})
  void aLongJobIdIsCutInTheRowButNotInTheCommand(String line) throws Exception {
    fail(LONG_ID + 1, "findings", 1, "quota exceeded");
    fail(LONG_ID + 2, "findings", 1, "quota exceeded");
    Tool.Ran ran = run(line);
    assertThat(ran.lines()).anyMatch(it -> it.contains("quota exceeded") && it.length() <= 80);
    assertThat(ran.out() + ran.err()).contains("--job " + LONG_ID);
  }

  @Test
  void statsGroupsErrorsByTheirStage() throws Exception {
    fail("one", "findings", 3, "quota exceeded");
    fail("two", "findings", 3, "quota exceeded");
    fail("three", "reviews", 2, "no reviewer");
    assertThat(run("stats").out())
        .containsPattern("6 +findings .*quota exceeded")
        .containsPattern("2 +reviews .*no reviewer");
  }
}
