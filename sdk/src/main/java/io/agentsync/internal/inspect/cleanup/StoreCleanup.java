package io.agentsync.internal.inspect.cleanup;

import io.agentsync.internal.engine.SharedDirectory;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.JobJournals;
import io.agentsync.internal.follow.JournalReader.Reading;
import io.agentsync.internal.follow.PhaseMarks;
import io.agentsync.internal.follow.PhaseResults;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.session.GroupRemoval;
import io.agentsync.internal.session.StoreSession;
import io.agentsync.internal.session.watch.EarlierBoots;
import io.agentsync.internal.session.watch.Overtime;
import io.agentsync.internal.syncpoint.Barrier;
import io.agentsync.internal.syncpoint.DiscardOperation;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.IsOpenOperation;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Life;
import io.agentsync.journal.JournalStore.SessionInfo;
import io.agentsync.journal.JournalStore.StoreLock;
import io.agentsync.journal.PrunedHistory;
import io.agentsync.journal.Space;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.CleanupReport;
import io.agentsync.model.CleanupReport.Item;
import io.agentsync.model.CleanupReport.Kind;
import io.agentsync.model.Durations;
import io.agentsync.model.Moment;
import io.agentsync.model.StoreBusyException;
import io.agentsync.model.StoreException;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.Action.Target;
import io.agentsync.model.report.Audience;
import io.agentsync.model.report.CleanupResult;
import io.agentsync.model.report.Progress;
import io.agentsync.model.report.UnusedDeclaration;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Implements {@code sync-diag cleanup}: removes finished sync points, gathers and jobs, stale
 * agents, old history, and whatever dead processes have left behind (W-3).
 *
 * <p>A cleanup can run while agents are using the store. It never removes a sync point at which an
 * agent is waiting, or anything that it cannot read, and it checks each sync point and agent again
 * as it removes it.
 */
public final class StoreCleanup {

  /** The name of the lock of every cleanup. */
  public static final String LOCK = "cleanup";

  private static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(5);
  public static final Duration HISTORY_AGE = Duration.ofDays(30);
  private static final Duration LEFTOVER_AGE = Duration.ofDays(30);

  /** Keeps one request that deletes sessions or tombstones small. */
  static final int DELETED_AT_ONCE = 2_000;

  private final JournalStore store;
  private final StoreView current;
  private final Set<Space> spaces = new LinkedHashSet<>();
  private final CleanupOptions options;
  private final UncollectedGathers uncollected;
  private final Supplier<StoreSession> session;
  private final GroupRemoval together;
  private final Moment now;
  private final Map<JournalName, Generation> ended = new LinkedHashMap<>();
  private final Map<JournalName, Generation> declared = new LinkedHashMap<>();
  private final Map<Space, Set<String>> phases = new HashMap<>();
  private final Set<JournalName> found = new HashSet<>();
  private final Set<JournalName> deleted = new HashSet<>();
  private final Set<String> prunedHistory = new HashSet<>();
  private final Set<String> removedSessions = new HashSet<>();
  private final CleanupLog log = new CleanupLog();
  private final CleanupProgress progress;
  private final Scope scope;
  private final JobCleanup jobs;
  private final TombstoneNeeds tombstones;

  /**
   * Prepares a cleanup.
   *
   * @param scope a job, to touch nothing else; a run, to touch no job; or neither
   * @param spaces the spaces of the sync points outside jobs. The gathers of their runs are
   *     included.
   * @param uncollectedOlderThan the age from which uncollected gathers are removed, if any
   * @param session gives the session of this process, once something has to be written
   */
  public StoreCleanup(
      JournalStore store,
      Scope scope,
      List<Space> spaces,
      CleanupOptions options,
      Optional<Duration> uncollectedOlderThan,
      Supplier<StoreSession> session,
      TimeSource time,
      Progress listener) {
    this.now = time.now();
    this.scope = scope;
    this.store = store;
    this.current = StoreView.of(store);
    this.spaces.addAll(spaces);
    spaces.forEach(space -> this.spaces.add(SyncSpaces.gathers(space)));
    this.uncollected = new UncollectedGathers(store, uncollectedOlderThan, now);
    this.options = options;
    this.session = session;
    this.together = new GroupRemoval(store, session);
    this.tombstones = new TombstoneNeeds(store, session);
    this.progress = new CleanupProgress(listener);
    this.jobs =
        new JobCleanup(store, options, uncollected, tombstones, this::keep, time, log, progress);
  }

