package io.agentsync.cli.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Page;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/** The demo runs the very program that the guide to long-lived teams shows. */
class TeamProgramTest {

  @Test
  void aCopyDiffersOnlyInItsPackageAndJavadoc() throws IOException {
    String file = "examples/src/main/java/io/agentsync/examples/TeamMember.java";
    String copy =
        Files.readString(Page.ROOT.resolve(file))
            .replaceFirst("package .*;\\s+", "")
            .replaceFirst("(?s)/\\*\\*.*?\\*/\\s+", "");

    assertThat(copy)
        .isEqualToNormalizingNewlines(Page.of("docs/teams.md").program("TeamMember.java"));
  }
}
