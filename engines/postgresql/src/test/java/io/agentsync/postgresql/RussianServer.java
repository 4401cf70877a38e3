package io.agentsync.postgresql;

import io.zonky.test.db.postgres.embedded.PgBinaryResolver;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Debian's server, which has translations, unlike the servers that the build fetches. In Russian,
 * it translates even the severity of an error.
 */
record RussianServer(int version) implements PgBinaryResolver {

  static final String LOCALE = "ru_RU.UTF-8";

  private static final String NEUTRAL = "/usr/lib/locale/C.utf8";

  /** Packs wrappers for the programs. A locale chooses its messages by name, so a copy will do. */
  private static final String ARCHIVE =
      """
      cd "$(mktemp -d)"; trap 'rm -r "$PWD"' EXIT
      mkdir bin locales; cp -R "$1" "locales/$2"
      for name in initdb pg_ctl postgres; do
        printf '#!/bin/sh\\nLOCPATH=${0%%/*}/../locales LC_ALL=%s exec %s "$@"\\n' "$2" "$0/$name" >bin/$name
      done
      chmod +x bin/*; find bin locales -type f | sort | tar -cJf - --mtime=@0 -T -
      """;

  static Optional<RussianServer> installed() {
    return IntStream.range(14, 40)
        .mapToObj(RussianServer::new)
        .filter(RussianServer::isInstalled)
        .findFirst();
  }

  private boolean isInstalled() {
    return Files.exists(Path.of(bin(), "initdb"))
        && Files.exists(Path.of(NEUTRAL))
        && Files.exists(Path.of("/usr/share/locale/ru/LC_MESSAGES/postgres-" + version + ".mo"));
  }

  private String bin() {
    return "/usr/lib/postgresql/" + version + "/bin";
  }

  @Override
  public InputStream getPgBinary(String system, String hardware) throws IOException {
    Process shell = new ProcessBuilder("sh", "-ec", ARCHIVE, bin(), NEUTRAL, LOCALE).start();
    try (InputStream archive = shell.getInputStream()) {
      return new ByteArrayInputStream(archive.readAllBytes());
    }
  }
}
