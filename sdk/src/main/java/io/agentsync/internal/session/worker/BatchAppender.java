package io.agentsync.internal.session.worker;

import io.agentsync.internal.follow.JournalFollower;
import io.agentsync.internal.session.watch.GenerationMonitor;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.StoreUnreachableException;

/** Appends the records of a worker's operations, and tells them if that fails (J-6). */
final class BatchAppender {

  private final JournalFollower<SyncRecord, SyncPoint> journal;
  private final GenerationMonitor monitor;

  BatchAppender(JournalFollower<SyncRecord, SyncPoint> journal, GenerationMonitor monitor) {
    this.journal = journal;
    this.monitor = monitor;
  }

  /** Appends records and reads the journal up to them. */
  void append(RecordBatch batch) {
    for (PendingOperation<?> writer : batch.writers()) {
      if (writer.lossGrace() != null) {
        monitor.beforeAppending(batch.records(), journal.state());
        break;
      }
    }
    try {
      journal.appendAndRead(batch.records());
    } catch (StoreUnreachableException e) {
      // Once the store is back, the operations check for their records, and append them again.
      throw e;
    } catch (AgentSyncException e) {
      if (e instanceof InvalidRequestException && batch.records().size() > 1) {
        appendOneByOne(batch);
      } else {
        // Such as a full disk. A record may have been written anyway: if not, its operation fails.
        batch.writers().forEach(operation -> operation.appendFailed(e));
        journal.readOn();
      }
    }
  }

  /** One record is too long, and nothing was written: the others need not fail for it. */
  private void appendOneByOne(RecordBatch batch) {
    int before = journal.openings();
    for (RecordBatch single : batch.oneByOne()) {
      // In another journal, the operations that are left start over.
      if (journal.openings() == before) {
        append(single);
      }
    }
  }
}
