package io.agentsync.internal.inspect.cleanup;

import io.agentsync.internal.follow.ActivityJournals;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.JournalFollower;
import io.agentsync.internal.follow.JournalReader;
import io.agentsync.internal.follow.ReplaceableJournal;
import io.agentsync.internal.follow.ResultValues;
import io.agentsync.internal.follow.SyncPointJournals;
import io.agentsync.internal.registry.AgentRecord;
import io.agentsync.internal.registry.AgentState;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.TrimmedAgent;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.OutdatedAttempts;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.syncpoint.TrimmedGather;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.StoreLock;
import io.agentsync.journal.Space;
import io.agentsync.model.Durations;
import io.agentsync.model.Moment;
import io.agentsync.model.StoreException;
import io.agentsync.model.report.TrimmedJobs;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Scope;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Deletes what has been outdated for longer than the history is kept, so that a job that is run
 * every night stops growing (JOB-15). Each step decides from the store alone, so the next cleanup
 * completes one that was killed.
 */
record JobTrimming(JournalStore store, Duration age, boolean dryRun, Moment now, CleanupLog log) {

  void trim(StoredJob job, JobLivenessCheck lives) {
    if (!store.canReplace() || job.cancellation().isPresent()) {
      return;
    }
    TrimPlan plan = new TrimPlan(job, cutoff());
    if (plan.isEmpty() && !plan.hasTrimmedGather()) {
      return;
    }
    if (lives.anyWorking(job)) {
      if (!plan.isEmpty()) {
        log.skippedJob(job.id(), "it is running, so it keeps its outdated parts for now");
      }
      return;
    }
    if (!dryRun && !apply(plan)) {
      log.skippedJob(job.id(), "it is in use again, so it keeps some outdated parts for now");
    } else if (!plan.isEmpty()) {
      String reason =
          "%s, outdated for more than %s".formatted(plan.describe(), Durations.format(age));
      log.removed.add(TrimmedJobs.item(job.id(), reason));
    }
  }

  private Instant cutoff() {
    Duration sinceEpoch = Duration.between(Instant.EPOCH, now.wall());
    return age.compareTo(sinceEpoch) < 0 ? now.wall().minus(age) : Instant.EPOCH;
  }

  /** The program's runs go last, because they tell which attempts are outdated. */
  private boolean apply(TrimPlan plan) {
    deleteWorkers(plan);
    for (JournalName name : plan.gathers.keySet()) {
      if (!trimGatherMakingRoom(plan, name)) {
        return false;
      }
    }
    if (!plan.gathers.isEmpty() || plan.hasTrimmedGather()) {
      deleteUnusedResults(plan.job.id());
    }
    return plan.registrations.entrySet().stream()
        .allMatch(it -> trimAgent(it.getKey(), it.getValue()));
  }

  /** Needs no room on the disk, and makes some. */
  private void deleteWorkers(TrimPlan plan) {
    Space samples = ActivityJournals.in(Scope.ofJob(plan.job.id()));
    for (List<JournalName> group :
        StoreView.of(store).groups(plan.workers.keySet(), StoreCleanup.DELETED_AT_ONCE)) {
      try (StoreLock lock = store.lock(JournalFollower.REMOVAL, JournalFollower.LOCK_TIMEOUT)) {
        JournalReader<AgentRecord, AgentState> reader =
            new JournalReader<>(AgentJournals.KIND, StoreView.of(store).prefetch(group));
        List<JournalName> unchanged =
            group.stream()
                .filter(it ->
                    reader
                        .read(it)
                        .flatMap(read -> read.state().last())
                        .equals(plan.lastRecordOf(it)))
                .toList();
        List<JournalName> itsSamples =
            unchanged.stream().map(it -> samples.journal(it.id())).toList();
        store.deleteTombstones(itsSamples);
        store.deleteJournals(itsSamples);
        store.deleteTombstones(unchanged);
        store.deleteJournals(unchanged);
      }
    }
  }

