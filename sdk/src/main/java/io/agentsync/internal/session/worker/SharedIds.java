package io.agentsync.internal.session.worker;

import io.agentsync.internal.follow.JournalFollower;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.text.WaitKind;
import java.util.List;

/**
 * Keeps a sync point from beginning under the ID of a gather, and the reverse (G-1). This class is
 * not thread-safe.
 */
final class SharedIds {

  private final JournalStore store;
  private final JournalName name;
  private final JournalFollower<SyncRecord, SyncPoint> journal;

  /** Lets the records of one append share a check. */
  private int checkedOpening = -1;

  private boolean foundFree;

  SharedIds(JournalStore store, JournalName name, JournalFollower<SyncRecord, SyncPoint> journal) {
    this.store = store;
    this.name = name;
    this.journal = journal;
  }

  /**
   * Checks the ID if the next record would be the first one ever written under this name.
   *
   * @throws InvalidRequestException if the other kind uses the ID
   */
  void requireFree() {
    if (journal.state().nextNumber() > 1 || checkedOpening == journal.openings()) {
      return;
    }
    if (SyncSpaces.isGather(name)) {
      requireUnused(SyncSpaces.syncPoint(name), WaitKind.BARRIER, WaitKind.GATHER, "meet or sync");
    } else {
      requireUnused(
          SyncSpaces.gather(name), WaitKind.GATHER, WaitKind.BARRIER, "deliver and gather");
    }
    checkedOpening = journal.openings();
  }

  /**
   * Returns the other kind's name if {@link #requireFree} may have to read it, so that another
   * request can include it.
   */
  List<JournalName> toCheck() {
    return journal.state().nextNumber() > 1
        ? List.of()
        : List.of(SyncSpaces.isGather(name) ? SyncSpaces.syncPoint(name) : SyncSpaces.gather(name));
  }

  /** Notes whether such a request has found that name unused in this turn. */
  void foundFree(boolean free) {
    foundFree = free;
  }

  private void requireUnused(JournalName other, WaitKind owner, WaitKind wanted, String calls) {
    if (!foundFree && SyncSpaces.isUsed(store, other)) {
      throw new InvalidRequestException(
          "\"%s\" in %s is the ID of a %s, so a %s cannot use it. Choose another ID, or use %s."
              .formatted(
                  name.id(),
                  name.space().in(store.location()),
                  owner.noun(),
                  wanted.noun(),
                  calls));
    }
  }
}
