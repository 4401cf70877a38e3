package io.agentsync.testkit;

import static io.agentsync.testkit.Records.POINT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.Gathering;
import io.agentsync.Phases;
import io.agentsync.journal.Engines;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Life;
import io.agentsync.journal.JournalStore.Session;
import io.agentsync.journal.JournalStore.SessionInfo;
import io.agentsync.journal.JournalStore.StoreLock;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.Durability;
import io.agentsync.model.Gathered;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncState;
import io.agentsync.model.WorkerFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests what an engine guarantees to processes that share a store. Each test starts real JVMs with
 * the test's class path, so the store must be reachable from other processes at {@link
 * #location()}.
 */
public interface MultiProcessContract extends StoreOpener {

  /**
   * Returns the location of the current test's store, in the form that {@link Engines#open}
   * accepts.
   */
  String location();

  /** Returns the durability with which the store is created. */
  default Durability durability() {
    return Durability.PROCESS;
  }

  @Override
  default JournalStore open() {
    return Engines.open(location(), durability());
  }

  /** Processes that append concurrently lose no records, and all see the same order. */
  @Test
  default void processes_appendInOneOrder() throws Exception {
    int count = 500;
    try (ClientPool clients = new ClientPool(location(), durability(), 4);
        JournalStore store = open()) {
      clients.each(i -> "append point w" + i + " " + count);
      for (int i = 0; i < clients.size(); i++) {
        assertThat(clients.get(i).records()).isEqualTo(Records.numbered("w" + i, count));
      }
      clients.each(i -> "read point");
      List<String> order = Records.all(store, POINT);

      assertThat(order).hasSize(clients.size() * count);
      for (int i = 0; i < clients.size(); i++) {
        assertThat(clients.get(i).records()).isEqualTo(order);
        assertThat(Records.by("w" + i, order)).isEqualTo(Records.numbered("w" + i, count));
      }
    }
  }

  /**
   * Four processes append 2,000 records each, while a fifth is killed in the middle of its appends.
   * No acknowledged record is lost, and all readers see the same order. On a server, where each
   * append is a round trip, they append 200 each.
   */
  @Test
  default void processes_loseNoAcknowledgedRecord_whileOneIsKilled() throws Exception {
    int writers = 4;
    try (ClientPool clients = new ClientPool(location(), durability(), writers + 1);
        JournalStore store = open()) {
      int count = store.onOneMachine() ? 2000 : 200;
      clients.each(i -> i < writers ? "append point w" + i + " " + count : "stream point victim");
      ClientProcess victim = clients.get(writers);
      List<String> acknowledged = new ArrayList<>();
      while (acknowledged.size() < count / 10) {
        acknowledged.add(victim.answer());
      }
      assertThat(victim.signal("KILL")).isTrue();
      acknowledged.addAll(victim.remainingAnswers());
      for (int i = 0; i < writers; i++) {
        assertThat(clients.get(i).records()).isEqualTo(Records.numbered("w" + i, count));
      }
      List<String> order = Records.all(store, POINT);

      List<String> ofVictim = Records.by("victim", order);
      assertThat(ofVictim)
          .startsWith(acknowledged.toArray(String[]::new))
          .isEqualTo(Records.numbered("victim", ofVictim.size()));
      assertThat(order).hasSize(writers * count + ofVictim.size());
      for (int i = 0; i < writers; i++) {
        assertThat(Records.by("w" + i, order)).isEqualTo(Records.numbered("w" + i, count));
        clients.get(i).say("read point");
        // A server may still store the append that the victim had just sent.
        assertThat(clients.get(i).records()).startsWith(order.toArray(String[]::new));
      }
    }
  }

  /** A killed guest continues when it comes back, and is dropped if it dies again in that phase. */
  @Test
  default void sp27_aKilledGuestMayComeBackOnceInAPhase() throws Exception {
    try (AgentSynchronizer sync =
            AgentSynchronizer.builder().store(location()).durability(durability()).build();
        Agent a = sync.agent("a").with("a").join()) {
      Phases named = a.joinPhases("collect", "publish");
      try (ClientProcess first = GuestSteps.startGuest(location(), durability())) {
        assertThat(GuestSteps.admit(named, first::answer)).isEqualTo(GuestSteps.knowledgeOf(named));
      }
      try (ClientProcess second = GuestSteps.startGuest(location(), durability())) {
        assertThat(second.answer()).isEqualTo(GuestSteps.knowledgeOf(named));
      }

      assertThat(named.advance().excused()).containsExactly("g");
      assertThat(named.members()).containsExactly("a");
    }
  }

