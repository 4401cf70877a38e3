package io.agentsync;

import io.agentsync.admin.StoreAdmin;
import io.agentsync.model.Cause;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Finds the causes that listeners are notified of. A synchronizer without a run covers the whole
 * store. One with a run covers that run, and each run in which one of its views is waiting.
 */
final class PolledRuns implements WaitObserver {

  private final Optional<String> own;
  private final StoreAdmin ownAdmin;
  private final Function<Optional<String>, StoreAdmin> admins;

  /** The number of waits by run. A run stays for one more poll, which finds why a wait failed. */
  private final Map<String, Integer> waits = new ConcurrentHashMap<>();

  PolledRuns(Optional<String> own, Function<Optional<String>, StoreAdmin> admins) {
    this.own = own;
    this.ownAdmin = admins.apply(own);
    this.admins = admins;
  }

  @Override
  public Ending begin(String syncId, Optional<String> agent, Optional<String> run) {
    if (own.isEmpty() || run.isEmpty() || run.equals(own)) {
      return (result, failure) -> {};
    }
    waits.merge(run.get(), 1, Integer::sum);
    return (result, failure) -> waits.merge(run.get(), -1, Integer::sum);
  }

  /** Reads the current causes from the store. */
  List<Cause> causes() {
    List<Cause> causes = new ArrayList<>(ownAdmin.survey().causes());
    for (String run : List.copyOf(waits.keySet())) {
      waits.remove(run, 0);
      causes.addAll(admins.apply(Optional.of(run)).survey().causes());
    }
    return causes;
  }
}