  /** On a full disk, deletes the outdated large results before the journal that refers to them. */
  private boolean trimGatherMakingRoom(TrimPlan plan, JournalName name) {
    try {
      return trimGather(plan, name);
    } catch (StoreException e) {
      if (!store.onOneMachine() || !(e.getCause() instanceof IOException)) {
        throw e;
      }
      Space space = new ResultValues(store, Scope.ofJob(plan.job.id())).space();
      List<JournalName> large =
          plan.outdatedLargeResults(name).stream().map(space::journal).toList();
      if (large.isEmpty()
          || quietJob(plan.job.id()).filter(it -> plan.isUnchanged(name, it)).isEmpty()) {
        throw e;
      }
      delete(large);
      return trimGather(plan, name);
    }
  }

  private boolean trimGather(TrimPlan plan, JournalName name) {
    Optional<ReplaceableJournal<SyncRecord, SyncPoint>> found =
        ReplaceableJournal.read(SyncPointJournals.KIND, store, name);
    if (found.isEmpty()) {
      return false;
    }
    try (ReplaceableJournal<SyncRecord, SyncPoint> journal = found.get()) {
      Gather whole = journal.state().gather().filter(it -> !it.open()).orElse(null);
      OutdatedAttempts outdated = whole == null ? null : plan.outdated(name, whole).orElse(null);
      if (whole == null || outdated == null || !journal.mayBeReplaced()) {
        return false;
      }
      return journal.replaceBy(
          TrimmedGather.of(journal.records(), whole, outdated),
          new SyncRecord.Removed(newOp(), whole.number(), whole.nonce(), false, true, now),
          next ->
              next.gather().filter(it -> TrimmedGather.agrees(it, whole, outdated)).isPresent());
    }
  }

  /** Also deletes what a worker had written when it was killed. */
  private void deleteUnusedResults(String job) {
    if (!store.holdsLargeResults()) {
      return;
    }
    // Listed first: by the time the job is found quiet, their writers have delivered or died.
    // Nothing shows a late worker that is not registered, so recent results stay in any case.
    List<JournalName> stored =
        store.list(new ResultValues(store, Scope.ofJob(job)).space()).stream()
            .filter(it -> !ResultValues.wasBegunAfter(it.id(), cutoff()))
            .toList();
    StoredJob quiet = stored.isEmpty() ? null : quietJob(job).orElse(null);
    if (quiet != null) {
      Set<String> used =
          quiet
              .gathers()
              .flatMap(it -> it.results().largeResults().stream())
              .collect(Collectors.toSet());
      delete(stored.stream().filter(it -> !used.contains(it.id())).toList());
    }
  }

  /**
   * Reads a job again, and returns it if all of it can be read, and no worker may be delivering.
   */
  private Optional<StoredJob> quietJob(String id) {
    CleanupLog own = new CleanupLog();
    List<StoredJob> read = StoredJob.readAll(store, List.of(id), own);
    JobLivenessCheck lives = new JobLivenessCheck(store, read, now);
    return read.stream()
        .filter(it -> own.problems.isEmpty())
        .filter(it ->
            !lives.anyWorking(it)
                && it.gathers().noneMatch(gather -> gather.queries().anyWorking()))
        .findFirst();
  }

  private void delete(List<JournalName> names) {
    if (!names.isEmpty()) {
      try (StoreLock lock = store.lock(JournalFollower.REMOVAL, JournalFollower.LOCK_TIMEOUT)) {
        store.deleteJournals(names);
      }
    }
  }

  private boolean trimAgent(JournalName name, Instant until) {
    Optional<ReplaceableJournal<AgentRecord, AgentState>> found =
        ReplaceableJournal.read(AgentJournals.KIND, store, name);
    if (found.isEmpty()) {
      return true;
    }
    try (ReplaceableJournal<AgentRecord, AgentState> journal = found.get()) {
      AgentState whole = journal.state();
      Registration oldest =
          TrimmedAgent.oldestToKeep(
                  AgentJournals.biography(name, List.of(whole)),
                  until,
                  Programs.standsForProgram(name.id()))
              .orElse(null);
      return oldest == null
          || (journal.mayBeReplaced()
              && journal.replaceBy(
                  TrimmedAgent.of(journal.records(), whole.epoch(), oldest),
                  new AgentRecord.Removed(newOp(), whole.last(), true, true, now),
                  next ->
                      next.newest().equals(whole.newest())
                          && next.deregistered().equals(whole.deregistered())));
    }
  }

  private static String newOp() {
    return UUID.randomUUID().toString();
  }
}