  /** Killing a process ends its session and releases its locks. */
  @Test
  default void process_isAliveUntilKilled_thenDeadAndItsLocksFree() throws Exception {
    try (ClientPool clients = new ClientPool(location(), durability(), 2);
        JournalStore store = open()) {
      ClientProcess victim = clients.get(0);
      String session = victim.ask("session");
      assertThat(victim.ask("lock removal")).isEqualTo("held");
      assertThat(store.probe(session)).isEqualTo(Life.ALIVE);
      assertThat(clients.get(1).ask("probe " + session)).isEqualTo("ALIVE");
      assertThat(victim.ask("probe " + session)).isEqualTo("ALIVE");
      assertThat(store.probe(session)).isEqualTo(Life.ALIVE);

      victim.kill();
      assertThat(Eventually.so(() -> store.probe(session) == Life.DEAD)).isTrue();
      store.lock("removal", Eventually.MAX_WAIT).close();
      assertThat(Parallel.run(4, i -> () -> store.probe(session))).containsOnly(Life.DEAD);
      assertThat(clients.get(1).ask("probe " + session)).isEqualTo("DEAD");
      store.deleteSession(session);
      assertThat(store.probe(session)).isEqualTo(Life.UNKNOWN);
      assertThat(store.sessions()).isEmpty();
    }
  }

  /** The notes of a killed process can be read until its session is deleted. */
  @Test
  default void process_killed_leavesItsNotesUntilItsSessionIsDeleted() throws Exception {
    try (ClientPool clients = new ClientPool(location(), durability(), 1);
        JournalStore store = open()) {
      String session = clients.get(0).ask("session");
      clients.get(0).ask("note last-words");
      clients.get(0).kill();

      assertThat(Eventually.so(() -> store.probe(session) == Life.DEAD)).isTrue();
      assertThat(store.sessions().get(0).ended()).isEmpty();
      assertThat(store.sessions().get(0).holder().orElseThrow().pid())
          .isEqualTo(clients.get(0).pid());
      assertThat(store.notes(session)).extracting(Records::text).containsExactly("last-words");
      store.deleteSession(session);
      assertThat(store.notes(session)).isEmpty();
    }
  }

  /** A session that has recorded its end is DEAD, even though its process is still running. */
  @Test
  default void process_thatEndedItsSession_livesOn_andTheSessionIsDead() throws Exception {
    try (ClientPool clients = new ClientPool(location(), durability(), 2);
        JournalStore store = open()) {
      String session = clients.get(0).ask("session");
      clients.get(0).ask("end");

      assertThat(store.probe(session)).isEqualTo(Life.DEAD);
      assertThat(store.sessions().get(0).ended()).isPresent();
      assertThat(clients.get(1).ask("probe " + session)).isEqualTo("DEAD");
      assertThat(clients.get(0).ask("probe " + session)).isEqualTo("DEAD");
      clients.get(1).ask("delete " + session);
      assertThat(clients.get(0).ask("probe " + session)).isEqualTo("UNKNOWN");
    }
  }

  /** Killing a process while it is opening and ending sessions leaves the store consistent. */
  @Test
  default void process_killedWhileSessionsComeAndGo_leavesNothingWrong() throws Exception {
    try (JournalStore store = open()) {
      for (int i = 0; i < 4; i++) {
        try (ClientPool clients = new ClientPool(location(), durability(), 2)) {
          clients.each(client -> "churn");
          assertThat(Eventually.so(() -> store.sessions().size() > 20)).isTrue();
          clients.get(0).kill();
          clients.get(1).kill();
        }
        for (SessionInfo info : store.sessions()) {
          assertThat(Eventually.so(() -> store.probe(info.id()) != Life.ALIVE)).isTrue();
          assertThat(store.probe(info.id())).as("%s", info).isEqualTo(Life.DEAD);
          store.deleteSession(info.id());
        }
        assertThat(store.sessions()).isEmpty();
      }
    }
  }

