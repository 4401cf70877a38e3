package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.model.Moment;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** The arrivals that one call of {@code executeAll} has withdrawn from a generation, and why. */
public final class FailedCall {

  private final CauseFacts cause;
  private final Moment at;
  private final Map<String, Arrive> arrivals = new LinkedHashMap<>();

  FailedCall(CauseFacts cause, Moment at) {
    this.cause = cause;
    this.at = at;
  }

  void add(Arrive withdrawn) {
    arrivals.put(withdrawn.agent(), withdrawn);
  }

  /** Returns whether an agent's new arrival shows that the program has been run again. */
  boolean isRetriedBy(String agent) {
    return arrivals.containsKey(agent) || cause.hasFailedUnderExecuteAll(agent);
  }

  public CauseFacts cause() {
    return cause;
  }

  /** Returns the time of the first withdrawal. */
  public Moment at() {
    return at;
  }

  public Set<String> agents() {
    return Collections.unmodifiableSet(arrivals.keySet());
  }

  /** Returns the arrivals as they were before the call withdrew them. */
  Claims arrivals() {
    Claims all = new Claims();
    arrivals.values().stream().sorted(Comparator.comparing(it -> it.at().wall())).forEach(all::add);
    return all;
  }
}
