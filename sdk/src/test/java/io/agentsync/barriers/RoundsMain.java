package io.agentsync.barriers;

import io.agentsync.AgentSynchronizer;
import io.agentsync.model.Durability;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncResult;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Lets two agents meet again and again at many sync points: store, sync points, rounds, payload.
 */
public final class RoundsMain {

  private static final Set<String> AB = Set.of("a", "b");

  private RoundsMain() {}

  public static void main(String[] args) {
    int points = Integer.parseInt(args[1]);
    int rounds = Integer.parseInt(args[2]);
    SyncOptions options =
        SyncOptions.builder().payload("x".repeat(Integer.parseInt(args[3]))).build();
    try (AgentSynchronizer sync =
        AgentSynchronizer.builder().store(args[0]).durability(Durability.PROCESS).build()) {
      for (int round = 1; round <= rounds; round++) {
        for (int point = 0; point < points; point++) {
          CompletableFuture<SyncResult> a =
              sync.joinOrCreateSyncPoint("p" + point, "a", AB, options);
          SyncResult b = sync.joinOrCreateSyncPoint("p" + point, "b", AB, options).join();
          if (b.generation() != round || a.join().generation() != round) {
            throw new AssertionError("round " + round + " was " + b);
          }
        }
      }
    }
    System.out.println("done");
  }
}
