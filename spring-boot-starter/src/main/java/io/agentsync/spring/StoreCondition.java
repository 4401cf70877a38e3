package io.agentsync.spring;

import io.agentsync.AgentSynchronizer;
import io.agentsync.admin.HealthReports;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Cause;
import java.time.Duration;
import java.util.List;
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

  private static final int MOST_FAILURES = 10;

  /**
   * Reads the store.
   *
   * @param runner executes the agents of the application; null if it has none
   */
  static StoreCondition of(
      AgentSynchronizer synchronizer, @Nullable AgentRunner runner, Duration forgetAfter) {
    String location = synchronizer.location();
    try {
      List<Cause> all = HealthReports.currentCauses(synchronizer.admin(), forgetAfter);
      List<String> failures =
          all.stream()
              .filter(cause -> cause.over() && cause.urgent())
              .limit(MOST_FAILURES)
              .map(cause -> String.join(" ", cause.summary()))
              .toList();
      List<String> causes =
          all.stream()
              .filter(cause -> cause.urgent() && !cause.over())
              .map(Cause::message)
              .toList();
      Map<String, String> notRunning =
          runner == null ? Map.of() : runner.notRunning(synchronizer.registry());
      return new StoreCondition(
          true,
          Map.of(
              "store", location, "causes", causes, "failures", failures, "notRunning", notRunning));
    } catch (AgentSyncException failure) {
      String error = String.valueOf(failure.getMessage());
      return new StoreCondition(false, Map.of("store", location, "error", error));
    }
  }
}
