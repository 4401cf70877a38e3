package io.agentsync.internal.follow;

import io.agentsync.internal.codec.DamagedRecordException;
import io.agentsync.internal.codec.SyncRecordCodec;
import io.agentsync.internal.codec.UnknownFormatException;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncPoint.ArrivalFate;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import java.util.Optional;

/** The journals of sync points. */
public enum SyncPointJournals implements JournalKind<SyncRecord, SyncPoint> {
  KIND;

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
    return SyncRecordCodec.decode(bytes);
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
}
