package io.agentsync;

import io.agentsync.journal.Location;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.text.Passwords;
import io.agentsync.model.text.ShellWord;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The location of a store: the given one, else {@code AGENT_SYNC_STORE}, else the store of the Git
 * repository if it has one, else {@code $XDG_STATE_HOME/agent-sync}, else {@code
 * $HOME/.local/state/agent-sync}.
 *
 * @param location a directory, or a URI with the scheme of an engine
 * @param given whether the caller or the environment named it; commands that only read fail if such
 *     a location does not exist
 */
public record StoreLocation(String location, boolean given) {

  private static final String NAME = "agent-sync";
  private static final String OF_USER = "/.local/state/" + NAME;

  /** The environment variable that names the store. */
  public static final String VARIABLE = "AGENT_SYNC_STORE";

  /**
   * Finds the location.
   *
   * @param given the location that the caller named, if any
   * @param environment the environment variables
   * @param directory the working directory
   */
  public static StoreLocation find(
      Optional<String> given, Map<String, String> environment, Path directory) {
    String named = given.isPresent() ? given.get() : environment.getOrDefault(VARIABLE, "");
    return given.isPresent() || !named.isBlank()
        ? new StoreLocation(named, true)
        : new StoreLocation(unnamed(environment, directory), false);
  }

  /** Finds the location for the working directory of this process. */
  public static StoreLocation find(Optional<String> given, Map<String, String> environment) {
    return find(given, environment, Path.of(""));
  }

  /**
   * Returns the place for the store of a Git repository, which all its worktrees share. The store
   * is used once that directory exists.
   *
   * @param directory any directory in the repository
   * @return empty if the directory is in no repository
   */
  public static Optional<Path> ofRepository(Path directory) {
    return GitRepository.commonDirectory(directory).map(common -> common.resolve(NAME));
  }

  /**
   * Adds this store to the commands in a text, unless they find it by themselves.
   *
   * @param text text with commands such as {@code sync-diag force p}
   * @param found the store that these commands find in their shell
   */
  public String inCommands(String text, StoreLocation found) {
    String here = absolute();
    return here.equals(found.absolute())
        ? text
        : text.replace(
            "sync-diag ", "sync-diag --store %s ".formatted(ShellWord.of(Passwords.mask(here))));
  }

  /** Returns whether each working directory has another store of that location. */
  public boolean isRelative() {
    return !location.startsWith("/") && !location.contains(":/");
  }

  /** Returns the location as every process finds it, whatever its working directory is. */
  public String absolute() {
    try {
      Location read = Location.read(location, System.getenv());
      return read.scheme().equals("file") ? Location.of(Path.of(read.address())) : read.address();
    } catch (InvalidRequestException e) {
      // It is not open: opening it says why not.
      return location;
    }
  }

  private static String unnamed(Map<String, String> environment, Path directory) {
    Optional<Path> repository = GitRepository.commonDirectory(directory);
    Optional<Path> own =
        repository.isPresent() ? GitRepository.resolve(repository.get(), NAME) : repository;
    return own.isPresent() ? Location.of(own.get()) : ofUser(environment);
  }

  /** Returns a text, since Java has no path for a name that the locale does not know. */
  private static String ofUser(Map<String, String> environment) {
    String given = environment.getOrDefault("XDG_STATE_HOME", "");
    if (given.startsWith("/")) {
      return given + "/" + NAME;
    }
    // Without a home directory, opening the store refuses this text and says so.
    String store = Location.home(environment).orElse("~") + OF_USER;
    // Earlier versions did not look at HOME. What they wrote is used until there is a store there.
    String earlier = System.getProperty("user.home") + OF_USER;
    return !isStore(store) && isStore(earlier) ? earlier : store;
  }

  private static boolean isStore(String path) {
    return GitRepository.resolve(Path.of("/"), path + "/settings").isPresent();
  }
}
