package io.agentsync.cli.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.model.text.Scope;
import io.agentsync.testing.NeedsProc;
import io.agentsync.testing.ShortPath;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/** Which agents a piped monitor names in its first state. The steps are in job-endings.txt. */
@Tag("needs-time")
@NeedsProc
@Timeout(120)
class MonitorStartTest {

  @TempDir(factory = ShortPath.class)
  private Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          false | exec a; a throws                               | a
          false | block a; a throws                              | a
          false | subclass a; kill                               | a
          false | exec a; exec b; a throws; b meets p a,b        | a
          false | block a; a meets p a,b; kill                   | a
          false | exec a                                         | ''
          false | exec a; a returns                              | ''
          false | exec a; a throws; exec a                       | ''
          false | block a; a throws; later 2d                    | ''
          true  | exec a; a throws                               | a
          true  | exec a for g; block lead; lead catches; lead gathers g a; a throws | a
          true  | exec a; kill; cancel                           | ''
          true  | exec a for g; exec b for g; block lead; lead gathers g a,b min 1; a throws; b returns; lead returns | ''
          """)
  void itNamesTheFailedAndDeadAgentsThatAreAProblem(boolean inJob, String steps, String named)
      throws Exception {
    try (JobScript script = new JobScript(directory)) {
      for (String step : steps.split("; ", -1)) {
        script.take(inJob ? Scope.ofJob("j") : Scope.NONE, step);
      }

      String found =
          script
              .tool()
              .run("monitor", "--interval=100ms", "--count=2", "-q", "-o", "jsonl")
              .lines()
              .stream()
              .map(JsonMapper.shared()::readTree)
              .filter(it -> it.get("id").isNull())
              .map(it -> it.at("/agents/0").asString())
              .collect(Collectors.joining(" "));

      assertThat(found).isEqualTo(named);
    }
  }
}
