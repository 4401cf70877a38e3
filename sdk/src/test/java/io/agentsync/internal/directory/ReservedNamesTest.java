package io.agentsync.internal.directory;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.Space;
import io.agentsync.model.Durability;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReservedNamesTest {

  @TempDir Path root;

  @ParameterizedTest
  @ValueSource(strings = {"nul", "nul.txt", "COM1.a.b", "aux.", "Deploy"})
  void aNameThatWindowsReservesWorksAsIdAndAsRun(String id) {
    Space space = new Space("syncpoints", Optional.of(id));
    JournalName name = space.journal(id);
    try (DirectoryStore store =
            new DirectoryStore(new DirectoryLayout(root), Durability.PROCESS, Optional.empty());
        Journal journal = store.create(name)) {
      assertThat(journal.append(List.of("{}".getBytes(UTF_8)))).isTrue();
      assertThat(store.spaces("syncpoints")).containsExactly(space);
      assertThat(store.list(space)).containsExactly(name);

      store.remove(journal, "{}".getBytes(UTF_8));

      assertThat(store.tombstones(space)).containsExactly(name);
      assertThat(store.archived(space)).containsExactly(name);
    }
  }
}
