package io.agentsync.cli.testing;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Keeps a process out of the developer's home directory if it does not inherit the variables that
 * the parent POM sets. Java takes {@code user.home} from the user database, and the library uses
 * that if {@code HOME} is not set.
 */
public final class TestHome {

  /** Only for npm, which needs its settings and cache to fetch something. */
  public static final String OF_DEVELOPER =
      System.getProperty("agentsync.developerHome", System.getProperty("user.home"));

  static final String JAVA_OPTION = "-Duser.home=" + System.getProperty("user.home");

  private TestHome() {}

  /** Returns the variables of a user with this home directory, and without a cache. */
  public static Map<String, String> variables(Path home) {
    return Map.of(
        "HOME", home.toString(),
        "XDG_STATE_HOME", home.resolve(".local/state").toString(),
        "XDG_CACHE_HOME", "/dev/null",
        "PGSSLCERTMODE", "disable",
        "PGPASSFILE", home.resolve(".pgpass").toString());
  }

  /** Returns the same variables as arguments for {@code env}. */
  public static List<String> assignments(Path home) {
    return variables(home).entrySet().stream()
        .map(it -> it.getKey() + "=" + it.getValue())
        .toList();
  }
}
