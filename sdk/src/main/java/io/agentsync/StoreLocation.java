package io.agentsync;

import io.agentsync.internal.engine.SharedDirectory;
import io.agentsync.internal.follow.StoreFormats;
import io.agentsync.internal.location.DatabaseUrl;
import io.agentsync.internal.location.GitRepository;
import io.agentsync.internal.machine.PathSyntax;
import io.agentsync.internal.synchronizer.EnvironmentVariables;
import io.agentsync.journal.Engines;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Location;
import io.agentsync.model.Durability;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.text.Passwords;
import java.io.File;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The location of a store. The first of the following that applies is used:
 *
 * <ol>
 *   <li>the location that the caller specifies
 *   <li>the environment variable {@code AGENT_SYNC_STORE}
 *   <li>the directory {@code .git/agent-sync} of the current Git repository, if it exists. All
 *       worktrees share it.
 *   <li>{@code $XDG_STATE_HOME/agent-sync}
 *   <li>{@code $HOME/.local/state/agent-sync}, or {@code %LOCALAPPDATA%\agent-sync} on Windows
 * </ol>
 *
 * <p>A PostgreSQL location without a password uses the password in {@code AGENT_SYNC_STORE}, if
 * that variable names the same user and database with the same security settings. This is why
 * suggested commands work although they never contain the password.
 *
 * @param location a directory, or a URI whose scheme selects a storage engine, exactly as it was
 *     given. It may contain a password, so show {@link #absolute} instead.
 * @param given whether the caller or {@code AGENT_SYNC_STORE} specified the location. Read-only
 *     commands fail if such a location does not exist.
 */
public record StoreLocation(String location, boolean given) {

  private static final String NAME = "agent-sync";
  private static final PathSyntax PATHS = PathSyntax.ofPlatform();
  private static final String OF_USER = PATHS.stateBelowHome() + "/" + NAME;

  /** The environment variable that names the store. */
  public static final String VARIABLE = EnvironmentVariables.STORE;

  /**
   * Determines the location of the store.
   *
   * @param given the location that the caller specified, if any
   * @param directory the directory in which the search for a Git repository starts
   */
  public static StoreLocation find(
      Optional<String> given, Map<String, String> environment, Path directory) {
    String named = given.isPresent() ? given.get() : environment.getOrDefault(VARIABLE, "");
    return given.isPresent() || !named.isBlank()
        ? new StoreLocation(named, true)
        : new StoreLocation(unnamed(environment, directory), false);
  }

  /** Determines the location of the store, starting from the working directory of this process. */
  public static StoreLocation find(Optional<String> given, Map<String, String> environment) {
    return find(given, environment, Path.of(""));
  }

  /**
   * Returns the location in a form that does not depend on the working directory, and without the
   * password of a PostgreSQL URI.
   */
  public String absolute() {
    try {
      Location read = Location.read(location, System.getenv());
      return read.scheme().equals("file") ? Location.of(Path.of(read.address())) : read.address();
    } catch (InvalidRequestException e) {
      // The location is invalid. Opening the store will report that.
      return DatabaseUrl.hide(location);
    }
  }

  /** Leaves out any password. */
  @Override
  public String toString() {
    return "StoreLocation[location=%s, given=%s]"
        .formatted(Passwords.mask(DatabaseUrl.hide(location)), given);
  }

  /**
   * Returns the location with its passwords masked, and where it came from. A location that the
   * caller specified, but that would have been used anyway, is described as if it had not been.
   *
   * @param found the store that is used if the caller specifies none
   */
  String describe(StoreLocation found, Path directory) {
    String here = absolute();
    String origin;
    if (!here.equals(found.absolute())) {
      origin = "set by an option";
    } else if (found.given()) {
      origin = "set by " + VARIABLE;
    } else if (GitRepository.store(directory)
        .map(Location::of)
        .filter(found.location()::equals)
        .isPresent()) {
      origin = "the store of this Git repository";
    } else {
      origin = "the default for this user";
    }
    return "%s (%s)".formatted(Passwords.mask(here), origin);
  }

  /** Opens the store, with the given password if there is one. */
  JournalStore open(
      Durability durability, Optional<Supplier<String>> password, Map<String, String> environment) {
    JournalStore store =
        password.isPresent()
            ? Engines.open(location, durability, password.get())
            : Engines.open(
                DatabaseUrl.withPasswordOf(environment.getOrDefault(VARIABLE, ""), location),
                durability);
    if (store instanceof SharedDirectory directory) {
      directory.recognize(new StoreFormats());
    }
    return store;
  }

  private static String unnamed(Map<String, String> environment, Path directory) {
    Optional<Path> own = GitRepository.store(directory).flatMap(GitRepository::realPath);
    return own.isPresent() ? Location.of(own.get()) : ofUser(environment);
  }

  /** Returns a string, because a {@code Path} cannot hold a name that the locale cannot encode. */
  private static String ofUser(Map<String, String> environment) {
    Optional<String> given =
        PATHS.stateDirectory(name -> Optional.ofNullable(environment.get(name)));
    if (given.isPresent()) {
      return given.get() + File.separator + NAME;
    }
    // Without a home directory, "~" remains, and opening the store reports the problem.
    return Location.home(environment).orElse("~") + OF_USER;
  }
}
