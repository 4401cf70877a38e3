package io.agentsync.internal.diagnosis;

import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Remedy;
import java.util.ArrayList;
import java.util.List;

/**
 * Says which store an agent has not been seen in, since the agent may be using another one. Each
 * reader adds this for itself, because readers reach one store by different paths and settings.
 */
public final class StoreNote {

  private StoreNote() {}

  /**
   * Adds the store to the advice for an agent that has not been seen.
   *
   * @param store the location and where it came from
   */
  public static Cause addTo(Cause cause, String store) {
    if (cause.kind() != CauseKind.NEVER_STARTED || cause.remedies().isEmpty()) {
      return cause;
    }
    List<Remedy> remedies = new ArrayList<>(cause.remedies());
    Remedy first = remedies.get(0);
    remedies.set(0, new Remedy(first.advice() + " This store is " + store + ".", first.command()));
    return cause.with(remedies);
  }
}
