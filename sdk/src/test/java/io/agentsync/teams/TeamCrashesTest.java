package io.agentsync.teams;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.InternalAccess;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncState;
import io.agentsync.model.report.JobStory;
import io.agentsync.model.text.Scope;
import io.agentsync.teams.TeamProcesses.Member;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A crash has the time of the member's last sign of life, and outlasts its retirement. */
@Timeout(60)
@Tag("needs-time")
class TeamCrashesTest {

  private static final Duration HOUR = Duration.ofHours(1);

  @TempDir Path store;
  private TeamProcesses team;
  private Member ann;
  private Member bob;

  @AfterEach
  void close() {
    team.close();
  }

  private void start(Scope scope) throws Exception {
    team = new TeamProcesses(store, scope);
    ann = team.start("ann", "ann,bob");
    bob = team.start("bob", "ann,bob");
    team.pass(2, ann, bob);
  }

  private Instant now() {
    return team.processes.time.now().wall();
  }

  /** Lets bob work for an hour and die, and another hour pass. Returns its last heartbeat. */
  private Instant killBob() {
    team.processes.time.advance(HOUR);
    Instant heartbeat = now();
    bob.heartbeat();
    bob.kill();
    team.processes.time.advance(HOUR);
    return heartbeat;
  }

  private void restartBob() throws Exception {
    bob = team.start("bob", "ann,bob");
    bob.phases();
  }

  private void cleanUp(Optional<Duration> staleAgents) {
    team.operator.cleanup(
        new CleanupOptions(
            Duration.ZERO, Set.of(SyncState.ERROR), staleAgents, Optional.empty(), false));
  }

  private List<Instant> crashes(Instant since) {
    return team.crashesSince(since).stream().flatMap(it -> it.times().stream()).toList();
  }

  private List<Instant> crashes() {
    return crashes(Instant.MIN);
  }

  @Test
  void aRestartDoesNotMoveACrash() throws Exception {
    start(Scope.NONE);
    Instant heartbeat = killBob();
    restartBob();

    assertThat(crashes()).containsExactly(heartbeat);
  }

  @Test
  void aSecondDeathBeforeTheFirstHeartbeatCountsToo() throws Exception {
    start(Scope.NONE);
    Instant first = killBob();
    restartBob();
    bob.kill();

    assertThat(crashes()).containsExactly(now(), first);
  }

  @Test
  void withoutItsSession_aCrashHasTheTimeOfTheLastRecord() throws Exception {
    start(Scope.NONE);
    team.processes.time.advance(HOUR);
    Instant reported = now();
    bob.agent.doing("writing");
    killBob();
    restartBob();
    cleanUp(Optional.empty());

    assertThat(crashes()).containsExactly(reported);
  }

  @Test
  void withoutItsSession_aRecordedArrivalCountsToo() throws Exception {
    start(Scope.NONE);
    bob.agent.doing("writing", HOUR);
    team.processes.time.advance(HOUR);
    Instant arrived = now();
    team.pass(1, ann, bob);
    bob.kill();
    team.processes.time.advance(HOUR);
    restartBob();
    cleanUp(Optional.empty());

    assertThat(crashes()).containsExactly(arrived);
  }

  @Test
  void withoutItsSession_aMemberThatReportsNothingIsDatedByItsLastArrival() throws Exception {
    start(Scope.NONE);
    team.processes.time.advance(HOUR);
    Instant arrived = now();
    team.pass(1, ann, bob);
    bob.kill();
    team.processes.time.advance(HOUR);
    restartBob();
    cleanUp(Optional.empty());

    assertThat(crashes()).containsExactly(arrived);
  }

  @Test
  void aPeriodHasOnlyTheCrashesFromItsStartOn() throws Exception {
    start(Scope.NONE);
    Instant first = killBob();
    restartBob();
    Instant second = killBob();
    restartBob();

    assertThat(List.of(crashes(first), crashes(first.plusMillis(1)), crashes(now())))
        .containsExactly(List.of(second, first), List.of(second), List.of());
  }

  @Test
  void deregisteringADeadMemberKeepsItsCrash() throws Exception {
    start(Scope.NONE);
    Instant heartbeat = killBob();
    team.operator.registry().deregisterAgent("bob");

    assertThat(crashes()).containsExactly(heartbeat);
  }

  @Test
  void deregisteringARunningMemberIsNoCrash() throws Exception {
    start(Scope.NONE);
    team.operator.registry().deregisterAgent("bob");
    team.processes.time.advance(HOUR);
    bob.stop();

    assertThat(crashes()).isEmpty();
  }

  @Test
  void removingAStaleMemberKeepsItsCrash() throws Exception {
    start(Scope.NONE);
    killBob();
    cleanUp(Optional.of(Duration.ZERO));

    assertThat(crashes()).hasSize(1);
  }

  @Test
  void aMemberThatHasLeftItsTeamKeepsItsCrash() throws Exception {
    start(Scope.NONE);
    Instant heartbeat = killBob();
    ann.stop();
    team.pass(4, team.start("ann", "ann"));

    assertThat(team.team().members()).containsExactly("ann");
    assertThat(crashes()).containsExactly(heartbeat);
  }

  @Test
  void anAgentOutsideTheTeamIsNotCounted() throws Exception {
    start(Scope.NONE);
    var other = team.processes.outside();
    other.registry().registerAgent("cy", "", List.of());
    other.arrive("elsewhere", "cy", Set.of("cy"), SyncOptions.builder().build());
    other.close();

    assertThat(crashes()).isEmpty();
  }

  @Test
  void theStoryOfAJobHasTheSameTime() throws Exception {
    start(Scope.ofJob("j"));
    Instant heartbeat = killBob();
    restartBob();

    JobStory story = InternalAccess.admin(team.operator).reports().jobs().read(Scope.ofJob("j"));

    assertThat(story.agents().stream().flatMap(it -> it.faults().stream()))
        .map(JobStory.Fault::at)
        .containsExactly(heartbeat);
  }

  @Test
  void r04_aCleanupKeepsTheProofThatADeregisteredMemberWasDead() throws Exception {
    start(Scope.NONE);
    Instant heartbeat = killBob();
    team.operator.registry().deregisterAgent("bob");
    cleanUp(Optional.empty());

    assertThat(crashes()).containsExactly(heartbeat);
  }
}