  /**
   * A session stays alive while its process is running, even if the session object is
   * garbage-collected.
   */
  @Test
  default void session_outlivesItsObject() throws Exception {
    try (ClientPool clients = new ClientPool(location(), durability(), 1);
        JournalStore store = open()) {
      String session = clients.get(0).ask("garbage");
      assertThat(store.probe(session)).isEqualTo(Life.ALIVE);
      clients.get(0).kill();
      assertThat(Eventually.so(() -> store.probe(session) == Life.DEAD)).isTrue();
    }
  }

  /** A process gets the lock as soon as the holder releases it or is killed. */
  @Test
  default void lock_hasOneHolderAmongProcesses() throws Exception {
    try (ClientPool clients = new ClientPool(location(), durability(), 2);
        JournalStore store = open()) {
      StoreLock mine = store.lock("removal", Duration.ZERO);
      clients.get(0).say("lock removal");
      assertThat(clients.get(0).hasAnswered(Duration.ofMillis(300))).isFalse();
      mine.close();
      assertThat(clients.get(0).answer()).isEqualTo("held");

      clients.get(1).say("lock removal");
      assertThat(clients.get(1).hasAnswered(Duration.ofMillis(300))).isFalse();
      clients.get(0).kill();
      assertThat(clients.get(1).answer()).isEqualTo("held");
    }
  }

  /** While one process is removing journals, the others neither lose nor duplicate records. */
  @Test
  default void append_thatReturnedTrueIsInExactlyOneJournal_amongProcesses() throws Exception {
    List<String> found = new ArrayList<>();
    List<Journal> removed = new ArrayList<>();
    try (ClientPool clients = new ClientPool(location(), durability(), 3);
        JournalStore store = open()) {
      clients.each(i -> "append point w" + i + " 2000");
      while (removed.size() < 60) {
        Journal journal = store.create(POINT);
        removed.add(journal);
        Eventually.so(() -> found.addAll(Records.readOn(journal)) || clients.allAnswered());
        try (StoreLock lock = store.lock("removal", Eventually.MAX_WAIT)) {
          store.remove(journal, Records.bytes("gone"));
        }
      }
      List<String> acknowledged = new ArrayList<>();
      for (int i = 0; i < clients.size(); i++) {
        acknowledged.addAll(clients.get(i).records());
      }
      store.open(POINT).ifPresent(removed::add);
      for (Journal journal : removed) {
        found.addAll(Records.readOn(journal));
        journal.close();
      }

      assertThat(found).doesNotHaveDuplicates().containsAll(acknowledged);
    }
  }

