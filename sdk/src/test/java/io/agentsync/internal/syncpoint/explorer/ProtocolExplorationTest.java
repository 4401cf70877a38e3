package io.agentsync.internal.syncpoint.explorer;

import static io.agentsync.internal.syncpoint.explorer.Scenarios.AB;
import static io.agentsync.internal.syncpoint.explorer.Scenarios.ABC;
import static io.agentsync.internal.syncpoint.explorer.Scenarios.ABORT;
import static io.agentsync.internal.syncpoint.explorer.Scenarios.BC;
import static io.agentsync.internal.syncpoint.explorer.Scenarios.CLEAN;
import static io.agentsync.internal.syncpoint.explorer.Scenarios.FORCE;
import static io.agentsync.internal.syncpoint.explorer.Scenarios.ROTATE;
import static io.agentsync.internal.syncpoint.explorer.Scenarios.forgetful;
import static io.agentsync.internal.syncpoint.explorer.Scenarios.oldStories;
import static io.agentsync.internal.syncpoint.explorer.Scenarios.three;
import static io.agentsync.internal.syncpoint.explorer.Scenarios.threeInCompany;
import static io.agentsync.internal.syncpoint.explorer.Scenarios.two;
import static io.agentsync.internal.syncpoint.explorer.Scenarios.visitors;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * All invariants hold, whatever the order of the steps of a few agents. The small size checks a
 * sample of the orders.
 */
@Tag("needs-time")
class ProtocolExplorationTest {

  static void holds(Scenario scenario) {
    Exploration exploration = Explorer.exploreSized(scenario);
    System.out.println(exploration);
    assertThat(exploration.violation()).as(exploration.toString()).isEmpty();
    assertThat(exploration.rests()).isPositive();
  }

  @Test
  void allAgentsMeet_twoRounds() {
    holds(Scenario.of("two rounds", three(2)).whereAllAgentsMeet());
  }

  @Test
  void allAgentsMeet_cleanup() {
    holds(Scenario.of("cleanup of three", three(1, CLEAN)).whereAllAgentsMeet());
    holds(Scenario.of("cleanup and reopening", two(2, CLEAN)).whereAllAgentsMeet().finely());
  }

  @Test
  void allAgentsMeet_cleanupInThreeRounds() {
    holds(Scenario.of("cleanup in three rounds", two(3, CLEAN)).whereAllAgentsMeet());
  }

  @Test
  void allAgentsMeet_rotation() {
    holds(Scenario.of("rotation", two(2, ROTATE)).whereAllAgentsMeet().finely());
    holds(Scenario.of("cleanup and rotation", two(2, CLEAN, ROTATE)).whereAllAgentsMeet());
    holds(Scenario.of("both among three", three(1, CLEAN, ROTATE)).whereAllAgentsMeet());
  }

  @Test
  void allAgentsMeet_removerKilled() {
    holds(
        Scenario.of("remover killed", two(2, CLEAN))
            .withCrash("clean")
            .whereAllAgentsMeet()
            .finely());
  }

  @Test
  void allAgentsMeet_declared() {
    holds(Scenario.of("declared", three(1, Part.declaring(ABC))).whereAllAgentsMeet());
    holds(
        Scenario.of(
            "joined as declared",
            Part.joining("a", 1),
            Part.joining("b", 1),
            Part.agent("c", ABC, 1),
            Part.declaring(ABC)));
  }

  @Test
  void everyWaitEnds_timeout() {
    holds(Scenario.of("timeout", three(1)).withTimeouts());
    holds(Scenario.of("timeout in two rounds", two(2)).withTimeouts());
  }

  @Test
  void everyWaitEnds_timeoutAndWithdraw() {
    holds(Scenario.of("timeout and withdraw", three(1)).withTimeouts().withCancel());
  }

  @Test
  void sp20_noAgentGoesOnWithTooFewOthers() {
    holds(Scenario.of("at least two, withdraw", threeInCompany()).withTimeouts().withCancel());
    holds(
        Scenario.of(
                "at least two, one needs all",
                Part.inCompany("a", ABC),
                Part.inCompany("b", ABC),
                Part.agent("c", ABC, 1))
            .withTimeouts());
  }

  @Test
  void everyWaitEnds_timeoutAndCleanup() {
    holds(Scenario.of("timeout and cleanup", two(2, CLEAN)).withTimeouts());
  }

  @Test
  void everyWaitEnds_timeoutAndRestart() {
    holds(Scenario.of("timeout and restart", two(1)).withTimeouts().withCrash());
  }

  @Test
  void allOrNothing_force() {
    holds(Scenario.of("force", three(1, FORCE)));
    holds(Scenario.of("force in two rounds", two(2, FORCE)));
  }

  @Test
  void allOrNothing_abort() {
    holds(Scenario.of("abort", three(1, ABORT)));
    holds(Scenario.of("abort in two rounds", two(2, ABORT)));
  }

  @Test
  void allOrNothing_withdraw() {
    holds(Scenario.of("withdraw", three(1)).withCancel());
    holds(Scenario.of("withdraw in two rounds", two(2)).withCancel());
  }

  @Test
  void allOrNothing_restart() {
    holds(Scenario.of("restart", three(1)).withCrash());
    holds(Scenario.of("restart in two rounds", two(2)).withCrash());
  }

  @Test
  void allOrNothing_forceAndRestart() {
    holds(Scenario.of("force and restart", two(2, FORCE)).withCrash());
  }

