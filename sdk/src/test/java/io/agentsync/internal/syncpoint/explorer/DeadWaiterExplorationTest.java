package io.agentsync.internal.syncpoint.explorer;

import static io.agentsync.internal.syncpoint.explorer.DeadWaiterInvariants.LIVE_ARRIVAL;
import static io.agentsync.internal.syncpoint.explorer.DeadWaiterInvariants.NO_DEAD_ARRIVAL;
import static io.agentsync.internal.syncpoint.explorer.DeadWaiterInvariants.NO_OLD_PAYLOAD;
import static io.agentsync.internal.syncpoint.explorer.DeadWaiterInvariants.ONE_NAMESAKE;
import static io.agentsync.internal.syncpoint.explorer.DeadWaiterInvariants.WAITS_END;
import static io.agentsync.internal.syncpoint.explorer.DeadWaiterWorld.Role.ARRIVED;
import static io.agentsync.internal.syncpoint.explorer.DeadWaiterWorld.Role.CUT_OFF;
import static io.agentsync.internal.syncpoint.explorer.DeadWaiterWorld.Role.KILLED_WAITING;
import static io.agentsync.internal.syncpoint.explorer.DeadWaiterWorld.Role.NEW;
import static io.agentsync.internal.syncpoint.explorer.DeadWaiterWorld.Role.NEW_ARRIVING;
import static io.agentsync.internal.syncpoint.explorer.DeadWaiterWorld.Role.WAITING;
import static io.agentsync.internal.syncpoint.explorer.DeadWaiterWorld.Role.WORKING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.internal.syncpoint.explorer.DeadWaiterProcess.Returned;
import io.agentsync.internal.syncpoint.explorer.DeadWaiterWorld.Option;
import io.agentsync.model.SyncRepair;
import io.agentsync.testing.TestSize;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Visits every order of the steps of processes that are killed and restarted (SP-26), or share a
 * name (SP-5). Each state has to satisfy {@link DeadWaiterInvariants}, and each test pins how the
 * calls can end. The last tests break the rule, to show that each invariant can fail.
 *
 * <p>A parameter is a list of {@link Option}s. Process a1 is agent a of the first start, a2 is of
 * the second one, and a3 follows a kill during the exploration.
 */
@Tag("needs-time")
class DeadWaiterExplorationTest {

  private static final String PAIR = "COMPLETED [a2, b2]";

  static Stream<String> restarts() {
    return sized(
        Stream.of("", "DECLARED", "OVERDUE AT_LEAST_TWO DECLARED"),
        Stream.of("OVERDUE", "OVERDUE AT_LEAST_TWO", "SERVER", "SERVER OVERDUE AT_LEAST_TWO"));
  }

  static Stream<String> kills() {
    return sized(Stream.of("SLOW DECLARED"), Stream.of("", "SLOW", "SERVER", "SERVER SLOW"));
  }

  static Stream<String> outages() {
    return sized(Stream.of("DECLARED"), Stream.of(""));
  }

  private static Stream<String> sized(Stream<String> always, Stream<String> atFullSize) {
    return TestSize.FULL ? Stream.concat(always, atFullSize) : always;
  }

