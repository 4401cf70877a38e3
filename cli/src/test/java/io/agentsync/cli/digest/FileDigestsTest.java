package io.agentsync.cli.digest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.agentsync.internal.origin.FileStamp;
import io.agentsync.internal.origin.Sha256;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A false digest in the cache shows whether a file has been read. */
@DisabledOnOs(OS.WINDOWS)
@Timeout(60)
class FileDigestsTest {

  private static final String FALSE_DIGEST = "ab".repeat(32);

  @TempDir private Path directory;
  private Path file;
  private Path table;

  @BeforeEach
  void createFile() throws IOException {
    file = directory.resolve("video");
    table = directory.resolve(DigestCache.FILE);
    write('a');
    assumeTrue(FileStamp.of(file).isPresent(), "needs a file system with change times");
  }

  @Test
  void aDigestIsTheSha256OfTheContents() throws IOException {
    Files.writeString(file, "abc");

    assertThat(read().digest())
        .isEqualTo("ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
  }

  @Test
  void aDigestIsRemembered() throws IOException {
    var _ = read();

    try (DigestCache cache = DigestCache.in(Optional.of(directory))) {
      assertThat(cache.find(FileStamp.of(file).orElseThrow())).contains(trueDigest());
    }
  }

  @Test
  void anUnchangedFileIsNotReadAgain_evenAroundItsCommand() throws IOException {
    rememberFalseDigest();

    DigestedFile found = read();

    assertThat(found.digest()).isEqualTo(FALSE_DIGEST);
    assertThat(found.isUnchanged()).isTrue();
  }

  @Test
  void aChangeIsNoticed_althoughItKeepsTheSizeAndTheModificationTime() throws IOException {
    FileTime modified = Files.getLastModifiedTime(file);
    DigestedFile before = read();

    write('b');
    Files.setLastModifiedTime(file, modified);

    assertThat(before.isUnchanged()).isFalse();
    assertThat(read().digest()).isEqualTo(trueDigest());
  }

  @Test
  void aStampIsOlderThanATickOfTheClock() throws IOException {
    write('b');

    FileStamp stamp = FileStamp.of(file).orElseThrow();

    assertThat(stamp.changed().plusMillis(20)).isBefore(Instant.now());
  }

  @Test
  void aSmallFileHasNoStamp() throws IOException {
    Files.write(file, new byte[FileStamp.SMALLEST - 1]);

    assertThat(FileStamp.of(file)).isEmpty();
  }

  @Test
  void aTouchOrAChmodIsNoChange() throws IOException {
    DigestedFile before = read();

    Files.setLastModifiedTime(file, FileTime.fromMillis(0));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--------"));

    assertThat(before.isUnchanged()).isTrue();
  }

  @Test
  void aDamagedDigestIsIgnored() throws IOException {
    rememberFalseDigest();
    byte[] content = Files.readAllBytes(table);
    content[HexFormat.of().formatHex(content).indexOf(FALSE_DIGEST) / 2 + 1]++;
    Files.write(table, content);

    assertThat(read().digest()).isEqualTo(trueDigest());
  }

  @Test
  void aCacheThatOthersCanWriteIsIgnored() throws IOException {
    rememberFalseDigest();
    Files.setPosixFilePermissions(table, PosixFilePermissions.fromString("rw-rw-rw-"));

    assertThat(read().digest()).isEqualTo(trueDigest());
  }

  @Test
  void aCacheThatCannotBeCreatedChangesNothing() throws IOException {
    FileDigests digests = new FileDigests(List.of(file), Optional.of(file.resolve("cache")));

    assertThat(digests.read().get(0).digest()).isEqualTo(trueDigest());
  }

  @Test
  void theCacheHoldsNearlyAllFilesOfTheLargestBatch_inFourMebibytes() throws IOException {
    List<FileStamp> stamps =
        LongStream.range(0, 10_000)
            .mapToObj(it -> new FileStamp(1, it, 1, Instant.EPOCH, Instant.EPOCH))
            .toList();
    try (DigestCache cache = DigestCache.in(Optional.of(directory))) {
      stamps.forEach(it -> cache.remember(it, FALSE_DIGEST));

      assertThat(stamps.stream().filter(it -> cache.find(it).isEmpty())).hasSizeLessThan(10);
    }
    assertThat(Files.size(table)).isLessThanOrEqualTo(4 << 20);
  }

  @Test
  @Tag("needs-time")
  void theSecondProcessLeavesOutWhatItCannotRead() throws IOException {
    Map<Integer, String> found = new HashMap<>();

    HashingProcess.hash(List.of(directory, file), new AtomicLong(), found::put);

    assertThat(found).containsExactly(Map.entry(1, trueDigest()));
  }

  @Test
  @Tag("needs-time")
  void aLongReadShowsItsBytes_andAnInterruptEndsIt() throws Exception {
    try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
      sparse.setLength(500_000_000_000L);
    }
    FileDigests digests = new FileDigests(List.of(file), Optional.empty());
    FutureTask<?> reading = new FutureTask<>(digests::read);
    Thread thread = new Thread(reading);
    thread.start();
    while (!digests.progress().matches("Reading the files: [\\d.]+ [MG]B of 500 GB")) {
      Thread.sleep(50);
    }

    thread.interrupt();

    assertThatThrownBy(reading::get).hasCauseInstanceOf(FileDigests.Unreadable.class);
    assertThat(digests.progress()).isEmpty();
  }

  @Test
  @Tag("needs-time")
  void aSecondRequestWaitsUntilTheFirstProcessHasEnded() throws Exception {
    Map<Integer, String> found = new ConcurrentHashMap<>();
    Thread second =
        new Thread(() -> HashingProcess.hash(List.of(file), new AtomicLong(), found::put));

    whileAProcessRuns(() -> {
      second.start();
      while (second.isAlive() && second.getState() != Thread.State.WAITING) {
        LockSupport.parkNanos(1_000_000);
      }
      assertThat(found).isEmpty();
    });

    second.join();
    assertThat(found).containsExactly(Map.entry(0, trueDigest()));
  }

  @Test
  @Tag("needs-time")
  void anInterruptedRequestDoesNotWaitForItsTurn() {
    whileAProcessRuns(() -> {
      Thread.currentThread().interrupt();
      HashingProcess.hash(List.of(file), new AtomicLong(), (at, digest) -> {});
    });

    assertThat(Thread.interrupted()).isTrue();
  }

  private void whileAProcessRuns(Runnable action) {
    HashingProcess.hash(List.of(file), new AtomicLong(), (at, digest) -> action.run());
  }

  private DigestedFile read() throws IOException {
    return new FileDigests(List.of(file), Optional.of(directory)).read().get(0);
  }

  private void write(char filling) throws IOException {
    byte[] content = new byte[FileStamp.SMALLEST];
    Arrays.fill(content, (byte) filling);
    Files.write(file, content);
  }

  private String trueDigest() throws IOException {
    return HexFormat.of().formatHex(Sha256.create().digest(Files.readAllBytes(file)));
  }

  private void rememberFalseDigest() {
    try (DigestCache cache = DigestCache.in(Optional.of(directory))) {
      cache.remember(FileStamp.of(file).orElseThrow(), FALSE_DIGEST);
    }
  }
}
