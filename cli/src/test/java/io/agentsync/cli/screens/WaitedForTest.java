package io.agentsync.cli.screens;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** {@code stats} says where the time has gone, and which waits stand out. */
class WaitedForTest {

  private static final String QUICK_ROUNDS = "1 a; 1 b; 1.4 c; 2 a; 2 b; 2.4 c; 3 a; 3 b; 3.4 c";

  @TempDir Path directory;

  private WrittenWaits waits;

  @BeforeEach
  void open() throws IOException {
    waits = new WrittenWaits(directory);
  }

  @ParameterizedTest(name = "{0}")
  @CsvFileSource(resources = "/charges.txt", delimiter = '|')
  void eachSecondIsChargedToTheAgentsThatWereMissing(
      String situation, String steps, @Nullable String charges) throws IOException {
    JsonNode stats = waits.play(steps).tool().run("stats", "--json").json();

    assertThat(stats.get("problems")).isEmpty();
    assertThat(charges(stats)).as(situation).isEqualTo(charges == null ? "" : charges);
  }

  private static String charges(JsonNode stats) {
    return stats
        .get("waitedFor")
        .valueStream()
        .map(it -> it.get("agent").asString() + " " + it.get("seconds").asString())
        .collect(Collectors.joining(", "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 a; 10 b; 10.2 c | b and c cost the others about 5.4s each in total
          0 a; 10 b; 11 c   | c cost the others 7s in total
          """)
  void agentsWithinATenthAreTheCostliestTogether(String steps, String line) throws IOException {
    assertThat(waits.play(steps).tool().run("stats").out()).contains("Costliest agent: " + line);
  }

  @Test
  void theHeadlineCutsTheCheapestNames() throws IOException {
    for (String late : List.of("a 10", "b 10", "c 10.4", "z 10.5")) {
      String[] words = late.split(" ", -1);
      waits.play("at %s; team x %1$s; 0 x; %s %1$s".formatted(words[0], words[1]));
    }

    assertThat(waits.tool().run("stats").out()).contains("Costliest agent: z, c, +2 cost");
  }

  /** Only x waits: 6 seconds for a, and then for b and c. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          reader | writer | 4    | 4   | role: writer (2 agents) cost the others 8s in total
          reader | writer | 3    | 3   | agent: a cost the others 6s in total
          reader | writer | 19.5 | 0.5 | role: writer (2 agents) cost the others 20s in total, nearly all of it b
          writer | writer | 4    | 4   | agent: a cost the others 6s in total
          Reader | Writer | 4    | 4   | agent: a cost the others 6s in total
          """)
  void theHeadlineNamesAChosenRoleWhoseAgentsTogetherCostMost(
      String ofA, String ofOthers, double b, double c, String line) throws IOException {
    waits.play("0 register a %s; 0 register b %s; 0 register c %2$s".formatted(ofA, ofOthers));
    waits.play("team x a; 0 x; 6 a; at q; team x b; 10 x; %s b".formatted(10 + b));
    waits.play("at r; team x c; 40 x; %s c".formatted(40 + c));

    assertThat(waits.tool().run("stats").lines()).contains("Costliest " + line);
  }

  @Test
  void anAgentWithABacklogPassesOnOnlyAFewOfItsShares() throws IOException {
    waits.play("team b c; phases p; 0 b; 11 c; team a b");
    for (int i = 0; i < 30; i++) {
      waits.play("at item%d; 1 a; 11 b".formatted(i));
    }

    assertThat(charges(waits.tool().run("stats", "--json").json())).isEqualTo("c 211, b 100");
  }

  @Test
  void aLongWaitIsForThePartnerThatHasCrashed() throws IOException {
    waits.play(QUICK_ROUNDS + "; 4 register c; 10 a; 19 register c2; 20.2 b; 20.2 c2");
    Tool tool = waits.play("at q; team b c; 10 b; 20 c2").tool();

    assertThat(longWaits(tool.run("stats").lines()))
        .containsExactly("01:00:10 p#4 10s c agent died COMPLETED");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          10 a; 10 b; 12 withdraw a; 12 withdraw b; 56 a2; 56 b2; 57 c2 | 3
          10 a; 10 b; 12 abort; 56 a2; 56 b2; 57 c2                     | 3
          10 a; 10 b; 12 withdraw a; 56 a2; 57 c2                       | 47
          10 a; 10 b; 12 lost c; 17 a; 17 b; 18 c2                      | 8
          """)
  void timeInWhichNobodyWasWaitingSetsNoMaximum(String steps, int seconds) throws IOException {
    Tool tool = waits.play("phases p; " + steps).tool();

    assertThat(tool.run("stats", "--json").json().at("/wait/maxSeconds").asInt())
        .isEqualTo(seconds);
    assertThat(tool.run("stats", "-o", "prometheus").out())
        .containsPattern("quantile=\"1\".*} " + seconds + "\n");
  }

  @Test
  void eachOfSeveralSyncPointsHasItsTotalAndItsUsualWait() throws IOException {
    Tool tool = waits.play(QUICK_ROUNDS + "; at q; 10 a; 10 b; 14 c").tool();

    assertThat(tool.run("stats").out())
        .contains("Total by sync point: q 8s (usually 4s); p 2.4s (usually 400ms)\n");
  }

  @Test
  void aSingleSyncPointNeedsNoLine() throws IOException {
    assertThat(waits.play(QUICK_ROUNDS).tool().run("stats").out()).doesNotContain("by sync point");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          10 a; 10 b; 15 c                                | p#4 5s c - COMPLETED
          10 a; 10 b; 14.9 c                              |
          10 a; 10 b; 11 excuse c                         | p#4 1s c - excused
          10 a; 10 b; 11 force                            | p#4 1s c - FORCED
          10 a; 10 b; 11 abort                            | p#4 1s c - ABORTED
          10 a; 10 b; 900 timeout DIED c                  | p#4 1m c agent died TIMED_OUT
          10 a; 11 withdraw a                             |
          10 a; 10 b; 30 withdraw a; 30 withdraw b        | p#4 20s c - given up
          10 a; 10 b; 40 now                              |
          4 register c; 10 a; 10 b; 19 register c2; 20 c2 | p#4 10s c agent died COMPLETED
          phases p; 10 a; 10 b; 30 lost c; 31 a; 31 b; 40 c2 | p round 4 30s c agent died COMPLETED
          phases p; 9 register a; 9 register b; 10 a; 10 b; 49 register a2; 49 register b2; 50 a2; 50 b2; 51 c2 | p round 4 41s - all waiters died COMPLETED
          phases p; 10 a; 10 b; 12 withdraw a; 12 withdraw b; 56 a2; 56 b2; 57 c2 |
          10 a; 10 b; 50 a2; 50 b2; 51 c                  | p#4 41s c - COMPLETED
          9 register a; 9 register b; 10 a; 10 b; 10.5 report a; 18 c; 30 register a2; 30 register b2 | p#4 8s c - COMPLETED
          """)
  void aWaitStandsOutIfItFailedWasRepairedOrWasSlow(String steps, @Nullable String row)
      throws IOException {
    Tool tool = waits.play(QUICK_ROUNDS + "; " + steps).tool();

    assertThat(longWaits(tool.run("stats").lines()))
        .isEqualTo(row == null ? List.of() : List.of("01:00:10 " + row));
  }

  private static List<String> longWaits(List<String> screen) {
    return screen.stream()
        .dropWhile(it -> !it.contains("LONGEST WAITS"))
        .skip(1)
        .takeWhile(it -> !it.isEmpty())
        .map(it -> it.replaceAll(" +", " "))
        .toList();
  }

  @Test
  void waitsThatAlwaysPassWithTheirMinimumDoNotStandOut() throws IOException {
    Tool tool = waits.play("atLeast 1; 0 a; 60 minimum; 61 a; 121 minimum").tool();

    assertThat(tool.run("stats").out()).doesNotContain("LONGEST WAITS");
  }

  @Test
  void onlyTheFiveLongestAreListed() throws IOException {
    for (int i = 1; i <= 7; i++) {
      waits.play("%d a; %d force".formatted(10 * i, 11 * i));
    }

    assertThat(waits.tool().run("stats", "--json").json().get("longestWaits").valueStream())
        .map(it -> it.get("seconds").asInt())
        .containsExactly(7, 6, 5, 4, 3);
  }

  @Test
  void aWaitOfAnotherDayHasItsDate() throws IOException {
    Tool tool = waits.play("0 a; 1 force; 90000 now").tool();

    assertThat(longWaits(tool.run("stats").lines()).get(0)).startsWith("Mar 3 01:00:00 p#1");
  }

  @Test
  void aPeriodLimitsTheFiguresToTheWaitsThatEndedInIt() throws IOException {
    Tool tool = waits.play("0 a; 0 b; 60 timeout DIED c; 70 a; 70 c; 100 b; 110 now").tool();

    JsonNode stats = tool.run("stats", "--since", "20s", "--json").json();

    assertThat(charges(stats)).isEqualTo("b 60");
    assertThat(stats.get("syncPoints").get("total").asInt()).isEqualTo(1);
    assertThat(stats.get("costliestCauses")).isEmpty();
  }

  @Test
  void aTimeoutThatIsNoticedLateBelongsToThePeriodOfItsDeadline() throws IOException {
    Tool tool = waits.play("0 a; 0 b; 900 timeout DIED c").tool();

    assertThat(tool.run("stats", "--since", "1m", "--json").json().get("costliestCauses"))
        .isEmpty();
  }

  @Test
  void aPeriodMayBeLongerThanTheCalendar() throws IOException {
    Tool tool = waits.play("0 a; 0 b; 5 c").tool();

    assertThat(charges(tool.run("stats", "--since", "999999999999d", "--json").json()))
        .isEqualTo("c 10");
  }

  @Test
  void aPeriodLimitsTheCrashes() throws IOException {
    waits.play("phases p; 0 register c; 1 a; 1 b; 1 c; 20 register c2; 90 a; 90 b; 90 c2");

    assertThat(waits.tool().run("stats", "--since", "2m").out()).contains("Crashed: c");
    assertThat(waits.tool().run("stats", "--since", "80s").out()).doesNotContain("Crashed");
  }

  @Test
  void aPeriodIsNamed_andHidesNothingThatIsWrongNow() throws IOException {
    Tool tool = waits.play("0 a; 0 b; 60 timeout DIED c; 500 now").tool();

    assertThat(tool.run("stats", "--since", "1m").out())
        .containsSubsequence("UNHEALTHY", "Period: the waits that ended in the last 1m\n")
        .doesNotContain("LONGEST WAITS", "oldest recorded");
  }

  @Test
  void aSlowWaitStandsOutEvenIfThePeriodHasNoOther() throws IOException {
    Tool tool = waits.play(QUICK_ROUNDS + "; 100 a; 100 b; 110 c").tool();

    assertThat(longWaits(tool.run("stats", "--since", "30s").lines())).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--check",
        "--changes",
        "--warn-after=1m",
        "--output=nagios",
        "--output=prometheus"
      })
  void aPeriodIsRefusedWithTheCheckAndForMonitoringSystems(String option) {
    Tool.Ran ran = waits.tool().run("stats", "--since", "1h", option);

    assertThat(ran.err() + ran.out()).contains("--since cannot be used with", "Leave it out");
    assertThat(ran.code()).isEqualTo(option.endsWith("nagios") ? 3 : 2);
  }

  @Test
  void fiveAgentsAndThreeIncidentsFitOneScreen() throws IOException {
    waits.play("team a b c d e; phases p q; 0 register a; 0 register b");
    for (int second = 0; second < 40; second += 4) {
      waits.play("at p; %1$d a; %1$d b; %1$d c; %1$d.1 d; %1$d.2 e".formatted(second));
      waits.play("at q; %1$d e; %1$d d; %1$d.1 c; %1$d.2 b; %1$d.3 a".formatted(second + 2));
    }
    waits.play("at p; 50 a; 50 b; 50 c; 50 d; 80 excuse e");
    waits.play("at q; 90 a; 90 b; 90 c; 90 e; 110 lost d; 111 a; 111 b; 111 c; 111 e; 120 d2");
    waits.play("at p; 130 a; 130 b; 169 register a2; 169 register b2");
    waits.play("170 a2; 170 b2; 171 c; 171 d2; 171 e");

    List<String> screen = waits.tool().run("stats").lines();

    assertThat(longWaits(screen)).hasSize(3);
    assertThat(screen.stream().dropWhile(it -> !it.startsWith("GENERATIONS")))
        .hasSizeLessThanOrEqualTo(21)
        .allMatch(it -> it.length() <= 80);
  }
}