  @Test
  void allOrNothing_lateArrival() {
    holds(Scenario.of("late arrival", three(1)).withLoss());
    holds(Scenario.of("late arrival, taken back", two(2)).withLoss().withCancel());
  }

  @Test
  void allOrNothing_lateArrivalAndCleanup() {
    holds(Scenario.of("late arrival and cleanup", two(2, CLEAN)).withLoss());
  }

  @Test
  void allOrNothing_cleanupAndRestart() {
    holds(Scenario.of("cleanup and restart", two(2, CLEAN)).withCrash());
  }

  @Test
  void allOrNothing_cleanupAndStaleCreators() {
    holds(Scenario.of("stale creators", oldStories(Part.agent("c", BC, 1))));
    holds(Scenario.of("stale creators, holder of a blank", oldStories(Part.joining("c", 2))));
  }

  @Test
  void allOrNothing_cleanupAndStaleCreatorsAndTimeout() {
    holds(
        Scenario.of("stale creators, timeout", oldStories(Part.agent("c", BC, 1))).withTimeouts());
  }

  @Test
  void nothingIsMissed_cleanup() {
    holds(Scenario.of("force and cleanup", two(1, CLEAN, FORCE)).finely());
    holds(Scenario.of("force and cleanup of three", three(1, CLEAN, FORCE)));
  }

  @Test
  void roundsAgree_restartInARun() {
    holds(Scenario.of("restart in a run", two(2)).withCrash("a").whereAllAgentsMeet().inOneRun());
    holds(
        Scenario.of("rotation and restart in a run, finely", two(1, ROTATE))
            .withCrash("a")
            .whereAllAgentsMeet()
            .inOneRun()
            .finely());
    holds(Scenario.of("abort and restart in a run", two(2, ABORT)).withCrash("a").inOneRun());
  }

  @Test
  void roundsAgree_cleanupAndRestartInARun() {
    holds(
        Scenario.of("cleanup and restart in a run", two(2, CLEAN))
            .withCrash("a")
            .whereAllAgentsMeet()
            .inOneRun());
  }

  /** Kills any call of an agent that comes and goes; the agent then makes the same call again. */
  @Test
  void sp18_agentsThatComeAndGoMeet() {
    holds(Scenario.of("come and go", visitors(2)).withCrash().whereAllAgentsMeet());
    holds(
        Scenario.of(
                "come and go, three agents", Part.visitor("a", ABC, 1), visitor("b"), visitor("c"))
            .withCrash()
            .whereAllAgentsMeet());
    holds(
        Scenario.of("come and go, one stays", Part.visitor("a", AB, 2), Part.agent("b", AB, 2))
            .withCrash("a")
            .whereAllAgentsMeet());
    holds(Scenario.of("come and go, timeout", visitors(1)).withCrash().withTimeouts());
    holds(Scenario.of("come and go, force", visitors(2, FORCE)).withCrash("a"));
    holds(Scenario.of("come and go, late arrival", visitors(2)).withLoss("a").withCrash("a"));
    holds(Scenario.of("come and go, rotation", visitors(2, ROTATE)).withCrash("a"));
  }

  @Test
  void sp18_agentsThatComeAndGoMeet_cleanup() {
    holds(
        Scenario.of("come and go, cleanup", visitors(2, CLEAN))
            .withCrash("a")
            .whereAllAgentsMeet());
    holds(Scenario.of("come and go, timeouts", visitors(2)).withCrash("a").withTimeouts());
  }

  @Test
  void sp19_agentsThatNameNoGenerationMeet() {
    holds(Scenario.of("forgetful", forgetful(2)).withCrash().whereAllAgentsMeet());
    holds(Scenario.of("forgetful, force", forgetful(2, FORCE)).withCrash("a"));
    holds(
        Scenario.of("forgetful, cleanup", forgetful(2, CLEAN)).withCrash("a").whereAllAgentsMeet());
  }

  private static Part visitor(String name) {
    return Part.visitor(name, ABC, 1);
  }

  @Test
  void theLostAreGone() {
    holds(Scenario.of("lost agent", three(1)).withLostAgent());
    holds(Scenario.of("lost agent in two rounds", two(2)).withLostAgent());
    holds(Scenario.of("lost agent and timeout", two(1)).withLostAgent().withTimeouts());
  }

  @Test
  void theLostAreGone_cleanup() {
    holds(Scenario.of("lost agent and cleanup", two(2, CLEAN)).withLostAgent("a"));
  }

  @Test
  void noAgentPassesEarly_mismatchedViews() {
    holds(Scenario.of("smaller view", views(AB, ABC, ABC, 1)));
    holds(Scenario.of("smaller views", views(AB, AB, ABC, 2)));
    holds(Scenario.of("agent not required", views(AB, AB, Set.of("a", "c"), 2)));
  }

  /** An arrival for a generation of an archived journal is ignored in the next journal. */
  @Test
  void regression_staleArrivalIsIgnored() {
    holds(Scenario.of("withdraw, cleanup, stale arrival", two(2, CLEAN)).withCancel());
  }

  @Test
  void regression_staleArrivalAfterForceIsIgnored() {
    holds(Scenario.of("force, cleanup, stale arrival", two(2, CLEAN, FORCE)));
  }

  private static Part[] views(Set<String> a, Set<String> b, Set<String> c, int calls) {
    return new Part[] {
      Part.agent("a", a, calls), Part.agent("b", b, calls), Part.agent("c", c, calls)
    };
  }
}
