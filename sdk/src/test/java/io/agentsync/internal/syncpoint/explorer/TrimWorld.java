package io.agentsync.internal.syncpoint.explorer;

import io.agentsync.internal.codec.SyncRecordCodec;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.GatherPlan;
import io.agentsync.internal.syncpoint.GatherRecord.Collect;
import io.agentsync.internal.syncpoint.GatherRecord.Deliver;
import io.agentsync.internal.syncpoint.GatherRecord.Lead;
import io.agentsync.internal.syncpoint.GatherRecord.Reopen;
import io.agentsync.internal.syncpoint.OutdatedAttempts;
import io.agentsync.internal.syncpoint.RunMark;
import io.agentsync.internal.syncpoint.RunSpan;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.internal.syncpoint.SyncRecord.Removed;
import io.agentsync.internal.syncpoint.TrimmedGather;
import io.agentsync.internal.syncpoint.explorer.JobWorld.Script;
import io.agentsync.model.Moment;
import io.agentsync.model.text.StoredPayload;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A {@link JobWorld} with a cleanup that trims its gather (J-9, JOB-15). Two runs have ended: the
 * first has used the workers "old" and "a", and the second only "a". The cleanup reads, seals and
 * replaces the journal in separate steps, and may be killed after each.
 *
 * @param read how many records the cleanup has read
 */
record TrimWorld(JobWorld job, Stage stage, int read) {

  private static final Moment NOW = new Moment(Instant.EPOCH, Optional.empty(), 0);
  private static final Instant FIRST = Instant.EPOCH.minusSeconds(2);
  private static final Instant SECOND = Instant.EPOCH.minusSeconds(1);
  private static final List<RunSpan> RUNS =
      List.of(new RunSpan(FIRST, FIRST, true, false), new RunSpan(SECOND, SECOND, true, false));

  enum Stage {
    STARTING,
    HAS_READ,
    HAS_SEALED,
    GONE
  }

  /** The rule that a cleanup breaks on purpose. */
  enum Mistake {
    NONE,
    NO_SEAL,
    IGNORES_RECORDS_BEFORE_ITS_SEAL,
    NO_ONE_UNSEALS
  }

  /** Returns the first broken invariant with its state, breadth first. */
  static Optional<String> explore(int crashes, Mistake mistake, Script... scripts) {
    Set<TrimWorld> seen = new HashSet<>();
    Queue<TrimWorld> ahead = new ArrayDeque<>();
    JobWorld first = new JobWorld(twoRuns(), false, List.of(scripts), null, Set.of(), crashes);
    ahead.add(new TrimWorld(first, Stage.STARTING, 0));
    boolean anyTrimmed = false;
    while (!ahead.isEmpty()) {
      TrimWorld world = ahead.remove();
      anyTrimmed |= world.gather().isTrimmed();
      if (world.isStuck(mistake)) {
        return Optional.of("a call never ends in " + world);
      }
      for (TrimWorld next : world.next(mistake)) {
        Optional<String> broken = world.brokenBy(next);
        if (broken.isPresent()) {
          return Optional.of(broken.get() + " in " + next);
        }
        if (seen.add(next)) {
          ahead.add(next);
        }
      }
    }
    return anyTrimmed ? Optional.empty() : Optional.of("the gather is never trimmed");
  }

  private static List<SyncRecord> twoRuns() {
    return List.of(
        Head.FIRST,
        result("old"),
        result("a"),
        lead("first", "old", "a"),
        new Collect("first.collect", 1, "lead", Optional.of(new RunMark(FIRST, true)), NOW),
        new Reopen(
            "second.reopen",
            2,
            Optional.empty(),
            JobInvariants.RESUMING,
            Set.of(),
            Reopen.Why.REQUESTED,
            NOW),
        lead("second", "a"),
        new Collect("second.collect", 2, "lead", Optional.of(new RunMark(SECOND, true)), NOW));
  }

  private static Deliver result(String worker) {
    return new Deliver(
        "first." + worker, worker, SyncRecordCodec.payload("w", worker), 1, Optional.empty(), NOW);
  }

