package io.agentsync.teams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.InternalAccess;
import io.agentsync.admin.HealthCheck;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Remedy;
import io.agentsync.model.RepairReport;
import io.agentsync.model.SyncRepair;
import io.agentsync.model.SyncResult;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatistics;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.text.Scope;
import io.agentsync.teams.TeamProcesses.Member;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** All attempts at one round of a phase are one wait (SP-23). */
@Timeout(60)
@Tag("needs-time")
class TeamWaitTest {

  private static final Set<String> BOTH = Set.of("ann", "bob");

  /**
   * Well below the phase's timeout and the grace period for a lost agent, so the phase stays open.
   * Between two attempts, its cause would be the reason why the last one failed.
   */
  private static final Duration MEETING_TIMEOUT = Duration.ofSeconds(5);

  @TempDir Path store;
  private TeamProcesses team;

  @BeforeEach
  void open() {
    team = new TeamProcesses(store, Scope.NONE);
  }

  @AfterEach
  void close() {
    team.close();
  }

  private Member ann;
  private Member bob;
  private Future<SyncResult> wait;

  /** Leaves ann waiting for bob in round 2, and returns the first attempt. */
  private SyncStatus waitInRound2() throws Exception {
    ann = team.start("ann", "ann,bob");
    bob = team.start("bob", "ann,bob");
    team.pass(2, ann, bob);
    wait = ann.advance();
    return team.awaitArrival("a", "ann");
  }

  private List<HealthProblem> incidents() {
    var reports = InternalAccess.admin(team.operator).reports();
    HealthCheck check = HealthCheck.usual(team.processes.time.now().wall());
    return reports.diagnoseAll(check).counting().stream()
        .filter(it -> it.kind() == HealthProblem.Kind.SYNC_POINT)
        .toList();
  }

  private RepairReport excuseBob(long generation) {
    return InternalAccess.admin(team.operator)
        .reports()
        .repair("a", generation, new SyncRepair.Excuse("bob", Optional.empty()))
        .report();
  }

  @Test
  void sp23_theWaitingTimeCountsFromTheFirstAttempt() throws Exception {
    SyncStatus first = waitInRound2();
    team.retry("a", "ann");

    SyncStatus third = team.retry("a", "ann");

    assertThat(third.startedAt()).isEqualTo(first.startedAt());
    assertThat(team.team().waitingSince()).isEqualTo(first.startedAt());
  }

  @Test
  void sp23_theWaitingTimeOutlastsARotation() throws Exception {
    ann = team.start("ann", "ann,bob");
    wait = ann.advanceWith("x".repeat(250_000));
    SyncStatus first = team.awaitArrival("a", "ann");
    while (!Files.exists(store.resolve("history/syncpoints/a"))) {
      team.retry("a", "ann");
    }
    team.processes.store.prune(Duration.ZERO, any -> true, false);

    assertThat(team.awaitArrival("a", "ann").startedAt()).isEqualTo(first.startedAt());
    assertThat(excuseBob(first.generation()).effective()).isTrue();
  }

  @Test
  void sp23_aRestartOfTheWaitingMemberDoesNotResetTheTime() throws Exception {
    SyncStatus first = waitInRound2();
    team.processes.time.advance(Duration.ofSeconds(10));
    ann.stop();

    wait = team.start("ann", "ann,bob").advance();

    assertThat(team.awaitArrival("a", "ann").startedAt()).isEqualTo(first.startedAt());
  }

  @Test
  void sp23_theTimeInWhichATeamWasDownIsNoWaitingTime() throws Exception {
    waitInRound2();
    ann.stop();
    team.processes.time.advance(Duration.ofDays(2));

    wait = team.start("ann", "ann,bob").advance();

    assertThat(team.awaitArrival("a", "ann").waited()).isZero();
  }

