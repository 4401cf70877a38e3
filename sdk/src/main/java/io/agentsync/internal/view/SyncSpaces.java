package io.agentsync.internal.view;

import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** The two kinds of spaces in which agents wait. Within a run, they share their IDs (G-1). */
public final class SyncSpaces {

  public static final String SYNC_POINTS = "syncpoints";
  public static final String GATHERS = "gathers";

  private SyncSpaces() {}

  /** Returns whether a name belongs to a gather. */
  public static boolean isGather(JournalName name) {
    return name.space().kind().equals(GATHERS);
  }

  /** Returns the space for the gathers of the same run. */
  public static Space gathers(Space space) {
    return new Space(GATHERS, space.run());
  }

  /** Returns the space for the sync points of the same run. */
  public static Space syncPoints(Space space) {
    return new Space(SYNC_POINTS, space.run());
  }

  /** Returns the name of the gather with the same ID and run. */
  public static JournalName gather(JournalName name) {
    return gathers(name.space()).journal(name.id());
  }

  /** Returns the name of the sync point with the same ID and run. */
  public static JournalName syncPoint(JournalName name) {
    return isGather(name) ? syncPoints(name.space()).journal(name.id()) : name;
  }

  /** Returns whether a name has a journal or a tombstone, with one request to a server. */
  public static boolean isUsed(JournalStore store, JournalName name) {
    AtomicBoolean used = new AtomicBoolean();
    store.readAll(
        List.of(name),
        false,
        found -> used.set(found.journal().isPresent() || found.tombstone().isPresent()));
    return used.get();
  }

  /** Returns the name under which {@link CombinedStore} finds a sync point's ID, for writing. */
  public static JournalName locate(JournalStore store, JournalName point) {
    return isUsed(store, gather(point)) && !isUsed(store, point) ? gather(point) : point;
  }
}
