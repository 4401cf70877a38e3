package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.GatherRecord.Reopen;
import io.agentsync.model.Moment;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** The workers that a rerun has to repeat, and the failures that it may skip, in one attempt. */
final class RerunMarks {

  /** The workers whose results this attempt has dropped because of their origins (JOB-16). */
  final Set<String> outdated = new HashSet<>();

  private final Set<String> redone = new HashSet<>();
  private Map<String, StoredFailure> accepted = new HashMap<>();
  private Optional<Moment> redoneAt = Optional.empty();
  private boolean begunByRedo;

  /** Returns the failures that a program has accepted, in this and earlier attempts (JOB-12). */
  Map<String, StoredFailure> accepted() {
    return Collections.unmodifiableMap(accepted);
  }

  void accept(String worker, StoredFailure failure) {
    accepted.put(worker, failure);
  }

  /** Returns the workers that {@code redo} has named since a lead last came (JOB-13). */
  Set<String> redone() {
    return Collections.unmodifiableSet(redone);
  }

  Optional<Moment> redoneAt() {
    return redoneAt;
  }

  boolean begunByRedo() {
    return begunByRedo;
  }

  /**
   * Passes the marks on to the attempt that a record begins.
   *
   * @param led whether this attempt has had a lead, in which case its redo is no longer pending
   * @param ownPart copies the entries of this attempt's workers
   */
  void passTo(
      RerunMarks next,
      Reopen record,
      boolean led,
      UnaryOperator<Map<String, StoredFailure>> ownPart) {
    if (record.why().keepsAccepted()) {
      next.accepted = accepted;
      accepted = ownPart.apply(accepted);
      record.dropped().forEach(next.accepted::remove);
    }
    if (!led) {
      next.redone.addAll(redone);
      next.redoneAt = redoneAt;
    }
    next.noteRedo(record);
  }

  void noteRedo(Reopen record) {
    if (record.why() == Reopen.Why.REDO) {
      redone.addAll(record.dropped());
      redoneAt = Optional.of(record.at());
      begunByRedo = true;
    }
  }
}
