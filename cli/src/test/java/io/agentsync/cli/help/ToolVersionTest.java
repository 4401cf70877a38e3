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
          0123456789abcdef0123456789abcdef01234567       | Commit 0123456789ab
          0123456789abcdef0123456789abcdef01234567-dirty | Commit 0123456789ab, with uncommitted changes
          $Format:%H$                                    | ''
          """)
  void theCommitIsShownIfItIsKnown(String recorded, String line) {
    assertThat(ToolVersion.commitLine(recorded).orElse("")).isEqualTo(line);
  }
}
