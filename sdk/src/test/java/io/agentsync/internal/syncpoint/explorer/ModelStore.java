package io.agentsync.internal.syncpoint.explorer;

import io.agentsync.internal.syncpoint.EndedGeneration;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.RemovedGenerations;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.syncpoint.SyncRecord.Abort;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Declare;
import io.agentsync.internal.syncpoint.SyncRecord.Force;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.internal.syncpoint.SyncRecord.Lost;
import io.agentsync.internal.syncpoint.SyncRecord.Timeout;
import io.agentsync.internal.syncpoint.SyncRecord.Withdraw;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/** The store: the journals of one sync point, its tombstone and its removal lock. */
final class ModelStore {

  static final int NONE = -1;

  final RecordSequence blank;
  RecordSequence[] recordSequences;
  int[] history = new int[0];
  int standing = NONE;
  int lockHolder = NONE;
  Head tombstone = Head.FIRST;

  private ModelStore(RecordSequence blank, RecordSequence[] recordSequences) {
    this.blank = blank;
    this.recordSequences = recordSequences;
  }

  static ModelStore empty() {
    return new ModelStore(RecordSequence.blank(), new RecordSequence[0]);
  }

  ModelStore copy() {
    ModelStore copy = new ModelStore(blank, recordSequences);
    copy.history = history;
    copy.standing = standing;
    copy.lockHolder = lockHolder;
    copy.tombstone = tombstone;
    return copy;
  }

  RecordSequence tape(int journal) {
    return recordSequences[journal];
  }

  /** Returns the current journal, and creates an empty one if there is none. */
  int create() {
    if (standing == NONE) {
      recordSequences = Arrays.copyOf(recordSequences, recordSequences.length + 1);
      standing = recordSequences.length - 1;
      recordSequences[standing] = blank;
    }
    return standing;
  }

  /** Archives the current journal. It is part of the history only if it was closed. */
  void move() {
    if (recordSequences[standing].fold().removed().isPresent()) {
      history = Arrays.copyOf(history, history.length + 1);
      history[history.length - 1] = standing;
    }
    standing = NONE;
  }

  /** Returns the generations of the newest archived journals. */
  RemovedGenerations past(int newest) {
    RemovedGenerations past = new RemovedGenerations();
    Arrays.stream(history)
        .skip(Math.max(0, history.length - newest))
        .forEach(journal -> past.add(recordSequences[journal].fold()));
    return past;
  }

  /** Returns the journal in which the generation was opened. */
  RecordSequence home(EndedGeneration generation) {
    return IntStream.concat(IntStream.of(standing), Arrays.stream(history))
        .filter(journal -> journal != NONE)
        .mapToObj(this::tape)
        .filter(sequence -> sequence.opened(generation.nonce()).isPresent())
        .findFirst()
        .orElseThrow();
  }

  /** Returns whether the journal is the current one, and not stale. */
  boolean counts(int journal) {
    return journal == standing && recordSequences[journal].epoch() >= tombstone.epoch();
  }

  /** Appends a record, unless it would be ignored there: fewer states are to be visited. */
  void append(int journal, SyncRecord written, Variant variant) {
    RecordSequence tip = recordSequences[journal];
    SyncRecord landed = variant.landed(written, tip.fold());
    if (!isIgnored(landed, tip.fold())) {
      recordSequences = recordSequences.clone();
      recordSequences[journal] = tip.with(written, landed);
    }
  }

  private static boolean isIgnored(SyncRecord record, SyncPoint place) {
    if (place.removed().isPresent()) {
      return true;
    }
    Optional<String> open = place.open().map(Generation::nonce);
    if (record instanceof Timeout timeout) {
      return !open.equals(Optional.of(timeout.nonce()));
    } else if (record instanceof Lost lost) {
      return !open.equals(Optional.of(lost.nonce()));
    } else if (record instanceof Force force) {
      return !open.equals(Optional.of(force.nonce()));
    } else if (record instanceof Abort abort) {
      return !open.equals(Optional.of(abort.nonce()));
    }
    if (record instanceof Arrive arrive) {
      return ended(place, arrive.generation());
    } else if (record instanceof Withdraw withdraw) {
      return ended(place, withdraw.generation());
    }
    if (record instanceof Declare declare) {
      return open.isPresent() || declare.generation() != place.nextNumber();
    }
    return record instanceof Head && !place.blank();
  }

  private static boolean ended(SyncPoint place, long generation) {
    return place.generation(generation).filter(known -> !known.open()).isPresent();
  }
}
