package io.agentsync.postgresql;

import io.agentsync.internal.machine.PathSyntax;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the files that psql reads by default.
 *
 * @param appData psql's directory on Windows, which is searched before the home directory
 */
record PsqlFiles(Optional<String> appData, String home) {

  static PsqlFiles of(Map<String, String> environment, PathSyntax platform) {
    String home = environment.getOrDefault("HOME", "");
    return new PsqlFiles(
        Optional.ofNullable(environment.get("APPDATA"))
            .filter(it -> platform == PathSyntax.DRIVES && !it.isEmpty())
            .map(it -> it + "/postgresql"),
        home.isEmpty() ? System.getProperty("user.home") : home);
  }

  /** Returns the places where the JDBC driver looks, which ignores {@code HOME}. */
  PsqlFiles ofDriver() {
    return new PsqlFiles(appData, System.getProperty("user.home"));
  }

  /** Returns the service file or, if there is none, the place where psql expects it. */
  Path serviceFile() {
    String name = ".pg_service.conf";
    return find(name, home).orElse(Path.of(appData.orElse(home), name));
  }

  /** Finds a certificate, a key or a revocation list. */
  Optional<String> tlsFile(String name) {
    return find(name, home + "/.postgresql").map(Path::toString);
  }

  private Optional<Path> find(String name, String otherwise) {
    return Stream.concat(appData.stream(), Stream.of(otherwise))
        .map(directory -> Path.of(directory, name))
        .filter(Files::exists)
        .findFirst();
  }
}
