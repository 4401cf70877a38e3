package io.agentsync.cli.runner;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.internal.machine.ProcessTable;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Liveness;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Kills a {@code sync} if both the {@code exec} and the command that it runs under are killed, so
 * that nobody is left to end it as one of the {@link LeftoverSyncs}.
 */
public final class CommandWatch {

  private static final long WATCH_MILLIS = 200;
  private static final int KILLED = 137;

  private CommandWatch() {}

  /** Begins to watch, and returns an action that ends the watch. */
  public static Runnable start(Invocation call, AgentSynchronizer synchronizer) {
    String[] parts =
        call.variable(LeftoverSyncs.VARIABLE).orElse("").split(LeftoverSyncs.SEPARATOR, 3);
    if (parts.length < 3 || parts[0].isEmpty()) {
      return () -> {};
    }
    String agent = parts[2];
    CountDownLatch done = new CountDownLatch(1);
    Thread thread =
        new Thread(
            () -> {
              if (awaitDeath(parts[0], synchronizer, agent, done)) {
                call.messages()
                    .printError(
                        "the command of %s has died, so its sync ends too".formatted(agent));
                Runtime.getRuntime().halt(KILLED);
              }
            },
            "sync-diag-command");
    thread.setDaemon(true);
    thread.start();
    return done::countDown;
  }

  /** Returns whether the agent has died without an end that {@code exec} could record. */
  private static boolean awaitDeath(
      String exec, AgentSynchronizer synchronizer, String agent, CountDownLatch done) {
    Instant registered = null;
    try {
      while (!done.await(WATCH_MILLIS, TimeUnit.MILLISECONDS)) {
        if (!ProcessTable.isGone(exec)) {
          continue;
        }
        AgentInfo info = CommandRegistration.read(synchronizer.registry(), agent).orElse(null);
        if (info == null
            || info.status() == AgentStatus.ERROR
            || (registered != null && !registered.equals(info.registeredAt()))) {
          return false;
        }
        if (info.liveness() == Liveness.DEAD) {
          return true;
        }
        registered = info.registeredAt();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return false;
  }
}
