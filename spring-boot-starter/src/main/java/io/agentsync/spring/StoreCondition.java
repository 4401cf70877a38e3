package io.agentsync.spring;

import io.agentsync.AgentSynchronizer;
import io.agentsync.admin.HealthReports;
import io.agentsync.model.AgentSyncException;
import java.time.Duration;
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
   * Reads the store.
   *
   * @param runner executes the agents of the application; null if it has none
   */
  static StoreCondition of(
      AgentSynchronizer synchronizer, @Nullable AgentRunner runner, Duration forgetAfter) {
    String location = synchronizer.location();
    try {
      HealthReports.Details found = HealthReports.details(synchronizer.admin(), forgetAfter);
      Map<String, String> notRunning =
          runner == null ? Map.of() : runner.notRunning(synchronizer.registry());
      return new StoreCondition(
          true,
          Map.of(
              "store",
              location,
              "causes",
              found.causes(),
              "failures",
              found.failures(),
              "notRunning",
              notRunning));
    } catch (AgentSyncException failure) {
      String error = String.valueOf(failure.getMessage());
      return new StoreCondition(false, Map.of("store", location, "error", error));
    }
  }
}