  /** A suspended process is alive, and does not hold up processes that notify it. */
  @Test
  default void notifySessions_doesNotWaitForASuspendedProcess() throws Exception {
    try (ClientPool clients = new ClientPool(location(), durability(), 1);
        JournalStore store = open();
        Journal journal = store.create(POINT);
        Session mine = store.openSession(new ManualTime().now());
        Session other = store.openSession(new ManualTime().now());
        NotificationListener sender = new NotificationListener(store.notifier(mine));
        NotificationListener listener = new NotificationListener(store.notifier(other))) {
      String stopped = clients.get(0).ask("session");
      assumeTrue(clients.get(0).stop(), "this platform lacks the signal STOP");
      assertThat(store.probe(stopped)).isEqualTo(Life.ALIVE);
      long start = System.nanoTime();
      for (int i = 0; i < 10_000; i++) {
        sender.notifySessions(Set.of(stopped), POINT);
      }
      sender.notifySessions(Set.of(other.id()), POINT);
      journal.append(Records.of("news"));

      // This allows for a busy machine. Waiting even 2 ms for each notification would take longer.
      assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Eventually.MAX_WAIT);
      assertThat(Eventually.so(() -> listener.received(POINT))).isTrue();
    }
  }

  /** A lead gets the result of a worker in another process. */
  @Test
  default void g02_aLeadGetsAResultFromAnotherProcess() throws Exception {
    try (ClientPool clients = new ClientPool(location(), durability(), 1);
        AgentSynchronizer sync = openSynchronizer()) {
      startLead(clients.get(0), sync);

      sync.gathers().deliver("g", "worker", "found");

      assertThat(clients.get(0).answer()).isEqualTo("{worker=found}");
    }
  }

  /** A gather stays open when its lead is killed, and another lead gets the results. */
  @Test
  default void g03_aKilledLeadEndsNothing() throws Exception {
    try (ClientPool clients = new ClientPool(location(), durability(), 1);
        JournalStore store = open();
        AgentSynchronizer sync = openSynchronizer()) {
      startLead(clients.get(0), sync);
      clients.get(0).kill();
      assertThat(
              Eventually.so(() -> store.sessions().stream().anyMatch(it -> it.life() == Life.DEAD)))
          .isTrue();

      Gathering<String> next =
          sync.gathers()
              .gather("g", "next", String.class)
              .from("worker")
              .lossGrace(Duration.ofMillis(1));
      // This is long enough for the new lead to check who is alive.
      assertThat(next.poll(Duration.ofSeconds(2))).isEmpty();
      sync.gathers().deliver("g", "worker", "found");

      assertThat(next.await().values()).containsEntry("worker", "found");
    }
  }

  /** A worker that has started is lost if it was killed, even before the lead came. */
  @Test
  default void g06_aKilledWorkerThatHadStartedIsLost() throws Exception {
    try (ClientPool clients = new ClientPool(location(), durability(), 1);
        AgentSynchronizer sync = openSynchronizer()) {
      assertThat(clients.get(0).ask("start g worker")).isEqualTo("RECORDED");
      clients.get(0).kill();

      Gathered<String> found =
          sync.gathers()
              .gather("g", "lead", String.class)
              .from("worker")
              .lossGrace(Duration.ofMillis(200))
              .within(Duration.ofMinutes(1))
              .awaitOutcome();

      assertThat(found.result().outcome()).isEqualTo(SyncOutcome.AGENT_LOST);
      assertThat(found.failures().get("worker"))
          .returns(WorkerFailure.Kind.LOST, WorkerFailure::kind);
    }
  }

  private AgentSynchronizer openSynchronizer() {
    return AgentSynchronizer.builder().store(location()).durability(durability()).build();
  }

  private static void startLead(ClientProcess client, AgentSynchronizer observer) {
    client.say("gather g worker");
    assertThat(Eventually.so(() -> observer.gathers().status("g").isPresent())).isTrue();
  }

  /** A running process tells a cleanup that it no longer needs its tombstones (J-7). */
  @Test
  default void processes_releaseTheirTombstonesWhileTheyRun() throws Exception {
    try (ClientPool clients = new ClientPool(location(), durability(), 1);
        JournalStore store = open()) {
      clients.get(0).ask("serve");

      // The first cleanup may itself hold the names that it has removed.
      deleteEverything();
      deleteEverything();

      assertThat(store.spaces("syncpoints")).isEmpty();
      assertThat(store.spaces("jobagents")).isEmpty();
    }
  }

  /**
   * A worker that was suspended during a cleanup cannot deliver into a new use of its gather's ID.
   */
  @Test
  @Tag("needs-time")
  default void processes_keepTheirTombstonesWhileTheyAreSuspended() throws Exception {
    assumeTrue(ClientProcess.hasSignals());
    try (ClientPool clients = new ClientPool(location(), durability(), 1);
        JournalStore store = open()) {
      ClientProcess worker = clients.get(0);
      worker.ask("start findings slow");
      String session = store.sessions().get(0).id();
      try (AgentSynchronizer sync = AgentSynchronizer.builder().store(location()).build()) {
        sync.gathers().deliver("findings", "quick", "text");
        sync.gathers().gather("findings", "lead", String.class).expect(1).await();
        sync.cleanup(CleanupOptions.COMPLETED);
      }

      assertThat(worker.stop()).isTrue();
      deleteEverything();
      assertThat(worker.signal("CONT")).isTrue();
      deleteEverything();

      assumeTrue(
          store.onOneMachine() || store.probe(session) == Life.ALIVE,
          "the server has ended the session");
      assertThat(worker.ask("deliver findings slow")).isEqualTo("LATE");
    }
  }

  private void deleteEverything() {
    try (AgentSynchronizer sync = AgentSynchronizer.builder().store(location()).build()) {
      sync.cleanup(
          new CleanupOptions(
              Duration.ZERO,
              Set.of(SyncState.COMPLETED),
              Optional.empty(),
              Optional.of(Duration.ZERO),
              false));
    }
  }
}
