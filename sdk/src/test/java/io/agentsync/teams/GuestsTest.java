package io.agentsync.teams;

import static io.agentsync.testing.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.agentsync.Agent;
import io.agentsync.Contexts;
import io.agentsync.InternalAccess;
import io.agentsync.Phases;
import io.agentsync.SynchronizedAgent;
import io.agentsync.admin.HealthCheck;
import io.agentsync.internal.follow.AgentReader;
import io.agentsync.internal.syncpoint.GuestList;
import io.agentsync.internal.syncpoint.GuestOperation;
import io.agentsync.internal.syncpoint.PhaseCount;
import io.agentsync.internal.syncpoint.SyncRecord.GuestNote.Intent;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Severity;
import io.agentsync.model.SyncFailedException;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.text.Scope;
import io.agentsync.teams.TeamProcesses.Member;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The guest gus joins and leaves the team of ann and bob, whose phases are a and b (SP-27). */
@Timeout(60)
@Tag("needs-time")
class GuestsTest {

  private static final String PAIR = "ann,bob";

  @TempDir Path store;
  private TeamProcesses team;
  private Member ann;
  private Member bob;
  private Member gus;

  @AfterEach
  void close() {
    team.close();
  }

  /** Lets the named members complete their first round. */
  private void startTeam(Scope scope, Duration timeout) throws Exception {
    team = new TeamProcesses(store, scope, timeout);
    startNamed(PAIR);
    team.pass(2, ann, bob);
  }

  private void startTeam() throws Exception {
    startTeam(Scope.NONE, Duration.ofMinutes(10));
  }

  private void startNamed(String list) throws Exception {
    ann = team.start("ann", list);
    bob = team.start("bob", list);
    ann.phases();
    bob.phases();
  }

  private Member apply(String name) throws Exception {
    Member applicant = team.startGuest(name, "a", "b");
    awaitApplication(name);
    return applicant;
  }

  private void awaitApplication(String name) throws Exception {
    until(() -> guestList().applicants().contains(name));
    // Otherwise, the members would take their last read for recent enough, and not check it.
    team.processes.time.advance(Duration.ofSeconds(1));
  }

  private GuestList guestList() {
    var context = Contexts.of(team.operator);
    return context.session().run(context.point("b"), new PhaseCount.Read("b", "ann")).guestList();
  }

  /** Afterward, all three are at the start of round 3. */
  private void admitGus() throws Exception {
    if (team == null) {
      startTeam();
    }
    gus = apply("gus");
    team.pass(2, ann, bob);
    gus.phases();
    team.processes.time.advance(Duration.ofSeconds(1));
  }

  private Future<SyncResult> namedWaitAt(String phase) throws Exception {
    Future<SyncResult> wait = ann.advance();
    var _ = bob.advance();
    team.await(phase, it -> it.open() && it.arrived().containsAll(Set.of("ann", "bob")));
    return wait;
  }

  private void waitSeconds(int seconds, Member waiting, String phase) throws Exception {
    for (int i = 0; i < seconds; i++) {
      team.processes.time.advance(Duration.ofSeconds(1));
      waiting.poll(phase);
    }
  }

  private boolean isOpen(String phase) {
    return team.operator.getSyncStatus(phase).open();
  }

  private static List<String> membersOf(Member member) throws Exception {
    return List.copyOf(member.phases().members());
  }

  // Joining.

  @Test
  void sp27_aGuestBeginsWithARound_andAllHaveTheSameMembers() throws Exception {
    startTeam();
    gus = apply("gus");
    team.pass(1, ann, bob);
    assertThat(membersOf(ann)).containsExactly("ann", "bob");

    team.pass(1, ann, bob);

    assertThat(gus.phases()).hasToString("a in round 3");
    assertThat(List.of(membersOf(ann), membersOf(bob), membersOf(gus)))
        .containsOnly(List.of("ann", "bob", "gus"));
  }

