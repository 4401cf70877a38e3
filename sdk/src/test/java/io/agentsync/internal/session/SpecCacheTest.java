package io.agentsync.internal.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.internal.syncpoint.CompletionRule;
import io.agentsync.internal.syncpoint.Spec;
import io.agentsync.model.InvalidRequestException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Agents that call with the same names share their spec. */
class SpecCacheTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Set<String> AGENTS = Set.of("a", "b", "c");

  private final SpecCache specs = new SpecCache();

  @Test
  void sp01_agentsOfOneSetShareTheirSpec() {
    assertThat(spec("b", AGENTS)).isSameAs(spec("a", AGENTS));
    assertThat(spec("c", AGENTS).required()).containsExactly("a", "b", "c");
  }

  @Test
  void sp01_agentsWithEqualSetsShareTheirSpec() {
    assertThat(spec("b", new TreeSet<>(AGENTS))).isSameAs(spec("a", new HashSet<>(AGENTS)));
    assertThat(spec("c", AGENTS)).isSameAs(spec("a", AGENTS));
  }

  @Test
  void sp01_agentsThatNameOnlyTheOthersShareTheirSpec() {
    assertThat(spec("a", Set.of("b", "c"))).isSameAs(spec("b", Set.of("a", "c")));
  }

  @Test
  void sp01_theSameSetOfOthersMeansAnotherSpecForOneOfThem() {
    Set<String> others = Set.of("b", "c");
    spec("a", others);
    assertThat(spec("b", others).required()).containsExactly("b", "c");
  }

  @Test
  void sp01_anEmptySetIsRefusedAfterAnAgentHasMetAlone() {
    spec("a", Set.of("a"));
    assertThatThrownBy(() -> spec("a", Set.of())).isInstanceOf(InvalidRequestException.class);
  }

  @Test
  void sp01_otherNamesMakeAnotherSpec() {
    spec("a", AGENTS);
    assertThat(spec("a", Set.of("a", "b", "d")).required()).containsExactly("a", "b", "d");
    Set<String> anyCase = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    anyCase.addAll(Set.of("a", "B", "C"));
    assertThat(spec("a", anyCase).required()).containsExactlyInAnyOrder("a", "B", "C");
    assertThat(spec("a", AGENTS).required()).containsExactly("a", "b", "c");
  }

  @Test
  void sp01_anAgentOutsideTheSetIsAddedToItsOwnSpecOnly() {
    Spec others = spec("a", AGENTS);
    assertThat(spec("d", AGENTS).required()).containsExactly("a", "b", "c", "d");
    assertThat(spec("a", AGENTS)).isEqualTo(others);
    assertThat(spec("d", AGENTS).required()).contains("d");
  }

  @Test
  void sp01_aSetThatChangesMakesAnotherSpec() {
    Set<String> growing = new TreeSet<>(AGENTS);
    assertThat(spec("a", growing).required()).hasSize(3);
    growing.add("d");
    assertThat(spec("a", growing).required()).hasSize(4);
  }

  @Test
  void sp01_anotherRuleOrTimeoutMakesAnotherSpec() {
    spec("a", AGENTS);
    CompletionRule two = CompletionRule.quorum(2);
    assertThat(specs.of("a", AGENTS, two, TIMEOUT).rule()).isEqualTo(two);
    Duration more = TIMEOUT.plusSeconds(1);
    assertThat(specs.of("a", AGENTS, CompletionRule.ALL, more).timeout()).isEqualTo(more);
  }

  @Test
  void sp01_badNamesAreRefusedAfterGoodOnes() {
    spec("a", AGENTS);
    assertThatThrownBy(() -> spec("../a", AGENTS)).isInstanceOf(InvalidRequestException.class);
    Set<String> bad = Set.of("a", "b c");
    assertThatThrownBy(() -> spec("a", bad)).isInstanceOf(InvalidRequestException.class);
    assertThatThrownBy(() -> spec("a", bad)).isInstanceOf(InvalidRequestException.class);
  }

  @Test
  @SuppressWarnings("NullAway") // What callers without such checks may do.
  void sp01_nullInsteadOfASetIsAnInvalidRequest() {
    spec("a", AGENTS);
    assertThatThrownBy(() -> spec("a", null)).isInstanceOf(InvalidRequestException.class);
    spec("a", new HashSet<>(Set.of("a", "z")));
    assertThatThrownBy(() -> spec("a", null)).isInstanceOf(InvalidRequestException.class);
  }

  private Spec spec(String agent, Set<String> agents) {
    return specs.of(agent, agents, CompletionRule.ALL, TIMEOUT);
  }
}
