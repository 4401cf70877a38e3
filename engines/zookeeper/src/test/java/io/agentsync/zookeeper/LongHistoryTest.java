package io.agentsync.zookeeper;

import static io.agentsync.zookeeper.DistantStore.readToEnd;
import static io.agentsync.zookeeper.DistantStore.record;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.journal.Entry;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.Space;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The costs of a name that has many archived journals, such as a team's phase. */
class LongHistoryTest {

  private static final JournalName POINT = Space.of("syncpoints").journal("p");
  private static final int JOURNALS = 200;

  private static DistantStore store;

  @BeforeAll
  static void fill() {
    store = new DistantStore();
    for (int i = 0; i < JOURNALS; i++) {
      store.near.remove(store.write(POINT, List.of(record(10))), record(10));
    }
  }

  @AfterAll
  static void close() {
    store.close();
  }

  @Test
  void readingTheNewestOnlyListsTheRest() {
    assertThat(store.far.exists()).isTrue();
    List<Entry> read = new ArrayList<>();
    long before = store.link.bytesReceived();

    store.far.history(POINT, 2, past -> read.addAll(readToEnd(past)));

    assertThat(read).hasSize(2);
    // A znode takes 14 bytes in a listing, and about 100 if it is read.
    assertThat(store.link.bytesReceived() - before).isLessThan(50L * JOURNALS);
  }

  @Test
  void archivingOneMoreTakesFewRoundTrips() {
    store.write(POINT, List.of(record(10)));
    Journal journal = store.far.open(POINT).orElseThrow();

    assertThat(store.roundTripsOf(() -> store.far.remove(journal, record(10))))
        .isLessThanOrEqualTo(10);
  }
}
