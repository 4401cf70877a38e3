package io.agentsync.internal.syncpoint;

import static io.agentsync.internal.syncpoint.TestRecords.spec;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.syncpoint.SyncRecord.Excuse;
import io.agentsync.internal.syncpoint.SyncRecord.Lost;
import io.agentsync.model.SyncOutcome;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** When a {@code lost} record ends a generation (SP-13). */
class LossRulesTest {

  private static final Spec ABC = spec("a", "b", "c");

  private final TestRecords records = new TestRecords();

  @Test
  void sp13_aLostAgentEndsTheGeneration() {
    records.arrive("a1", 1, "a", ABC);
    lost("b");

    End end = records.generation(1).end().orElseThrow();
    assertThat(end.outcome()).isEqualTo(SyncOutcome.AGENT_LOST);
    assertThat(end.reason()).contains("b is lost");
    assertThat(records.generation(1).missing()).containsExactly("b", "c");
  }

  @Test
  void sp13_aLossIsIgnoredIfOneOfTheAgentsHasArrived() {
    records.arrive("a1", 1, "a", ABC).arriveLike("b1", 1, "b", "a1");
    lost("b", "c");

    assertThat(records.generation(1).open()).isTrue();
  }

  @Test
  void sp13_theLossOfAnAgentThatIsNotRequiredIsIgnored() {
    records.arrive("a1", 1, "a", ABC);
    lost("x");

    assertThat(records.generation(1).open()).isTrue();
  }

  @Test
  void sp13_theLossOfAnExcusedAgentIsIgnored() {
    records.arrive("a1", 1, "a", ABC);
    records.add(new Excuse("e", 1, "a1", "b", "op", Optional.empty(), records.tick()));
    lost("b");

    assertThat(records.generation(1).open()).isTrue();
  }

  @Test
  void sp13_aLossIsIgnoredWhileTheQuorumCanBeReached() {
    Spec two = new Spec(ABC.required(), CompletionRule.quorum(2), TestRecords.TIMEOUT);
    records.arrive("a1", 1, "a", two);
    lost("b");
    assertThat(records.generation(1).open()).isTrue();

    records.add(
        new Lost(
            "l2", 1, "a1", Set.of("b", "c"), "both are lost", Optional.empty(), records.tick()));

    assertThat(records.generation(1).end().orElseThrow().outcome())
        .isEqualTo(SyncOutcome.AGENT_LOST);
  }

  @Test
  void sp13_aLossWithoutAgentsIsIgnored() {
    records.arrive("a1", 1, "a", ABC);
    lost();

    assertThat(records.generation(1).open()).isTrue();
  }

  private void lost(String... agents) {
    records.add(
        new Lost(
            "l",
            1,
            "a1",
            Set.of(agents),
            agents.length == 0 ? "" : agents[0] + " is lost",
            Optional.empty(),
            records.tick()));
  }
}
