package io.agentsync.internal.inspect.cleanup;

import io.agentsync.internal.follow.JobJournals;
import io.agentsync.internal.syncpoint.Barrier;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.JobRecord.Past;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.CleanupReport.Kind;
import io.agentsync.model.Durations;
import io.agentsync.model.Moment;
import io.agentsync.model.TimeSource;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The part of a cleanup that concerns jobs (JOB-8). A job passes through three stages:
 *
 * <ol>
 *   <li>It is current, until {@link JobSelection} selects it. Meanwhile, {@link JobTrimming}
 *       deletes what is outdated.
 *   <li>It is listed in {@link HistoryList}, until it expires and {@link JobRemoval} removes its
 *       journals.
 *   <li>It is listed nowhere and has no journals, and {@link JobRemnantCleanup} deletes the rest.
 * </ol>
 *
 * <p>The store alone shows a job's stage, so a cleanup may be killed at any point. A job that is
 * listed nowhere but has journals has lost its entry, and gets it back.
 */
final class JobCleanup {

  private static final String CHECKING = "Checking jobs";
  private static final String ONLY_REMAINS = "only its remains are left";

  private final JournalStore store;
  private final CleanupOptions options;
  private final JobSelection finished;
  private final JobRemoval removal;
  private final JobRemnantCleanup remains;
  private final BiConsumer<JournalName, Generation> keepOpen;
  private final Moment now;
  private final CleanupLog log;
  private final CleanupProgress progress;
  private final Set<String> archived = new HashSet<>();
  private Predicate<String> gone = job -> false;

  /**
   * Prepares the cleanup.
   *
   * @param keepOpen ends a generation if it is overdue
   */
  JobCleanup(
      JournalStore store,
      CleanupOptions options,
      UncollectedGathers uncollected,
      TombstoneNeeds tombstones,
      BiConsumer<JournalName, Generation> keepOpen,
      TimeSource time,
      CleanupLog log,
      CleanupProgress progress) {
    this.store = store;
    this.options = options;
    this.now = uncollected.now();
    this.finished = new JobSelection(options, uncollected, now, log);
    this.removal = new JobRemoval(store, time);
    this.remains = new JobRemnantCleanup(store, tombstones, log);
    this.keepOpen = keepOpen;
    this.log = log;
    this.progress = progress;
  }

  /** Only notes the sessions that current jobs refer to, for the cleanup of a run. */
  void keepSessions() {
    Set<String> current = current(Optional.empty());
    progress.begin(CHECKING, current.size());
    for (List<String> group : StoredJob.groups(current)) {
      StoredJob.readAll(store, group, log, progress::next).forEach(this::keepSessions);
    }
  }

  private void keepSessions(StoredJob job) {
    job.sessions().forEach(log.sessionsInUse::add);
  }

  /** Returns whether {@link #run} has covered a job, and removed it or not found it. */
  boolean isGone(String job) {
    return gone.test(job);
  }

  /** Cleans up one job, or all. */
  void run(Optional<String> only, Duration historyAge) {
    Predicate<String> selected = job -> only.map(job::equals).orElse(true);
    Set<String> current = current(only);
    HistoryList past = new HistoryList(store, now.wall(), log);
    List<String> removed = new ArrayList<>();
    for (List<String> group : StoredJob.groups(unlisted(only, current, past))) {
      StoreView view = StoredJob.viewFor(store, group);
      for (String job : group) {
        log.attempt(() -> {
          if (StoredJob.journals(view, job).isEmpty()) {
            removed.add(job);
          } else {
            restore(job, past);
            current.add(job);
          }
        });
      }
    }
    current.forEach(past::drop);
    if (options.dryRun()) {
      removed.forEach(job -> log.removedJob(Kind.LEFTOVER, job, ONLY_REMAINS));
    }
    // First, because it frees space on a full disk, which the next step needs.
    expire(past, historyAge, selected);
    for (List<String> group : StoredJob.groups(removed)) {
      deleteRemains(group).forEach(job -> log.removedJob(Kind.LEFTOVER, job, ONLY_REMAINS));
    }
    progress.begin(CHECKING, current.size());
    StoredJob.groups(current).forEach(group -> log.attempt(() -> archive(group, past, historyAge)));
    log.warnings.addAll(past.checkDates(historyAge, selected));
    log.erasedJobs(expire(past, historyAge, selected));
    if (!options.dryRun()) {
      past.save(only.isEmpty());
    }
    gone = selected.and(job -> !current.contains(job) || archived.contains(job));
  }

  private Set<String> current(Optional<String> only) {
    StoreView view = StoreView.of(store);
    return new TreeSet<>(
        only.isEmpty()
            ? JobJournals.current(view)
            : only.filter(job -> JobJournals.isCurrent(view, job)).stream().toList());
  }

  /**
   * Returns the jobs that are listed nowhere, without looking into the others.
   *
   * @param current receives the jobs that have begun since it was read
   */
  private Set<String> unlisted(Optional<String> only, Set<String> current, HistoryList past) {
    Set<String> listed = new HashSet<>(past.jobs());
    listed.addAll(current);
    Set<String> unlisted =
        new TreeSet<>(
            only.map(Set::of)
                .orElseGet(() -> JobRemnantCleanup.otherJobs(StoreView.of(store), listed)));
    unlisted.removeIf(listed::contains);
    if (!unlisted.isEmpty()) {
      current.addAll(current(only));
      unlisted.removeIf(current::contains);
    }
    return unlisted;
  }

