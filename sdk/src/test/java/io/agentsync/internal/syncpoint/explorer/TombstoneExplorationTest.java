package io.agentsync.internal.syncpoint.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Deletes a tombstone while processes that have used the name may be suspended at any step. */
@Tag("needs-time")
class TombstoneExplorationTest {

  private static final Part PRUNE = Part.once(Part.Kind.PRUNE);

  private static Scenario twoProcessesOfOneAgent() {
    return Scenario.of(
        "deleted tombstone",
        Part.agent("a", Set.of("a"), 2),
        Part.agent("a'", Set.of("a"), 2),
        Scenarios.CLEAN,
        PRUNE);
  }

  private static Scenario team() {
    return Scenario.of("deleted tombstone of a team", Scenarios.two(2, Scenarios.CLEAN, PRUNE));
  }

  private static void holds(Scenario scenario) {
    Exploration exploration = Explorer.exploreSized(scenario);
    assertThat(exploration.violation()).as(exploration.toString()).isEmpty();
  }

  @Test
  void j07_lateAgentsAgreeAfterAReleasedTombstoneIsDeleted() {
    holds(twoProcessesOfOneAgent().finely());
  }

  @Test
  void j07_aTeamAgreesAfterAReleasedTombstoneIsDeleted() {
    holds(team());
  }

  @ParameterizedTest
  @CsvSource({
    "DELETES_UNASKED, OnceAndInOrder",
    "RELEASES_DURING_A_CALL, AllOrNothing",
    "RELEASES_WHAT_IT_HOLDS, AllOrNothing"
  })
  void anUnsafeDeletionIsCaught(Variant unsafe, String invariant) {
    Exploration exploration = Explorer.explore(twoProcessesOfOneAgent().with(unsafe));
    assertThat(exploration.violation().map(Exploration.Violation::invariant))
        .as(exploration.toString())
        .contains(invariant);
  }
}
