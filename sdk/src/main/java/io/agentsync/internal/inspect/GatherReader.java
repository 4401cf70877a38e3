package io.agentsync.internal.inspect;

import io.agentsync.internal.follow.BatchedStore;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.follow.SyncSpaces;
import io.agentsync.internal.syncpoint.GatherSnapshot;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.TimeSource;
import java.util.List;
import java.util.Optional;

/** Reads one gather without changing it. */
public record GatherReader(JournalStore store, TimeSource time) {

  /** Returns the gather with the ID and run of a name, even if it has been cleaned up. */
  public Optional<GatherSnapshot> read(JournalName point) {
    JournalName name = SyncSpaces.gather(point);
    return new SyncPointReader(BatchedStore.fresh(store, List.of(name)))
        .read(name)
        .or(() -> new JournalHistory(store).read(name).newest())
        .flatMap(reading -> reading.state().gather())
        .map(gather -> GatherSnapshot.of(name.id(), name.space().run(), gather, time.now()));
  }
}
