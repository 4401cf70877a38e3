package io.agentsync.cli.upgrade;

import static io.agentsync.cli.testing.RecordedStore.stateFile;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.agentsync.cli.testing.RecordedStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import io.agentsync.testing.NeedsProc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * {@code stats --changes} continues from the state file of a released commit: it repeats no mail,
 * and loses none that is still due. {@code sample-changes.sh} has recorded the file and its store,
 * and {@code mails.txt} shows what the release has sent.
 */
@Tag("needs-time")
@NeedsProc
@Timeout(120)
@ParameterizedClass
@ValueSource(strings = {"79f93d73", "604e2605", "dc945abc"})
class ReleasedChangesTest {

  private static final String NEW = "New";
  private static final String ALL_CLEAR = "all-clear";

  private final Path recorded;
  @TempDir private Path directory;
  private Path store;
  private Instant lastCheckOfRelease;
  private Instant now;
  private final List<String> mailed = new ArrayList<>();

  ReleasedChangesTest(String release) {
    recorded = Path.of("src/test/resources/changes", release);
  }

  @BeforeEach
  void restore() throws IOException {
    store = directory.toRealPath().resolve("store");
    RecordedStore.copyTree(recorded.resolve("store"), store);
    restoreState("state");
    lastCheckOfRelease = Instant.parse(Files.readString(recorded.resolve("time.txt")).strip());
    now = lastCheckOfRelease;
  }

  @ParameterizedTest
  @ValueSource(strings = {"state", "state-on-full-disk"})
  void theFirstChecksRepeatNoMail(String recording) throws IOException {
    restoreState(recording);

    checkAfter("1s", "2s");

    assertThat(mailed).isEmpty();
  }

  /** The earliest releases have saved neither of these fields. */
  @ParameterizedTest
  @ValueSource(strings = {"\"causes\":\\[[^]]*],", ",\"reasons\":.*(?=})"})
  void anOlderFileRepeatsNoMail(String field) throws IOException {
    Path file = directory.resolve(stateFile(store.toString()));
    String saved = Files.readString(file);
    assumeTrue(saved.contains("\"version\":1"), "a later format always has them");
    assertThat(saved).containsPattern(field);
    Files.writeString(file, saved.replaceAll(field, ""));

    checkAfter("1s", "2s");

    assertThat(mailsAbout("open|relapsed|blocked|awaited|expired|monday")).isEmpty();
  }

  /** A file with other fields needs a new format number, or the release would misread it. */
  @Test
  void theSavedFileKeepsTheFieldsOfItsVersion() throws IOException {
    Path file = directory.resolve(stateFile(store.toString()));
    String released = Files.readString(file);
    assumeTrue(released.contains("\"version\":2"), "an earlier format is converted");

    checkAfter("1s");

    assertThat(fieldsOf(Files.readString(file))).containsAll(fieldsOf(released));
  }

  private static List<String> fieldsOf(String json) {
    return Pattern.compile("\"(\\w+)\":").matcher(json).results().map(it -> it.group(1)).toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"open", "relapsed", "resolved", "blocked|awaited", "expired"})
  void anUnchangedProblemIsNeverMailedAgain(String subject) {
    checkAfter("1s", "2h", "13h");

    assertThat(mailsAbout(subject)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "open,            deregister open",
    "relapsed,        deregister relapsed",
    "returned,        deregister returned",
    "blocked|awaited, deregister awaited; arrive blocked --agent=awaited",
    "expired,         arrive expired --agent=a --with=a",
    "monday,          step fetch --job=monday true; step fetch --job=tuesday true"
  })
  void aProblemThatEndsDuringTheUpgradeGetsOneAllClear(String subject, String commands) {
    fix(commands);

    checkAfter("1s", "61m", "3h");

    assertThat(mailsAbout(subject)).containsExactly(ALL_CLEAR);
  }

  @Test
  void aPausedProblemGetsItsAllClear() {
    checkAfter("1s", "61m", "3h");

    assertThat(mailsAbout("paused")).containsExactly(ALL_CLEAR);
  }

  @Test
  void theAllClearOfARelapseWaitsForAnHour() {
    fix("deregister relapsed");

    checkAfter("1s", "50m");

    assertThat(mailsAbout("relapsed")).isEmpty();
  }

  @Test
  void aProblemThatHasReturnedIsMailedOnceItHasLasted() {
    checkAfter("1s", "2m", "2h");

    assertThat(mailsAbout("returned")).containsExactly(NEW);
  }

  @Test
  void aReportedReasonIsStillHeldBack() {
    Ran ran = tool().run("step", "fetch", "--job=friday", "sh", "-c", "echo HTTP 503 >&2; exit 1");
    assertThat(ran.err()).contains("HTTP 503");

    checkAfter("1s", "11h");

    assertThat(mailsAbout("friday")).isEmpty();
  }

  @Test
  void aHeldBackFailureIsMailedAfterTwelveHours() {
    checkAfter("1s", "12h", "25h");

    assertThat(mailsAbout("tuesday")).containsExactly("Again (1 time since the last report)");
  }

  private void restoreState(String recording) throws IOException {
    RecordedStore.restoreState(recorded.resolve(recording), store, directory);
  }

  private void fix(String commands) {
    for (String command : commands.split("; ", -1)) {
      Ran ran = run(command);
      assertThat(ran.code()).as(ran.err()).isZero();
    }
  }

  /** Runs a check at each of these times after the last check of the release. */
  private void checkAfter(String... times) {
    for (String time : times) {
      now = lastCheckOfRelease.plus(Duration.parse("PT" + time));
      Ran ran = run("stats --changes");
      assertThat(ran.code()).as(ran.toString()).isEqualTo(1);
      mailed.addAll(ran.lines());
    }
  }

  /** Returns the kind of each line whose agent, sync point or job matches a regular expression. */
  private List<String> mailsAbout(String subject) {
    return mailed.stream()
        .filter(it -> !it.startsWith("What to do:"))
        .filter(it -> it.matches("[^:]+: [^:]*\\b(agent|sync point|job) (" + subject + ")\\b.*"))
        .map(it -> it.substring(0, it.indexOf(':')))
        .map(it -> it.matches("Resolved|No longer counts") ? ALL_CLEAR : it)
        .toList();
  }

  private Ran run(String arguments) {
    return tool().run(arguments.split(" ", -1));
  }

  private Tool tool() {
    return Tool.in(
            Map.of("AGENT_SYNC_STORE", store.toString(), "XDG_STATE_HOME", directory.toString()))
        .at(now);
  }
}
