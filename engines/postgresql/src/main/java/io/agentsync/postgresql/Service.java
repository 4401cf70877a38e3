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
 * A section of psql's service file. The driver has its own parser, but it rejects many psql
 * settings and logs the rejected lines, including passwords.
 */
record Service(Path file, String name) {

  static Service find(String name, Map<String, String> environment, PsqlFiles files) {
    String file = environment.getOrDefault("PGSERVICEFILE", "");
    return new Service(file.isEmpty() ? files.serviceFile() : Path.of(file), name);
  }

  /** Reads the settings in this section. As in psql, the first value of each setting wins. */
  Map<String, String> read() {
    List<String> lines = lines();
    int heading = lines.indexOf("[" + name + "]");
    if (heading < 0) {
      throw refused("the file has no section with that name");
    }
    Map<String, String> settings = new HashMap<>();
    for (int i = heading + 1; i < lines.size() && !lines.get(i).startsWith("["); i++) {
      String line = lines.get(i);
      if (line.matches("\\w+=.*")) {
        settings.putIfAbsent(
            line.substring(0, line.indexOf('=')), line.substring(line.indexOf('=') + 1));
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        throw refused(
            "line %s must have the form NAME=VALUE, with no spaces around the equals sign"
                .formatted(i + 1));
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
      throw refused(Files.exists(file) ? "the file is not readable" : "the file does not exist");
    }
  }

  private InvalidRequestException refused(String reason) {
    return new InvalidRequestException(
        "Cannot read the service \"%s\" from %s: %s. Fix the file, or set PGSERVICEFILE to a different one."
            .formatted(name, file, reason));
  }
}
