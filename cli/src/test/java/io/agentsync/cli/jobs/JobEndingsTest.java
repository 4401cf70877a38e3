package io.agentsync.cli.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.InternalAccess;
import io.agentsync.admin.HealthCheck;
import io.agentsync.admin.ServiceHealth;
import io.agentsync.cli.testing.Page;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.text.Scope;
import io.agentsync.testing.NeedsProc;
import io.agentsync.testing.ShortPath;
import io.agentsync.testing.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** Checks what every report says about each ending in {@code job-endings.txt}. */
@Tag("needs-time")
@NeedsProc
@Timeout(120)
class JobEndingsTest {

  private static final Path TABLE = Page.ROOT.resolve("cli/src/test/resources/job-endings.txt");
  private static final String ID = "night7";
  private static final String NOTHING = "-";
  private static final String NIGHTLY_CLEANUP =
      "cleanup --older-than=7d --state=completed,error --stale-agents --uncollected-older-than=7d";

  @TempDir(factory = ShortPath.class)
  private Path directory;

  private final SoftAssertions softly = new SoftAssertions();

  /** One row of the table, with the ending that it is under. */
  record EndingRow(String ending, String steps, Map<String, String> cells) {
    String cell(String column) {
      return Objects.requireNonNull(cells.get(column), column);
    }

    Scope scope() {
      return cell("in").equals("job") ? Scope.ofJob(ID) : Scope.ofRun(Optional.of(ID));
    }

    boolean isRunning() {
      return cell("jobs").startsWith("running");
    }

    List<String> words() {
      return cell("words").equals(NOTHING) ? List.of() : List.of(cell("words").split(", ", -1));
    }

    @Override
    public String toString() {
      return "%s (%s, %s)".formatted(ending, cell("in"), cell("AGENT"));
    }
  }

  static List<EndingRow> rows() throws IOException {
    List<EndingRow> rows = new ArrayList<>();
    List<String> columns = List.of();
    String ending = "";
    StringBuilder steps = new StringBuilder();
    for (String line : Files.readAllLines(TABLE)) {
      if (line.startsWith("= ")) {
        ending = line.substring(2);
        steps.setLength(0);
      } else if (line.startsWith("  ")) {
        steps.append(line.strip()).append(' ');
      } else if (line.startsWith("in ")) {
        columns = cells(line);
      } else if (!line.isBlank() && !line.startsWith("#")) {
        assertThat(cells(line)).as(line).hasSameSizeAs(columns);
        Map<String, String> cells = new LinkedHashMap<>();
        for (int i = 0; i < columns.size(); i++) {
          cells.put(columns.get(i), cells(line).get(i));
        }
        rows.add(new EndingRow(ending, steps.toString(), cells));
      }
    }
    return TestSize.sample(90, rows);
  }