  @Test
  void aSynchronizedAgentCanBeAGuest() throws Exception {
    startTeam();
    SynchronizedAgent guest =
        new SynchronizedAgent("gus", team.processes.outside()) {
          @Override
          protected boolean validateConfig() {
            return true;
          }

          @Override
          protected Map<String, Object> run() throws InterruptedException {
            return Map.of("members", joinPhasesAsGuest("a", "b").members());
          }
        };
    Future<Map<String, Object>> output = team.inBackground(guest::execute);
    awaitApplication("gus");

    team.pass(2, ann, bob);

    assertThat(output.get()).containsEntry("members", Set.of("ann", "bob", "gus"));
  }

  @Test
  void sp27_aNewGuestHasTheResultsOfThePreviousRound() throws Exception {
    admitGus();

    assertThat(gus.phases().resultOf("a").orElseThrow().payloads())
        .containsEntry("ann", "ann did a in round 2");
  }

  @Test
  void sp27_theTeamWaitsForAGuest() throws Exception {
    admitGus();
    Future<SyncResult> wait = namedWaitAt("a");
    waitSeconds(30, ann, "a");
    assertThat(wait).isNotDone();

    gus.advanceWith("done").get();

    assertThat(wait.get().payloads()).containsEntry("gus", "done");
  }

  @Test
  void sp27_anApplicationOutlastsACleanup() throws Exception {
    startTeam();
    gus = apply("gus");

    team.cleanUp();
    team.pass(2, ann, bob);

    assertThat(membersOf(ann)).contains("gus");
  }

  @Test
  void sp27_theMembersOutlastACleanupAndARestartOfEveryone() throws Exception {
    admitGus();
    team.pass(1, ann, bob, gus);
    List.of(ann, bob, gus).forEach(Member::kill);

    team.cleanUp();
    startNamed(PAIR);
    gus = team.startGuest("gus", "a", "b");

    assertThat(gus.phases()).hasToString("b in round 3");
    assertThat(List.of(membersOf(ann), membersOf(gus))).containsOnly(List.of("ann", "bob", "gus"));
  }

  @Test
  void sp27_anApplicantOpensNoGeneration_andIsInTheFirstRoundOfItsTeam() throws Exception {
    team = new TeamProcesses(store, Scope.NONE);
    gus = team.startGuest("gus", "a", "b");
    until(() -> team.operator.registry().getAgent("gus").orElseThrow().lastAction().isPresent());
    assertThat(team.processes.files().keySet())
        .noneMatch(it -> it.matches("(syncpoints|phases)/.*"));

    startNamed(PAIR);
    assertThat(gus.phases()).hasToString("a in round 1");
    assertThat(List.of(membersOf(ann), membersOf(bob), membersOf(gus)))
        .containsOnly(List.of("ann", "bob", "gus"));
  }

  @Test
  void sp27_aDeadApplicantIsNotAdmitted_andIsForgotten() throws Exception {
    startTeam();
    apply("gus").kill();

    team.pass(4, ann, bob);

    assertThat(guestList()).isEqualTo(GuestList.NONE);
  }

  @Test
  void sp27_anInterruptEndsAnApplication_evenAfterAMemberHasArrived() throws Exception {
    startTeam();
    gus = apply("gus");
    team.pass(1, ann, bob);
    Future<SyncResult> wait = ann.advance();
    team.awaitArrival("b", "ann");

    gus.joined.cancel(true);
    until(() -> guestList().applicants().isEmpty());
    team.operator.excuseAgent("b", "bob", "away");
    wait.get();

    assertThat(membersOf(ann)).containsExactly("ann", "bob");
  }

  @Test
  void sp27_aReportFromAnotherThreadKeepsTheApplication() throws Exception {
    startTeam();
    gus = apply("gus");

    gus.agent.doing("warming up");

    var context = Contexts.of(team.operator);
    assertThat(new AgentReader(context.store(), team.processes.time, Scope.NONE).running("gus"))
        .hasValueSatisfying(it -> assertThat(it.appliesTo(List.of("a", "b"))).isTrue());
  }

