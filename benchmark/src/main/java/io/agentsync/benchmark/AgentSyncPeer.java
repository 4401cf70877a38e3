package io.agentsync.benchmark;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.model.Durability;
import io.agentsync.model.SyncResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Agents meet repeatedly at one sync point, or at many new sync points concurrently.
 *
 * <p>This class uses only the public API, so that it runs against every earlier revision that has
 * {@link Agent}. It avoids lambdas because the first one in a JVM takes longer than passing a sync
 * point.
 */
final class AgentSyncPeer implements Peer {

  /** Number of new sync points in each round. */
  static final int NEW_POINTS = 1000;

  /** Longer than agents wait while other contenders are measured. */
  private static final Duration TIMEOUT = Duration.ofHours(1);

  private final AgentSynchronizer synchronizer;
  private final boolean atNewPoints;
  private final Set<String> agents = new HashSet<>();

  AgentSyncPeer(String store, Durability durability, boolean atNewPoints, int agents) {
    this.synchronizer =
        AgentSynchronizer.builder().store(store).durability(durability).timeout(TIMEOUT).build();
    this.atNewPoints = atNewPoints;
    for (int agent = 0; agent < agents; agent++) {
      this.agents.add(Integer.toString(agent));
    }
  }

  @Override
  public Barrier barrier(int agent) {
    String name = Integer.toString(agent);
    return atNewPoints ? atNewPoints(name) : atOnePoint(name);
  }

  private Barrier atOnePoint(String name) {
    Agent agent = synchronizer.agent(name).with(agents.toArray(new String[0])).join();
    return new Barrier() {
      @Override
      public void meet() throws InterruptedException {
        agent.meet("benchmark");
      }
    };
  }

  private Barrier atNewPoints(String name) {
    return new Barrier() {
      private int points;

      @Override
      public void meet() throws Exception {
        List<CompletableFuture<SyncResult>> results = new ArrayList<>();
        while (results.size() < NEW_POINTS) {
          results.add(synchronizer.joinOrCreateSyncPoint("point-" + points++, name, agents));
        }
        for (CompletableFuture<SyncResult> result : results) {
          check(result.get());
        }
      }
    };
  }

  private static void check(SyncResult result) {
    if (!result.success()) {
      throw new IllegalStateException("the round failed: " + result);
    }
  }
}
