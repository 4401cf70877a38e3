package io.agentsync.cli.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.Agent;
import io.agentsync.Phases;
import io.agentsync.model.ManualTime;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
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
import org.junit.jupiter.params.provider.ValueSource;

/** What the screens advise when a team is quiet in round 2, and some members are not running. */
@Tag("needs-time")
@Timeout(120)
@DisabledOnOs(OS.WINDOWS)
class DownMembersTest {
  private static final String REBOOT = "crawler arrives; all stops; crawler,publisher starts";
  private static final String ADVICE =
      "scorer is not running. If it still belongs to the team, start it.";
  private static final Pattern NAMED =
      Pattern.compile("(?m)^  (.*) (?:is|are) not running\\. If .* to the team, start (?:it|them)");

  private Site site;

  @BeforeEach
  void open(@TempDir Path directory) {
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

  private void quietAfter(String steps) throws Exception {
    play("all starts; work; work; " + steps + "; unwatched 5m");
  }

  private String out(String command) {
    return site.checker.run(command.split(" ", -1)).out();
  }

  private String named(String command) {
    return NAMED.matcher(out(command)).results().map(it -> it.group(1)).findAny().orElse("-");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "list",
        "-v",
        "diagnose",
        "diagnose collect",
        "diagnose publish",
        "monitor --count 1"
      })
  void everyScreenNamesTheMember(String command) throws Exception {
    quietAfter(REBOOT);
    assertThat(out(command)).containsOnlyOnce(ADVICE).doesNotContain("restart them");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          as classes  | all stops; crawler,publisher starts                     | scorer
          as blocks   | all stops; crawler,publisher starts                     | scorer
          as commands | all stops; crawler,publisher starts                     | scorer
          in job j    | all stops; crawler,publisher starts                     | scorer
          as classes  | all dies; crawler,publisher starts                      | scorer
          in job j    | all dies; crawler,publisher starts                      | scorer
          as blocks   | scorer throws boom                                      | scorer
          as classes  | scorer stops; publisher dies                            | publisher and scorer
          as classes  | scorer stops; sync-diag cleanup --older-than=0s         | scorer
          as classes  | scorer dies; sync-diag cleanup --older-than=0s --stale-agents=1ms | scorer
          as classes  | scorer arrives; scorer dies; crawler,publisher arrives  | scorer
          as classes  | scorer dies; sync-diag deregister scorer; crawler stops | crawler
          # Nothing is missing, or nothing is quiet.
          as classes  | all stops; all starts                                   | -
          as classes  | all stops                                               | -
          as classes  | scorer stops; crawler progresses                        | -
          as classes  | scorer stops; crawler announces 1h                      | -
          as classes  | scorer stops; crawler arrives                           | -
          # The team may have finished.
          as classes  | publisher,scorer returns                                | -
          as commands | publisher returns; scorer stops                         | -
          in job j    | publisher returns; scorer dies                          | -
          as classes  | scorer quits                                            | -
          # The team has done without the member.
          as classes  | scorer dies; sync-diag deregister scorer                | -
          as classes  | scorer stops; crawler,publisher arrives; sync-diag excuse collect scorer | -
          """)
  void theAdviceDependsOnTheRecords(String setting, String steps, String expected)
      throws Exception {
    play(setting);
    quietAfter(steps);
    assertThat(List.of(named("list"), named("diagnose"))).containsOnly(expected);
  }

  @ParameterizedTest
  @CsvSource({"collect, publish", "gather, print"})
  void aTeamThatHasShrunkNeedsNobody(String first, String second) throws Exception {
    quietAfter("all stops");
    try (Agent crawler = site.operator.agent("crawler").with("publisher").join();
        Agent publisher = site.operator.agent("publisher").with("crawler").join()) {
      List<Phases> members =
          List.of(crawler.joinPhases(first, second), publisher.joinPhases(first, second));
      List<FutureTask<?>> waits =
          members.stream().<FutureTask<?>>map(it -> new FutureTask<>(it::advance)).toList();
      waits.forEach(it -> new Thread(it).start());
      while (!waits.stream().allMatch(FutureTask::isDone)) {
        site.time.advance(Duration.ofMillis(100));
        Thread.sleep(10);
      }
      site.time.advance(Duration.ofSeconds(20));

      assertThat(out("diagnose")).contains("has been quiet").doesNotContain("not running");
    }
  }

  @Test
  void aMemberThatWorksInAnotherRunIsNotNamed() throws Exception {
    quietAfter(REBOOT + "; sync-diag register scorer --run other");
    assertThat(named("diagnose")).isEqualTo("-");
  }

  @ParameterizedTest
  @CsvSource({
    "crawler announces 1m, 'If it is stuck, remove what is blocking it, or restart it.'",
    "crawler deadlocks, 'Restart it, and fix the order'"
  })
  void aHangKeepsItsOwnAdvice(String step, String advice) throws Exception {
    quietAfter(REBOOT + "; " + step);
    assertThat(out("diagnose")).contains(ADVICE, advice);
  }

  @ParameterizedTest
  @CsvSource({
    "scorer stops, If crawler and publisher are stuck",
    "'publisher,scorer stops; publisher starts', If crawler is stuck",
    "scorer stops; crawler announces 1m, If publisher is stuck"
  })
  void aMemberThatHasKeptRunningMayBeStuck(String steps, String advice) throws Exception {
    quietAfter(steps);
    assertThat(out("diagnose")).contains(ADVICE + " " + advice);
  }

  @Test
  void aCompleteTeamMayBeStuck() throws Exception {
    quietAfter("all stops; all starts");
    assertThat(out("diagnose")).contains("or restart them");
  }

  @Test
  void aRunningMonitorNamesTheMemberOnce() throws Exception {
    play("all starts; work; work; " + REBOOT);
    ByteArrayOutputStream lines =
        new ByteArrayOutputStream() {
          private boolean quiet;

          @Override
          public void flush() {
            if (!quiet && toString(StandardCharsets.UTF_8).contains("Team")) {
              quiet = true;
              site.time.advance(Duration.ofSeconds(20));
            }
          }
        };
    site.checker.runInto(lines, "monitor", "--interval", "100ms", "--count", "5");
    assertThat(lines.toString(StandardCharsets.UTF_8)).containsOnlyOnce(ADVICE);
  }
}
