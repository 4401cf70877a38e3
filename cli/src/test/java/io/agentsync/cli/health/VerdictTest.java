package io.agentsync.cli.health;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.InternalAccess;
import io.agentsync.SyncJob;
import io.agentsync.admin.ServiceHealth;
import io.agentsync.cli.live.PolledMonitor;
import io.agentsync.cli.testing.AnswerSchema;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import io.agentsync.model.ManualTime;
import io.agentsync.model.text.SafeText;
import io.agentsync.model.text.ShellWord;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the outputs say about a problem. {@code health-situations.txt} pins whether they say it. */
@Tag("needs-time")
@Timeout(60)
@DisabledOnOs(OS.WINDOWS)
class VerdictTest {

  @TempDir Path directory;
  private final ManualTime time = new ManualTime();
  private Site site;

  @BeforeEach
  void open() {
    time.setWall(Instant.now().truncatedTo(ChronoUnit.MILLIS));
    site = new Site(directory, time);
  }

  @AfterEach
  void close() throws Exception {
    site.close();
  }

  private void play(String steps, Duration later) throws Exception {
    for (String step : steps.split("; ", -1)) {
      site.play(step);
    }
    time.advance(later);
    site.catchUp();
  }

  private Ran run(String line) {
    return site.checker.run(line.split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          indexer stops | indexer | is not running: it stopped or was deregistered 2h
          indexer dies | indexer | is not running: it died, and was last seen 2h
          indexer throws no-quota | indexer | is not running: it failed 2h ago: run() failed: java.lang.IllegalStateException: no-quota
          indexer progresses | indexr | no record of it; did you mean "indexer"?
          """)
  void aRequiredAgentSaysHowItHasEnded(String end, String required, String message)
      throws Exception {
    play("indexer starts; " + end, Duration.ofHours(2));

    assertThat(run("stats -o nagios --require-alive " + required).out()).contains(message);
  }

  @Test
  void anInvalidNameOfARequiredAgentIsAUsageError() {
    assertThat(run("stats --require-alive a,../b").code()).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({"stats --check, 4", "stats -o nagios, 3", "stats -o prometheus, 4"})
  void aDirectoryWithoutAStoreIsNotHealthy(String line, int code) {
    Ran ran = Tool.on(directory).run(line.split(" ", -1));

    assertThat(ran.code()).isEqualTo(code);
    assertThat(ran.out() + ran.err()).contains("no store at").doesNotContain("timestamp");
  }

  @ParameterizedTest
  @CsvSource({"diagnose", "diagnose publish"})
  void aStoreThatCannotBeWrittenIsTheFirstCause(String line) throws Exception {
    play("all starts; work; crawler arrives; disk full", Duration.ofMinutes(1));

    Ran ran = run(line);

    assertThat(ran.out())
        .containsPattern("^Store: \\S+\\s+! The store cannot be written: the disk is full");
    assertThat(ran.code()).isOne();
  }

  @ParameterizedTest
  @CsvSource({"diagnose, /diagnoses/0", "diagnose publish, ''"})
  void aDiagnosisInJsonIsNotHealthyOnAFullDisk(String line, String path) throws Exception {
    play("all starts; work; crawler arrives; disk full", Duration.ofMinutes(1));

    var diagnosis = run(line + " --json").json().at(path);

    assertThat(diagnosis.get("healthy").asBoolean()).isFalse();
    assertThat(diagnosis.at("/issues/0").asString()).contains("the disk is full");
  }

  @ParameterizedTest
  @CsvSource({"diagnose", "diagnose publish"})
  void aPlainDiagnosisIsNotHealthyOnAFullDisk(String line) throws Exception {
    play("all starts; work; crawler arrives; disk full", Duration.ofMinutes(1));

    assertThat(run(line + " -o plain").lines()).contains("verdict\tpublish\tUNHEALTHY\t1\t0");
  }

  @ParameterizedTest
  @CsvSource({
    "all starts; work; crawler arrives, diagnose publish -o plain",
    "all starts; work, diagnose -o plain",
    "all starts, diagnose -o plain",
    "all starts, diagnose --json"
  })
  void aDiagnosisForProgramsNamesAFullDiskOnStandardError(String steps, String line)
      throws Exception {
    play(steps + "; disk full", Duration.ofMinutes(1));

    assertThat(run(line).err()).contains("store cannot be written", "the disk is full");
  }

  @ParameterizedTest
  @CsvSource({
    "diagnose publish, no errors or warnings",
    "diagnose publish --json, '\"healthy\":true'"
  })
  void aRestartNearTheDeadlineIsHealthyInEveryFormat(String line, String verdict) throws Exception {
    play(
        "all starts; work; all announces 2h; crawler,publisher arrives; unwatched 55m; scorer stops",
        Duration.ofSeconds(5));

    Ran ran = run(line);

    assertThat(ran.out()).contains(verdict);
    assertThat(ran.code()).isZero();
  }

  @Test
  void theLibraryFindsAFullDisk() throws Exception {
    play("all starts; work; crawler arrives; disk full", Duration.ofMinutes(1));

    assertThat(
            List.of(
                site.operator.diagnoseSyncIssues("publish"),
                site.operator.diagnoseSyncIssues("publish", 0),
                site.operator.diagnoseAll().syncPoints().get(0)))
        .allMatch(it -> !it.healthy() && it.findings().get(0).code().equals("unwritable-store"));
  }

  @Test
  void theLibraryFindsAFullDiskWithoutASyncPoint() throws Exception {
    play("all starts; disk full", Duration.ofMinutes(1));

    assertThat(site.operator.diagnoseAll().problems())
        .anyMatch(it -> it.reason().contains("the disk is full"));
  }

  @ParameterizedTest
  @CsvSource({"diagnose", "diagnose publish"})
  void aCrashStillCountsOnAFullDisk(String line) throws Exception {
    play("all starts; work; crawler arrives; scorer dies; disk full", Duration.ofSeconds(1));

    assertThat(run(line).out()).contains("UNHEALTHY: 2 errors");
  }

  @Test
  void aCodingAgentThatAsksForTheStatusLearnsOfAFullDisk() throws Exception {
    play("all starts; disk full", Duration.ofMinutes(1));
    String call =
        """
        {"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": {"name": "status"}}\
        """;

    assertThat(site.checker.serve(call).out()).contains("cannot be written");
  }

  @Test
  void aCodingAgentThatAsksAboutOneWaitLearnsOfAFullDisk() throws Exception {
    play("all starts; work; crawler arrives; disk full", Duration.ofMinutes(1));
    String call =
        """
        {"jsonrpc": "2.0", "id": 1, "method": "tools/call", \
        "params": {"name": "diagnose", "arguments": {"sync_point": "publish"}}}\
        """;

    assertThat(site.checker.serve(call).out()).contains("cannot be written", "UNHEALTHY");
  }

  @ParameterizedTest
  @CsvSource({"explain -o html", "list", "stats --check --json", "diagnose", "monitor --count 1"})
  void aDeadlockShowsWithoutAWait(String line) throws Exception {
    play("indexer starts; indexer deadlocks", Duration.ofMinutes(1));

    Ran ran = run(line);

    assertThat(ran.out() + ran.err()).containsAnyOf("is deadlocked", "UNHEALTHY: 1 error");
  }

  @ParameterizedTest
  @CsvSource({"stats", "diagnose"})
  void theWorstProblemIsShown_evenIfManyOthersComeFirstByName(String line) throws Exception {
    play(
        "all starts; work; work; a,b,c,d,e,f applies; work; work; a,b,c,d,e,f dies; work",
        Duration.ZERO);
    play("zed starts; zed dies; ".repeat(5) + "zed starts", Duration.ZERO);

    assertThat(run(line).out()).containsPattern("zed.* keeps crashing");
  }

  @Test
  void jsonNamesAProblemOfTheStore() throws Exception {
    play("indexer starts; disk full", Duration.ofMinutes(1));

    var json = run("stats --check --json").json();

    new AnswerSchema("stats").assertDescribes(json);
    assertThat(json.at("/unhealthy/0/kind").asString()).isEqualTo("store");
  }

  @Test
  void theDetailsOfAServiceShowTheSameProblems() throws Exception {
    play("indexer starts; indexer deadlocks; cleaner starts; cleaner dies", Duration.ofMinutes(1));

    assertThat(ServiceHealth.read(InternalAccess.admin(site.operator), Duration.ofDays(1)).causes())
        .map(it -> it.split(":", -1)[0])
        .containsExactlyInAnyOrder("agent indexer", "agent cleaner");
  }

  @Test
  void theCommandInTheMailAboutAQuietTeamShowsIt() throws Exception {
    play("all starts; work", Duration.ofHours(1));

    String command = run("stats --changes --warn-after 10m").lastLine();

    assertThat(run(command.substring(command.indexOf("--store"))).out())
        .contains("has been quiet for 1h");
  }

  @Test
  void aMailWithoutALocaleIsReadable() throws Exception {
    play("indexer starts; indexer throws Übersicht.txt\nmissing", Duration.ofMinutes(1));
    ByteArrayOutputStream mail = new ByteArrayOutputStream();

    var _ = site.checker.writing(US_ASCII).runInto(mail, "stats", "--changes");

    assertThat(mail.toString(UTF_8)).contains("Übersicht.txt missing");
  }

  @Test
  void redoAcceptsANameAsItIsPrintedWithoutALocale() throws Exception {
    try (SyncJob job = site.operator.job("j")) {
      job.resume(lead ->
          job.fanOut("pages", List.of("Übersicht.txt", "b"), String.class, (me, it) -> it)
              .within(Duration.ofMinutes(1))
              .await());
    }

    Ran ran = site.tool.run("redo", "pages", SafeText.ascii("Übersicht.txt"), "--job", "j");

    assertThat(ran.code()).as(ran.err()).isZero();
  }

  /** Returns a monitor whose command fails until the file "up" exists, and has failed once. */
  private PolledMonitor failingMonitor() throws Exception {
    String command =
        "cd %s && echo >>tries && [ -e up ] && echo \"$CAUSE\" >>inbox"
            .formatted(ShellWord.of(directory.toString()));
    PolledMonitor monitor = new PolledMonitor(site.operator, time, command);
    play("indexer starts; indexer dies", Duration.ZERO);
    var _ = monitor.poll();
    return monitor;
  }

  private void poll(PolledMonitor monitor, int seconds) {
    for (int i = 0; i < seconds; i++) {
      time.advance(Duration.ofSeconds(1));
      var _ = monitor.poll();
    }
  }

  @Test
  void aFailedNotificationIsTriedAgainWithGrowingPauses() throws Exception {
    PolledMonitor monitor = failingMonitor();

    poll(monitor, 35);

    assertThat(monitor.failures())
        .map(it -> it.replaceAll(".* again in (\\w+).*", "$1"))
        .containsExactly("5s", "10s", "20s", "40s");
  }

  @Test
  void aFailedNotificationArrivesOnce_whenItsCommandWorksAgain() throws Exception {
    PolledMonitor monitor = failingMonitor();
    Files.createFile(directory.resolve("up"));

    poll(monitor, 20);

    assertThat(Files.readAllLines(directory.resolve("inbox")))
        .singleElement()
        .asString()
        .contains("indexer");
  }

  @Test
  void aFailedNotificationIsDropped_onceItsProblemIsOver() throws Exception {
    PolledMonitor monitor = failingMonitor();
    play("indexer starts", Duration.ZERO);

    poll(monitor, 10);

    assertThat(Files.readAllLines(directory.resolve("tries"))).hasSize(1);
  }
}
