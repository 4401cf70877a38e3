package io.agentsync.internal.syncpoint.explorer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.internal.syncpoint.explorer.RestartWorld.Caller;
import io.agentsync.internal.syncpoint.explorer.RestartWorld.Option;
import io.agentsync.internal.syncpoint.explorer.RestartWorld.Returned;
import io.agentsync.internal.syncpoint.explorer.RestartWorld.Role;
import io.agentsync.internal.syncpoint.explorer.RestartWorld.Simple;
import io.agentsync.internal.syncpoint.explorer.RestartWorld.State;
import io.agentsync.model.SyncResult;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Visits every order of the steps of a restarted team (SP-26), and judges what its calls return.
 * The last tests break the rule, to show that each invariant can fail.
 */
@Tag("needs-time")
class RestartExplorationTest {

  private static final String NO_SILENT_PASS =
      "a new start passes on a dead arrival only with a warning";
  private static final String SURVIVOR = "a survivor meets the killed agents";
  private static final String LIVE_ARRIVAL = "no live arrival is failed or lost";
  private static final String WAITS_END = "every wait ends";

  static Stream<Set<Option>> inTime() {
    return Stream.of(Set.of(), Set.of(Option.DECLARED));
  }

  static Stream<Set<Option>> anyTime() {
    return Stream.concat(
        inTime(),
        Stream.of(
            Set.of(Option.OVERDUE),
            Set.of(Option.OVERDUE, Option.AT_LEAST_TWO),
            Set.of(Option.OVERDUE, Option.AT_LEAST_TWO, Option.DECLARED)));
  }

  @ParameterizedTest
  @MethodSource("anyTime")
  void sp26_newCallersThatRaceMeetOnlyEachOther(Set<Option> options) {
    assertThat(explore(wholeTeam(options))).containsExactly("COMPLETED [a2, b2, c2]");
  }

  static Stream<Set<Option>> otherStarts() {
    return Stream.of(
        Set.of(Option.WAITED),
        Set.of(Option.OBJECTS),
        Set.of(Option.SERVER),
        Set.of(Option.SERVER, Option.DECLARED),
        Set.of(Option.SERVER, Option.WAITED),
        Set.of(Option.SERVER, Option.OBJECTS),
        Set.of(Option.SERVER, Option.OVERDUE));
  }

  @ParameterizedTest
  @MethodSource("otherStarts")
  void sp26_anyRestartedPairMeetsOnlyItself(Set<Option> options) {
    assertThat(explore(pair(options))).containsExactly("COMPLETED [a2, b2]");
  }

  @Test
  void sp26_onAServer_aTeamOfThreeMeetsOnlyItself() {
    assertThat(explore(wholeTeam(Set.of(Option.SERVER)))).containsExactly("COMPLETED [a2, b2, c2]");
  }

  @Test
  void sp26_onAServer_aSurvivorEndsTheHold() {
    assertThat(explore(withSurvivor(Set.of(Option.SERVER)))).contains("COMPLETED [a2, b1, c1]");
  }

  @Test
  void sp26_aHoldThatRunsOutIsFollowedByAWarning() {
    assertThat(explore(pair(Set.of(Option.SERVER, Option.HOLD_RUNS_OUT))))
        .contains("COMPLETED [a1, b2] warned");
  }

  @Test
  void sp26_withoutTheHold_aNewStartPassesEarly() {
    breaks(NO_SILENT_PASS, pair(Set.of(Option.SERVER, Option.NO_HOLD)));
  }

  @Test
  void sp26_aNewStartMayHaveAnotherTeam() {
    assertThat(explore(killed(Set.of()).plus(Role.NEW, "ab", "ab")))
        .containsExactly("COMPLETED [a2, b2]");
  }

  @Test
  void sp26_aDeclarationStaysBinding() {
    assertThat(explore(killed(Set.of(Option.DECLARED)).plus(Role.NEW, "ab", "abd")))
        .containsExactly("MISMATCH []");
  }

