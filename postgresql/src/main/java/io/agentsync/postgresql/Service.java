package io.agentsync.postgresql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.agentsync.model.InvalidRequestException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A section of psql's service file. The driver has a reader for that, but it refuses many settings
 * of psql, and logs the lines that it refuses, passwords included.
 */
record Service(Path file, String name) {

  static Service find(String name, Map<String, String> environment) {
    String home = environment.getOrDefault("HOME", "");
    home = home.isEmpty() ? System.getProperty("user.home") : home;
    String file = environment.getOrDefault("PGSERVICEFILE", "");
    return new Service(file.isEmpty() ? Path.of(home, ".pg_service.conf") : Path.of(file), name);
  }

  /** Reads its settings. As for psql, the first value of each counts. */
  Map<String, String> read() {
    List<String> lines = lines();
    int heading = lines.indexOf("[" + name + "]");
    if (heading < 0) {
      throw refused("it has no section of that name");
    }
    Map<String, String> settings = new HashMap<>();
    for (int i = heading + 1; i < lines.size() && !lines.get(i).startsWith("["); i++) {
      String line = lines.get(i);
      if (line.matches("\\w+=.*")) {
        settings.putIfAbsent(
            line.substring(0, line.indexOf('=')), line.substring(line.indexOf('=') + 1));
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        throw refused("line %s is not NAME=VALUE without blanks".formatted(i + 1));
      }
    }
    return settings;
  }

  private List<String> lines() {
    try {
      return new String(Files.readAllBytes(file), UTF_8)
          .replace("\uFEFF", "")
          .lines()
          .map(String::strip)
          .toList();
    } catch (IOException e) {
      throw refused(Files.exists(file) ? "it cannot be read" : "it does not exist");
    }
  }

  private InvalidRequestException refused(String reason) {
    return new InvalidRequestException(
        "The service \"%s\" cannot be taken from %s: %s. Correct that, or name another file in PGSERVICEFILE."
            .formatted(name, file, reason));
  }
}
