package io.agentsync.internal.session.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.model.text.Scope;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AgentObjectsTest {

  private final String store = UUID.randomUUID().toString();

  @Test
  void aNameIsKnownOnlyInItsStore() {
    AgentObjects.add(store, Scope.NONE, "a");

    assertThat(AgentObjects.contains(store, Scope.NONE, "a")).isTrue();
    assertThat(AgentObjects.contains(store + "/other", Scope.NONE, "a")).isFalse();
  }

  @Test
  void aNameIsForgottenAfterTenThousandNewerOnes() {
    AgentObjects.add(store, Scope.NONE, "a");
    addOthers(0, 10_000);

    assertThat(AgentObjects.contains(store, Scope.NONE, "a")).isFalse();
  }

  @Test
  void anotherObjectMakesItsNameNewAgain() {
    AgentObjects.add(store, Scope.NONE, "a");
    addOthers(0, 6_000);
    AgentObjects.add(store, Scope.NONE, "a");
    addOthers(6_000, 12_000);

    assertThat(AgentObjects.contains(store, Scope.NONE, "a")).isTrue();
  }

  private void addOthers(int from, int to) {
    IntStream.range(from, to).forEach(it -> AgentObjects.add(store, Scope.NONE, "agent" + it));
  }
}
