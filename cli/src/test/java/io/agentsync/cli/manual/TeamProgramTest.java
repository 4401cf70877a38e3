package io.agentsync.cli.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Page;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The demo and the soak test run the very program that the guide to long-lived teams shows. */
class TeamProgramTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "examples/src/main/java/io/agentsync/examples/TeamMember.java",
        "engines/testkit/src/main/java/io/agentsync/testkit/TeamMember.java"
      })
  void aCopyDiffersOnlyInItsPackageAndJavadoc(String file) throws IOException {
    String copy =
        Files.readString(Page.ROOT.resolve(file))
            .replaceFirst("package .*;\\s+", "")
            .replaceFirst("(?s)/\\*\\*.*?\\*/\\s+", "");

    assertThat(copy)
        .isEqualToNormalizingNewlines(Page.of("docs/teams.md").program("TeamMember.java"));
  }
}