  /**
   * Runs the cleanup.
   *
   * @throws StoreBusyException if another process runs a cleanup
   */
  public CleanupReport run() {
    Runnable cleanup = scope.isJob() ? this::cleanOneJob : this::cleanAll;
    progress.begin("Listing the store");
    try {
      if (options.dryRun()) {
        cleanup.run();
      } else {
        try (StoreLock lock = store.lock(LOCK, Duration.ZERO)) {
          cleanup.run();
        }
      }
    } finally {
      progress.end();
    }
    return new CleanupReport(
        options.dryRun(),
        log.removed,
        log.skipped,
        log.problems.stream().distinct().toList(),
        List.copyOf(log.warnings));
  }

  /**
   * Adds the unused declarations outside jobs that have reached an age to this cleanup's report.
   */
  public CleanupResult withDeclarations(CleanupReport report, Duration minAge, Audience audience) {
    List<UnusedDeclaration> old = new ArrayList<>();
    declared.forEach((name, barrier) -> {
      Duration age = barrier.openedAt().elapsedUntil(now);
      if (age.compareTo(minAge) >= 0) {
        Scope place = SyncSpaces.scopeOf(name.space());
        Target target = new Target(barrier.kind(), place, name.id(), barrier.number());
        old.add(new UnusedDeclaration(target, age, audience));
      }
    });
    List<Item> skipped = new ArrayList<>(report.skipped());
    old.forEach(it -> skipped.add(it.item()));
    return new CleanupResult(
        new CleanupReport(
            report.dryRun(), report.removed(), skipped, report.problems(), report.warnings()),
        Set.copyOf(log.erased),
        old);
  }

  /** Returns whether this cleanup has removed a sync point outside jobs. */
  public boolean hasRemoved(JournalName point) {
    return deleted.contains(point);
  }

  /** Returns the sessions that this cleanup has removed, or would remove if it is a dry run. */
  public Set<String> removedSessions() {
    return Set.copyOf(removedSessions);
  }

  /** Returns whether this cleanup covered a sync point, and neither it nor its job is left. */
  public boolean foundAbsent(JournalName point) {
    Scope place = SyncSpaces.scopeOf(point.space());
    if (place.isJob()) {
      return jobs.isGone(place.id());
    }
    return (scope.run().isEmpty() || scope.equals(place)) && !found.contains(point);
  }

  private void cleanAll() {
    log.attempt(this::rescueResults);
    // Early, because it frees space on a full disk, which all other steps may need.
    pruneHistory();
    int pruned = log.removed.size();
    // Before the journals: these then include everything that the dead sessions have written.
    List<SessionInfo> sessions = store.sessions();
    if (scope.run().isEmpty()) {
      log.attempt(this::cleanJobs);
    } else if (sessions.stream().anyMatch(it -> it.life() == Life.DEAD)) {
      log.attempt(jobs::keepSessions);
    }
    clean();
    progress.begin("Checking for leftovers");
    if (options.historyOlderThan().filter(Duration::isZero).isPresent()
        && log.removed.size() > pruned) {
      eraseMoved();
    }
    removeSessions(sessions);
    TombstoneCleanup unneeded = new TombstoneCleanup(store, spaces, log);
    if (options.dryRun()) {
      unneeded.preview(prunedHistory);
    } else {
      unneeded.run(tombstones);
    }
    for (String file : removeLeftovers()) {
      log.removed(Kind.LEFTOVER, file, "older than " + Durations.format(LEFTOVER_AGE));
    }
  }

  private List<String> removeLeftovers() {
    if (!options.dryRun()) {
      return store.deleteLeftovers(LEFTOVER_AGE);
    }
    return store instanceof SharedDirectory directory
        ? directory.leftovers(LEFTOVER_AGE)
        : List.of();
  }

  /** The history may hold the only copy of a phase's last result (SP-24). */
  private void rescueResults() {
    StoreView view = current.whole();
    for (Space space : options.dryRun() ? List.<Space>of() : PhaseMarks.spaces(view)) {
      if (spaces.contains(space)) {
        PhaseMarks.in(view, space).forEach(id -> PhaseResults.rescue(store, space.journal(id)));
      }
    }
  }

