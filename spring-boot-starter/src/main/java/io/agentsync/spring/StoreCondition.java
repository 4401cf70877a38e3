package io.agentsync.spring;

import io.agentsync.AgentSynchronizer;
import io.agentsync.model.AgentSyncException;
import io.agentsync.spring.SharedReading.Surveyed;
import io.agentsync.spring.SharedReading.Unavailable;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The health of a store, shared by the health indicators for Spring Boot 3 and 4.
 *
 * @param readable whether the store can be read
 * @param details the store's location, and either why it cannot be read or why agents are blocked
 *     or not running
 */
record StoreCondition(boolean readable, Map<String, Object> details) {

  /**
   * Combines a reading of the store with the current state of the agent beans.
   *
   * @param runner executes the agents of the application; null if it has none
   */
  static StoreCondition of(
      AgentSynchronizer synchronizer, @Nullable AgentRunner runner, SharedReading.State state) {
    String location = synchronizer.location();
    if (!(state instanceof Surveyed reading)) {
      return unreadable(location, ((Unavailable) state).error());
    }
    try {
      Map<String, String> notRunning =
          runner == null ? Map.of() : runner.notRunning(synchronizer.registry());
      return new StoreCondition(
          true,
          Map.of(
              "store",
              location,
              "causes",
              reading.found().causes(),
              "failures",
              reading.found().failures(),
              "ageSeconds",
              reading.age().toSeconds(),
              "notRunning",
              notRunning));
    } catch (AgentSyncException failure) {
      return unreadable(location, String.valueOf(failure.getMessage()));
    }
  }

  private static StoreCondition unreadable(String location, String error) {
    return new StoreCondition(false, Map.of("store", location, "error", error));
  }
}
