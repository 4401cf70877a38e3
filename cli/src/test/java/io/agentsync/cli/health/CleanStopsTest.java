package io.agentsync.cli.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.Agent;
import io.agentsync.InternalAccess;
import io.agentsync.Phases;
import io.agentsync.cli.health.SiteAgent.Kind;
import io.agentsync.cli.live.PolledMonitor;
import io.agentsync.cli.testing.SituationMaker;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.ManualTime;
import io.agentsync.model.SyncResult;
import io.agentsync.model.text.Scope;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A stop means the same for every kind of agent. */
@Tag("needs-time")
@Timeout(120)
class CleanStopsTest {
  @TempDir Path directory;
  private Site site;

  @BeforeEach
  void open() {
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

  private Tool.Ran requirePod() {
    return site.tool.run("stats", "--check", "--require-alive=pod");
  }

  private String outcome() {
    return site.tool
        .run("jobs", "--job=j", "--json")
        .json()
        .at("/jobs/0/outcome")
        .asString()
        .toLowerCase(Locale.ROOT);
  }

  @ParameterizedTest
  @EnumSource
  void aRequiredAgentHasAMinuteToRestart(Kind kind) throws Exception {
    play("as " + kind + "; pod starts; unwatched 5m; pod stops; unwatched 30s");
    assertThat(requirePod().code()).isZero();

    play("unwatched 1m");
    assertThat(requirePod().toString()).contains("it stopped or was deregistered");
  }

  @ParameterizedTest
  @EnumSource
  void eachStopCountsAsOneExit(Kind kind) throws Exception {
    play("as " + kind + "; pod starts; pod stops".repeat(5));

    assertThat(requirePod().toString()).contains("it has stopped 5 times");
  }

  @Test
  void aStoppedCommandIsInactiveInTheApi() throws Exception {
    play("as commands; pod starts; pod stops");

    assertThat(site.operator.registry().getAgent("pod").orElseThrow().status())
        .isEqualTo(AgentStatus.INACTIVE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          registry --json                     | "status":"INACTIVE","liveness":"DEAD"
          registry -o jsonl                   | "status":"INACTIVE"
          registry -o plain                   | pod\\sINACTIVE\\sDEAD
          registry --status INACTIVE -o plain | pod
          stats                               | 1 stopped; last reported status: 1 INACTIVE
          stats --json                        | "INACTIVE":1,"SYNCING":0,"ERROR":0
          stats -o prometheus                 | status="inactive".*} 1
          explain -o html                     | stopped
          """)
  void aStoppedCommandIsInactiveInEveryFormat(String command, String expected) throws Exception {
    play("as commands; pod starts; pod stops");

    assertThat(site.tool.run(command.split(" ", -1)).out()).containsPattern(expected);
  }

  @Test
  void onlyAFailedCommandHasTheStatusError() throws Exception {
    play("as commands; pod,broken starts; pod stops; broken exits 1");

    assertThat(site.tool.run("registry", "--status=ERROR", "-o", "plain").out().lines())
        .singleElement()
        .asString()
        .startsWith("broken");
  }

  @Test
  void theMetricsDoNotCountAStopAsADeath() throws Exception {
    play("as commands; pod starts; pod stops");

    assertThat(site.tool.run("stats", "-o", "prometheus").out())
        .containsPattern("liveness=\"dead\".*} 0");
  }

  @Test
  void theMonitorTellsAStopFromAnIdleAgent() throws Exception {
    play("as commands; pod,idle starts; pod stops; sync-diag status idle INACTIVE");
    PolledMonitor monitor = new PolledMonitor(site.operator, site.time, "true");
    monitor.poll();

    assertThat(monitor.screen())
        .containsPattern("pod +stopped")
        .doesNotContainPattern("idle +stopped");
  }

  @Test
  void aStoppedCommandNeedsNoRestart() throws Exception {
    play("as commands; pod starts; pod stops");

    assertThat(site.tool.onTerminal().run("registry").toString())
        .contains("stopped")
        .doesNotContain("restart");
  }

  @ParameterizedTest
  @EnumSource
  void aWaitSaysThatAStoppedAgentHasLeft(Kind kind) throws Exception {
    play("as " + kind + "; without phases; all starts; crawler,scorer arrives; publisher stops");

    assertThat(site.tool.run("diagnose", Site.BARRIER, "--json").out())
        .contains("AGENT_LOST", "\"LEFT\"");
  }

  @Test
  void aStoppedCommandHasNotCrashed() throws Exception {
    play(
        "all starts; work; crawler stops; as commands; without phases; crawler starts; crawler stops");

    assertThat(site.tool.run("stats", "--json").out()).doesNotContain("\"crashes\"");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          work; work; work; all stops                                 | abandoned
          work; crawler stops                                         | running
          work; crawler stops; publisher,scorer returns               | abandoned
          work; scorer arrives; crawler stops; unwatched 1m; publisher,scorer stops | abandoned
          work; all stops; all starts; work; all returns              | good
          all stops; all starts; all returns                          | good
          work; crawler dies; publisher,scorer stops                  | failed
          work; pod starts; pod stops; all returns                    | good
          work; all stops; unwatched 30h; sync-diag cleanup --stale-agents=1h | abandoned
          """)
  void job9_aTeamHasCompletedOnlyIfItsMembersHaveReturned(String steps, String expected)
      throws Exception {
    play("in job j; all starts; " + steps);

    assertThat(outcome()).isEqualTo(expected);
  }

  @Test
  void aCleanupKeepsAStoppedTeamLikeAFailure() throws Exception {
    play("in job j; all starts; work; all stops; unwatched 30h");

    assertThat(site.tool.run("cleanup", "--dry-run", "--json").out()).doesNotContain("\"j\"");
    assertThat(site.tool.run("cleanup", "--dry-run", "--json", "--state=error").out())
        .contains("it has not been run to its end");
  }

  @Test
  void aRemovedMemberNoLongerCounts() throws Exception {
    play("in job j; all starts; work; all stops");
    FutureTask<SyncResult> alone =
        new FutureTask<>(() -> {
          try (Agent me = site.view().agent("crawler").join()) {
            return me.joinPhases(Set.of("crawler"), Site.PHASES.toArray(String[]::new)).advance();
          }
        });
    new Thread(alone).start();
    SituationMaker.until(
        "the others are removed",
        () -> {
          site.time.advance(Duration.ofSeconds(1));
          return alone.isDone();
        });

    assertThat(outcome()).isEqualTo("good");
  }

  @Test
  void aMemberThatIsStoppedAgainBeforeItRejoinsStillCounts() throws Exception {
    play("in job j; crawler starts; crawler stops; without phases; crawler starts; crawler stops");

    assertThat(outcome()).isEqualTo("abandoned");
  }

  @ParameterizedTest
  @CsvSource({"return, false", "interrupt, true", "advance, true", "close, true"})
  void aJoinedMemberRecordsItsStop(String ending, boolean stopped) throws Exception {
    try (Agent me = InternalAccess.in(site.operator, Scope.ofJob("j")).agent("a").join()) {
      Phases phases = me.joinPhases(Set.of("a"), "x", "y");
      phases.advance();
      switch (ending) {
        case "interrupt" -> Thread.currentThread().interrupt();
        case "advance" -> {
          Phases pair = me.joinPhases(Set.of("b"), "z");
          Thread.currentThread().interrupt();
          assertThatThrownBy(pair::advance).isInstanceOf(InterruptedException.class);
        }
        case "close" -> site.operator.close();
        default -> phases.advance();
      }
    } finally {
      Thread.interrupted();
    }

    assertThat(site.tool.run("explain", "--job=j").out().contains("a was stopped before its end"))
        .isEqualTo(stopped);
  }
}
