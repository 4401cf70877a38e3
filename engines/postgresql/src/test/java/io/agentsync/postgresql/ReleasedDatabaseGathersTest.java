package io.agentsync.postgresql;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.testing.TestSize;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A database that a released commit wrote opens whole, and its gathers, jobs and teams continue.
 */
class ReleasedDatabaseGathersTest {

  private static final Path RECORDED = Path.of("src/test/resources/stores");

  @TempDir private Path directory;

  static List<String> gathers() {
    return TestSize.sample(
        1, List.of("595563b0", "56382627-gathers", "9fd4d8fb-gathers", "1b16d44b-gathers"));
  }

  @ParameterizedTest
  @MethodSource("gathers")
  void gathersAndSamplesMeanWhatTheyMeantToTheRelease(String release) throws Exception {
    assertSameFacts(release, "SampleGathers");
  }

  static List<String> jobs() {
    return TestSize.sample(
        1, List.of("900d35e5", "56382627-jobs", "9fd4d8fb-jobs", "1b16d44b-jobs"));
  }

  @ParameterizedTest
  @MethodSource("jobs")
  void jobsMeanWhatTheyMeantToTheRelease_andContinueWithoutRepeatingAWorker(String release)
      throws Exception {
    assertSameFacts(release, "SampleJobs");
  }

  static List<String> resumedJobs() {
    return TestSize.sample(1, List.of("56382627-resumed", "9fd4d8fb-resumed", "1b16d44b-resumed"));
  }

  @ParameterizedTest
  @MethodSource("resumedJobs")
  void resumeFinishesAKilledJobWithoutRepeatingACall_whateverItsInputs(String release)
      throws Exception {
    assertSameFacts(release, "SampleResumedJobs");
  }

  static List<String> stages() {
    return TestSize.sample(1, List.of("9fd4d8fb-stages", "1b16d44b-stages"));
  }

  @ParameterizedTest
  @MethodSource("stages")
  void finishedPartialRedoneAndKilledStagesRepeatOnlyWhatTheyOwe(String release) throws Exception {
    assertSameFacts(release, "SampleStages");
  }

  @Test
  void sp23_teamsContinueAtTheSameRoundAndPhase() throws Exception {
    assertSameFacts("1b16d44b-teams", "SampleTeams");
  }

  @Test
  void sp24_teamsKeepTheirPayloads_andLoopsTheirRounds() throws Exception {
    assertSameFacts("6b80acd4-payloads", "SamplePayloads");
  }

  @Test
  void sp27_teamsKeepTheirGuests() throws Exception {
    assertSameFacts("6b23ea7d-guests", "SampleGuests");
  }

  @Test
  void sp27_teamsKeepTheirLineups() throws Exception {
    assertSameFacts("caa94d0b-guests", "SampleGuests");
  }

  @Test
  void sp27_aLargePoolContinuesWithAllItsGuests() throws Exception {
    assertSameFacts("caa94d0b-pool", "SamplePool");
  }

  @Test
  void job15_trimmedJobsContinueWithoutRepeatingACall() throws Exception {
    assertSameFacts("1b16d44b-trimmed", "SampleTrimmedJobs");
  }

  private void assertSameFacts(String release, String program) throws Exception {
    Path recorded = RECORDED.resolve(release);
    TestServer server = TestServer.shared();
    String database = TestServer.newName();
    server.sql("CREATE DATABASE %s OWNER agents".formatted(database));
    String address = "127.0.0.1:%d/%s".formatted(server.port(), database);
    try (Connection connection =
            DriverManager.getConnection("jdbc:postgresql://" + address, "agents", "");
        Statement statement = connection.createStatement()) {
      statement.execute(Files.readString(recorded.resolve("dump.sql")));
    }

    assertThat(describe(program, "postgresql://agents@" + address))
        .isEqualToNormalizingNewlines(Files.readString(recorded.resolve("facts.txt")));
  }

  private String describe(String program, String location) throws Exception {
    Path facts = directory.resolve("facts.txt");
    Process reader =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dfile.encoding=UTF-8",
                "-cp",
                System.getProperty("java.class.path"),
                "../../sdk/src/test/java/io/agentsync/use/%s.java".formatted(program),
                "describe",
                location,
                facts.toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(reader.getInputStream().readAllBytes(), UTF_8);
    assertThat(reader.waitFor()).as(output).isZero();
    return Files.readString(facts);
  }
}