  private static Lead lead(String op, String... workers) {
    GatherPlan plan =
        new GatherPlan(Set.of(workers), workers.length, Optional.empty(), Duration.ofSeconds(30));
    return new Lead(op, "lead", Optional.empty(), plan, NOW);
  }

  private Gather gather() {
    return job.fold().gather().orElseThrow();
  }

  private List<TrimWorld> next(Mistake mistake) {
    List<TrimWorld> next = new ArrayList<>();
    Stream.concat(job.progress(Set.of()).stream(), job.accidents(Set.of()).stream())
        .forEach(it -> next.add(new TrimWorld(it, stage, read)));
    if (stage != Stage.GONE) {
      next.add(step(mistake));
      next.add(new TrimWorld(job, Stage.GONE, 0));
    } else if (job.fold().sealed() && mistake != Mistake.NO_ONE_UNSEALS) {
      next.add(replacedBy(job.journal().subList(0, job.journal().size() - 1)));
    }
    return next;
  }

  private boolean isStuck(Mistake mistake) {
    return stage == Stage.GONE
        && job.scripts().stream().anyMatch(Script::running)
        && (job.fold().sealed()
            ? next(mistake).stream().allMatch(it -> it.job.fold().sealed())
            : job.progress(Set.of()).isEmpty()
                && job.scripts().stream().allMatch(it -> it.call() >= 0));
  }

  private TrimWorld step(Mistake mistake) {
    int length = job.journal().size();
    if (stage == Stage.STARTING) {
      return new TrimWorld(job, gather().open() ? Stage.GONE : Stage.HAS_READ, length);
    }
    Gather whole = job.fold(read).gather().orElseThrow();
    if (stage == Stage.HAS_READ && mistake != Mistake.NO_SEAL) {
      List<SyncRecord> longer = new ArrayList<>(job.journal());
      longer.add(new Removed("seal", whole.number(), whole.nonce(), false, true, NOW));
      return new TrimWorld(withJournal(longer, job.scripts()), Stage.HAS_SEALED, read);
    }
    boolean safe = job.fold().sealed() && length == read + 1;
    if (!safe && (mistake == Mistake.NONE || mistake == Mistake.NO_ONE_UNSEALS)) {
      return new TrimWorld(job, Stage.GONE, 0);
    }
    OutdatedAttempts outdated = OutdatedAttempts.of(whole, RUNS, Instant.EPOCH).orElseThrow();
    return replacedBy(TrimmedGather.of(job.journal().subList(0, read), whole, outdated));
  }

  /** A record that is on its way goes to the old journal, so its writer has to decide again. */
  private TrimWorld replacedBy(List<SyncRecord> records) {
    List<Script> scripts = job.scripts().stream().map(it -> it.with(it.current(), null)).toList();
    return new TrimWorld(withJournal(List.copyOf(records), scripts), Stage.GONE, 0);
  }

  private JobWorld withJournal(List<SyncRecord> records, List<Script> scripts) {
    return new JobWorld(records, false, scripts, null, job.told(), job.crashes());
  }

  private Optional<String> brokenBy(TrimWorld next) {
    Gather before = gather();
    Gather after = next.gather();
    if (after.number() < before.number()) {
      return Optional.of("an attempt was lost");
    }
    Map<String, Optional<StoredPayload>> owed = before.results().allResults();
    owed.keySet().removeAll(after.redone());
    boolean oldIsUsed =
        before.attempts().stream()
            .skip(1)
            .anyMatch(it -> it.plan().filter(plan -> plan.workers().contains("old")).isPresent());
    if (!oldIsUsed) {
      owed.remove("old");
    }
    if (!after.results().allResults().entrySet().containsAll(owed.entrySet())) {
      return Optional.of("a result in use was lost");
    }
    for (JobWorld.Told told : next.job.told()) {
      Gather attempt = next.job.fold().attempt(told.attempt()).orElse(null);
      if (attempt == null
          || attempt.open()
          || !attempt.succeeded().equals(told.results().keySet())) {
        return Optional.of("an outcome was changed");
      }
    }
    return Optional.empty();
  }
}
