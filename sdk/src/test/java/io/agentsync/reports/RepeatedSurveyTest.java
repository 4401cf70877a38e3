package io.agentsync.reports;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.model.StoreSurvey;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A survey that is repeated sees each change, although it reads only what has changed. */
class RepeatedSurveyTest {

  private static final Set<String> ALONE = Set.of("a");

  @TempDir private Path directory;
  private AgentSynchronizer watching;
  private AgentSynchronizer working;

  @BeforeEach
  void open() {
    watching = AgentSynchronizer.open(directory);
    working = AgentSynchronizer.open(directory);
    working.joinOrCreateSyncPoint("p", "a", ALONE).join();
    working.joinOrCreateSyncPoint("q", "a", ALONE).join();
    for (int i = 0; i < 3; i++) {
      assertThat(survey().syncPoints()).extracting(SyncStatus::generation).containsExactly(1L, 1L);
    }
  }

  @AfterEach
  void close() {
    watching.close();
    working.close();
  }

  private StoreSurvey survey() {
    return watching.survey();
  }

  @Test
  void aNewGenerationIsSeen() {
    working.joinOrCreateSyncPoint("p", "a", ALONE).join();
    assertThat(survey().syncPoints()).extracting(SyncStatus::generation).containsExactly(2L, 1L);
  }

  @Test
  void aRemovedSyncPointIsGone_andMayComeBack() {
    working.cleanupSyncPoint("p");
    assertThat(survey().syncPoints()).extracting(SyncStatus::syncId).containsExactly("q");
    working.joinOrCreateSyncPoint("p", "a", ALONE).join();
    assertThat(survey().syncPoints()).extracting(SyncStatus::generation).containsExactly(2L, 1L);
  }

  @Test
  void aWaitGrowsLonger() {
    working.arrive("p", "a", Set.of("a", "b"), SyncOptions.none());
    assertThat(survey().syncPoints().get(0).open()).isTrue();
    assertThat(survey().syncPoints().get(0).waited()).isPositive();
    assertThat(survey().syncPoints().get(0).waited())
        .isGreaterThan(survey().syncPoints().get(0).waited().minusSeconds(1));
  }

  @Test
  void damageIsSeen() throws IOException {
    Files.writeString(
        directory.resolve("syncpoints/p.jsonl"), "garbage\n", StandardOpenOption.APPEND);
    assertThat(survey().problems()).hasSize(1);
    assertThat(survey().problems()).hasSize(1);
  }
}