  /** Deletes old history. What a run in use may replay stays for the usual time in any case. */
  private void pruneHistory() {
    Duration age = options.historyOlderThan().orElse(HISTORY_AGE);
    if (age.compareTo(HISTORY_AGE) >= 0) {
      pruneHistory(age, name -> true);
    } else {
      Predicate<JournalName> early = expiringEarly(age);
      pruneHistory(age, early);
      pruneHistory(HISTORY_AGE, early.negate());
    }
  }

  /** Deletes what this cleanup has just archived, because no history is to be kept. */
  private void eraseMoved() {
    Predicate<JournalName> early = expiringEarly(Duration.ZERO);
    if (options.dryRun() || pruneHistory(Duration.ZERO, early)) {
      log.erasedJournals(early);
    }
  }

  /** Returns the part of the history that may be deleted before the usual time. */
  private Predicate<JournalName> expiringEarly(Duration age) {
    RunsInUse runs = new RunsInUse(current.whole(), age, now);
    return name -> selected(name.space()) && !runs.mayReplay(name);
  }

  private boolean selected(Space space) {
    return spaces.contains(space) || space.equals(AgentJournals.SPACE);
  }

  /** Returns false after a problem. */
  private boolean pruneHistory(Duration age, Predicate<JournalName> where) {
    String reason = "older than " + Durations.format(age);
    try {
      PrunedHistory pruned = store.prune(age, where, options.dryRun());
      pruned.deleted().forEach(file -> log.removed(Kind.LEFTOVER, file, reason));
      prunedHistory.addAll(pruned.deleted());
      log.warnings.addAll(pruned.warnings());
      return true;
    } catch (StoreException e) {
      log.problem(e);
      return false;
    }
  }

  private void clean() {
    StoreView view = current.whole();
    for (List<Space> runs : current.groups(spaces, Math.max(1, spaces.size()))) {
      SyncPointReader lister = new SyncPointReader(view);
      List<JournalName> names = runs.stream().flatMap(run -> lister.list(run).stream()).toList();
      found.addAll(names);
      SyncPointReader reader = new SyncPointReader(view.prefetch(names));
      progress.begin("Checking sync points", names.size());
      for (JournalName name : names) {
        progress.next();
        try {
          reader.read(name).ifPresent(reading -> clean(name, reading, view));
        } catch (StoreException e) {
          log.unreadJournal(e);
        }
      }
    }
    removeEnded();
    progress.begin("Checking agents");
    agents().clean();
  }

  private void cleanOneJob() {
    log.attempt(this::cleanJobs);
    if (options.staleAgents().isPresent()
        && log.removed.isEmpty()
        && JobJournals.isCurrent(current, scope.id())) {
      agents().clean();
    }
  }

  private void cleanJobs() {
    jobs.run(scope.job(), options.historyOlderThan().orElse(HISTORY_AGE));
  }

  private AgentCleanup agents() {
    return new AgentCleanup(
        store,
        scope,
        () -> session.get().agents(),
        together,
        options.staleAgents(),
        options.dryRun(),
        now,
        log);
  }

  private void clean(JournalName name, Reading<SyncPoint> reading, StoreView view) {
    log.problems.addAll(reading.problems());
    Generation newest = reading.state().newest().orElse(null);
    if (newest instanceof Gather gather && uncollected.contains(gather)) {
      cleanUncollected(name, gather);
    } else if (newest != null && newest.open()) {
      keep(name, newest);
      if (newest.isOnlyDeclared()) {
        declared.put(name, newest);
      }
    } else if (newest != null && wanted(newest)) {
      if (!(newest instanceof Gather)) {
        phases.computeIfAbsent(name.space(), space -> PhaseMarks.in(view, space));
      }
      remove(name, newest);
    }
  }

  private boolean isPhase(JournalName name) {
    return phases.getOrDefault(name.space(), Set.of()).contains(name.id());
  }

  private void cleanUncollected(JournalName name, Gather gather) {
    if (!uncollected.old(gather)) {
      keepSessions(gather);
      log.skipped(Kind.SYNC_POINT, name.id(), uncollected.describe(gather, SyncSpaces.inRun(name)));
    } else if (!gather.open()
        || options.dryRun()
        || session.get().run(name, new DiscardOperation(gather.lastOp()))) {
      remove(name, gather);
    } else {
      report(name, gather, false);
    }
  }

