package io.agentsync.internal.syncpoint.explorer;

import static io.agentsync.internal.syncpoint.explorer.ProtocolExplorationTest.holds;
import static io.agentsync.internal.syncpoint.explorer.Scenarios.AB;
import static io.agentsync.internal.syncpoint.explorer.Scenarios.ABC;
import static io.agentsync.internal.syncpoint.explorer.Scenarios.ABORT;
import static io.agentsync.internal.syncpoint.explorer.Scenarios.BC;
import static io.agentsync.internal.syncpoint.explorer.Scenarios.CLEAN;
import static io.agentsync.internal.syncpoint.explorer.Scenarios.FORCE;
import static io.agentsync.internal.syncpoint.explorer.Scenarios.ROTATE;
import static io.agentsync.internal.syncpoint.explorer.Scenarios.oldStories;
import static io.agentsync.internal.syncpoint.explorer.Scenarios.three;
import static io.agentsync.internal.syncpoint.explorer.Scenarios.two;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Larger scenarios: more rounds, more agents and finer steps. */
@Tag("needs-time")
class TortureExplorationTest {

  static Stream<Scenario> scenarios() {
    return Stream.of(
        Scenario.of("cleanup in two rounds", three(2, CLEAN)).whereAllAgentsMeet(),
        Scenario.of("rotation in two rounds", three(2, ROTATE)).whereAllAgentsMeet(),
        Scenario.of("cleanup, rotation", two(3, CLEAN, ROTATE)).whereAllAgentsMeet(),
        Scenario.of("force", three(2, FORCE)),
        Scenario.of("abort", three(2, ABORT)),
        Scenario.of("withdraw", three(2)).withCancel(),
        Scenario.of("restart", three(2)).withCrash("a"),
        Scenario.of("restart, timeout", three(1)).withTimeouts().withCrash("a"),
        Scenario.of("restart, force", three(1, FORCE)).withCrash(),
        Scenario.of("late arrival, taken back", three(1)).withLoss().withCancel(),
        Scenario.of("declared", three(2, Part.declaring(ABC))),
        Scenario.of("declared, cleanup", two(2, CLEAN, Part.declaring(AB))),
        Scenario.of("cleanup, withdraw", three(1, CLEAN)).withCancel(),
        Scenario.of("cleanup, force", three(1, CLEAN, FORCE)),
        Scenario.of("cleanup, timeout", three(1, CLEAN)).withTimeouts(),
        Scenario.of(
            "two processes each, cleanup",
            two(1, CLEAN, Part.agent("a'", AB, 1), Part.agent("b'", AB, 1))),
        Scenario.of("stale creators", oldStories(Part.agent("c", BC, 1))).finely(),
        Scenario.of("holder of a blank", oldStories(Part.joining("c", 2))).finely());
  }

  @ParameterizedTest
  @MethodSource("scenarios")
  void everyInvariantHolds(Scenario scenario) {
    holds(scenario);
  }
}
