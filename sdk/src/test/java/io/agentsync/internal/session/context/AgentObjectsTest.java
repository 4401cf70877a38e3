package io.agentsync.internal.session.context;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class AgentObjectsTest {

  private final String store = UUID.randomUUID().toString();
  private final List<Object> held = new ArrayList<>();

  @Test
  void aNameIsKnownOnlyInItsStore() {
    held.add(AgentObjects.hold(store, "a"));

    assertThat(AgentObjects.contains(store, "a")).isTrue();
    assertThat(AgentObjects.contains(store + "/other", "a")).isFalse();
  }

  @Test
  void aNameStaysUntilItsLastObjectIsCollected() {
    AgentObjects.hold(store, "a");
    held.add(AgentObjects.hold(store, "a"));
    AgentObjects.hold(store, "b");

    while (AgentObjects.contains(store, "b")) {
      System.gc();
    }

    assertThat(AgentObjects.contains(store, "a")).isTrue();
    assertThat(AgentObjects.hold(store, "a")).isSameAs(held.get(0));
  }
}
