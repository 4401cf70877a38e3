package io.agentsync.cli.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Tool;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Filters accept the words that the screens show. Each job is named after its state. */
class FilterWordsTest {

  @TempDir private static Path directory;

  @BeforeAll
  static void writeStore() {
    in("whole", "deliver g --agent a", "gather g --agent lead --from a");
    in(
        "part",
        "deliver g --agent a",
        "deliver g --agent b --fail no",
        "gather g --agent lead --from a,b --at-least 1");
    in("late", "gather g --agent lead --from a --timeout 1ms");
    in("alone", "deliver g --agent a");
    in("stopped", "register a", "deliver g --agent a", "cancel");
  }

  private static void in(String job, String... lines) {
    for (String line : lines) {
      Tool.Ran ran = run((line + " --job " + job).split(" ", -1));
      assertThat(ran.code()).as("%s", ran).isLessThan(2);
    }
  }

  private static Tool.Ran run(String... words) {
    return Tool.on(directory).run(words);
  }

  private static List<String> jobs(String field, String... words) {
    return run(words).json().get(field).valueStream().map(it -> it.get("job").asString()).toList();
  }

  @ParameterizedTest
  @CsvSource({
    "partial,part", "TIMED_OUT,late", "timed out,late", "timed-out,late", "failed,late",
    "uncollected,alone", "open,alone", "canceled,stopped", "cancelled,stopped",
        "completed,whole part"
  })
  void listSelectsByTheWordOfARow(String word, String expected) {
    assertThat(jobs("syncPoints", "list", "--json", "--state", word))
        .containsExactlyInAnyOrder(expected.split(" ", -1));
  }

  @ParameterizedTest
  @ValueSource(strings = {"completed", "good", "GOOD"})
  void jobsAcceptsBothWordsForAGoodJob(String word) {
    assertThat(jobs("jobs", "jobs", "--json", "--outcome", word)).containsExactly("whole");
  }

  @Test
  void jobsCallsAGoodJobWhatItsStoryDoes() {
    assertThat(run("jobs", "--all").out()).containsPattern("completed +whole");
  }

  @Test
  void plainOutputKeepsTheWordGood() {
    assertThat(run("jobs", "-o", "plain").out()).contains("whole\tjob\tGOOD");
  }

  @Test
  void theRegistrySelectsTheAgentsOfCanceledJobs() {
    assertThat(jobs("agents", "registry", "--json", "--status", "canceled"))
        .containsExactly("stopped");
  }

  @ParameterizedTest
  @ValueSource(strings = {"partial", "forced", "timed_out", "aborted", "canceled", "uncollected"})
  void aCleanupRefusesAWordThatItCannotSelectExactly(String word) {
    Tool.Ran ran = run("cleanup", "--dry-run", "--state", word);
    assertThat(ran.code()).isEqualTo(2);
    assertThat(ran.err()).containsIgnoringCase("cannot select only the " + word);
  }

  @Test
  void aCleanupOfWhatHasFailedKeepsWhatHasCompleted() {
    assertThat(run("cleanup", "--dry-run", "--state", "failed").out())
        .contains("late")
        .doesNotContain("whole");
  }
}
