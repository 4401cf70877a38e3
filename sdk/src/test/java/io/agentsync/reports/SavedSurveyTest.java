package io.agentsync.reports;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.Durability;
import io.agentsync.model.Moment;
import io.agentsync.model.StoreSurvey;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A survey with the file of an earlier process finds the same as one that reads everything. */
@Tag("needs-time")
class SavedSurveyTest {

  private static final int MANY = 1_000;

  private static final Set<String> ALONE = Set.of("a");
  private static final Moment NOW =
      new Moment(Instant.parse("2100-01-01T00:00:00Z"), Optional.empty(), 0);
  private static final FileTime LONG_AGO = FileTime.from(Instant.parse("2020-01-01T00:00:00Z"));

  @TempDir private Path directory;
  private Path store;
  private final Map<String, byte[]> saved = new HashMap<>();
  private AgentSynchronizer working;

  @BeforeEach
  void createStore() throws IOException {
    store = directory.resolve("store");
    try (AgentSynchronizer first = open()) {
      first.joinOrCreateSyncPoint("p0", "a", ALONE).join();
    }
    working = open();
    byte[] journal = Files.readAllBytes(journal("p0"));
    for (int i = 0; i < MANY; i++) {
      Files.write(journal("p" + i), journal);
      Files.setLastModifiedTime(journal("p" + i), LONG_AGO);
    }
    assertThat(survey().syncPoints()).hasSize(MANY);
    assertThat(saved).hasSize(1);
  }

  @AfterEach
  void close() {
    working.close();
  }

  private AgentSynchronizer open() {
    return AgentSynchronizer.builder().store(store).durability(Durability.PROCESS).build();
  }

  private Path journal(String id) {
    return store.resolve("syncpoints").resolve(id + ".jsonl");
  }

  private AgentSynchronizer watcher() {
    return AgentSynchronizer.builder().store(store).time(() -> NOW).build();
  }

  /** Surveys the store as the next process does. */
  private StoreSurvey survey() {
    try (AgentSynchronizer next = watcher()) {
      InternalAccess.admin(next)
          .reports()
          .saveSurveys(name -> saved.getOrDefault(name, new byte[0]), saved::put);
      return next.survey();
    }
  }

  private void assertSurveyIsRight() {
    try (AgentSynchronizer reader = watcher()) {
      StoreSurvey all = reader.survey();
      assertThat(survey()).isEqualTo(all);
      assertThat(survey()).isEqualTo(all);
    }
  }

  /** Puts other content of the same length into a journal. */
  private void damage(String id, FileTime changed) throws IOException {
    byte[] garbage = new byte[(int) Files.size(journal(id))];
    Arrays.fill(garbage, (byte) 'x');
    Files.write(journal(id), garbage);
    Files.setLastModifiedTime(journal(id), changed);
  }

  @Test
  void unchangedJournalsAreNotReadAgain() throws IOException {
    assertSurveyIsRight();
    damage("p7", LONG_AGO);
    assertThat(survey().problems()).isEmpty();
  }

  @Test
  void aJournalThatHasJustChangedIsReadAgain() throws IOException {
    FileTime recent = FileTime.from(NOW.wall());
    Files.setLastModifiedTime(journal("p7"), recent);
    saved.clear();
    assertThat(survey().problems()).isEmpty();
    damage("p7", recent);
    assertThat(survey().problems()).hasSize(1);
  }

  @Test
  void changesAreSeen() {
    working.arrive("p1", "a", Set.of("a", "b"), SyncOptions.none());
    assertSurveyIsRight();
    working.joinOrCreateSyncPoint("p2", "a", ALONE).join();
    working.joinOrCreateSyncPoint("new", "a", ALONE).join();
    assertSurveyIsRight();
    working.cleanupSyncPoint("p3");
    working.cleanupSyncPoint("p4");
    working.joinOrCreateSyncPoint("p4", "a", ALONE).join();
    assertSurveyIsRight();
    assertThat(survey().syncPoints())
        .filteredOn(point -> point.generation() > 1 || point.syncId().equals("new"))
        .extracting(SyncStatus::syncId)
        .containsExactly("new", "p1", "p2", "p4");
    working.cleanup(CleanupOptions.COMPLETED);
    assertSurveyIsRight();
  }

  @Test
  void aRotatedJournalIsReadAgain() throws IOException {
    while (Files.notExists(store.resolve("history/syncpoints/p5/1.jsonl"))) {
      working.joinOrCreateSyncPoint("p5", "a", ALONE).join();
    }
    assertSurveyIsRight();
    long generation = working.joinOrCreateSyncPoint("p5", "a", ALONE).join().generation();
    assertSurveyIsRight();
    assertThat(survey().syncPoints())
        .filteredOn(point -> point.syncId().equals("p5"))
        .extracting(SyncStatus::generation)
        .containsExactly(generation);
  }

  @Test
  void aDiagnosisReadsEverything() {
    try (AgentSynchronizer reader = watcher();
        AgentSynchronizer next = watcher()) {
      InternalAccess.admin(next)
          .reports()
          .saveSurveys(name -> saved.getOrDefault(name, new byte[0]), saved::put);
      assertThat(next.survey()).isEqualTo(reader.survey());
      assertThat(next.diagnoseAll()).isEqualTo(reader.diagnoseAll());
    }
  }

  @Test
  void damageIsReplaced() {
    String name = saved.keySet().iterator().next();
    byte[] whole = saved.get(name);
    byte[] changed = whole.clone();
    changed[whole.length / 2]++;
    for (byte[] damaged : List.of(new byte[0], changed, Arrays.copyOf(whole, whole.length - 1))) {
      saved.put(name, damaged);
      assertSurveyIsRight();
      assertThat(saved.get(name)).isEqualTo(whole);
    }
  }

  @Test
  void anotherStoreAtTheSamePathIsRead() throws IOException {
    working.close();
    Files.move(store, directory.resolve("moved"));
    working = open();
    working.joinOrCreateSyncPoint("p0", "a", ALONE).join();
    assertSurveyIsRight();
    assertThat(survey().syncPoints()).hasSize(1);
  }
}
