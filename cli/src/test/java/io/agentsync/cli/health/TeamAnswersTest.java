package io.agentsync.cli.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Tool;
import io.agentsync.model.ManualTime;
import io.agentsync.model.Proposal;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the subcommands say about a team in round 2, whose first wait has taken two attempts. */
@Tag("needs-time")
@Timeout(120)
class TeamAnswersTest {
  private static final String DEAD = "crawler,publisher arrives;scorer dies";
  private static final Map<String, String> STATES =
      Map.of(
          "working",
          "crawler arrives;unwatched 1s",
          "finished",
          "all returns",
          "stopped",
          "crawler arrives;all stops",
          "dead",
          DEAD,
          "two dead",
          "crawler arrives;publisher,scorer dies",
          "hung",
          "scorer announces 1m;crawler,publisher arrives;unwatched 30m",
          "crashed",
          "all throws boom",
          "killed",
          "all dies",
          "archived",
          "all returns;sync-diag cleanup --older-than 0s");

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          commands | finished | redo collect --job j      | run every member with a new job ID
          commands | finished | reopen collect --job j    | run every member with a new job ID
          commands | finished | reopen --job j            | run every member with a new job ID
          commands | finished | resume --job j            | run every member with a new job ID
          commands | finished | redo collect              | run every member in a new job
          commands | finished | reopen collect            | run every member in a new job
          commands | stopped  | resume                    | continue where it was
          blocks   | working  | cancel                    | service manager. Running: crawler (pid
          commands | working  | registry                  | collect in round 2
          classes  | dead     | diagnose --job j          | no payload from scorer
          blocks   | dead     | diagnose --fix --yes      | continue without scorer. The phase's result
          classes  | two dead | diagnose                  | no payload from publisher and scorer
          classes  | dead     | force collect --dry-run   | no payload from scorer
          classes  | hung     | diagnose                  | is hung, restart it
          commands | crashed  | list                      | BLOCKED collect 2 0/3
          blocks   | crashed  | list                      | BLOCKED collect 2 0/3
          classes  | crashed  | list --job j              | BLOCKED collect j 2 0/3
          blocks   | killed   | list --job j              | in round 2, where crawler, publisher and scorer have crashed
          commands | crashed  | diagnose                  | scorer have crashed
          classes  | dead     | arrive collect --agent scorer --after 2 | collect round 2
          classes  | finished | wait collect              | collect round 1
          classes  | archived | wait collect              | collect round 1
          classes  | archived | wait collect --job j      | collect job j round 1
          classes  | archived | diagnose collect          | round 1 is the last one
          classes  | working  | diagnose collect#1        | The latest wait at collect is in round 2
          commands | stopped  | diagnose collect          | for publisher and scorer start the members
          commands | stopped  | force collect             | nobody is waiting in round 2
          """)
  void theAnswerFitsATeam(String kind, String state, String command, String expected)
      throws Exception {
    try (Site site = new Site(directory, new ManualTime())) {
      play(
          site,
          "as " + kind + (command.contains("--job") ? ";in job j" : ""),
          STATES.getOrDefault(state, state));
      Map<String, String> environment = new HashMap<>(site.tool.environment());
      environment.putAll(Map.of("COLUMNS", "80", "NO_COLOR", "1"));

      Tool.Ran ran = Tool.in(environment).by(site.time).onTerminal().run(command.split(" ", -1));

      assertThat((ran.out() + ran.err()).replaceAll("\\s+", " ")).contains(expected);
    }
  }

  @Test
  void aProposalLastsForTheRound() throws Exception {
    try (Site site = new Site(directory, new ManualTime())) {
      play(site, "as classes", DEAD);
      long attempt = site.operator.getSyncStatus("collect").generation();
      site.operator
          .registry()
          .propose(
              "crawler",
              new Proposal("collect", Optional.empty(), attempt, "scorer", "it is gone"));

      site.play("unwatched 61m");

      assertThat(site.tool.run("diagnose", "collect").out()).contains("crawler proposes");
    }
  }

  private static void play(Site site, String setup, String end) throws Exception {
    for (String step :
        (setup + ";all starts;crawler arrives;unwatched 61m;work;work;" + end).split(";", -1)) {
      site.play(step);
    }
  }
}