  private void remove(JournalName name, Generation newest) {
    ended.put(name, newest);
    if (ended.size() == current.groupSize(GroupRemoval.SIZE)) {
      removeEnded();
    }
  }

  private void keepSessions(Generation generation) {
    generation.claims().forEach(claim -> claim.session().ifPresent(log.sessionsInUse::add));
  }

  /** Keeps an open generation, but ends it if it is overdue or from an earlier boot. */
  private void keep(JournalName name, Generation open) {
    keepSessions(open);
    boolean overdue = new Overtime(store, name).judge(open, now).isPresent();
    boolean earlierBoot = new EarlierBoots(store).left(open, now);
    if (overdue || earlierBoot) {
      String why = overdue ? "it was overdue" : "it was left open before a reboot";
      if (!options.dryRun() && session.get().run(name, new IsOpenOperation())) {
        return;
      }
      String then = options.dryRun() ? " and would be ended" : " and has now been ended";
      log.skipped(
          Kind.SYNC_POINT,
          name.id(),
          why + then + (name.space().inJob() ? SyncSpaces.inRun(name) : ""));
    }
  }

  private boolean wanted(Generation generation) {
    return generation
        .end()
        .filter(end ->
            options.states().contains(generation.state())
                && end.at().elapsedUntil(now).compareTo(options.olderThan()) >= 0)
        .isPresent();
  }

  private void removeEnded() {
    Map<JournalName, Generation> group = new LinkedHashMap<>(ended);
    ended.clear();
    Set<JournalName> removed = options.dryRun() ? Set.of() : together.removeSyncPoints(group);
    group.forEach((name, newest) -> {
      try {
        boolean gone = options.dryRun() || removed.contains(name) || removeAlone(name, newest);
        report(name, newest, gone);
      } catch (StoreException e) {
        log.unreadJournal(e);
      }
    });
  }

  private boolean removeAlone(JournalName name, Generation seen) {
    Predicate<Generation> still =
        seen instanceof Gather ? newest -> GroupRemoval.unchanged(seen, newest) : this::wanted;
    return session.get().remove(name, still, REMOVAL_TIMEOUT);
  }

  private void report(JournalName name, Generation newest, boolean removed) {
    String run = SyncSpaces.inRun(name);
    if (removed) {
      deleted.add(name);
    }
    if (!removed) {
      log.skipped(Kind.SYNC_POINT, name.id(), "it is in use again" + run);
    } else if (newest instanceof Gather gather && !gather.queries().collected()) {
      log.moved(Kind.SYNC_POINT, name, uncollected.describe(gather, run));
    } else {
      SyncOutcome outcome = newest.end().orElseThrow().outcome();
      String what = newest instanceof Gather ? "the gather" : "generation " + newest.number();
      String kept = "";
      if (isPhase(name) && newest instanceof Barrier phase) {
        what = "round " + phase.attempt().round();
        kept = "; its team keeps its position and results";
      }
      log.moved(Kind.SYNC_POINT, name, "%s ended with %s%s%s".formatted(what, outcome, run, kept));
    }
  }

  private void removeSessions(List<SessionInfo> sessions) {
    if (log.unreadJournals) {
      log.skipped(Kind.LEFTOVER, "sessions", "unreadable journals may still refer to them");
      return;
    }
    List<SessionInfo> unused =
        sessions.stream()
            .filter(trace -> trace.life() == Life.DEAD && !log.sessionsInUse.contains(trace.id()))
            .toList();
    for (List<SessionInfo> group : current.groups(unused, DELETED_AT_ONCE)) {
      try {
        if (!options.dryRun()) {
          store.deleteSessions(group.stream().map(SessionInfo::id).toList());
        }
        for (SessionInfo trace : group) {
          String why =
              trace.ended().isPresent() ? "it has ended" : "its process is no longer running";
          log.removed(Kind.LEFTOVER, "session " + trace.id(), why);
          removedSessions.add(trace.id());
        }
      } catch (StoreException e) {
        log.problem(e);
      }
    }
  }
}