  @Test
  void job05_anApplicantOfACanceledJobThrows() throws Exception {
    startTeam(Scope.ofJob("j"), TeamProcesses.TIMEOUT);
    gus = apply("gus");

    team.operator.job("j").cancel();

    assertThatThrownBy(gus::phases).hasCauseInstanceOf(SyncFailedException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b,a", "a,b,c", "x,b"})
  void otherPhasesAreRefusedWithTheRightList(String phases) throws Exception {
    startTeam();

    assertThatThrownBy(team.startGuest("gus", phases.split(",", -1))::phases)
        .hasCauseInstanceOf(InvalidRequestException.class)
        .hasMessageContaining("the team's phases are a,b");
    assertThat(guestList()).isEqualTo(GuestList.NONE);
  }

  @Test
  void aNamedMemberCannotBeAGuest() throws Exception {
    startTeam();
    bob.stop();

    assertThatThrownBy(team.startGuest("bob", "a", "b")::phases)
        .hasMessageContaining("is a named member");
  }

  @Test
  void aMemberOfOneTeamCannotBeAGuestOfAnother() throws Exception {
    startTeam();

    assertThatThrownBy(() -> ann.agent.joinPhasesAsGuest("handover"))
        .isInstanceOf(InvalidRequestException.class)
        .hasMessageContaining("Add a further phase");
  }

  @Test
  void aGuestOpensAGenerationWithTheTimeoutOfTheNamedMembers() throws Exception {
    startTeam();
    team.processes.useTimeout(Duration.ofSeconds(5));
    admitGus();
    var _ = gus.advance();
    long generation = team.awaitArrival("a", "gus").generation();

    waitSeconds(60, gus, "a");

    assertThat(team.operator.getSyncStatus("a"))
        .matches(it -> it.open() && it.generation() == generation);
  }

  // Leaving.

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void sp27_aGuestThatLeavesFinishesItsPhase(boolean whileWaiting) throws Exception {
    admitGus();
    if (!whileWaiting) {
      gus.phases().leave();
    }
    Future<SyncResult> last = gus.advanceWith("last");
    team.awaitArrival("a", "gus");
    if (whileWaiting) {
      gus.phases().leave();
    }

    team.pass(1, ann, bob);

    assertThat(last.get().payloads()).containsEntry("gus", "last");
    assertThat(List.of(membersOf(ann), membersOf(gus))).containsOnly(List.of("ann", "bob"));
  }

  @Test
  void sp27_aDepartureOutlastsATimeout() throws Exception {
    admitGus();
    var _ = gus.advance();
    team.awaitArrival("a", "gus");
    gus.phases().leave();

    team.retry("a", "gus");
    team.pass(1, ann, bob);

    assertThat(membersOf(ann)).doesNotContain("gus");
  }

  @Test
  void aGuestThatHasLeftCannotAdvance_butCanApplyAgain() throws Exception {
    admitGus();
    gus.phases().leave();
    team.pass(1, ann, bob, gus);
    assertThatThrownBy(gus.phases()::advance).hasMessageContaining("no longer a member");

    Future<Phases> again = team.inBackground(() -> gus.agent.joinPhasesAsGuest("a", "b"));
    awaitApplication("gus");
    team.pass(1, ann, bob);

    assertThat(again.get()).hasToString("a in round 4");
  }

  @Test
  void aNamedMemberCannotLeave() throws Exception {
    startTeam();

    assertThatThrownBy(ann.phases()::leave).isInstanceOf(InvalidRequestException.class);
  }

  // Guests that are gone.

  @ParameterizedTest
  @ValueSource(ints = {600, 4})
  void sp27_aKilledGuestIsExcusedAfterTheGrace_acrossAttempts(int timeout) throws Exception {
    startTeam(Scope.NONE, Duration.ofSeconds(timeout));
    admitGus();
    gus.kill();
    Future<SyncResult> wait = namedWaitAt("a");

    int seconds = 0;
    for (; isStillWaitedFor(wait); seconds++) {
      waitSeconds(1, ann, "a");
    }

    assertThat(seconds).isBetween(15, 18);
    assertThat(wait.get().excused()).containsExactly("gus");
    assertThat(membersOf(ann)).containsExactly("ann", "bob");
  }

  /** Waits until the named members are in an attempt at a, or have passed it. */
  private boolean isStillWaitedFor(Future<SyncResult> wait) throws Exception {
    until(() ->
        wait.isDone() || (isOpen("a") && team.operator.getSyncStatus("a").arrived().size() == 2));
    return !wait.isDone();
  }

  @Test
  void sp27_aGuestThatIsBackInTimeKeepsItsPlace() throws Exception {
    admitGus();
    gus.kill();
    Future<SyncResult> wait = namedWaitAt("a");
    waitSeconds(10, ann, "a");

    gus = team.startGuest("gus", "a", "b");
    waitSeconds(60, ann, "a");
    gus.advance().get();

    assertThat(wait.get().arrived()).contains("gus");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void sp27_aGuestThatEndsTwiceInAPhaseGetsNoGrace(boolean isBackAgain) throws Exception {
    admitGus();
    gus.kill();
    team.startGuest("gus", "a", "b").kill();
    if (isBackAgain) {
      team.startGuest("gus", "a", "b").phases();
    }
    Future<SyncResult> wait = namedWaitAt("a");

    waitSeconds(1, ann, "a");

    assertThat(wait.get().excused()).containsExactly("gus");
  }

  @Test
  void sp27_aRestartInAnEarlierPhaseLeavesTheGrace() throws Exception {
    admitGus();
    gus.kill();
    gus = team.startGuest("gus", "a", "b");
    team.processes.time.advance(Duration.ofSeconds(1));
    team.pass(1, ann, bob, gus);
    gus.kill();
    var _ = namedWaitAt("b");

    waitSeconds(10, ann, "b");

    assertThat(isOpen("b")).isTrue();
  }

  @Test
  void sp27_aFailedGuestHasTheGrace_andIsNeverLost() throws Exception {
    startTeam();
    CompletableFuture<Object> work = new CompletableFuture<>();
    Agent.Builder guest = team.processes.outside().agent("gus");
    Future<?> block =
        team.inBackground(
            () -> guest.call(me -> List.of(me.joinPhasesAsGuest("a", "b"), work.get())));
    awaitApplication("gus");
    team.pass(2, ann, bob);
    Future<SyncResult> wait = namedWaitAt("a");
    long generation = team.operator.getSyncStatus("a").generation();
    waitSeconds(1, ann, "a");
    work.completeExceptionally(new IllegalStateException("no luck"));
    assertThatThrownBy(block::get).hasMessageContaining("no luck");

    waitSeconds(10, ann, "a");
    assertThat(isOpen("a")).isTrue();
    waitSeconds(7, ann, "a");

    assertThat(wait.get().generation()).isEqualTo(generation);
  }

  @ParameterizedTest
  @ValueSource(strings = {"finished", "stopped", "deregistered"})
  void sp27_aGuestThatHasEndedProperlyGetsNoGrace(String how) throws Exception {
    admitGus();
    switch (how) {
      case "finished" -> gus.agent.close();
      case "stopped" -> gus.stop();
      default -> team.operator.registry().deregisterAgent("gus");
    }
    Future<SyncResult> wait = namedWaitAt("a");

    waitSeconds(1, ann, "a");

    assertThat(wait.get().excused()).containsExactly("gus");
  }

  @Test
  void sp27_aRestartedGuestThatIsAlreadyExcusedWaitsForTheNextRound() throws Exception {
    admitGus();
    gus.stop();
    Future<SyncResult> wait = ann.advance();
    team.awaitArrival("a", "ann");
    waitSeconds(1, ann, "a");
    team.await("a", it -> it.missing().equals(Set.of("bob")));

    gus = apply("gus");
    bob.advance().get();
    wait.get();
    team.pass(1, ann, bob);

    assertThat(gus.phases().round()).isEqualTo(4);
  }

  @Test
  void sp27_theArrivalOfAKilledGuestCounts() throws Exception {
    admitGus();
    var _ = gus.advance();
    team.awaitArrival("a", "gus");
    gus.kill();

    team.pass(1, ann, bob);

    assertThat(membersOf(ann)).contains("gus");
  }

  @Test
  void sp27_aRestartedGuestWhoseDepartureCountsAppliesAgain() throws Exception {
    admitGus();
    gus.phases().leave();
    var _ = gus.advance();
    team.awaitArrival("a", "gus");
    gus.kill();
    team.pass(1, ann, bob);

    gus = apply("gus");
    team.pass(1, ann, bob);

    assertThat(gus.phases()).hasToString("a in round 4");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void sp27_aRepairDropsAHungGuest_whoseNextAdvanceThrows(boolean forced) throws Exception {
    admitGus();
    Future<SyncResult> wait = namedWaitAt("a");

    if (forced) {
      team.operator.forceCompleteSync("a");
    } else {
      team.operator.excuseAgent("a", "gus", "it hangs");
    }

    assertThat(forced ? wait.get().missing() : wait.get().excused()).containsExactly("gus");
    assertThatThrownBy(gus.phases()::advance).hasMessageContaining("has been dropped");
    assertThat(List.of(membersOf(ann), membersOf(gus))).containsOnly(List.of("ann", "bob"));
  }

  @Test
  void sp27_anAbortChangesNoMembers() throws Exception {
    admitGus();
    Future<SyncResult> wait = gus.advance();
    team.awaitArrival("a", "gus");

    team.operator.abortSync("a", "start over");

    assertThatThrownBy(wait::get).hasCauseInstanceOf(SyncFailedException.class);
    team.pass(1, ann, bob, gus);
    assertThat(membersOf(ann)).contains("gus");
  }

  // Guests that hang.

  @ParameterizedTest
  @ValueSource(ints = {600, 4})
  void sp27_aMemberWithALimitDropsAHungGuest_acrossAttempts(int timeout) throws Exception {
    startTeam(Scope.NONE, Duration.ofSeconds(timeout));
    admitGus();
    ann.phases().dropGuestsAfter(Duration.ofSeconds(10));
    Future<SyncResult> wait = namedWaitAt("a");

    int seconds = 0;
    for (; isStillWaitedFor(wait); seconds++) {
      waitSeconds(1, ann, "a");
    }

    assertThat(seconds).isBetween(10, 13);
    assertThat(wait.get().excused()).containsExactly("gus");
  }

  @Test
  void sp27_onlyTheWaitOfTheMemberWithTheLimitCounts() throws Exception {
    admitGus();
    ann.phases().dropGuestsAfter(Duration.ofSeconds(10));
    var _ = bob.advance();
    team.awaitArrival("a", "bob");
    waitSeconds(30, bob, "a");

    var _ = namedArrival(ann);
    waitSeconds(8, ann, "a");

    assertThat(isOpen("a")).isTrue();
  }

  private Future<SyncResult> namedArrival(Member member) throws Exception {
    Future<SyncResult> wait = member.advance();
    team.awaitArrival("a", "ann");
    return wait;
  }

  @Test
  void sp27_theTimeInWhichAMemberIsSuspendedDoesNotCount() throws Exception {
    admitGus();
    ann.phases().dropGuestsAfter(Duration.ofSeconds(10));
    var _ = namedWaitAt("a");
    waitSeconds(2, ann, "a");

    team.processes.time.advance(Duration.ofMinutes(5));
    waitSeconds(2, ann, "a");

    assertThat(isOpen("a")).isTrue();
  }

  @Test
  void sp27_aRestartedGuestGetsANewCount() throws Exception {
    admitGus();
    ann.phases().dropGuestsAfter(Duration.ofSeconds(10));
    Future<SyncResult> wait = namedWaitAt("a");
    waitSeconds(8, ann, "a");

    gus.kill();
    team.startGuest("gus", "a", "b").phases();
    waitSeconds(8, ann, "a");
    assertThat(isOpen("a")).isTrue();
    waitSeconds(4, ann, "a");

    assertThat(wait.get().excused()).containsExactly("gus");
  }

  @Test
  void sp27_anAbortGivesAGuestANewCount() throws Exception {
    admitGus();
    ann.phases().dropGuestsAfter(Duration.ofSeconds(10));
    Future<SyncResult> aborted = namedArrival(ann);
    waitSeconds(8, ann, "a");
    team.operator.abortSync("a", "start over");
    assertThatThrownBy(aborted::get).hasCauseInstanceOf(SyncFailedException.class);

    var _ = namedWaitAt("a");
    waitSeconds(8, ann, "a");

    assertThat(isOpen("a")).isTrue();
  }

  @Test
  void sp27_aRestartedMemberKeepsItsLimitForTheWaitOfItsEarlierProcess() throws Exception {
    admitGus();
    ann.phases().dropGuestsAfter(Duration.ofSeconds(3));
    Future<SyncResult> ofBob = bob.advance();
    var _ = namedArrival(ann);
    ann.kill();

    ann = team.start("ann", PAIR);
    until(() -> {
      waitSeconds(1, ann, "a");
      return ofBob.isDone();
    });

    assertThat(ofBob.get().excused()).containsExactly("gus");
  }

  /** Runs a guest's block, and lets the operator drop that guest once it has begun to work. */
  private <T> Future<T> dropWhileWorking(Work<T> work) throws Exception {
    startTeam();
    Agent.Builder guest = team.processes.outside().agent("gus");
    CountDownLatch working = new CountDownLatch(1);
    Future<T> block =
        team.inBackground(() ->
            guest.call(me -> {
              Phases phases = me.joinPhasesAsGuest("a", "b");
              working.countDown();
              return work.of(me, phases);
            }));
    awaitApplication("gus");
    team.pass(2, ann, bob);
    working.await();
    Future<SyncResult> wait = namedWaitAt("a");
    team.operator.excuseAgent("a", "gus", "it hangs");
    wait.get();
    return block;
  }

  private interface Work<T> {
    T of(Agent me, Phases phases) throws InterruptedException;
  }

  private static void workUntilInterrupted() {
    while (!Thread.currentThread().isInterrupted()) {
      LockSupport.park();
    }
  }

  @Test
  void sp27_aDroppedGuestIsInterrupted_andItsAdvanceThrowsWithTheFlagCleared() throws Exception {
    Future<Boolean> block =
        dropWhileWorking((_, phases) -> {
          workUntilInterrupted();
          assertThatThrownBy(phases::advance).hasMessageContaining("has been dropped");
          return Thread.currentThread().isInterrupted();
        });

    assertThat(block.get()).isFalse();
  }

  @Test
  void sp27_aDroppedGuestMayApplyAgainWithoutAdvancing() throws Exception {
    Future<String> block =
        dropWhileWorking((me, _) -> {
          workUntilInterrupted();
          return me.joinPhasesAsGuest("a", "b").toString();
        });

    awaitApplication("gus");
    team.pass(1, ann, bob);

    assertThat(block.get()).isEqualTo("a in round 4");
  }

  @ParameterizedTest
  @ValueSource(strings = {"throws", "returns", "advances"})
  void sp27_theEndOfADroppedGuestIsRecordedAsADrop(String how) throws Exception {
    Future<String> block =
        dropWhileWorking((_, phases) -> {
          workUntilInterrupted();
          switch (how) {
            case "throws" -> Thread.sleep(1);
            case "advances" -> phases.advance();
            default -> {}
          }
          return how;
        });
    until(block::isDone);

    assertThat(
            InternalAccess.admin(team.operator)
                .reports()
                .report(HealthCheck.usual(team.processes.time.now().wall()))
                .counting())
        .extracting(HealthProblem::type, HealthProblem::severity)
        .containsExactly(tuple(HealthProblem.Type.DROPPED_GUEST, Severity.WARNING));
  }

  // The end of an application.

  @Test
  void sp27_aGuestCannotJoinAnotherTeam() throws Exception {
    admitGus();

    assertThatThrownBy(() -> gus.agent.joinPhases(Set.of("ann", "gus"), "handover"))
        .isInstanceOf(InvalidRequestException.class)
        .hasMessageContaining("because it is a guest");
  }

  @Test
  void sp27_aGuestThatHasLeftCanJoinAnotherTeam() throws Exception {
    admitGus();
    gus.phases().leave();
    team.pass(1, ann, bob, gus);

    assertThat(gus.agent.joinPhases(Set.of("gus"), "alone").members()).containsExactly("gus");
  }

  @Test
  void sp27_aGuestWhoseCallToJoinThrowsGivesItsPlaceBack() throws Exception {
    admitGus();
    var _ = gus.advance();
    team.awaitArrival("a", "gus");
    gus.kill();
    gus = team.startGuest("gus", "a", "b");
    until(() -> team.operator.registry().getAgent("gus").flatMap(AgentInfo::waitingAt).isPresent());
    team.operator.abortSync("a", "start over");
    assertThatThrownBy(gus::phases).hasCauseInstanceOf(SyncFailedException.class);

    Future<SyncResult> wait = namedWaitAt("a");
    waitSeconds(1, ann, "a");

    assertThat(wait.get().excused()).containsExactly("gus");
  }

  private void finishTeam() throws Exception {
    team.processes.time.advance(Duration.ofSeconds(1));
    ann.agent.close();
    bob.agent.close();
    team.processes.time.advance(Duration.ofSeconds(1));
  }

  private void passTimeUntilJoined() throws Exception {
    until(() -> {
      team.processes.time.advance(Duration.ofSeconds(1));
      return gus.joined.isDone();
    });
  }

  @Test
  void sp27_anApplicantWhoseTeamFinishesEndsAsAGuestDoes() throws Exception {
    startTeam();
    gus = apply("gus");

    finishTeam();
    passTimeUntilJoined();

    assertThat(membersOf(gus)).containsExactly("ann", "bob");
    assertThatThrownBy(gus.phases()::advance).hasMessageContaining("The team has ended");
  }

  @Test
  void sp27_aGuestThatComesAfterTheEndOfAJobGetsItsLastResults() throws Exception {
    startTeam(Scope.ofJob("j"), TeamProcesses.TIMEOUT);
    finishTeam();

    gus = team.startGuest("gus", "a", "b");
    passTimeUntilJoined();

    assertThat(gus.phases().resultOf("b").orElseThrow().payloads())
        .containsEntry("ann", "ann did b in round 1");
  }

  @Test
  void sp27_outsideAJob_aLaterGuestWaitsForTheNextStartOfItsTeam() throws Exception {
    startTeam();
    finishTeam();
    gus = apply("gus");
    team.processes.time.advance(Duration.ofMinutes(1));

    assertThatThrownBy(() -> gus.joined.get(2500, TimeUnit.MILLISECONDS))
        .isInstanceOf(TimeoutException.class);
    startNamed(PAIR);
    team.pass(2, ann, bob);
    assertThat(membersOf(gus)).contains("gus");
  }

  // Size.

  @Test
  void sp27_guestsTakeNoRoomFromAnArrival() throws Exception {
    admitGus();
    team.pass(2, ann, bob, gus);

    assertThat(Files.readAllLines(store.resolve("syncpoints/a.jsonl")))
        .filteredOn(it -> it.contains("\"arrive\"") && it.contains("\"agent\":\"ann\""))
        .hasSize(3)
        .noneMatch(it -> it.contains("gus"));
  }

  @Test
  void sp27_anApplicantBeyondTheLimitWaitsWithoutWriting() throws Exception {
    startTeam();
    var context = Contexts.of(team.operator);
    context
        .session()
        .runAll(
            context.point("b"),
            IntStream.range(0, GuestList.MOST_GUESTS + 5)
                .mapToObj(i -> new GuestOperation("g" + i, Intent.APPLIES, 2))
                .toList());
    long before = Files.size(store.resolve("syncpoints/b.jsonl"));

    gus = team.startGuest("gus", "a", "b");
    until(
        () -> team.operator.registry().getAgent("gus").flatMap(AgentInfo::lastAction).isPresent());
    assertThatThrownBy(() -> gus.joined.get(500, TimeUnit.MILLISECONDS))
        .isInstanceOf(TimeoutException.class);

    assertThat(guestList().applicants()).hasSize(GuestList.MOST_GUESTS);
    assertThat(store.resolve("syncpoints/b.jsonl")).hasSize(before);
  }

  // The named members.

  @Test
  void sp27_aGuestWithdrawsOnceTheNamedMembersHaveFinished() throws Exception {
    admitGus();
    ann.agent.close();
    bob.agent.close();
    Future<SyncResult> wait = gus.advance();
    team.awaitArrival("a", "gus");
    waitSeconds(14, gus, "a");
    assertThat(wait).isNotDone();

    until(() -> {
      waitSeconds(1, gus, "a");
      return wait.isDone();
    });

    assertThatThrownBy(wait::get).hasMessageContaining("The team has ended");
    assertThat(team.operator.getSyncStatus("a").arrived()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void sp27_aGuestOutlastsNamedMembersThatAreDown(boolean killed) throws Exception {
    admitGus();
    ann.agent.close();
    if (killed) {
      bob.kill();
    } else {
      bob.stop();
    }
    Future<SyncResult> wait = gus.advance();
    for (int i = 0; i < 60; i++) {
      team.awaitArrival("a", "gus");
      waitSeconds(1, gus, "a");
    }

    startNamed(PAIR);
    team.pass(1, ann, bob);

    assertThat(wait.get().outcome()).isEqualTo(SyncOutcome.COMPLETED);
  }

  @Test
  void sp27_aLongerListReplacesTheGenerationOfAGuest_whichRepeatsItsCall() throws Exception {
    admitGus();
    Future<SyncResult> wait = gus.advanceWith("kept");
    team.awaitArrival("a", "gus");
    ann.stop();
    bob.stop();

    startNamed("ann,bob,cy");
    team.pass(1, ann, bob, team.start("cy", "ann,bob,cy"));

    assertThat(wait.get().payloads()).containsEntry("gus", "kept");
    assertThat(List.of(membersOf(ann), membersOf(gus)))
        .containsOnly(List.of("ann", "bob", "cy", "gus"));
  }

  @Test
  void sp25_aShorterListExcusesOnlyTheRemovedMember() throws Exception {
    admitGus();
    ann.stop();
    bob.stop();
    ann = team.start("ann", "ann");
    Future<SyncResult> wait = ann.advance();
    team.await("a", it -> it.open() && it.missing().equals(Set.of("gus")));

    gus.advance().get();

    assertThat(wait.get().excused()).containsExactly("bob");
    assertThat(List.of(membersOf(ann), membersOf(gus))).containsOnly(List.of("ann", "gus"));
  }

  @Test
  void sp25_aTypoInAListEndsNeitherAGuestNorANamedMember() throws Exception {
    admitGus();
    ann.stop();
    Future<SyncResult> ofGuest = gus.advance();
    team.awaitArrival("a", "gus");
    Member mistyped = team.start("ann", "ann,bobb");
    var unused = mistyped.advance();
    team.await("a", it -> it.open() && it.arrived().equals(Set.of("ann", "gus")));
    Future<SyncResult> ofBob = bob.advance();

    mistyped.stop();
    unused = team.start("ann", PAIR).advance();

    assertThat(List.of(ofBob.get().arrived(), ofGuest.get().arrived()))
        .containsOnly(Set.of("ann", "bob", "gus"));
  }

  @Test
  void sp27_aNamedMemberOutlastsAnAbortThatWasMeantForGuests() throws Exception {
    admitGus();
    Future<SyncResult> wait = bob.advance();
    team.awaitArrival("a", "bob");
    var context = Contexts.of(team.operator);
    PhaseCount count = context.session().run(context.point("a"), new PhaseCount.Read("a", "ann"));

    context.session().run(context.point("a"), count.open().orElseThrow().abort("another list"));
    team.pass(1, ann, gus);

    assertThat(wait.get().arrived()).containsExactly("ann", "bob", "gus");
  }

  @Test
  void sp27_aGuestOnTheNewListBecomesNamed() throws Exception {
    admitGus();
    ann.stop();
    bob.stop();
    startNamed("ann,bob,gus");

    team.pass(1, ann, bob, gus);

    assertThatThrownBy(gus.phases()::leave).hasMessageContaining("is a named member");
    team.pass(2, ann, bob, gus);
    assertThat(team.team().members()).contains("gus");
  }

  @Test
  void sp27_aGenerationWithoutTheGuestsDropsThem_andRefusesNoNamedMember() throws Exception {
    admitGus();
    var _ = team.processes.outside().joinOrCreateSyncPoint("a", "bob", Set.of("ann", "bob"));
    Future<SyncResult> ofGuest = gus.advance();

    ann.advance().get();

    assertThatThrownBy(ofGuest::get).hasMessageContaining("has been dropped");
    assertThat(membersOf(ann)).containsExactly("ann", "bob");
  }
}
