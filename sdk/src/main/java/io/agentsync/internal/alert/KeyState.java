package io.agentsync.internal.alert;

import io.agentsync.internal.alert.Observation.Absent;
import io.agentsync.internal.alert.Observation.Present;
import io.agentsync.model.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state of one {@link ProblemKey}.
 *
 * @param severity the worst since the problem began
 * @param since when the problem began or, with the status {@code RETURNED}, came back
 * @param seen when it was last present
 * @param relapsed whether it began soon after its previous end
 */
public record KeyState(
    Status status,
    Severity severity,
    Symptoms symptoms,
    Instant since,
    Instant seen,
    boolean relapsed) {

  /** Where a key stands between its alarm and its all-clear. */
  public enum Status {
    /** The problem is present. */
    FIRING,
    /** The problem is gone, but its all-clear is being held back. */
    PAUSED,
    /** It has come back from such a pause, and has not lasted long enough for another alarm. */
    RETURNED,
    /** It has ended, and is remembered in case it comes back soon. */
    CLEARED
  }

  /** What has happened to a key that is worth reporting. */
  enum Change {
    NEW,
    WORSE,
    RESOLVED,
    NO_LONGER_COUNTS
  }

  /**
   * The delays that keep an intermittent problem from being reported too often.
   *
   * @param pause how long a problem has to be gone to end
   * @param relapse replaces {@code pause} for a problem that came back within this time of its end
   * @param lasting how long a problem that returns during a pause has to last to be new
   */
  public record Delays(Duration pause, Duration relapse, Duration lasting) {}

  /** The next state, which is empty if the key can be forgotten, and what to report. */
  record Step(Optional<KeyState> state, Optional<Change> change) {}

  /**
   * Moves a key to its next state. The first matching row applies.
   *
   * <pre>
   * Status             Observation                          Next status       Change
   * none               present                              FIRING            new
   * FIRING             present with a new symptom           FIRING            new
   * FIRING             present and more severe              FIRING            worse
   * FIRING             present                              FIRING
   * CLEARED, PAUSED    present, not seen for "relapse"      FIRING            new
   * CLEARED            present                              FIRING, relapsed  new
   * PAUSED, RETURNED   present in any other form            FIRING, relapsed  new
   * PAUSED, RETURNED   present or down for "lasting"        FIRING, relapsed  new
   * PAUSED, RETURNED   present                              RETURNED
   * CLEARED            not seen for "relapse"               none
   * CLEARED            absent                               CLEARED
   * any other          unknown                              the same
   * any other          fixed, and not seen for the delay    CLEARED           resolved
   * any other          removed, and not seen for the delay  CLEARED           no longer counts
   * any other          fixed or removed                     PAUSED
   * </pre>
   *
   * The delay is "relapse" for a relapsed problem, and "pause" otherwise.
   */
  static Step next(@Nullable KeyState state, Observation observation, Instant now, Delays delays) {
    if (observation instanceof Present present) {
      return state == null ? begin(present, false, now) : state.present(present, now, delays);
    }
    return state == null
        ? new Step(Optional.empty(), Optional.empty())
        : state.absent((Absent) observation, now, delays);
  }

  private static Step begin(Present found, boolean relapsed, Instant now) {
    return new KeyState(Status.FIRING, found.severity(), found.symptoms(), now, now, relapsed)
        .step(Change.NEW);
  }

  private Step present(Present found, Instant now, Delays delays) {
    boolean other =
        found.symptoms().goBeyond(symptoms)
            || (found.downSince().isPresent() && symptoms.onlyHang());
    boolean worse = found.severity().compareTo(severity) > 0;
    if (status == Status.FIRING) {
      Severity worst = worse ? found.severity() : severity;
      return new KeyState(status, worst, symptoms.plus(found.symptoms()), since, now, relapsed)
          .step(other ? Change.NEW : worse ? Change.WORSE : null);
    }
    if (status != Status.RETURNED && hasPassed(delays.relapse(), seen, now)) {
      return begin(found, false, now);
    }
    Instant back =
        Collections.min(
            List.of(status == Status.RETURNED ? since : now, found.downSince().orElse(now)));
    if (status == Status.CLEARED
        || other
        || worse
        || found.symptoms().haveOtherConditionThan(symptoms)
        || hasPassed(delays.lasting(), back, now)) {
      return begin(found, true, now);
    }
    return new KeyState(Status.RETURNED, severity, symptoms, back, now, relapsed).step(null);
  }

  private Step absent(Absent how, Instant now, Delays delays) {
    if (status == Status.CLEARED && hasPassed(delays.relapse(), seen, now)) {
      return new Step(Optional.empty(), Optional.empty());
    }
    if (status == Status.CLEARED || how == Absent.UNKNOWN) {
      return step(null);
    }
    if (!hasPassed(relapsed ? delays.relapse() : delays.pause(), seen, now)) {
      return in(Status.PAUSED).step(null);
    }
    return in(Status.CLEARED).step(how == Absent.FIXED ? Change.RESOLVED : Change.NO_LONGER_COUNTS);
  }

  /** A clock that was set back must not delay anything for long. */
  static boolean hasPassed(Duration delay, Instant since, Instant now) {
    return Duration.between(since, now).abs().compareTo(delay) >= 0;
  }

  /** Returns whether the problem has not ended. */
  boolean open() {
    return status != Status.CLEARED;
  }

  /** Returns the state after an alarm has named this key, whichever key has caused that alarm. */
  KeyState reported() {
    return status == Status.RETURNED ? in(Status.FIRING) : this;
  }

  /** Forgets the problem's earlier forms. */
  KeyState with(Present found) {
    return new KeyState(status, found.severity(), found.symptoms(), since, seen, relapsed);
  }

  private KeyState in(Status next) {
    return new KeyState(next, severity, symptoms, since, seen, relapsed);
  }

  private Step step(@Nullable Change change) {
    return new Step(Optional.of(this), Optional.ofNullable(change));
  }
}
