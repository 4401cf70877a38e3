package io.agentsync.internal.job;

import io.agentsync.internal.agent.Failures;
import io.agentsync.internal.agent.Leases;
import io.agentsync.internal.naming.WorkerNames;
import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.internal.registry.Assignment;
import io.agentsync.internal.registry.Profile;
import io.agentsync.internal.session.AgentLease;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.InternalModel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Registers the lead and the workers of a fan-out. Thousands of workers take a while, so it does
 * that in portions, and a stop waits only for the current one.
 *
 * @param threads how many workers are not queued, because they start immediately
 */
record FanOutAgents(ScopeContext context, String gatherId, int threads) {

  static final int PORTION = 250;

  /**
   * Returns the lease of the lead, followed by the leases of the workers. After a stop, the last
   * workers are missing. After an exception, no agent stays registered.
   */
  List<AgentLease> register(List<String> workers, BooleanSupplier stopping) {
    List<AgentLease> leases = new ArrayList<>();
    try {
      do {
        registerPortion(workers, leases);
        // The lease is withdrawn if the synchronizer has been closed or the JVM is exiting.
      } while (leases.size() <= workers.size()
          && leases.getLast().isRegistered()
          && !stopping.getAsBoolean());
      return leases;
    } catch (RuntimeException | Error e) {
      Failures.inSpiteOf(e, () -> release(leases));
      throw e;
    }
  }

  private void registerPortion(List<String> workers, List<AgentLease> leases) {
    Map<String, Profile> profiles = new LinkedHashMap<>();
    if (leases.isEmpty()) {
      profiles.put(WorkerNames.ofLead(gatherId), profile("lead", Map.of(), Optional.empty()));
    }
    int first = Math.max(0, leases.size() - 1);
    for (int i = first; i < Math.min(workers.size(), first + PORTION); i++) {
      Map<String, String> mark = i < threads ? Map.of() : Map.of(AgentInfo.QUEUED, gatherId);
      profiles.put(workers.get(i), profile("worker", mark, Optional.of(gatherId)));
    }
    try {
      leases.addAll(new Leases(context).leaseAll(profiles));
    } catch (AgentConflictException e) {
      throw InternalModel.ofFanOut(e, gatherId, context.scope().id());
    }
    List<AgentLease> queued = leases.stream().skip(1L + Math.max(first, threads)).toList();
    AgentLease.updateAll(queued, AgentStatus.INACTIVE, "queued");
  }

  private Profile profile(String role, Map<String, String> metadata, Optional<String> gather) {
    return Leases.profile(role, List.of(), metadata)
        .assigned(Optional.of(new Assignment(context.run(), gather)));
  }

  private static void release(List<AgentLease> leases) {
    Map<AgentLease, Optional<AgentFailure>> ends = new HashMap<>();
    leases.forEach(lease -> ends.put(lease, Optional.empty()));
    try {
      AgentLease.deregisterAll(ends);
    } finally {
      leases.forEach(AgentLease::close);
    }
  }
}