  private static List<String> cells(String line) {
    return List.of(line.strip().split(" {2,}", -1));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("rows")
  void everyReportSaysWhatTheTableSays(EndingRow row) throws Exception {
    try (JobScript script = new JobScript(directory)) {
      for (String step : row.steps().split(";", -1)) {
        script.take(row.scope(), step.strip().replace("AGENT", row.cell("AGENT")));
      }
      assertThat(script.refusals()).isEmpty();

      checkReports(row, script, "");
      checkFirstMail(row, script.tool());
      checkNotifications(script.tool());
      softly.assertThat(mail(script).text()).as("second mail").isEmpty();

      softly.assertThat(cleanUp(script)).as("cleanup").isEqualTo(row.cell("cleanup"));
      checkReports(row, script, " after the cleanup");
      softly.assertThat(mail(script).text()).as("mail after the cleanup").isEmpty();

      if (row.isRunning()) {
        // This cleanup only ends the waits that are overdue.
        checkNightlyCleanup(row, script, "20h");
      }
      checkNightlyCleanup(row, script, "8d");
    }
    softly.assertAll();
  }

  @Test
  void aWorkersFailureIsNotResolvedByTheFailureOfItsGather() throws Exception {
    Scope job = Scope.ofJob(ID);
    try (JobScript script = new JobScript(directory)) {
      script.take(job, "exec wind for facts");
      script.take(job, "wind throws");
      assertThat(mail(script).subjects()).containsExactly("wind");

      script.take(job, "gather facts --agent boss --from wind");

      assertThat(mail(script).text()).doesNotContain("Resolved");
    }
  }

  private void checkReports(EndingRow row, JobScript script, String when) throws Exception {
    Tool tool = script.tool();
    Map<String, String> said = new LinkedHashMap<>();
    said.put("jobs", jobs(tool));
    said.put("explain", explain(row, tool));

    Tool.Ran check = tool.run("stats", "--check", "-q");
    PrintedAlarms alarms = PrintedAlarms.of(check);
    said.put("check", cell(alarms.subjects()));
    softly.assertThat(check.code()).as("exit code of the check" + when).isEqualTo(code(alarms));
    followAdvice(row, alarms, tool, "check" + when);

    said.put("Nagios", List.of("OK", "WARNING", "CRITICAL", "UNKNOWN").get(nagios(tool)));

    Tool.Ran diagnosis = tool.run("diagnose");
    said.put("diagnose", List.of("healthy", "unhealthy").get(diagnosis.code()));
    if (diagnosis.code() != 0) {
      checkWords(row, diagnosis.out(), "diagnose" + when);
      softly.assertThat(diagnosis.out()).as("diagnose" + when).contains(ID);
    }

    said.put("Spring", spring(row, script, when));
    said.forEach(
        (column, cell) -> softly.assertThat(cell).as(column + when).isEqualTo(row.cell(column)));
  }

  private void checkFirstMail(EndingRow row, Tool tool) throws Exception {
    PrintedAlarms mail = PrintedAlarms.of(tool.run("stats", "--check", "--changes"));
    softly.assertThat(cell(mail.subjects())).as("mail").isEqualTo(row.cell("mail"));
    softly.assertThat(cell(mail.subcommands())).as("suggests").isEqualTo(row.cell("suggests"));
    if (!mail.subjects().isEmpty()) {
      checkWords(row, mail.text(), "mail", true);
    }
    followAdvice(row, mail, tool, "mail");
  }

  private void checkNotifications(Tool tool) throws IOException {
    Path log = Files.createFile(directory.resolve("notified"));
    String command = "echo \"$CAUSE_AGENTS $CAUSE_SYNC_POINTS\" >>" + log;
    Tool.Ran monitor = tool.run("monitor", "--interval=100ms", "--count=2", "--notify", command);
    PrintedAlarms alarms = PrintedAlarms.of(tool.run("stats", "--check", "-q"));
    alarms
        .shownSubjects()
        .forEach(it -> softly.assertThat(monitor.out()).as("monitor").contains(it));
    List<String> subjects = alarms.subjects();
    softly.assertThat(Files.readAllLines(log)).as("notifications").hasSameSizeAs(subjects);
    for (String subject : subjects) {
      softly.assertThat(Files.readString(log)).as("notifications").contains(subject);
    }
  }

  /** What the crontab of the manual ends or removes is no news. */
  private void checkNightlyCleanup(EndingRow row, JobScript script, String time) throws Exception {
    boolean ended = !row.isRunning();
    script.take(row.scope(), "later " + time);
    PrintedAlarms later = mail(script);
    if (ended) {
      softly.assertThat(later.subjects()).as("mail after " + time).isEmpty();
    }
    script.take(row.scope(), NIGHTLY_CLEANUP);
    softly
        .assertThat(mail(script).text())
        .as("mail after the cleanup at " + time)
        .doesNotContain("New:", "Again");
    if (ended) {
      softly
          .assertThat(jobs(script.tool()))
          .as("jobs after the cleanup at " + time)
          .isEqualTo(row.cell("jobs"));
    }
  }

  private void followAdvice(EndingRow row, PrintedAlarms alarms, Tool tool, String source)
      throws Exception {
    if (alarms.subjects().isEmpty()) {
      return;
    }
    String screen = alarms.follow(tool);
    String what = "the command in the " + source + ", " + alarms.subcommands();
    softly.assertThat(screen).as(what).doesNotContainPattern("\\bHEALTHY\\b");
    softly.assertThat(screen).as(what).contains(alarms.shownSubjects());
    checkWords(row, screen, what);
  }

  private void checkWords(EndingRow row, String screen, String what) {
    checkWords(row, screen, what, false);
  }

  private void checkWords(EndingRow row, String screen, String what, boolean isMail) {
    for (String cell : row.words()) {
      boolean isPrivate = cell.startsWith("(");
      String words = isPrivate ? cell.substring(1, cell.length() - 1) : cell;
      boolean wanted = !(isPrivate && isMail);
      String fault = wanted ? "lacks" : "has";
      softly
          .assertThat(PrintedAlarms.shows(screen, words))
          .withFailMessage(() -> "[%s] %s \"%s\":%n%s".formatted(what, fault, words, screen))
          .isEqualTo(wanted);
    }
  }

  private static String jobs(Tool tool) {
    JsonNode jobs = tool.run("jobs", "--since", "9d", "--json").json().get("jobs");
    if (jobs.size() != 1) {
      return jobs.size() + " jobs";
    }
    boolean needsAttention = !jobs.get(0).get("severity").asString().equals("INFO");
    return outcome(jobs.get(0)) + (needsAttention ? "!" : "");
  }

  private static String explain(EndingRow row, Tool tool) {
    Tool.Ran story = tool.run("explain", "--json", "--" + row.cell("in"), ID);
    return story.out().isEmpty() ? story.err() : outcome(story.json());
  }

  private static String outcome(JsonNode job) {
    return job.get("outcome").asString().toLowerCase(Locale.ROOT);
  }

  private static int code(PrintedAlarms alarms) {
    return alarms.subjects().isEmpty() ? 0 : 1;
  }

  private static int nagios(Tool tool) {
    return tool.run("stats", "--check", "-o", "nagios").code();
  }

  private static PrintedAlarms mail(JobScript script) {
    return PrintedAlarms.of(script.tool().run("stats", "--check", "--changes"));
  }

  private String spring(EndingRow row, JobScript script, String when) {
    var details =
        ServiceHealth.read(InternalAccess.admin(script.service()), HealthCheck.FORGET_AFTER);
    List<String> kinds = new ArrayList<>();
    details.causes().forEach(any -> kinds.add("cause"));
    details.failures().forEach(any -> kinds.add("failure"));
    if (!kinds.isEmpty()) {
      checkWords(row, details.causes() + " " + details.failures(), "Spring" + when);
    }
    return cell(kinds);
  }

  /** Returns the job or the waits that a plain cleanup removes. */
  private static String cleanUp(JobScript script) {
    JsonNode removed = script.tool().run("cleanup", "--json").json().get("removed");
    return cell(
        removed
            .valueStream()
            .filter(it -> it.get("kind").asString().equals("syncPoint"))
            .map(it -> it.get("id").asString().split(" ", -1)[0])
            .toList());
  }

  /** Writes names as the table does, without the digests of a fan-out's workers. */
  private static String cell(List<String> names) {
    Stream<String> plain = names.stream().map(it -> it.replaceFirst("-[a-z0-9]{12}$", ""));
    return names.isEmpty() ? NOTHING : String.join(",", plain.sorted().toList());
  }
}
