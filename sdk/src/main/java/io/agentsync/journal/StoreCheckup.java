package io.agentsync.journal;

import io.agentsync.model.Check;
import java.util.List;
import java.util.Optional;

/**
 * The engine-specific checks that {@code sync-diag doctor} runs to find out whether a location is
 * suitable for a store. A {@link JournalStore} may implement this interface. The checks that apply
 * to every engine are run separately.
 */
public interface StoreCheckup {

  /**
   * Runs the checks. They may write temporary data, which they must delete again, but they must not
   * create the store. A check that cannot be run is reported as a problem rather than thrown.
   *
   * @return the results, in display order
   */
  List<Check> checkUp();

  /**
   * Returns a script that an operator can run to create the store, or an empty optional if the
   * engine has none. This method does not connect to the store.
   */
  default Optional<String> setupScript() {
    return Optional.empty();
  }
}
