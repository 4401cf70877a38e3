package io.agentsync.teams;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.Contexts;
import io.agentsync.Phases;
import io.agentsync.journal.Engines;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Life;
import io.agentsync.model.Durability;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.model.report.Audience;
import io.agentsync.model.text.Scope;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A server reports a killed process as alive until its session expires. Meanwhile, cy joins with a
 * longer list, and finds ann waiting for bob (SP-25).
 */
@Timeout(30)
class TeamGrowthOnServerTest {

  private static final Set<String> OLD_TEAM = Set.of("ann", "bob");

  private final String location = "memory://" + UUID.randomUUID();
  private final AgentSynchronizer old = AgentSynchronizer.open(location);

  @AfterEach
  void close() {
    old.close();
  }

  @Test
  void sp25_aLargerTeamEndsTheOldWaitOnceItsSessionsHaveExpired() throws Exception {
    Future<SyncResult> oldWait = annWaits();

    try (AgentSynchronizer sync = serverWhereLaterProbes(() -> Life.DEAD)) {
      assertThat(join(sync)).hasToString("a in round 1");
      assertThat(sync.getSyncStatus("a").outcome()).contains(SyncOutcome.ABORTED);
    }
    assertThat(oldWait.get().reason()).contains("the team was restarted with other members");
  }

  @Test
  void sp25_theWaitOfARunningTeamIsLeftAlone() throws Exception {
    Future<SyncResult> oldWait = annWaits();
    Callable<Life> bobArrives =
        () -> {
          if (old.getSyncStatus("a").open()) {
            old.meet("a", "bob", OLD_TEAM).orThrow();
          }
          return Life.ALIVE;
        };

    try (AgentSynchronizer sync = serverWhereLaterProbes(bobArrives)) {
      assertThat(join(sync)).hasToString("b in round 1");
    }
    assertThat(oldWait.get().outcome()).isEqualTo(SyncOutcome.COMPLETED);
  }

  private Future<SyncResult> annWaits() throws InterruptedException {
    old.createSyncPoint("a", OLD_TEAM);
    Future<SyncResult> wait = old.joinOrCreateSyncPoint("a", "ann", OLD_TEAM);
    while (old.getSyncStatus("a").arrived().isEmpty()) {
      Thread.sleep(5);
    }
    return wait;
  }

  private static Phases join(AgentSynchronizer sync) throws InterruptedException {
    return sync.agent("cy").with(OLD_TEAM).join().joinPhases("a", "b");
  }

  /** Opens the store as a server, on which this thread's first probe finds a session alive. */
  private AgentSynchronizer serverWhereLaterProbes(Callable<Life> later) {
    JournalStore store = Engines.open(location, Durability.PROCESS);
    Thread member = Thread.currentThread();
    AtomicInteger probes = new AtomicInteger();
    InvocationHandler server =
        (proxy, method, arguments) -> {
          if (method.getName().equals("probe") && Thread.currentThread().equals(member)) {
            return probes.incrementAndGet() == 1 ? Life.ALIVE : later.call();
          }
          try {
            return switch (method.getName()) {
              case "location" -> location + "/server";
              case "onOneMachine" -> false;
              case "withShortTimeout" -> proxy;
              default -> method.invoke(store, arguments);
            };
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    return Contexts.synchronizer(
        (JournalStore)
            Proxy.newProxyInstance(
                JournalStore.class.getClassLoader(), new Class<?>[] {JournalStore.class}, server),
        Scope.NONE,
        () -> new Audience(Optional.of(location), Optional.of(() -> location), true),
        AgentSynchronizer.builder());
  }
}
