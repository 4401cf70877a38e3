package io.agentsync.internal.inspect;

import io.agentsync.internal.follow.SyncPointJournals;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.GatherSnapshot;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.TimeSource;
import java.util.List;
import java.util.Optional;

/** Reads one gather without changing it. */
public record GatherReader(JournalStore store, TimeSource time) {

  /** Returns the gather with the ID and run of a name, even if it has been cleaned up. */
  public Optional<GatherSnapshot> read(JournalName point) {
    return read(point, SyncPointJournals.WITHOUT_PAYLOADS);
  }

  /** Like {@link #read(JournalName)}, but keeps the workers' results. */
  public Optional<GatherSnapshot> readWithResults(JournalName point) {
    return read(point, SyncPointJournals.KIND);
  }

  private Optional<GatherSnapshot> read(JournalName point, SyncPointJournals kind) {
    JournalName name = SyncSpaces.gather(point);
    return newestAttempt(name, kind)
        .map(gather -> GatherSnapshot.of(name.id(), name.space().run(), gather, time.now()));
  }

  /** Returns the newest attempt in the journal of a gather, even if it has been cleaned up. */
  public Optional<Gather> newestAttempt(JournalName name, SyncPointJournals kind) {
    // Each fan-out asks for a gather that does not exist yet, which takes one request this way.
    StoreView view =
        name.space().inJob()
            ? StoreView.of(store).prefetchWithHistory(List.of(name))
            : StoreView.of(store);
    return new SyncPointReader(kind, view.prefetch(List.of(name)))
        .read(name)
        .or(() -> new JournalHistory(kind, view).read(name).newest())
        .flatMap(reading -> reading.state().gather());
  }
}