  @Test
  void aWaitThatHasTimedOutStaysOneProblem_untilItCompletes() throws Exception {
    waitInRound2();
    assertThat(incidents()).isEmpty();
    team.retry("a", "ann");
    Set<String> marks = incidents().get(0).marks();
    for (int i = 0; i < 3; i++) {
      team.retry("a", "ann");
    }

    assertThat(incidents()).singleElement().extracting(HealthProblem::marks).isEqualTo(marks);

    bob.advance().get();
    wait.get();
    assertThat(incidents()).isEmpty();
  }

  @Test
  void theAttemptsAreOneFailureAfterward() throws Exception {
    Instant began = waitInRound2().startedAt().orElseThrow();
    team.retry("a", "ann");
    team.retry("a", "ann");
    bob.advance().get();
    var reports = InternalAccess.admin(team.operator).reports();

    assertThat(
            reports
                .checkResult(HealthCheck.usual(began), reports.diagnoseAll(), List.of())
                .vanished()
                .apply(began, new ArrayList<>()))
        .hasSize(1);
  }

  @Test
  void theStatisticsCountTheAttemptsAsOneWait() throws Exception {
    waitInRound2();
    team.retry("a", "ann");
    team.retry("a", "ann");
    bob.advance().get();

    SyncStatistics numbers =
        InternalAccess.admin(team.operator).reports().statistics().statistics();

    assertThat(numbers.byState())
        .contains(Map.entry(SyncState.COMPLETED, 3L), Map.entry(SyncState.ERROR, 0L));
    assertThat(numbers.waits().orElseThrow().longest()).isEqualTo(Duration.ofSeconds(124));
    assertThat(numbers.stragglers().get(0).cost()).isEqualTo(Duration.ofSeconds(124));
  }

  @Test
  void theStatisticsCountCrashesThatFailNoWait() throws Exception {
    waitInRound2();
    for (int i = 0; i < 3; i++) {
      bob.kill();
      team.processes.time.advance(Duration.ofSeconds(1));
      bob = team.start("bob", "ann,bob");
      bob.phases();
    }

    assertThat(team.crashesSince(Instant.MIN))
        .map(it -> it.agent().id() + " " + it.count())
        .containsExactly("bob 3");
  }

  @Test
  void sp16_aRepairOfAnEarlierAttemptAppliesToTheSameRound() throws Exception {
    long suggested = waitInRound2().generation();
    team.retry("a", "ann");

    excuseBob(suggested);

    assertThat(wait.get().excused()).containsExactly("bob");
  }

  @Test
  void sp16_aRepairBetweenTwoAttemptsWaitsForTheNext() throws Exception {
    long suggested = waitInRound2().generation();
    team.timeOut("a");

    assertThat(excuseBob(suggested).effective()).isTrue();
  }

  @Test
  void sp16_aRepairNeverHitsALaterRound() throws Exception {
    long suggested = waitInRound2().generation();
    bob.advance().get();
    wait.get();
    team.pass(1, ann, bob);
    wait = ann.advance();
    team.awaitArrival("a", "ann");

    assertThatThrownBy(() -> excuseBob(suggested))
        .hasMessageContainingAll("Nothing was changed", "round 3");
  }

  @Test
  void sp23_anExcuseHoldsForTheLaterAttemptsAtItsRound() throws Exception {
    ann = team.start("ann", "ann,bob,cy");
    wait = ann.advance();
    excuseBob(team.awaitArrival("a", "ann").generation());
    team.retry("a", "ann");

    team.start("cy", "ann,bob,cy").advance().get();

    assertThat(wait.get().excused()).containsExactly("bob");
    wait = ann.advance();
    assertThat(team.awaitArrival("b", "ann").missing()).contains("bob");
  }

  @Test
  void sp23_anExcuseDoesNotOutlastAnAbort() throws Exception {
    ann = team.start("ann", "ann,bob,cy");
    wait = ann.advance();
    excuseBob(team.awaitArrival("a", "ann").generation());
    team.operator.abortSync("a", "start over");
    assertThatThrownBy(wait::get).hasMessageContaining("ABORTED");

    wait = ann.advance();
    var _ = team.start("cy", "ann,bob,cy").advance();
    team.awaitArrival("a", "cy");

    assertThat(team.retry("a", "ann").missing()).contains("bob");
  }

