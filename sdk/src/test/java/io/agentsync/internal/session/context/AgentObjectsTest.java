package io.agentsync.internal.session.context;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.Reference;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class AgentObjectsTest {

  private final String store = UUID.randomUUID().toString();

  @Test
  void aNameIsKnownOnlyInItsStore() {
    Object held = AgentObjects.hold(store, "a");

    assertThat(AgentObjects.contains(store, "a")).isTrue();
    assertThat(AgentObjects.contains(store + "/other", "a")).isFalse();
    Reference.reachabilityFence(held);
  }

  @Test
  void aNameStaysUntilItsLastObjectIsCollected() {
    AgentObjects.hold(store, "a");
    Object held = AgentObjects.hold(store, "a");
    AgentObjects.hold(store, "b");

    while (AgentObjects.contains(store, "b")) {
      System.gc();
    }

    assertThat(AgentObjects.contains(store, "a")).isTrue();
    Reference.reachabilityFence(held);
  }
}
