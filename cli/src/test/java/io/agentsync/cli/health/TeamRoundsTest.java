package io.agentsync.cli.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.InternalAccess;
import io.agentsync.Phases;
import io.agentsync.SynchronizedAgent;
import io.agentsync.cli.testing.SituationMaker;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.ManualTime;
import io.agentsync.model.text.Scope;
import io.agentsync.testing.ShortPath;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How {@code explain} tells the story of a team. */
@Tag("needs-time")
class TeamRoundsTest {
  private static final String ONE_TIMEOUT =
      "all starts; crawler arrives; unwatched 61m; work; work; work; work; all returns";

  private Site site;

  @BeforeEach
  void open(@TempDir(factory = ShortPath.class) Path directory) {
    site = new Site(directory, new ManualTime());
  }

  @AfterEach
  void close() throws Exception {
    site.close();
  }

  private void play(String steps) throws Exception {
    for (String step : steps.split("; ", -1)) {
      site.play(step);
    }
  }

  private Tool.Ran run(String line) {
    return Tool.in(
            Map.of("AGENT_SYNC_STORE", site.operator.location(), "COLUMNS", "80", "NO_COLOR", "1"))
        .onTerminal()
        .by(site.time)
        .run((line + " --no-input").split(" "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          unwatched 7s; crawler arrives                                  | in round 1 .* Round 1 collect crawler 9.2s "crawler-collect-1" publisher 9.2s working
          work; work; unwatched 7s                                       | Round 2 collect crawler 9.1s working
          work; work; all returns                                        | completed in 0.3s, after 1 round (?!.*Round 2)
          work; crawler arrives; all stops                               | publish crawler .* arrival undone: "crawler-publish-1" .* scorer 0.2s stopped
          work; scorer throws boom; unwatched 5m; scorer starts; work    | scorer 0.2s "scorer-publish-1" after 1 failure: IllegalStateException: boom
          work; unwatched 7s; work; scorer dies; scorer starts; work     | scorer 9.2s "scorer-publish-1" Round 2 .* after 1 failure: did not record its end
          crawler arrives; scorer throws boom; unwatched 1m              | scorer 0.2s 1 failure: IllegalStateException: boom
          crawler arrives; sync-diag excuse collect scorer --job=j            | scorer 0.2s excused .* excused scorer at
          crawler arrives; unwatched 61m; work                           | crawler 0.1s .* 2 attempts in 1h.* .timed out.
          """)
  void theRowsSayWhatEachMemberDid(String steps, String expected) throws Exception {
    play("in job j; all starts; " + steps);

    assertThat(run("explain --job=j").out().replaceAll("\\s+", " ")).containsPattern(expected);
  }

  @Test
  void aPayloadIsShownOnce_underItsRound() throws Exception {
    play("as commands; in job j; " + ONE_TIMEOUT);

    for (String options : List.of("", " -v", " -o html", " --agent=crawler")) {
      assertThat(run("explain --job=j" + options).out())
          .containsOnlyOnce("crawler-collect-1")
          .containsSubsequence("ound 1", "crawler-collect-1", "ound 2", "crawler-collect-2")
          .doesNotContain("collect#");
    }
  }

  @Test
  void aPhaseOutsideAJobNamesItsRounds() throws Exception {
    play(ONE_TIMEOUT);

    assertThat(run("explain collect").out())
        .containsPattern("(?m)^2 +3 .*outcome")
        .contains("collect in round 1 had 1 failed attempt", "round 2 ended with COMPLETED");
    assertThat(run("explain collect#2 --json").out())
        .contains("\"generation\":2", "\"round\":1")
        .doesNotContain("\"round\":2");
    assertThat(run("explain collect -o html").out()).contains("round 2, #3");
  }

  @Test
  void anEarlierRoundIsNotTheOneThatIsOpen() throws Exception {
    play("all starts; work; work; work; work; crawler arrives");

    assertThat(run("explain collect#1").out().strip())
        .endsWith("collect: round 1 has completed; round 3 is still open");
  }

  @Test
  void aFailedAttemptDoesNotGetTheOutcomeOfALaterRound() throws Exception {
    play(ONE_TIMEOUT);

    assertThat(run("explain collect#1").out())
        .contains("collect: round 1 had a failed attempt; round 2 ended with COMPLETED");
  }

  @Test
  void aStartWithoutWorkAddsNoTime() throws Exception {
    play("in job j; all starts; unwatched 30s; work; work; all returns");
    String story = run("explain --job=j").out();
    String jobs = run("jobs -o plain").out();

    play("unwatched 5m; all starts; all returns");

    assertThat(run("explain --job=j").out()).isEqualTo(story);
    assertThat(run("jobs -o plain").out()).isEqualTo(jobs);
  }

  @Test
  void aRoundInWhichTheGuestsChangedIsNeverFolded() throws Exception {
    play("in job j; all starts; work; work; ann,bob applies" + "; work".repeat(14));
    play("ann leaves; work; bob stops" + "; work".repeat(25));

    assertThat(run("explain --job=j").lines())
        .hasSizeLessThan(25)
        .containsSubsequence(
            "Round 3: ann and bob joined as guests", "Round 9: ann left; bob was dropped");
    assertThat(run("explain --job=j -o html").out().replaceAll("(?s)<details.*?</details>", ""))
        .contains("Round 3: ann and bob joined as guests", "Round 9: ann left; bob was dropped")
        .doesNotContain("Round 4");
    assertThat(run("explain collect --job=j").out().replaceAll("\\s+", " "))
        .containsSubsequence(
            "ann and bob joined as guests",
            "ann left",
            "bob had left or been dropped",
            "... generations");
    assertThat(run("explain publish --job=j -o html").out())
        .contains("ann and bob were admitted as guests", "bob was dropped");
  }

  @Test
  void aRoundInWhichTheListChangedIsNeverFolded() throws Exception {
    writeWith("writer", "writer", 10);
    CompletableFuture<Void> editor =
        CompletableFuture.runAsync(() -> writeWith("editor", "writer", 20));
    SituationMaker.until("the editor is waiting", () -> run("list").out().contains("SYNCING"));
    writeWith("writer", "editor", 20);
    editor.get();
    CompletableFuture<Void> alone =
        CompletableFuture.runAsync(() -> writeWith("writer", "writer", 40));
    SituationMaker.until(
        "the writer has finished",
        () -> {
          site.time.advance(Duration.ofSeconds(1));
          return alone.isDone();
        });

    assertThat(run("explain --job=j").lines())
        .contains(
            "Round 11: editor joined the team's list", "Round 21: editor left the team's list");
    assertThat(run("explain draft --job=j").out().replaceAll("\\s+", " "))
        .containsSubsequence(
            "generations 1 to 10", "editor joined", "generations 12 to 20", "editor left");
  }

  private void writeWith(String agent, String other, int lastRound) {
    try {
      InternalAccess.in(site.operator, Scope.ofJob("j"))
          .agent(agent)
          .run(me -> {
            Phases phases = me.joinPhases(Set.of(other), "draft");
            while (phases.round() <= lastRound) {
              phases.advance();
            }
          });
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void aNewcomerWithALongerListIsToldBothWays() throws Exception {
    play("all starts; work; work; ann applies; work; work; crawler arrives");

    SynchronizedAgent newcomer =
        new SynchronizedAgent("dan", site.operator) {
          @Override
          protected boolean validateConfig() {
            return true;
          }

          @Override
          protected Map<String, Object> run() throws InterruptedException {
            joinPhases(Set.copyOf(Site.TEAM), "collect", "publish").advance();
            return Map.of();
          }
        };

    assertThatThrownBy(newcomer::execute)
        .hasMessageContainingAll(
            "start dan with --guest", "joinPhasesAsGuest", "stop the whole team")
        .hasMessageNotContaining("ann");
    assertThat(run("diagnose collect").out().replaceAll("\\s+", " "))
        .contains("dan expected {crawler, dan, publisher, scorer}", "start dan with --guest");
    play("work; work; work");
    assertThat(run("diagnose").out().replaceAll("\\s+", " "))
        .contains("--guest or joinPhasesAsGuest", "stop the whole team");
  }

  @Test
  void excusingAGuestSaysThatItIsDropped() throws Exception {
    play("all starts; work; work; ann applies; work; work; all arrives");

    assertThat(run("excuse collect ann --dry-run").out().replaceAll("\\s+", " "))
        .contains("That would drop the guest ann from the team");
  }

  private void writeAlone(int rounds, Object payload) throws Exception {
    InternalAccess.in(site.operator, Scope.ofJob("j"))
        .agent("writer")
        .run(me -> {
          Phases phases = me.joinPhases(Set.of("writer"), "draft");
          while (phases.round() <= rounds) {
            site.time.advance(Duration.ofSeconds(1));
            phases.advanceWith(payload);
          }
        });
  }

  @Test
  void aLongJobShowsItsLastRounds_andAllOnRequest() throws Exception {
    writeAlone(30, "tide ".repeat(20_000));

    assertThat(run("explain --job=j").lines())
        .hasSizeLessThan(24)
        .allMatch(it -> it.length() <= 80)
        .contains("Round 30")
        .doesNotContain("Round 1");
    assertThat(run("explain --job=j -v").lines())
        .filteredOn(it -> it.matches("  draft  writer  1.0s  \"tide .*\" \\(97 KiB\\)"))
        .hasSize(30);
  }

  @Test
  void aPayloadIsMaskedAndEscaped() throws Exception {
    writeAlone(1, "{\"say\": \"<b>\u001b[2J API_TOKEN=hunter2abc now\"}\n");

    assertThat(run("explain --job=j").out())
        .contains("{\"say\": \"<b>")
        .doesNotContain("\u001b", "hunter2");
    assertThat(run("explain --job=j -o html").out())
        .contains("&lt;b&gt;")
        .doesNotContain("hunter2");
  }

  @Test
  void stepsFollowTheRounds() throws Exception {
    writeAlone(1, "text");
    play("job j succeeds");

    assertThat(run("explain --job=j").out()).containsSubsequence("Round 1", "\"text\"", "fetch");
  }

  @Test
  void aSubsetMeetsWithinTheRoundOfItsTeam() throws Exception {
    play("in job j; crawler,publisher starts; crawler,publisher arrives");
    site.view()
        .agent("scorer")
        .run(me -> {
          Phases team = me.joinPhases(Set.copyOf(Site.TEAM), "collect", "publish");
          Phases subset = me.joinPhases(Set.of("scorer"), "check");
          for (int i = 0; i < 2; i++) {
            site.time.advance(Duration.ofSeconds(2));
            subset.advanceWith(i);
          }
          site.time.advance(Duration.ofSeconds(1));
          team.advance();
        });

    assertThat(run("explain --job=j").out().replaceAll("\\s+", " "))
        .contains(
            "slowest first: scorer 5.0s",
            "Round 1 check scorer 2.0s 0 check (round 2) scorer 2.0s 1 collect",
            "scorer 5.0s arrived last");
  }
}
