package io.agentsync.zookeeper;

import io.agentsync.journal.Engines;
import io.agentsync.journal.Entry;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Durability;
import io.agentsync.testkit.SlowLink;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** One store, opened both next to the server and 20 ms away from it. */
final class DistantStore implements AutoCloseable {

  final SlowLink link = TestEnsemble.newSlowLink();
  final String location =
      TestEnsemble.freshLocationForProcesses().replace("session-timeout=2s", "session-timeout=4s");
  final JournalStore near = Engines.open(location, Durability.POWER);
  final JournalStore far = Engines.open(link.through(location), Durability.POWER);

  /** Returns how many round trips some work takes, without those for connecting. */
  long roundTripsOf(Runnable work) {
    far.exists();
    long before = link.roundTrips();
    work.run();
    return link.roundTrips() - before;
  }

  /** Appends each record in a znode of its own, and returns the journal. */
  Journal write(JournalName name, List<byte[]> records) {
    Journal journal = near.create(name);
    records.forEach(record -> journal.appendUnconfirmed(List.of(record)));
    journal.isCurrent();
    return journal;
  }

  static byte[] record(int length) {
    return "x".repeat(length).getBytes(StandardCharsets.UTF_8);
  }

  static List<Entry> readToEnd(Journal journal) {
    List<Entry> all = new ArrayList<>();
    for (List<Entry> some = journal.read(); !some.isEmpty(); some = journal.read()) {
      all.addAll(some);
    }
    return all;
  }

  @Override
  public void close() {
    far.close();
    near.close();
    link.close();
  }
}
