package io.agentsync.internal.session;

import io.agentsync.internal.codec.DamagedRecordException;
import io.agentsync.internal.codec.SyncRecordCodec;
import io.agentsync.internal.codec.UnknownFormatException;
import io.agentsync.internal.syncpoint.Caller;
import io.agentsync.internal.syncpoint.CompletionRule;
import io.agentsync.internal.syncpoint.ExpectedSpec;
import io.agentsync.internal.syncpoint.Membership;
import io.agentsync.internal.syncpoint.Spec;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.journal.Entry;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads and writes the journal of the tested sync point by hand. */
public record StoreContent(JournalStore store) {

  /** Appends to the current journal, or to a new one. */
  public void write(SyncRecord... records) {
    try (Journal journal = store.create(TestProcess.POINT)) {
      journal.append(Stream.of(records).map(SyncRecordCodec::encode).toList());
    }
  }

  /** Closes and archives the current journal, as a rotation does before it begins the next one. */
  public void rotate(Moment at) {
    write(fold().closing(true, any -> true, "rotation", at).orElseThrow());
    try (Journal journal = store.open(TestProcess.POINT).orElseThrow()) {
      store.remove(journal, SyncRecordCodec.encode(fold().successor()));
    }
  }

  /** Returns the arrival of an agent with its spec; its process is gone. */
  public static Arrive arrival(
      String op, long generation, String agent, Moment at, String... required) {
    Spec view = new Spec(Set.of(required), CompletionRule.ALL, TestProcess.TIMEOUT);
    return new Arrive(
        op,
        generation,
        agent,
        Optional.of("gone"),
        new ExpectedSpec(Optional.of(view), Optional.empty()),
        Optional.empty(),
        Optional.empty(),
        ArrivalStatus.OK,
        Optional.empty(),
        false,
        Membership.NONE,
        Caller.UNKNOWN,
        at);
  }

  /** Returns such an arrival that refers to the spec of the first one. */
  static Arrive arrivalLike(String nonce, String agent, Moment at) {
    return new Arrive(
        "op-" + agent,
        1,
        agent,
        Optional.of("gone"),
        new ExpectedSpec(Optional.empty(), Optional.of(nonce)),
        Optional.empty(),
        Optional.empty(),
        ArrivalStatus.OK,
        Optional.empty(),
        false,
        Membership.NONE,
        Caller.UNKNOWN,
        at);
  }

  /** Returns the valid records of the current journal. */
  public List<SyncRecord> records() {
    return store.open(TestProcess.POINT).map(StoreContent::records).orElse(List.of());
  }

  public <T extends SyncRecord> List<T> records(Class<T> kind) {
    return records().stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  public SyncPoint fold() {
    SyncPoint point = new SyncPoint();
    records().forEach(point::accept);
    return point;
  }

  private static List<SyncRecord> records(Journal opened) {
    try (Journal journal = opened) {
      List<SyncRecord> records = new ArrayList<>();
      for (Entry entry : journal.read()) {
        try {
          records.add(SyncRecordCodec.decode(entry.bytes()));
        } catch (DamagedRecordException | UnknownFormatException e) {
          // All processes ignore it.
        }
      }
      return records;
    }
  }
}