  @ParameterizedTest
  @MethodSource("restarts")
  void sp26_aRestartedTeamMeetsOnlyItself(String options) {
    assertThat(outcomes(killed(options).plus(NEW, "abc", "abc")))
        .containsExactly("COMPLETED [a2, b2, c2]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "SERVER", "SERVER DECLARED", "SERVER OVERDUE"})
  void sp26_aRestartedPairMeetsOnlyItself(String options) {
    assertThat(outcomes(pair(options))).containsExactly(PAIR);
  }

  @Test
  void sp26_onAServer_anOverdueMinimumIsNotForcedOnAKilledStart() {
    assertThat(outcomes(killed("SERVER OVERDUE AT_LEAST_TWO").plus(NEW, "ac", "abc")))
        .containsExactly("FORCED [a2, c2]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "OVERDUE", "SERVER"})
  void sp26_aRestartedTeamMayBringAnotherList(String options) {
    assertThat(outcomes(killed(options).plus(NEW, "ab", "ab"))).containsExactly(PAIR);
  }

  @Test
  void sp26_aDeclarationStaysBinding() {
    assertThat(outcomes(killed("DECLARED").plus(NEW, "ab", "abd"))).containsExactly("MISMATCH");
  }

  @Test
  void sp26_aCallWhoseTimeoutComesBeforeASignOfLifeFails() {
    assertThat(outcomes(pair("SERVER HOLD_TIMES_OUT"))).containsOnly(PAIR, "HELD", "TIMED_OUT");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "DECLARED", "OVERDUE"})
  void sp26_twoLastCallersDoNotCountAKilledWaiter(String options) {
    assertThat(outcomes(twoLastCallers(options))).containsExactly("TIMED_OUT");
  }

  @Test
  void sp26_onAServer_survivorsCountAKilledWaiterUntilItsSessionExpires() {
    assertThat(outcomes(twoLastCallers("SERVER")))
        .containsOnly("COMPLETED [a1, b1, c1]", "TIMED_OUT");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "DECLARED"})
  void sp26_survivorsMeetTheRestartedAgent(String options) {
    assertThat(outcomes(twoLastCallers(options).plus(NEW, "a", "abc")))
        .containsExactly("COMPLETED [a2, b1, c1]");
  }

  @Test
  void sp26_onAServer_aSurvivorsSignOfLifeEndsTheHold() {
    DeadWaiterWorld world =
        world("SERVER")
            .plus(KILLED_WAITING, "a", "abc")
            .plus(WAITING, "b", "abc")
            .plus(NEW, "ac", "abc");

    assertThat(outcomes(world)).containsOnly("COMPLETED [a1, b1, c2]", "COMPLETED [a2, b1, c2]");
  }

  @ParameterizedTest
  @MethodSource("kills")
  void sp26_anyOfAWaiterAndTwoLastCallersMayBeKilledBetweenTwoSteps(String options) {
    DeadWaiterWorld world =
        world("KILL_ONE " + options).plus(WAITING, "a", "abc").plus(WORKING, "bc", "abc");

    assertThat(outcomes(world))
        .contains("COMPLETED [a3, b1, c1]", "COMPLETED [a1, b3, c1]")
        .doesNotContain("REFUSED");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "DECLARED", "SERVER"})
  void sp26_aWholeTeamMayBeKilledBetweenTwoSteps(String options) {
    String team = TestSize.FULL && options.isEmpty() ? "abc" : "ab";

    assertThat(outcomes(world("KILL_ALL " + options).plus(WORKING, team, team)))
        .anyMatch(it -> it.startsWith("COMPLETED [a3, b3"))
        .allMatch(it -> it.matches("TIMED_OUT|COMPLETED \\[a(\\d), b\\1(, c\\1)?]"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "OVERDUE AT_LEAST_TWO", "SERVER"})
  void sp26_aKillBetweenTwoWithdrawalsLeavesNoOldArrival(String options) {
    assertThat(outcomes(killed("KILL_ONE " + options).plus(NEW, "ab", "ab")))
        .contains("COMPLETED [a3, b2]")
        .noneMatch(it -> it.contains("1"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "SERVER"})
  void sp26_aKilledWaiterDoesNotCountTowardAQuorum(String options) {
    DeadWaiterWorld world =
        world("QUORUM_OF_TWO " + options).plus(KILLED_WAITING, "a", "abc").plus(NEW, "bc", "abc");

    assertThat(outcomes(world)).containsExactly("COMPLETED [b2, c2]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "SERVER"})
  void sp26_aKilledWaiterDoesNotCountTowardAMinimum(String options) {
    DeadWaiterWorld world =
        world("AT_LEAST_TWO KILL_FOR_GOOD " + options).plus(WAITING, "ab", "abc");

    assertThat(outcomes(world)).containsOnly("FORCED [a1, b1]", "TIMED_OUT");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "DECLARED"})
  void sp26_anExcuseDoesNotCompleteOnAKilledWaiter(String options) {
    assertThat(outcomes(excused(options))).containsOnly("REPAIRED", "TIMED_OUT");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "SERVER"})
  void sp26_anExcuseMayRaceWithARestartedTeam(String options) {
    DeadWaiterWorld world =
        killed(options).plus(NEW, "a", "abc").plusOperator(new SyncRepair.Excuse("c", none()));

    assertThat(outcomes(world)).containsOnly("REPAIRED", "TIMED_OUT");
  }

  @Test
  void sp26_aForceLeavesOutAKilledWaiter() {
    assertThat(outcomes(forced(""))).containsOnly("REPAIRED", "FORCED [b1]");
  }

  @Test
  void sp26_onAServer_aForceCountsAKilledWaiterUntilItsSessionExpires() {
    assertThat(outcomes(forced("SERVER")))
        .containsOnly("REPAIRED", "FORCED [b1]", "FORCED [a1, b1]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "SERVER"})
  void sp26_anArrivalFromArriveLasts(String options) {
    DeadWaiterWorld world =
        world(options)
            .plus(ARRIVED, "a", "abc")
            .plus(KILLED_WAITING, "b", "abc")
            .plus(NEW, "bc", "abc");

    assertThat(outcomes(world)).containsExactly("COMPLETED [a1, b2, c2]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "SERVER"})
  void sp26_arriveDoesNotCompleteOnAKilledWaiter(String options) {
    DeadWaiterWorld world =
        world(options)
            .plus(KILLED_WAITING, "a", "ab")
            .plus(NEW_ARRIVING, "b", "ab")
            .plus(NEW, "a", "ab");

    assertThat(outcomes(world)).containsOnly("ARRIVED", PAIR);
  }

  @ParameterizedTest
  @MethodSource("outages")
  void sp26_aWaiterThatWasCutOffArrivesAgain(String options) {
    assertThat(outcomes(cutOff(options))).containsExactly("COMPLETED [a1, b2, c1]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "DECLARED", "SERVER"})
  void sp05_ofTwoNamesakesThatRaceWithTheLastTeammate_oneSucceeds(String options) {
    assertThat(outcomes(namesakes(options)))
        .containsOnly("COMPLETED [a1, b1]", "COMPLETED [a2, b1]", "REFUSED");
  }

  @Test
  void sp05_ofTwoRacingNamesakes_exactlyOneKeepsWaiting() {
    assertThat(endings(world("").plus(WORKING, "aa", "ab")))
        .containsOnly(List.of("REFUSED", "TIMED_OUT"), List.of("TIMED_OUT", "REFUSED"));
  }

  @Test
  void sp05_aNamesakeThatCallsAfterTheEndGetsTheOutcomeAsALatecomer() {
    String met = "COMPLETED [a1, b1]";

    assertThat(endings(world("").plus(WAITING, "a", "ab").plus(WORKING, "ab", "ab")))
        .containsOnly(List.of(met, "REFUSED", met), List.of(met, met, met));
  }

  @Test
  void sp05_aNewProcessDoesNotDisplaceAWaitingNamesake() {
    assertThat(endings(world("SERVER").plus(WAITING, "a", "ab").plus(NEW, "a", "ab")))
        .containsOnly(List.of("TIMED_OUT", "REFUSED"));
  }

  @Test
  void sp05_aWaiterThatWasCutOffDoesNotSucceedBesideItsNamesake() {
    assertThat(outcomes(cutOffNamesake(""))).contains(PAIR, "COMPLETED [a1, b2]", "REFUSED");
  }

  @Test
  void sp05_eitherNamesakeMayBeKilledBetweenTwoSteps() {
    assertThat(outcomes(namesakes("KILL_FOR_GOOD SLOW"))).contains("COMPLETED [a2, b1]");
  }

  @Test
  void sp26_withoutWithdrawals_aDeadArrivalCounts() {
    breaks(NO_DEAD_ARRIVAL, twoLastCallers("NO_WITHDRAWAL"));
    breaks(NO_DEAD_ARRIVAL, excused("NO_WITHDRAWAL"));
    breaks(NO_DEAD_ARRIVAL, forced("NO_WITHDRAWAL"));
    breaks(
        NO_DEAD_ARRIVAL,
        world("NO_WITHDRAWAL AT_LEAST_TWO KILL_FOR_GOOD").plus(WAITING, "ab", "abc"));
  }

  @Test
  void sp26_ifOnlyAgeMattered_aQuickRestartWouldCountADeadArrival() {
    breaks(NO_DEAD_ARRIVAL, world("IGNORES_OWN_START KILL_ALL").plus(WORKING, "ab", "ab"));
  }

  @Test
  void sp26_withoutTheHold_aRestartedTeamGetsAnOldPayload() {
    breaks(NO_OLD_PAYLOAD, pair("SERVER NO_HOLD"));
  }

  @Test
  void sp26_anAbortInPlaceOfAWithdrawalFailsALiveArrival() {
    breaks(
        LIVE_ARRIVAL,
        world("ABORTS")
            .plus(KILLED_WAITING, "a", "abc")
            .plus(WAITING, "b", "abc")
            .plus(NEW, "a", "abc"));
  }

  @Test
  void sp26_ifACutOffWaiterNeverResumed_itsArrivalWouldBeLost() {
    breaks(LIVE_ARRIVAL, cutOff("NEVER_RESUMES DECLARED"));
  }

  @Test
  void sp26_ifACutOffWaiterNeverResumed_itCouldWaitForever() {
    breaks(
        WAITS_END,
        world("SERVER NEVER_RESUMES DECLARED").plus(CUT_OFF, "a", "ab").plus(NEW, "b", "bc"));
  }

  @Test
  void sp05_withoutACheckOfTheOutcome_bothNamesakesSucceed() {
    breaks(ONE_NAMESAKE, namesakes("TRUSTS_SUCCESS"));
  }

  @Test
  void sp05_withoutACheckOfALateOutcome_bothNamesakesSucceed() {
    breaks(ONE_NAMESAKE, namesakes("TRUSTS_LATE_SUCCESS"));
    breaks(ONE_NAMESAKE, cutOffNamesake("TRUSTS_LATE_SUCCESS"));
  }

  private static DeadWaiterWorld world(String options) {
    return DeadWaiterWorld.of(
        Arrays.stream(options.split(" "))
            .filter(it -> !it.isEmpty())
            .map(Option::valueOf)
            .collect(Collectors.toSet()));
  }

  private static DeadWaiterWorld killed(String options) {
    return world(options).plus(KILLED_WAITING, "ab", "abc");
  }

  private static DeadWaiterWorld pair(String options) {
    return world(options).plus(KILLED_WAITING, "a", "ab").plus(NEW, "ab", "ab");
  }

  private static DeadWaiterWorld twoLastCallers(String options) {
    return world(options).plus(KILLED_WAITING, "a", "abc").plus(WORKING, "bc", "abc");
  }

  private static DeadWaiterWorld excused(String options) {
    return world(options)
        .plus(KILLED_WAITING, "a", "abc")
        .plus(WAITING, "b", "abc")
        .plusOperator(new SyncRepair.Excuse("c", none()));
  }

  private static DeadWaiterWorld forced(String options) {
    return world(options)
        .plus(KILLED_WAITING, "a", "abc")
        .plus(WAITING, "b", "abc")
        .plusOperator(new SyncRepair.Force(none()));
  }

  private static DeadWaiterWorld cutOff(String options) {
    return world("SERVER " + options)
        .plus(CUT_OFF, "a", "abc")
        .plus(NEW, "b", "abc")
        .plus(WORKING, "c", "abc");
  }

  private static DeadWaiterWorld namesakes(String options) {
    return world(options).plus(WORKING, "aab", "ab");
  }

  private static DeadWaiterWorld cutOffNamesake(String options) {
    return world("SERVER " + options).plus(CUT_OFF, "a", "ab").plus(NEW, "ab", "ab");
  }

  private static Optional<String> none() {
    return Optional.empty();
  }

  private static void breaks(String invariant, DeadWaiterWorld world) {
    assertThatThrownBy(() -> endings(world)).hasMessageStartingWith("Violated: " + invariant);
  }

  /** Returns all the ways in which a call can end. */
  private static Set<String> outcomes(DeadWaiterWorld start) {
    return endings(start).stream()
        .flatMap(List::stream)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns how the calls have ended in each final state, in the order of their processes. */
  private static Set<List<String>> endings(DeadWaiterWorld start) {
    Map<DeadWaiterWorld, Boolean> finished = new HashMap<>();
    Set<List<String>> endings = new HashSet<>();
    visit(start, finished, endings);
    return endings;
  }

  private static void visit(
      DeadWaiterWorld world, Map<DeadWaiterWorld, Boolean> finished, Set<List<String>> endings) {
    Boolean known = finished.putIfAbsent(world, false);
    if (known != null) {
      // A state that leads back to itself is a livelock.
      DeadWaiterInvariants.require(WAITS_END, known, world);
      return;
    }
    DeadWaiterInvariants.always(world);
    List<DeadWaiterWorld> next = world.next();
    if (next.isEmpty()) {
      endings.add(
          world.processes().stream()
              .filter(it -> it.state() instanceof Returned)
              .map(it -> ((Returned) it.state()).how())
              .toList());
    }
    next.forEach(it -> visit(it, finished, endings));
    finished.put(world, true);
  }
}