  @ParameterizedTest
  @MethodSource("anyTime")
  void sp26_aCrashBetweenTwoWithdrawalsLeavesNoOldArrival(Set<Option> options) {
    Set<Option> crashing = new HashSet<>(options);
    crashing.add(Option.CRASH);

    assertThat(explore(killed(crashing).plus(Role.NEW, "ab", "abc")))
        .anyMatch(it -> it.contains("3"))
        .allMatch(it -> it.matches("(FORCED|TIMED_OUT) \\[a[23], b[23]]"));
  }

  @ParameterizedTest
  @MethodSource("inTime")
  void sp26_aSurvivorMeetsKilledAgents_restartedOrNot(Set<Option> options) {
    assertThat(explore(withSurvivor(options)))
        .contains("COMPLETED [a1, b1, c1]", "COMPLETED [a2, b1, c1]");
  }

  @ParameterizedTest
  @MethodSource("inTime")
  void sp26_aNewcomerMayRaceWithTheProof(Set<Option> options) {
    assertThat(explore(withNewcomer(options, Role.NEW))).contains("COMPLETED [a2, b2, c2]");
  }

  @ParameterizedTest
  @MethodSource("anyTime")
  void sp26_aPlainCallMayRaceWithTheWithdrawals(Set<Option> options) {
    assertThat(explore(withNewcomer(options, Role.UNREGISTERED)))
        .contains("COMPLETED [a2, b2, c2]");
  }

  @Test
  void sp26_aNewcomerAlonePassesWithTheWarning() {
    assertThat(explore(killed(Set.of()).plus(Role.NEW, "c", "abc")))
        .containsExactly("COMPLETED [a1, b1, c2] warned");
  }

  @ParameterizedTest
  @MethodSource("inTime")
  void sp26_aWaiterThatWasCutOffStillMeetsItsTeam(Set<Option> options) {
    assertThat(explore(cutOff(options).plus(Role.NEW, "bc", "abc")))
        .allMatch(it -> it.startsWith("COMPLETED [a1, "));
  }

  @ParameterizedTest
  @MethodSource("inTime")
  void sp26_aWaiterThatWasCutOffYieldsToItsSuccessor(Set<Option> options) {
    RestartWorld world =
        RestartWorld.of(options)
            .plus(Role.CUT_OFF, "a", "ab")
            .plus(Role.KILLED_WORKING, "b", "ab")
            .plus(Role.NEW, "ab", "ab");

    assertThat(explore(world))
        .contains("WITHDRAWN []", "COMPLETED [a2, b2]")
        .allMatch(it -> it.startsWith("COMPLETED") || it.startsWith("WITHDRAWN"));
  }

  /** This is the limit of the warning: to the second newcomer, the team looks alive. */
  @Test
  void sp26_aNewcomerBesideALiveArrivalIsNotWarned() {
    breaks(
        NO_SILENT_PASS,
        RestartWorld.of(Set.of())
            .plus(Role.KILLED_WAITING, "a", "abc")
            .plus(Role.NEW, "bc", "abc"));
  }

  @Test
  void sp26_withoutTheRule_aNewStartPassesEarly() {
    breaks(NO_SILENT_PASS, wholeTeam(Set.of(Option.NO_RULE)));
  }

  @Test
  void sp26_anAbortWouldFailALiveArrival() {
    breaks(
        LIVE_ARRIVAL,
        RestartWorld.of(Set.of(Option.ABORTS))
            .plus(Role.KILLED_WAITING, "a", "abc")
            .plus(Role.NEW, "ab", "abc"));
  }

  @Test
  void sp26_ignoringSurvivorsWouldChangeTheirOutcome() {
    breaks(SURVIVOR, withSurvivor(Set.of(Option.IGNORES_SURVIVORS)));
  }

  @Test
  void sp26_aWaiterThatWasCutOffHasToBeResumed() {
    breaks(
        WAITS_END,
        cutOff(Set.of(Option.NEVER_RESUMES, Option.DECLARED)).plus(Role.NEW, "b", "abc"));
  }