  /**
   * Deletes the jobs that have expired. It finishes each group before it begins the next, because
   * deleting a group's archived journals lists all that the store has.
   *
   * @return the deleted jobs
   */
  private Set<String> expire(HistoryList past, Duration age, Predicate<String> selected) {
    Map<String, Past> expired = past.expired(age, selected);
    String reason = "older than " + Durations.format(age);
    progress.begin(options.dryRun() ? "Checking past jobs" : "Deleting past jobs", expired.size());
    Set<String> deleted = new HashSet<>();
    for (List<String> group : StoredJob.groups(expired.keySet())) {
      List<String> removed = expire(group, expired, past);
      removed.forEach(job -> log.removedJob(Kind.LEFTOVER, job, reason));
      deleteRemains(removed);
      deleted.addAll(removed);
    }
    return deleted;
  }

  /** Returns the jobs whose large results were among the remains. */
  private Set<String> deleteRemains(List<String> jobs) {
    return options.dryRun() || jobs.isEmpty() ? Set.of() : remains.delete(jobs);
  }

  private void archive(List<String> group, HistoryList past, Duration historyAge) {
    List<StoredJob> jobs = StoredJob.readAll(store, group, log, progress::next);
    JobLivenessCheck lives = new JobLivenessCheck(store, jobs, now);
    Map<String, String> reasons = new LinkedHashMap<>();
    for (StoredJob job : jobs) {
      log.attempt(() -> {
        past.noteUse(job);
        Optional<String> reason = finished.reason(job, lives);
        if (reason.isEmpty()) {
          keep(job);
          return;
        }
        if (!options.dryRun()) {
          removal.releaseAgents(job);
        }
        past.add(job);
        reasons.put(job.id(), reason.get());
      });
    }
    if (!options.dryRun() && !reasons.isEmpty()) {
      // A job that is about to expire needs no line, for which a full disk would have no room.
      if (!historyAge.isZero()) {
        past.flush();
      }
      unlist(jobs.stream().filter(it -> reasons.containsKey(it.id())).toList(), past);
    }
    reasons.keySet().removeIf(job -> !past.contains(job));
    JobTrimming trimming = new JobTrimming(store, historyAge, options.dryRun(), now, log);
    jobs.stream()
        .filter(job -> !historyAge.isZero() || !reasons.containsKey(job.id()))
        .forEach(job -> log.attempt(() -> trimming.trim(job, lives)));
    archived.addAll(reasons.keySet());
    reasons.forEach((job, reason) -> log.removedJob(Kind.SYNC_POINT, job, reason));
  }

  private void keep(StoredJob job) {
    keepSessions(job);
    // In a canceled job, a timeout would blame the missing agents.
    if (job.cancellation().isEmpty()) {
      job.waits()
          .forEach((name, point) ->
              point
                  .open()
                  .filter(it -> !finished.uncollected().contains(it))
                  .ifPresent(it -> keepOpen.accept(name, it)));
    }
  }

  /** Deletes the entries, and restores those that a call has relied on since the jobs were read. */
  private void unlist(List<StoredJob> jobs, HistoryList past) {
    List<String> ids = jobs.stream().map(StoredJob::id).toList();
    JobJournals.delete(store, ids.stream().map(JobJournals.CURRENT::journal).toList());
    Map<String, Map<JournalName, String>> marks =
        StoredJob.readAll(store, ids, log).stream()
            .collect(Collectors.toMap(StoredJob::id, StoredJob::marks));
    jobs.stream()
        .filter(it -> !it.marks().equals(marks.get(it.id())))
        .forEach(it -> usedAgain(it, past));
  }

  /** Returns the jobs whose journals have been removed. */
  private List<String> expire(List<String> group, Map<String, Past> lines, HistoryList past) {
    List<StoredJob> jobs = StoredJob.readAll(store, group, log);
    JobLivenessCheck lives = new JobLivenessCheck(store, jobs, now);
    List<String> removed = new ArrayList<>();
    for (StoredJob job : jobs) {
      progress.next();
      log.attempt(() -> {
        if (isUnused(job, Objects.requireNonNull(lines.get(job.id())), lives)
            && (options.dryRun() || remove(job))) {
          past.drop(job.id());
          removed.add(job.id());
        } else {
          usedAgain(job, past);
        }
      });
    }
    return removed;
  }

  private static boolean isUnused(StoredJob job, Past line, JobLivenessCheck lives) {
    return !job.lastUse().truncatedTo(ChronoUnit.MILLIS).isAfter(line.used())
        && !lives.anyWaiting(job)
        && lives.runningAgent(job).isEmpty()
        && (job.cancellation().isPresent()
            || job.newest()
                .noneMatch(it -> it.open() && it instanceof Barrier && !it.isOnlyDeclared()));
  }

  private boolean remove(StoredJob job) {
    return !JobJournals.isCurrent(StoreView.of(store), job.id()) && removal.remove(job, log);
  }

  private void usedAgain(StoredJob job, HistoryList past) {
    keepSessions(job);
    restore(job.id(), past);
    log.skippedJob(job.id(), "it is in use again");
  }

  private void restore(String job, HistoryList past) {
    if (!options.dryRun()) {
      JobJournals.enter(store, job, now.wall());
    }
    past.drop(job);
  }
}
