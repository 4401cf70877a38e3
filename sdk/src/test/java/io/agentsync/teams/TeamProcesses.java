package io.agentsync.teams;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.Contexts;
import io.agentsync.InternalAccess;
import io.agentsync.Phases;
import io.agentsync.admin.Reports;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.syncpoint.IsOpenOperation;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.StoreException;
import io.agentsync.model.SyncResult;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.Crashes;
import io.agentsync.model.report.Team;
import io.agentsync.model.text.Scope;
import io.agentsync.testing.JobProcesses;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;

/** The members of teams with the phases a and b, each in a session of its own, on one clock. */
final class TeamProcesses implements AutoCloseable {

  static final Duration TIMEOUT = Duration.ofSeconds(30);

  final JobProcesses processes;
  final AgentSynchronizer operator;
  private final Scope scope;
  private final Duration timeout;
  private final ExecutorService threads = Executors.newCachedThreadPool();

  TeamProcesses(Path store, Scope scope) {
    this(store, scope, TIMEOUT);
  }

  TeamProcesses(Path store, Scope scope, Duration timeout) {
    this.processes = new JobProcesses(store, timeout);
    this.timeout = timeout;
    this.scope = scope;
    this.operator = processes.open(scope, call -> {});
  }

  /** One process of a member. */
  final class Member {
    final String name;
    final Agent agent;
    final Future<Phases> joined;
    private final AgentSynchronizer sync;
    private volatile boolean killed;

    private Member(String name, Agent.Task<Phases, InterruptedException> join) {
      this.name = name;
      this.sync = processes.open(scope, this::refuseIfKilled);
      this.agent = sync.agent(name).join();
      this.joined = inBackground(() -> join.call(agent));
    }

    private void refuseIfKilled(String call) {
      if (killed && call.startsWith("append")) {
        throw new StoreException("store", "is out of reach of a killed process", null);
      }
    }

    Phases phases() throws Exception {
      return joined.get();
    }

    Future<SyncResult> advance() throws Exception {
      return inBackground(phases()::advance);
    }

    Future<SyncResult> advanceWith(Object payload) throws Exception {
      Phases phases = phases();
      return inBackground(() -> phases.advanceWith(payload));
    }

    /** Ends the session, and leaves its arrivals and its registration behind. */
    void kill() {
      killed = true;
      try {
        sync.close();
      } catch (AgentSyncException expected) {
        // It could not withdraw.
      }
    }

    /** Does what the timer of a waiting process does once a second. */
    void poll(String phase) {
      Contexts.of(sync).session().run(Contexts.of(sync).point(phase), new IsOpenOperation());
    }

    void heartbeat() {
      sync.registry().heartbeat(name);
    }

    void stop() {
      sync.close();
    }
  }

  /** Starts a member, given its list of the team as in {@code ann,bob}. */
  Member start(String name, String team) {
    return new Member(name, it -> it.joinPhases(Set.of(team.split(",", -1)), "a", "b"));
  }

  Member startGuest(String name, String... phases) {
    return new Member(name, it -> it.joinPhasesAsGuest(phases));
  }

  <T> Future<T> inBackground(Callable<T> call) {
    return threads.submit(call);
  }

  /** Lets members pass phases, each with its name and the position as its payload. */
  void pass(int count, Member... members) throws Exception {
    for (int i = 0; i < count; i++) {
      List<Future<SyncResult>> waits = new ArrayList<>();
      for (Member member : members) {
        waits.add(member.advanceWith(member.name + " did " + member.phases()));
      }
      for (Future<SyncResult> wait : waits) {
        wait.get();
      }
    }
  }

  SyncStatus await(String phase, Predicate<SyncStatus> wanted) throws InterruptedException {
    while (true) {
      for (SyncStatus each : operator.listActiveSyncPoints()) {
        if (each.syncId().equals(phase) && wanted.test(each)) {
          return each;
        }
      }
      Thread.sleep(5);
    }
  }

  SyncStatus awaitArrival(String phase, String agent) throws InterruptedException {
    return await(phase, it -> it.open() && it.arrived().contains(agent));
  }

  /** Lets the open attempt at a phase time out. */
  void timeOut(String phase) {
    timeOut(phase, timeout.plus(overtimeAt(phase)));
  }

  private Duration overtimeAt(String phase) {
    return new SyncPointReader(processes.store)
        .read(Contexts.of(operator).point(phase))
        .orElseThrow()
        .state()
        .newest()
        .orElseThrow()
        .overtime();
  }

  /**
   * Lets a wait with a given timeout end. All waits share the clock, so any other wait that becomes
   * overdue ends too, whenever its process notices.
   */
  void timeOut(String syncId, Duration timeout) {
    processes.time.advance(timeout.plusSeconds(1));
    // Any repair first ends an overdue generation, without waiting for a poll.
    Contexts.of(operator).session().run(Contexts.of(operator).point(syncId), new IsOpenOperation());
  }

  /** Lets an attempt time out, and waits until a member has arrived again. */
  SyncStatus retry(String phase, String waiting) throws InterruptedException {
    long before = awaitArrival(phase, waiting).generation();
    timeOut(phase);
    return await(phase, it -> it.generation() > before && it.arrived().contains(waiting));
  }

  Team team() {
    return Team.among(InternalAccess.admin(operator).reports().survey().points()).get(0);
  }

  List<Crashes> crashesSince(Instant since) {
    Reports reports = InternalAccess.admin(operator).reports();
    return reports.crashes(List.of(team()), reports.statistics(), since);
  }

  /** Removes every phase that has ended, and deletes all history. */
  void cleanUp() {
    for (int i = 0; i < 2; i++) {
      operator.cleanup(
          new CleanupOptions(
              Duration.ZERO,
              Set.of(SyncState.COMPLETED, SyncState.ERROR),
              Optional.empty(),
              Optional.of(Duration.ZERO),
              false));
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
    processes.close();
  }
}
