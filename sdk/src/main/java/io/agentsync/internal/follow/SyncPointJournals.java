package io.agentsync.internal.follow;

import io.agentsync.internal.codec.DamagedRecordException;
import io.agentsync.internal.codec.SyncRecordCodec;
import io.agentsync.internal.codec.UnknownFormatException;
import io.agentsync.internal.syncpoint.GatherRecord.Carry;
import io.agentsync.internal.syncpoint.GatherRecord.Deliver;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncPoint.ArrivalFate;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.ErrorDetail;
import java.util.Optional;

/** The journals of sync points. */
public enum SyncPointJournals implements JournalKind<SyncRecord, SyncPoint> {
  KIND,

  /**
   * For readers that need only the state, and that may remember many sync points. The payload of a
   * failed arrival stays, because it is the reason for the failure.
   */
  WITHOUT_PAYLOADS;

  @Override
  public SyncPoint empty() {
    return new SyncPoint();
  }

  @Override
  public SyncPoint startingAt(SyncRecord head) {
    return SyncPoint.startingAt((Head) head);
  }

  @Override
  public SyncRecord firstHead() {
    return Head.FIRST;
  }

  @Override
  public byte[] encode(SyncRecord record) {
    return SyncRecordCodec.encode(record);
  }

  @Override
  public SyncRecord decode(byte[] bytes) throws DamagedRecordException, UnknownFormatException {
    SyncRecord record = SyncRecordCodec.decode(bytes);
    return this == WITHOUT_PAYLOADS ? withoutPayload(record) : record;
  }

  private static SyncRecord withoutPayload(SyncRecord record) {
    if (record instanceof Carry it) {
      return new Carry((Deliver) withoutPayload(it.delivery()), it.command(), it.pinned());
    }
    // Where a writer has left out the size, only the result itself shows that there is one.
    if (record instanceof Deliver it && it.bytes() > 0 && !it.isByReference()) {
      return new Deliver(
          it.op(),
          it.agent(),
          Optional.empty(),
          it.bytes(),
          it.failure(),
          it.at(),
          ErrorDetail.NONE,
          it.optional(),
          it.origin());
    }
    if (record instanceof Arrive it
        && it.payload().isPresent()
        && it.status() != ArrivalStatus.FAILED) {
      return new Arrive(
          it.op(),
          it.generation(),
          it.agent(),
          it.session(),
          it.view(),
          it.timeout(),
          it.atLeast(),
          it.status(),
          Optional.empty(),
          it.blocking(),
          it.membership(),
          it.at(),
          true,
          it.caller());
    }
    return record;
  }

  @Override
  public Optional<String> objection(SyncRecord record, SyncPoint after) {
    return record instanceof Arrive arrival
            && arrival.view().spec().isPresent()
            && !arrival.view().spec().get().required().contains(arrival.agent())
            && after.fate(arrival.op(), arrival.generation()) == ArrivalFate.IGNORED
        ? Optional.of(
            "has no effect: %s is not in the team that the record specifies"
                .formatted(arrival.agent()))
        : Optional.empty();
  }

  @Override
  public boolean needsSaving(SyncPoint state) {
    return state.phaseState().isPhase();
  }

  /** Saves the last result of a phase (SP-24). */
  @Override
  public void beforeArchiving(
      JournalStore store, JournalName name, FoldedJournal<SyncRecord, SyncPoint> closed) {
    // If another process has archived the journal meanwhile, a later round may have been saved.
    if (!PhaseResults.hasRoundToSave(store, name, closed.state())
        || !closed.journal().isCurrent()) {
      return;
    }
    if (this == KIND) {
      PhaseResults.save(store, name, closed.state());
      return;
    }
    try (Journal journal = store.open(name).orElse(null)) {
      if (journal != null) {
        FoldedJournal<SyncRecord, SyncPoint> withPayloads = new FoldedJournal<>(KIND, journal);
        withPayloads.readOn();
        PhaseResults.save(store, name, withPayloads.state());
      }
    }
  }
}
