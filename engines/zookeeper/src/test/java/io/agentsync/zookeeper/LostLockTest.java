package io.agentsync.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.journal.Engines;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.StoreLock;
import io.agentsync.journal.Space;
import io.agentsync.model.Durability;
import io.agentsync.model.StoreUnreachableException;
import io.agentsync.testing.Eventually;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** A cleanup whose session has expired, and which has taken the lock for removals again since. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LostLockTest {

  private static final Space SPACE = Space.of("syncpoints");
  private static final byte[] RECORD = "{}".getBytes(UTF_8);
  private static final Duration LONG = Duration.ofMinutes(1);

  private FaultyProxy proxy;
  private JournalStore mine;
  private JournalStore other;

  @BeforeAll
  void loseTheLock() throws Exception {
    String location = TestEnsemble.freshLocationForProcesses();
    proxy = TestEnsemble.newProxy();
    mine = Engines.open(TestEnsemble.through(proxy, location), Durability.POWER);
    other = Engines.open(location.replace("=2s", "=4s"), Durability.POWER);
    mine.lock("cleanup", LONG);
    proxy.cut();
    other.lock("cleanup", LONG).close();
    proxy.heal();
    assertThat(Eventually.so(mine::exists)).isTrue();
  }

  @AfterAll
  void close() throws Exception {
    mine.close();
    other.close();
    proxy.close();
  }

  private JournalName created(String id) {
    try (Journal journal = other.create(SPACE.journal(id))) {
      journal.append(List.of(RECORD));
      return journal.name();
    }
  }

  private JournalName removed(String id) {
    remove(other, created(id));
    return SPACE.journal(id);
  }

  private static void remove(JournalStore store, JournalName name) {
    try (Journal journal = store.open(name).orElseThrow()) {
      store.remove(journal, RECORD);
    }
  }

  private void assertRefused(ThrowingCallable removal) {
    try (StoreLock lock = mine.lock("removal", LONG)) {
      assertThatThrownBy(removal)
          .isInstanceOf(StoreUnreachableException.class)
          .hasMessageContaining("released a lock");
    }
  }

  @Test
  void itArchivesNoJournal() {
    JournalName name = created("archived");
    assertRefused(() -> remove(mine, name));
    assertThat(other.list(SPACE)).contains(name);
  }

  @Test
  void itDeletesNoJournal() {
    JournalName name = created("deleted");
    assertRefused(() -> mine.deleteJournals(List.of(name)));
    assertThat(other.list(SPACE)).contains(name);
  }

  @Test
  void itDeletesNoTombstone() {
    JournalName name = removed("tombstone");
    assertRefused(() -> mine.deleteTombstone(name));
    assertRefused(() -> mine.deleteTombstones(List.of(name)));
    assertThat(other.tombstone(name)).isPresent();
  }

  @Test
  void itDeletesNoHistory() {
    JournalName name = removed("history");
    assertRefused(() -> mine.prune(Duration.ZERO, any -> true, false));
    List<Integer> lengths = new ArrayList<>();
    other.history(name, journal -> lengths.add(journal.read().size()));
    assertThat(lengths).containsExactly(1);
  }

  @Test
  void theOtherThreadsOfItsProcessCanStillRemoveJournals() {
    JournalName name = created("rotated");
    CompletableFuture.runAsync(
            () -> {
              try (StoreLock lock = mine.lock("removal", LONG)) {
                remove(mine, name);
              }
            },
            work -> new Thread(work).start())
        .join();
    assertThat(other.tombstone(name)).isPresent();
  }
}