  @Test
  void theAdviceForAMemberThatHasDiedSaysHowToRemoveIt() throws Exception {
    waitInRound2();
    bob.kill();

    List<Remedy> remedies = team.operator.causes().get(0).remedies();

    assertThat(remedies.get(0).advice()).startsWith("Restart bob");
    assertThat(remedies.get(remedies.size() - 1).advice())
        .contains("restart the team with a list that lacks it");
  }

  @Test
  void aTeamHasItsPositionAfterACleanupHasRemovedTheOtherPhases() throws Exception {
    waitInRound2();

    team.cleanUp();

    assertThat(team.operator.listActiveSyncPoints()).hasSize(1);
    assertThat(team.team()).hasToString("a in round 2");
  }

  private void deadlockInsideAPhase() throws Exception {
    ann = team.start("ann", "ann,bob");
    bob = team.start("bob", "ann,bob");
    meet();
    wait = ann.advance();
    team.awaitArrival("a", "ann");
    bob.kill();
    team.processes.time.advance(Duration.ofSeconds(1));
    bob = team.start("bob", "ann,bob");
    var _ = team.inBackground(() -> bob.agent.at("pair").only(BOTH).within(MEETING_TIMEOUT).meet());
    team.awaitArrival("pair", "bob");
  }

  @Test
  void followingTheAdviceEndsADeadlockOfASubsetThatMeetsInsideAPhase() throws Exception {
    deadlockInsideAPhase();

    assertThat(team.operator.causes().get(0).remedies().get(0).command()).endsWith("abort", "a#1");

    team.operator.abortSync("a", "as advised");
    ann.kill();
    bob.stop();
    team.processes.time.advance(Duration.ofSeconds(1));
    ann = team.start("ann", "ann,bob");
    bob = team.start("bob", "ann,bob");
    meet();
    team.pass(1, ann, bob);
    assertThat(ann.phases()).hasToString("b in round 1");
  }

  @Test
  void theAdviceStaysTheSame_whenThatMeetingHasTimedOutAndItsAgentHasDied() throws Exception {
    deadlockInsideAPhase();
    team.timeOut("pair", MEETING_TIMEOUT);
    bob.kill();

    assertThat(team.operator.causes())
        .filteredOn(it -> it.syncId().equals("a") && it.kind() == CauseKind.DIED)
        .map(it -> it.remedies().get(0).advice())
        .singleElement()
        .asString()
        .contains("do a again", "restart the whole team");
  }

  @Test
  void aMemberThatHasTimedOutWithoutProgressMayBeRestarted() throws Exception {
    waitInRound2();
    team.retry("a", "ann");
    team.operator.registry().heartbeat("bob");

    assertThat(team.operator.causes().get(0).remedies().get(0).advice())
        .contains("is hung, restart it");
  }

  @Test
  void theTimeBeforeAnExcuseIsNotChargedToAMemberThatWasWaiting() throws Exception {
    var _ =
        List.of(
            team.start("ann", "ann,bob,cy").advance(), team.start("cy", "ann,bob,cy").advance());
    team.await("a", it -> it.arrived().size() == 2);
    team.retry("a", "ann");

    excuseBob(team.awaitArrival("a", "cy").generation());

    assertThat(InternalAccess.admin(team.operator).reports().statistics().statistics().stragglers())
        .isNotEmpty()
        .allMatch(it -> it.cost().isZero());
  }

  @Test
  void anExcusedMemberIsNotKnownToBeInTheNextPhase() throws Exception {
    excuseBob(waitInRound2().generation());

    assertThat(team.team().leftOut()).containsExactly("bob");
  }

  private void meet() throws Exception {
    ann.phases();
    Future<SyncResult> met = team.inBackground(() -> ann.agent.at("pair").only(BOTH).meet());
    bob.phases();
    bob.agent.at("pair").only(BOTH).meet();
    met.get();
  }
}
