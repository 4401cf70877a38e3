package io.agentsync.admin;

import io.agentsync.internal.location.GitRepository;
import io.agentsync.journal.Location;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Recognizes the store that all of a user's projects get if they name none. */
public final class DefaultStore {

  /**
   * Tells a command that only the tool, and not the user, has named the store in its environment.
   */
  public static final String VARIABLE = "SYNC_DIAG_DEFAULT_STORE";

  private DefaultStore() {}

  /**
   * Judges a store that no option has named.
   *
   * @param given whether the environment names it
   * @param directory where the search for a repository's store has begun
   */
  public static boolean is(
      String location, boolean given, Map<String, String> environment, Path directory) {
    return given
        ? location.equals(environment.get(VARIABLE))
        : !GitRepository.store(directory).map(Location::of).equals(Optional.of(location));
  }
}
