package io.agentsync.cli.digest;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.origin.FileStamp;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Versions share the digest cache. {@code sample-digests.sh} has recorded a released commit's. */
@DisabledOnOs(OS.WINDOWS)
@ParameterizedClass
@ValueSource(strings = "dc945abc")
class ReleasedDigestsTest {

  private final Map<FileStamp, String> digests = new LinkedHashMap<>();
  private final byte[] released;
  @TempDir private Path directory;

  ReleasedDigestsTest(String release) throws IOException {
    Path recorded = Path.of("src/test/resources/digests", release);
    try (InputStream in =
        new GZIPInputStream(Files.newInputStream(recorded.resolve("digests.gz")))) {
      released = in.readAllBytes();
    }
    for (String line : Files.readAllLines(recorded.resolve("files.csv"))) {
      String[] fields = line.split(",", -1);
      digests.put(
          new FileStamp(
              Long.parseLong(fields[0]),
              Long.parseLong(fields[1]),
              Long.parseLong(fields[2]),
              time(fields[3]),
              time(fields[4])),
          fields[5]);
    }
  }

  @Test
  void theDigestsOfUnchangedFilesAreFound() throws IOException {
    Path table = Files.write(directory.resolve("digests"), released);
    Files.setPosixFilePermissions(table, PosixFilePermissions.fromString("rw-------"));

    try (DigestCache cache = DigestCache.in(Optional.of(directory))) {
      assertThat(digests)
          .isNotEmpty()
          .allSatisfy((stamp, digest) -> assertThat(cache.find(stamp)).contains(digest));
    }
  }

  @Test
  void theSameFilesGiveTheCacheThatTheReleaseReads() throws IOException {
    try (DigestCache cache = DigestCache.in(Optional.of(directory))) {
      digests.forEach(cache::remember);
    }

    assertThat(Files.readAllBytes(directory.resolve("digests"))).isEqualTo(released);
  }

  private static Instant time(String epochSeconds) {
    return Instant.EPOCH.plus(Duration.parse("PT" + epochSeconds + "S"));
  }
}
