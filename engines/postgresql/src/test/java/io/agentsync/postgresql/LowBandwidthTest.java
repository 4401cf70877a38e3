package io.agentsync.postgresql;

import static io.agentsync.postgresql.TestServer.apart;
import static io.agentsync.postgresql.TestServer.open;
import static io.agentsync.postgresql.TestServer.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.journal.Entry;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import io.agentsync.testing.TestSize;
import io.agentsync.testkit.SlowLink;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Transfers that take longer than the short timeout are not outages. */
@Timeout(120)
@Tag("full-size-only")
class LowBandwidthTest {

  private static final JournalName POINT = Space.of("syncpoints").journal("p");

  /** One megabit per second. */
  private static final int BANDWIDTH = 125_000;

  private final TestServer server = TestServer.shared();
  private final String schema = TestServer.newName();
  private final SlowLink link = new SlowLink(server.port(), Duration.ofMillis(20));
  private final JournalStore near = open(apart(server.location("agents", schema)));
  private final JournalStore far = open(link.through(apart(server.location("agents", schema))));
  private final byte[] record = new byte[250_000];

  LowBandwidthTest() {
    Random random = new Random(TestSize.SEED);
    for (int i = 0; i < record.length; i++) {
      record[i] = (byte) (11 + random.nextInt(245));
    }
    near.create(POINT);
    far.exists();
  }

  @AfterEach
  void close() {
    far.close();
    near.close();
    link.close();
  }

  private void assertOnlyTheRecord(List<Entry> read) {
    assertThat(read).hasSize(1);
    assertThat(Arrays.mismatch(read.get(0).bytes(), record)).isEqualTo(-1);
  }

  @Test
  void aBigRowIsRead_whileOtherCallsGetThrough() {
    near.create(POINT).append(List.of(record));
    link.limitBandwidth(BANDWIDTH);
    JournalStore brief = far.withShortTimeout();
    Journal journal = brief.open(POINT).orElseThrow();

    CompletableFuture<List<Entry>> read = CompletableFuture.supplyAsync(journal::read);
    int others = 0;
    for (; !read.isDone(); others++) {
      brief.versionsOf(List.of(POINT));
    }

    assertOnlyTheRecord(read.join());
    assertThat(others).isGreaterThan(3);
  }

  @Test
  void aResponseThatIsStillArrivingIsWaitedFor() {
    near.remove(near.create(POINT), Arrays.copyOf(record, 100_000));
    link.limitBandwidth(BANDWIDTH);

    assertThat(far.withShortTimeout().tombstone(POINT)).isPresent();
  }

  @Test
  void aLargeAppendSucceeds() {
    link.limitBandwidth(BANDWIDTH);

    far.withShortTimeout().create(POINT).append(List.of(record));

    assertOnlyTheRecord(near.create(POINT).read());
  }

  @Test
  void aLargeAppendSurvivesALostConnection() {
    link.limitBandwidth(BANDWIDTH);
    Journal journal = far.create(POINT);
    long before = link.roundTrips();

    CompletableFuture<Boolean> append =
        CompletableFuture.supplyAsync(() -> journal.append(List.of(record)));
    soon(() -> assertThat(link.roundTrips()).isGreaterThan(before));
    server.sql(
        "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'agents' AND query LIKE '%agent_sync.part_%encode%'");
    link.limitBandwidth(Long.MAX_VALUE);

    assertThat(append.join()).isTrue();
    assertOnlyTheRecord(near.create(POINT).read());
  }
}