  private static RestartWorld killed(Set<Option> options) {
    return RestartWorld.of(options).plus(Role.KILLED_WAITING, "ab", "abc");
  }

  private static RestartWorld pair(Set<Option> options) {
    return RestartWorld.of(options)
        .plus(Role.KILLED_WAITING, "a", "ab")
        .plus(Role.KILLED_WORKING, "b", "ab")
        .plus(Role.NEW, "ab", "ab");
  }

  private static RestartWorld wholeTeam(Set<Option> options) {
    return killed(options).plus(Role.KILLED_WORKING, "c", "abc").plus(Role.NEW, "abc", "abc");
  }

  private static RestartWorld withSurvivor(Set<Option> options) {
    return killed(options).plus(Role.SURVIVOR, "c", "abc").plus(Role.NEW, "a", "abc");
  }

  private static RestartWorld withNewcomer(Set<Option> options, Role role) {
    return killed(options).plus(Role.NEW, "ab", "abc").plus(role, "c", "abc");
  }

  private static RestartWorld cutOff(Set<Option> options) {
    return RestartWorld.of(options)
        .plus(Role.CUT_OFF, "a", "abc")
        .plus(Role.KILLED_WAITING, "b", "abc")
        .plus(Role.KILLED_WORKING, "c", "abc");
  }

  private static void breaks(String invariant, RestartWorld first) {
    assertThatThrownBy(() -> explore(first, Frontier.complete()))
        .isInstanceOf(AssertionError.class)
        .hasMessageStartingWith(invariant);
  }

  private static Set<String> explore(RestartWorld first) {
    return explore(first, Frontier.sized(5_000));
  }

  /** Checks the invariants, and returns each outcome that a call can have, with its payloads. */
  private static Set<String> explore(RestartWorld first, Frontier<RestartWorld> ahead) {
    Set<String> outcomes = new TreeSet<>();
    Set<RestartWorld> seen = new HashSet<>();
    ahead.add(first);
    while (ahead.hasNext()) {
      RestartWorld world = ahead.next();
      List<RestartWorld> next = world.next();
      next.stream().filter(seen::add).forEach(ahead::add);
      for (Caller caller : world.callers()) {
        // A call that keeps appending would never come to rest.
        require(caller.written() < 20, WAITS_END, world);
        if (next.isEmpty() && caller.state() != Simple.DEAD) {
          require(caller.state() instanceof Returned, WAITS_END, world);
          check(world, caller, (Returned) caller.state());
          outcomes.add(words(caller.state()));
        }
      }
    }
    return outcomes;
  }

  private static void check(RestartWorld world, Caller caller, Returned returned) {
    SyncResult result = returned.result();
    if (caller.role().isNew() && result.success()) {
      boolean metDead =
          world.callers().stream()
              .anyMatch(it -> it.isKilled() && result.payloads().containsValue(it.session()));
      require(!metDead || returned.warned(), NO_SILENT_PASS, world);
    }
    if (caller.role() == Role.SURVIVOR) {
      require(result.success() && result.generation() == 1, SURVIVOR, world);
    }
    boolean kept =
        switch (result.outcome()) {
          case COMPLETED, FORCED, TIMED_OUT ->
              result.late() || result.arrived().contains(caller.agent());
          case WITHDRAWN ->
              caller.role() == Role.CUT_OFF && world.namesakes(caller).findAny().isPresent();
          case MISMATCH -> true;
          case ABORTED, AGENT_LOST -> false;
        };
    require(kept, LIVE_ARRIVAL, world);
  }

  private static void require(boolean holds, String invariant, RestartWorld world) {
    if (!holds) {
      throw new AssertionError(
          "%s, but got %s after %s"
              .formatted(
                  invariant,
                  world.callers().stream()
                      .map(it -> it.session() + " " + words(it.state()))
                      .toList(),
                  world.journal()));
    }
  }

  private static String words(State state) {
    return state instanceof Returned it
        ? it.result().outcome()
            + " "
            + new TreeSet<>(it.result().payloads().values())
            + (it.warned() ? " warned" : "")
        : state.toString();
  }
}
