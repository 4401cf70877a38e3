#!/bin/sh
#
# Records the waits that ReleasedGivenUpWaitsTest reads. Each one is given up once its cause is known.
# Run it in an empty directory, with the jar of sync-diag in CLASSPATH, and AGENT_SYNC_STORE set.

set -eu

cat >Waits.java <<'JAVA'
import io.agentsync.*;
import io.agentsync.model.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;

public class Waits extends SynchronizedAgent {
  private static final AgentSynchronizer SYNC = AgentSynchronizer.open();
  private static final Duration HOUR = Duration.ofHours(1);

  Waits(String name) {
    super(name, SYNC);
  }

  protected boolean validateConfig() {
    return true;
  }

  protected Map<String, Object> run() throws Exception {
    knowing("asking the model", syncWithAgents("draft", Set.of("ann", "editor"), HOUR))
        .get(0, TimeUnit.SECONDS);
    return Map.of();
  }

  public static void main(String[] arguments) throws Exception {
    try (SYNC) {
      if (arguments.length > 0) {
        holdName(arguments[0]);
        return;
      }
      takeOver("editor");
      SYNC.registry().updateAgentStatus("editor", AgentStatus.ACTIVE, "asking the model");

      // ann ends with the timeout of her future. bob then waits for her.
      try {
        new Waits("ann").execute();
      } catch (TimeoutException expected) {
        knowing("ann has failed", arrive("review", "bob", "ann")).cancel(false);
      }

      // A deadlock.
      var cid = arrive("left", "cid", "dan");
      var dan = arrive("right", "dan", "cid");
      knowing("each other", cid);
      knowing("each other", dan).cancel(false);
      cid.cancel(false);

      // editor has passed without eve. fay is refused, although her list names her.
      arrive("publish", "editor").get();
      var eve = knowing("lacks eve", arrive("publish", "eve", "editor"));
      arrive("publish", "fay", "editor").get();
      eve.cancel(false);

      // gil gives up and leaves, and then only he is missing.
      SYNC.registry().registerAgent("gil", "", List.of());
      var hal = arrive("merge", "hal", "gil", "ivy");
      var gil = arrive("merge", "gil", "hal", "ivy");
      Thread.sleep(1000);
      gil.cancel(false);
      Thread.sleep(1000);
      SYNC.registry().deregisterAgent("gil");
      arrive("merge", "ivy", "gil", "hal");
      knowing("gil gave up waiting and left", hal);
    }
  }

  private static void holdName(String name) throws Exception {
    SYNC.registry().registerAgent(name, "", List.of());
    System.out.println();
    System.in.read();
    SYNC.registry().deregisterAgent(name);
  }

  /** Registers an agent after this process has been refused its name. */
  private static void takeOver(String name) throws Exception {
    String classPath = System.getProperty("java.class.path");
    Process holder = new ProcessBuilder("java", "-cp", classPath, "Waits", name).start();
    holder.getInputStream().read();
    try {
      SYNC.registry().registerAgent(name, "", List.of());
      throw new IllegalStateException("The name was not refused: " + name);
    } catch (AgentConflictException expected) {
      holder.getOutputStream().close();
      holder.waitFor();
    }
    SYNC.registry().registerAgent(name, "", List.of());
  }

  private static CompletableFuture<SyncResult> arrive(String id, String... team) {
    SyncOptions options = SyncOptions.builder().timeout(HOUR).blocking(true).build();
    return SYNC.joinOrCreateSyncPoint(id, team[0], Set.of(team), options);
  }

  /** Returns the wait once its process has found a cause. */
  private static Future<SyncResult> knowing(String cause, Future<SyncResult> wait) throws Exception {
    while (true) {
      try {
        throw new IllegalStateException("The wait has ended: " + wait.get(1, TimeUnit.SECONDS));
      } catch (TimeoutException e) {
        if (e.getMessage().contains(cause)) {
          return wait;
        }
      }
    }
  }
}
JAVA
javac -proc:none Waits.java
java -cp "$CLASSPATH:." Waits
