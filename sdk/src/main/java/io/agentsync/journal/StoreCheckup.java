package io.agentsync.journal;

import io.agentsync.model.Check;
import java.util.List;
import java.util.Optional;

/**
 * Checks whether a store's location is suitable, for {@code sync-diag doctor}. A {@link
 * JournalStore} may implement it. Checks that are the same for all engines are not part of it.
 */
public interface StoreCheckup {

  /**
   * Runs the checks. They may write temporary data, which they delete, but create no store.
   *
   * @return the results, in the order of display; a check that fails to run is a problem among them
   */
  List<Check> checkUp();

  /** Returns a script by which an operator can create the store, without reaching its location. */
  default Optional<String> setupScript() {
    return Optional.empty();
  }
}
