package io.agentsync.internal.syncpoint;

import java.util.List;
import java.util.Map;

/**
 * What one record of a lead says about the inputs of its fan-out (JOB-14).
 *
 * @param order for each input, the position of its worker among the sorted workers; empty if the
 *     record does not change the order
 * @param names the display names that have changed, by worker. An empty one removes the name.
 */
public record InputChanges(List<Integer> order, Map<String, String> names) {

  public static final InputChanges NONE = new InputChanges(List.of(), Map.of());

  public boolean isEmpty() {
    return order.isEmpty() && names.isEmpty();
  }
}
