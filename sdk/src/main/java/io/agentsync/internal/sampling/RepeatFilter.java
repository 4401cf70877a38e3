package io.agentsync.internal.sampling;

import io.agentsync.model.ThreadEvidence;
import io.agentsync.model.ThreadEvidence.State;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Keeps the store from growing while a stalled thread goes around a retry or polling loop. Each
 * place in the code is written once. It is written again only if the thread stays there, and every
 * such repetition needs a longer stay than the one before.
 */
final class RepeatFilter {

  /** Covers the places of an ordinary loop, and limits the writes for a thread that wanders. */
  private static final int MOST_PLACES = 8;

  /** A thread that is in one place for three dumps in a row has probably left its loop. */
  private static final int FIRST_STAY = 3;

  /** Soon exceeds the pauses of any loop, so that the writes end. */
  private static final int GROWTH = 4;

  private final Set<List<?>> written = new HashSet<>();
  private List<?> current = List.of();
  private List<?> previous = List.of();
  private boolean currentBlocked;
  private boolean thrashed;
  private long stay;
  private long requiredStay = FIRST_STAY;

  /** Takes the evidence from the next dump, and returns whether to write it. */
  boolean isNews(ThreadEvidence evidence) {
    // The frames inside a library call vary without telling the reader anything new.
    List<?> place =
        List.of(
            evidence.state(),
            evidence.call(),
            evidence.caller(),
            evidence.lockOwners(),
            evidence.gcPercent(),
            evidence.busyThreads().isEmpty());
    stay = place.equals(previous) ? stay + 1 : 1;
    previous = place;
    boolean blocked = StackReader.endsInBlockingCall(evidence);
    if (place.equals(current)) {
      // The first dump may have caught the thread on its way to where it then blocks.
      boolean settled = blocked && !currentBlocked;
      currentBlocked |= blocked;
      return settled;
    }
    boolean isFinal = evidence.state() == State.DEADLOCKED || evidence.state() == State.ENDED;
    boolean beginsThrashing = !thrashed && evidence.gcPercent() >= GcMeter.THRASHING;
    thrashed |= beginsThrashing;
    boolean isNew =
        (isFinal || beginsThrashing || written.size() < MOST_PLACES) && written.add(place);
    if (!isNew) {
      if (stay < requiredStay) {
        return false;
      }
      requiredStay *= GROWTH;
    }
    current = place;
    currentBlocked = blocked;
    return true;
  }
}
