package io.agentsync.internal.session;

import io.agentsync.internal.follow.JournalHistory;
import io.agentsync.internal.follow.SyncPointJournals;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.GatherSnapshot;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.TimeSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads one gather without changing it. If this process is following the gather, only its newest
 * records are read. The session keeps changing the gather, so a function that gets it must copy
 * what it returns.
 */
public record GatherReader(JournalStore store, TimeSource time, StoreHandle handle) {

  /** Returns the gather with the ID and run of a name, even if it has been cleaned up. */
  public Optional<GatherSnapshot> read(JournalName point) {
    JournalName name = SyncSpaces.gather(point);
    return read(name, gather -> snapshot(name, gather));
  }

  /** Returns what a function makes of the newest attempt, which may lack its results. */
  public <T> Optional<T> read(JournalName name, Function<Gather, T> reader) {
    StoreSession session = handle.present().filter(it -> it.follows(name)).orElse(null);
    Optional<T> found =
        session == null ? Optional.empty() : session.readGather(name, false, ofNewest(reader));
    return found.or(() -> newestAttempt(name, SyncPointJournals.WITHOUT_PAYLOADS).map(reader));
  }

  /** Does the same with the results, which the session keeps for a lead that is about to come. */
  public <T> Optional<T> readForLead(JournalName name, Function<Gather, T> reader) {
    return follow(name, true, reader);
  }

  /** Reads a gather through the session, whose next call there then reads only what is new. */
  public <T> Optional<T> follow(JournalName name, boolean withResults, Function<Gather, T> reader) {
    StoreSession session = handle.session();
    StoreView view = viewOf(name);
    Optional<T> found =
        session.follows(name) || exists(view, name)
            ? session.readGather(name, withResults, ofNewest(reader))
            : Optional.empty();
    SyncPointJournals kind =
        withResults ? SyncPointJournals.KIND : SyncPointJournals.WITHOUT_PAYLOADS;
    return found.or(() -> newestAttempt(view, name, kind).map(reader));
  }

  private static boolean exists(StoreView view, JournalName name) {
    Optional<Journal> journal = view.open(name);
    journal.ifPresent(Journal::close);
    return journal.isPresent();
  }

  private static <T> Function<SyncPoint, T> ofNewest(Function<Gather, T> reader) {
    return point -> reader.apply(point.gather().orElseThrow());
  }

  /** Like {@link #read(JournalName)}, but keeps the workers' results. */
  public Optional<GatherSnapshot> readWithResults(JournalName point) {
    JournalName name = SyncSpaces.gather(point);
    return newestAttempt(name, SyncPointJournals.KIND).map(gather -> snapshot(name, gather));
  }

  private GatherSnapshot snapshot(JournalName name, Gather gather) {
    return GatherSnapshot.of(name.id(), name.space().run(), gather, time.now());
  }

  /** Returns the newest attempt in the journal of a gather, even if it has been cleaned up. */
  public Optional<Gather> newestAttempt(JournalName name, SyncPointJournals kind) {
    return newestAttempt(viewOf(name), name, kind);
  }

  private StoreView viewOf(JournalName name) {
    // Each fan-out asks for a gather that does not exist yet, which takes one request this way.
    return name.space().inJob()
        ? StoreView.of(store).prefetchWithHistory(List.of(name))
        : StoreView.of(store);
  }

  private static Optional<Gather> newestAttempt(
      StoreView view, JournalName name, SyncPointJournals kind) {
    return new SyncPointReader(kind, view.prefetch(List.of(name)))
        .read(name)
        .or(() -> new JournalHistory(kind, view).read(name).newest())
        .flatMap(reading -> reading.state().gather());
  }
}
