package io.agentsync.cli.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.testing.TestStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import io.agentsync.internal.machine.PlatformLimits;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.UnknownSyncPointException;
import io.agentsync.testing.ShortPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("needs-time")
class DoctorTest {

  private static final String ARRIVAL =
      """

      {"kind":"journal","version":1,"epoch":1,"after":0}

      {"kind":"arrive","op":"1","generation":1,"agent":"%s","view":{"required":["a","b"],"rule":"all","timeoutMillis":86400000},"at":"2026-01-31T12:00:00.000Z"}
      """;

  @TempDir(factory = ShortPath.class)
  Path directory;

  @Test
  void aGoodStoreIsFit() {
    try (TestStore points = new TestStore(directory)) {
      points.completed("p");
      Ran ran = Tool.on(directory).run("doctor");
      assertThat(ran.code()).isZero();
      assertThat(ran.err()).isEmpty();
      assertThat(ran.lines().get(0)).isEqualTo("Store: " + directory);
      assertThat(ran.lines().get(2)).matches("CHECK +RESULT +DETAILS");
      assertThat(ran.lastLine()).startsWith("PASSED");
      int checks = PlatformLimits.ofPlatform().isPresent() ? 15 : 14;
      Ran json = Tool.on(directory).run("--doctor", "--json");
      assertThat(json.json().get("fit").asBoolean()).isTrue();
      assertThat(json.json().get("checks")).hasSize(checks);
      assertThat(Tool.on(directory).run("doctor", "-o", "plain").lines()).hasSize(checks);
      assertThat(Tool.on(directory).run("doctor", "-q").out()).isEmpty();
    }
  }

  @Test
  void samplingIsReportedWithTheEvidenceOfThisPlatform() {
    try (TestStore points = new TestStore(directory)) {
      points.completed("p");
      assertThat(Tool.on(directory).run("doctor", "-o", "plain").out())
          .contains("sampling\tok\ton; for commands under exec: CPU time");
    }
  }

  @Test
  void samplingThatIsTurnedOffIsReportedWithoutAWarning() {
    try (TestStore points = new TestStore(directory)) {
      points.completed("p");
      Tool tool =
          Tool.in(Map.of("AGENT_SYNC_STORE", directory.toString(), "AGENT_SYNC_SAMPLING", "off"));
      assertThat(tool.run("doctor", "-o", "plain").out()).contains("sampling\tok\tturned off");
    }
  }

