package io.agentsync.cli.help;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ToolVersionTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0123456789abcdef 1799107199       | Commit 0123456789ab (2027-01-04)
          0123456789abcdef 1799107200       | Commit 0123456789ab (2027-01-05)
          0123456789abcdef-dirty 1799107200 | Commit 0123456789ab, with uncommitted changes (2027-01-05)
          0123456789abcdef                  | Commit 0123456789ab
          $Format:%H %ct$                   | ''
          """)
  void theCommitAndItsDateInUtcAreShownIfTheyAreKnown(String recorded, String line) {
    assertThat(ToolVersion.commitLine(recorded).orElse("")).isEqualTo(line);
  }
}
