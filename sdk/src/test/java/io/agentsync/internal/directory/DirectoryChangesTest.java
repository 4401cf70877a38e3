package io.agentsync.internal.directory;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import io.agentsync.model.Durability;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DirectoryChangesTest {

  private static final String KIND = "syncpoints";

  @TempDir Path root;
  private Instant now = Instant.now().plusSeconds(60);

  private JournalStore storeWith(int journals, Space space) {
    JournalStore store =
        new DirectoryStore(
            new DirectoryLayout(root),
            Durability.PROCESS,
            Optional.empty(),
            JournalFile::open,
            () -> now);
    for (int i = 0; i < journals; i++) {
      store.create(space.journal("p" + i)).close();
    }
    return store;
  }

  private static void append(JournalStore store, Space space) {
    try (Journal journal = store.open(space.journal("p0")).orElseThrow()) {
      journal.append(List.of("{}".getBytes(UTF_8)));
    }
  }

  @ParameterizedTest
  @CsvSource({"3,", "300,", "3,night", "300,night"})
  void eachAppendShowsAfterASecond(int journals, String run) {
    Space space = new Space(KIND, Optional.ofNullable(run));
    try (JournalStore store = storeWith(journals, space)) {
      OptionalLong before = store.version(KIND);
      append(store, space);
      OptionalLong between = store.version(KIND);
      append(store, space);
      now = now.plusMillis(1_001);

      assertThat(List.of(before, between, store.version(KIND))).doesNotHaveDuplicates();
    }
  }

  @ParameterizedTest
  @CsvSource({"3,1000,true", "300,299,true", "300,300,false"})
  void aQuietStoreKeepsItsVersion_aLargeOneForFiveMinutes(int journals, int seconds, boolean same) {
    try (JournalStore store = storeWith(journals, Space.of(KIND))) {
      OptionalLong before = store.version(KIND);
      now = now.plusSeconds(seconds);

      assertThat(store.version(KIND).equals(before)).isEqualTo(same);
    }
  }
}
