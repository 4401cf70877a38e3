package io.agentsync.use;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Check;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.ManualTime;
import io.agentsync.model.SyncState;
import io.agentsync.testing.NeedsProc;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stores that were written by released commits open whole, and agents go on in them. */
@Tag("needs-time")
class ReleasedStoreTest {

  private static final Path RECORDED = Path.of("src/test/resources/stores");

  private static final String RECORDED_BOOT = "00000000-0000-4000-8000-000000000001";

  /** Written with a journal limit of one byte: each journal was rotated right after an end. */
  private static final String ROTATED = "3a9868d7-rotated";

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {"7335d32", "65662ba", "3a9868d7", "595563b0", "56382627", "9fd4d8fb", "1b16d44b"})
  void everythingIsStillKnown(String release) throws Exception {
    assertThat(SampleStore.describe(copy(release)))
        .isEqualTo(Files.readAllLines(RECORDED.resolve(release).resolve("facts.txt")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "7335d32",
        "65662ba",
        "3a9868d7",
        "595563b0",
        "56382627",
        "9fd4d8fb",
        "1b16d44b",
        ROTATED
      })
  void theNextGenerationHasTheNextNumber(String release) throws Exception {
    try (AgentSynchronizer sync = AgentSynchronizer.open(copy(release))) {
      for (String syncId : List.of("Build/Linux:x64@2", "removed")) {
        assertThat(sync.meet(syncId, "a", Set.of("a")).generation()).as(syncId).isEqualTo(3);
      }
      assertThat(sync.checkUp()).extracting(Check::grade).doesNotContain(Check.Grade.PROBLEM);
    }
  }

  @Test
  void j08_generationsThatEndedRightBeforeARotationAreVisible() throws Exception {
    assertThat(SampleStore.describe(copy(ROTATED)))
        .containsAll(Files.readAllLines(RECORDED.resolve("65662ba/facts.txt")));
  }

  @Test
  void aStoredCauseIsStillKnown() throws Exception {
    try (AgentSynchronizer sync = AgentSynchronizer.open(copy("3a9868d7"))) {
      assertThat(sync.story("misspelled").failures())
          .extracting(failure -> failure.cause().kind())
          .containsExactly(CauseKind.NEVER_STARTED);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"595563b0-gathers", "56382627-gathers", "9fd4d8fb-gathers", "1b16d44b-gathers"})
  void gathersAndSamplesMeanWhatTheyMeantToTheRelease(String release) throws Exception {
    try (AgentSynchronizer sync = AgentSynchronizer.open(copy(release))) {
      assertThat(SampleGathers.describeAndContinue(sync))
          .containsExactlyElementsOf(
              Files.readAllLines(RECORDED.resolve(release).resolve("facts.txt")));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"900d35e5-jobs", "56382627-jobs", "9fd4d8fb-jobs", "1b16d44b-jobs"})
  void jobsMeanWhatTheyMeantToTheRelease_andContinueWithoutRepeatingAWorker(String release)
      throws Exception {
    try (AgentSynchronizer sync = AgentSynchronizer.open(copy(release))) {
      assertThat(SampleJobs.describeAndContinue(sync))
          .containsExactlyElementsOf(
              Files.readAllLines(RECORDED.resolve(release).resolve("facts.txt")));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"56382627-resumed", "9fd4d8fb-resumed", "1b16d44b-resumed"})
  void resumeFinishesAKilledJobWithoutRepeatingACall_whateverItsInputs(String release)
      throws Exception {
    try (AgentSynchronizer sync = AgentSynchronizer.open(copy(release))) {
      assertThat(SampleResumedJobs.describeAndContinue(sync))
          .containsExactlyElementsOf(
              Files.readAllLines(RECORDED.resolve(release).resolve("facts.txt")));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"9fd4d8fb-stages", "1b16d44b-stages"})
  void finishedPartialRedoneAndKilledStagesRepeatOnlyWhatTheyOwe(String release) throws Exception {
    assertThat(SampleStages.describeAndContinue(copy(release).toString()))
        .containsExactlyElementsOf(
            Files.readAllLines(RECORDED.resolve(release).resolve("facts.txt")));
  }

  /** The reboot aborts the wait of the killed member, which therefore repeats its phase. */
  @Test
  @NeedsProc
  void sp14_afterARebootTeamsContinueAtTheSameRoundAndPhase() throws Exception {
    assertThat(SampleTeams.describeAndContinue(copy("1b16d44b-teams").toString()))
        .containsExactlyElementsOf(
            Files.readAllLines(RECORDED.resolve("1b16d44b-teams/facts-after-reboot.txt")));
  }

  @Test
  @NeedsProc
  void sp23_teamsContinueAtTheSameRoundAndPhase() throws Exception {
    assertThat(SampleTeams.describeAndContinue(inThisBoot(copy("1b16d44b-teams")).toString()))
        .containsExactlyElementsOf(
            Files.readAllLines(RECORDED.resolve("1b16d44b-teams/facts.txt")));
  }

  @Test
  @NeedsProc
  void sp24_teamsKeepTheirPayloads_andLoopsTheirRounds() throws Exception {
    assertThat(SamplePayloads.describeAndContinue(inThisBoot(copy("6b80acd4-payloads")).toString()))
        .containsExactlyElementsOf(
            Files.readAllLines(RECORDED.resolve("6b80acd4-payloads/facts.txt")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"6b23ea7d-guests", "caa94d0b-guests"})
  @NeedsProc
  void sp27_teamsKeepTheirGuests(String release) throws Exception {
    assertThat(SampleGuests.describeAndContinue(inThisBoot(copy(release)).toString()))
        .containsExactlyElementsOf(Files.readAllLines(RECORDED.resolve(release + "/facts.txt")));
  }

  @Test
  @NeedsProc
  void sp27_aLargePoolContinuesWithAllItsGuests() throws Exception {
    assertThat(SamplePool.describeAndContinue(inThisBoot(unzip("caa94d0b-pool")).toString()))
        .containsExactlyElementsOf(Files.readAllLines(RECORDED.resolve("caa94d0b-pool/facts.txt")));
  }

  @Test
  void job15_trimmedJobsContinueWithoutRepeatingACall() throws Exception {
    assertThat(SampleTrimmedJobs.describeAndContinue(copy("1b16d44b-trimmed").toString()))
        .containsExactlyElementsOf(
            Files.readAllLines(RECORDED.resolve("1b16d44b-trimmed/facts.txt")));
  }

  @Test
  void job15_aJobOf176NightsIsTrimmed_andContinuesWithoutRepeatingACall() throws Exception {
    Path store = unzip("9fd4d8fb-nights");
    ManualTime time = new ManualTime();
    time.advance(Duration.between(time.now().wall(), Instant.parse("2100-01-01T00:00:00Z")));
    CleanupOptions trim =
        new CleanupOptions(Duration.ofDays(100_000), Set.of(SyncState.COMPLETED), false);
    try (AgentSynchronizer sync = AgentSynchronizer.builder().store(store).time(time).build()) {
      assertThat(sync.cleanup(trim).problems()).isEmpty();

      assertThat(store.resolve("runs/digest/jobagents").toFile().list()).hasSizeLessThan(20);
      assertThat(sync.checkUp()).extracting(Check::grade).doesNotContain(Check.Grade.PROBLEM);
      assertThat(SampleNights.run(sync, SampleNights.NIGHTS)).isEmpty();
      assertThat(SampleNights.run(sync, SampleNights.NIGHTS + 1)).hasSize(2);
    }
  }

  /** Makes a store look as if it had been written since this machine last booted. */
  private static Path inThisBoot(Path store) throws IOException {
    String boot = Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
    try (Stream<Path> files = Files.walk(store)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String bytes = Files.readString(file, ISO_8859_1);
        Files.writeString(file, bytes.replace(RECORDED_BOOT, boot), ISO_8859_1);
      }
    }
    return store;
  }

  private Path unzip(String release) throws IOException {
    Path archive = directory.resolve("store.zip");
    try (InputStream in =
        new GZIPInputStream(Files.newInputStream(RECORDED.resolve(release + "/store.zip.gz")))) {
      Files.copy(in, archive);
    }
    try (FileSystem zip = FileSystems.newFileSystem(archive)) {
      return copy(zip.getPath("/store"));
    }
  }

  private Path copy(String release) throws IOException {
    return copy(RECORDED.resolve(release).resolve("store"));
  }

  private Path copy(Path source) throws IOException {
    try (Stream<Path> files = Files.walk(source)) {
      for (Path file : files.toList()) {
        Path copy = directory.resolve("store").resolve(source.relativize(file).toString());
        Files.copy(file, copy);
        if (copy.toString().endsWith(".lock")) {
          // A new lock file would look as if it had just been renewed.
          Files.setLastModifiedTime(copy, FileTime.fromMillis(System.currentTimeMillis() - 60_000));
        }
      }
    }
    return directory.resolve("store");
  }
}
