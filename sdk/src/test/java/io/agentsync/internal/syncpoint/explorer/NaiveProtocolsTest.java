package io.agentsync.internal.syncpoint.explorer;

import static io.agentsync.internal.syncpoint.explorer.Scenarios.AB;
import static io.agentsync.internal.syncpoint.explorer.Scenarios.ABC;
import static io.agentsync.internal.syncpoint.explorer.Scenarios.BC;
import static io.agentsync.internal.syncpoint.explorer.Scenarios.CLEAN;
import static io.agentsync.internal.syncpoint.explorer.Scenarios.FORCE;
import static io.agentsync.internal.syncpoint.explorer.Scenarios.forgetful;
import static io.agentsync.internal.syncpoint.explorer.Scenarios.oldStories;
import static io.agentsync.internal.syncpoint.explorer.Scenarios.three;
import static io.agentsync.internal.syncpoint.explorer.Scenarios.threeInCompany;
import static io.agentsync.internal.syncpoint.explorer.Scenarios.two;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The explorer finds out what breaks if any one rule is left out. */
@Tag("needs-time")
class NaiveProtocolsTest {

  private static void isCaught(
      Scenario scenario, Variant variant, Class<? extends Invariant> invariant) {
    Exploration exploration = Explorer.explore(scenario.with(variant));
    System.out.println(exploration);
    assertThat(exploration.violation())
        .as(exploration.toString())
        .map(Exploration.Violation::invariant)
        .contains(invariant.getSimpleName());
  }

  private static Scenario cleanup() {
    return Scenario.of("cleanup", two(2, CLEAN)).whereAllAgentsMeet().finely();
  }

  @Test
  void naive_j03_isCaught() {
    isCaught(
        Scenario.of("force", two(2, FORCE)), Variant.ARRIVES_ANYWHERE, NoAgentPassesEarly.class);
  }

  @Test
  void naive_j07_isCaught() {
    isCaught(cleanup(), Variant.LEAVES_NOTHING, OpenIsNeverRemoved.class);
    isCaught(
        Scenario.of("cleanup between the rounds", two(2, CLEAN)).whereAllAgentsMeet(),
        Variant.RESTARTS_AT_ONE,
        NumbersOnlyGrow.class);
  }

  @Test
  void naive_j07_withoutClosing_isCaught() {
    isCaught(cleanup(), Variant.DOES_NOT_CLOSE, OpenIsNeverRemoved.class);
  }

  @Test
  void naive_sp02_isCaught() {
    isCaught(
        Scenario.of("views", Part.agent("a", ABC, 1), Part.agent("b", AB, 1)),
        Variant.IGNORES_VIEWS,
        NoAgentPassesEarly.class);
  }

  @Test
  void naive_sp03_isCaught() {
    isCaught(
        Scenario.of("force and cleanup", two(2, CLEAN, FORCE)),
        Variant.FORGETS_THE_PAST,
        NothingIsMissed.class);
  }

  @Test
  void naive_sp04_isCaught() {
    isCaught(
        Scenario.of("restart in a run", two(2)).withCrash("a").whereAllAgentsMeet().inOneRun(),
        Variant.REMEMBERS_NO_RUN,
        RoundsAgree.class);
  }

  @Test
  void naive_sp04_executedAgain_isCaught() {
    isCaught(
        Scenario.of("restart in a run", two(2)).withCrash("a").whereAllAgentsMeet().inOneRun(),
        Variant.REMEMBERS_EXECUTIONS,
        RoundsAgree.class);
  }

  @Test
  void naive_sp13_isCaught() {
    isCaught(
        Scenario.of("lost agent", two(1)).withLostAgent(),
        Variant.LOSES_WITHOUT_CHECKING,
        TheLostAreGone.class);
    isCaught(
        Scenario.of("lost agent", three(1)).withLostAgent(),
        Variant.LOSES_WHO_STANDS,
        TheLostAreGone.class);
  }

  /** Without SP-18, each call of an agent that comes and goes is one of a new agent. */
  @Test
  void naive_sp18_isCaught() {
    isCaught(
        Scenario.of("newcomer", two(1)).withCrash().whereAllAgentsMeet(),
        Variant.REAL,
        EveryWaitEnds.class);
  }

  @Test
  void naive_sp19_isCaught() {
    isCaught(
        Scenario.of("forgetful", forgetful(1)).withCrash().whereAllAgentsMeet(),
        Variant.TAKES_IT_FOR_THE_NEXT,
        EveryWaitEnds.class);
    isCaught(
        Scenario.of("forgetful", forgetful(2)).whereAllAgentsMeet(),
        Variant.TAKES_IT_FOR_A_RETRY,
        OnceAndInOrder.class);
  }

  @Test
  void naive_sp20_isCaught() {
    isCaught(
        Scenario.of("at least two", threeInCompany()).withTimeouts().withCancel(),
        Variant.GOES_ON_WITHOUT_COUNTING,
        NoAgentPassesEarly.class);
  }

  @Test
  void regression_lastCheckReadsOn() {
    isCaught(cleanup(), Variant.CHECKS_BACK_WITHOUT_READING, NothingIsMissed.class);
  }

  @Test
  void regression_aRemovedJournalIsNotStale() {
    isCaught(cleanup(), Variant.DOUBTS_WITHOUT_READING, NothingIsMissed.class);
  }

  @Test
  void regression_aFoundJournalIsDoubted() {
    isCaught(
        Scenario.of("stale creators", oldStories(Part.agent("c", BC, 1))),
        Variant.TRUSTS_WHAT_IT_FINDS,
        AllOrNothing.class);
  }

  @Test
  void regression_aJournalHeldBlankIsDoubted() {
    isCaught(
        Scenario.of("holder of a blank", oldStories(Part.joining("c", 2))),
        Variant.TRUSTS_WHAT_WAS_BLANK,
        AllOrNothing.class);
  }
}