  @Test
  void problemsExitWith1() throws IOException {
    try (TestStore points = new TestStore(directory)) {
      points.damaged("p").unreadable("broken");
      Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));
      Ran ran = Tool.on(directory).run("doctor", "-q");
      assertThat(ran.code()).isEqualTo(1);
      assertThat(ran.out())
          .contains("any user can write to " + directory)
          .contains("Advice (permissions): chmod o-w " + directory)
          .contains("jsonl", ", and 1 more");
      assertThat(ran.lastLine()).startsWith("FAILED: 2 problems");
    }
  }

  @Test
  void warningsExitWith1IfStrict() throws IOException {
    try (TestStore points = new TestStore(directory)) {
      points.completed("p");
    }
    Path session = directory.resolve("sessions").resolve("dead.properties");
    Files.writeString(session, "");
    Files.writeString(directory.resolve("sessions").resolve("dead.lock"), "");
    Ran ran = Tool.on(directory).run("doctor");
    assertThat(ran.out()).contains("1 dead", "Advice (sessions): sync-diag cleanup");
    assertThat(ran.code()).isZero();
    assertThat(Tool.on(directory).run("doctor", "--strict").code()).isEqualTo(1);
    assertThat(Tool.in(Map.of()).run("doctor", "--store", directory.toString()).out())
        .contains("Advice (sessions): sync-diag --store " + directory + " cleanup");
  }

  @Test
  void theDoctorCreatesNoStore() throws IOException {
    Ran ran = Tool.on(directory).run("doctor");
    assertThat(ran.code()).isZero();
    assertThat(ran.out()).contains("no store yet");
    assertThat(directory).isEmptyDirectory();
    Path home = directory.resolve("state");
    Ran none = Tool.in(Map.of("XDG_STATE_HOME", home.toString())).run("doctor");
    assertThat(none.code()).isZero();
    assertThat(none.out()).contains("the directory does not exist yet");
    assertThat(home).doesNotExist();
  }

  @Test
  void anUnreadableStoreExitsWith4() throws IOException {
    Files.createDirectory(directory.resolve("settings"));
    Files.writeString(
        directory.resolve("settings").resolve("store.properties"), "format=9\ndurability=power\n");
    Ran newer = Tool.on(directory).run("doctor");
    assertThat(newer.code()).isEqualTo(4);
    assertThat(newer.err()).contains("store.properties", "format 9");
    assertThat(Tool.on(directory.resolve("nowhere")).run("doctor").code()).isEqualTo(4);
  }

  @ParameterizedTest
  @CsvSource({
    "syncpoints/Upper.jsonl, the correct name for the ID Upper is Upper~1.jsonl",
    "syncpoints/aux.jsonl, the correct name for the ID aux is aux~0.jsonl",
    "syncpoints/no name.jsonl, its name does not correspond to a valid ID",
    "runs/Night/syncpoints/p.jsonl, the correct name for the ID Night is Night~1"
  })
  void aJournalThatNoProcessReadsIsReported(String file, String right) throws IOException {
    Path journal = directory.resolve(file);
    Files.createDirectories(journal.getParent());
    Files.writeString(journal, ARRIVAL.formatted("a"));

    Ran doctor = Tool.on(directory).run("doctor");
    Ran list = Tool.on(directory).run("list");

    assertThat(doctor.code()).isEqualTo(1);
    assertThat(doctor.out()).contains(right);
    assertThat(list.code()).isZero();
    assertThat(list.err()).contains(right);
  }

  @Test
  void whatOtherProgramsWroteInVainHidesNothingFromAgents() throws IOException {
    Files.createDirectories(directory.resolve("syncpoints"));
    Files.createDirectories(directory.resolve("agents"));
    Files.writeString(directory.resolve("syncpoints/Upper.jsonl"), ARRIVAL.formatted("a"));
    Files.writeString(directory.resolve("syncpoints/vain.jsonl"), ARRIVAL.formatted("c"));
    Files.writeString(directory.resolve("syncpoints/p.jsonl"), ARRIVAL.formatted("a"));
    Files.writeString(directory.resolve("agents/Upper.jsonl"), "");

    try (AgentSynchronizer store = AgentSynchronizer.open(directory)) {
      assertThat(store.listActiveSyncPoints()).extracting(SyncStatus::syncId).containsExactly("p");
      assertThat(store.registry().agents()).isEmpty();
      assertThatThrownBy(() -> store.getSyncStatus("vain"))
          .isInstanceOf(UnknownSyncPointException.class);
    }
  }

  @Test
  void anArrivalThatDoesNotRequireItsOwnAgentIsReported() throws IOException {
    Files.createDirectories(directory.resolve("syncpoints"));
    Files.writeString(directory.resolve("syncpoints/p.jsonl"), ARRIVAL.formatted("c"));

    assertThat(Tool.on(directory).run("doctor").out())
        .contains("has no effect: c is not in the team that the record specifies");
    assertThat(Tool.on(directory).run("list").err())
        .contains("has no effect: c is not in the team that the record specifies");
  }

  @Test
  void recordsBetweenLineEndsOfWindowsAreReadable() throws IOException {
    Files.createDirectories(directory.resolve("syncpoints"));
    Files.writeString(
        directory.resolve("syncpoints/p.jsonl"), ARRIVAL.formatted("a").replace("\n", "\r\n"));

    assertThat(Tool.on(directory).run("doctor", "-o", "plain").out()).contains("journals\tok\t");
    assertThat(Tool.on(directory).run("list").out()).contains("OVERDUE");
  }
}
