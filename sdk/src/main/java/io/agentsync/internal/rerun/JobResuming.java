package io.agentsync.internal.rerun;

import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.JobJournals;
import io.agentsync.internal.follow.ResultValues;
import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.registry.Start;
import io.agentsync.internal.session.GatherReader;
import io.agentsync.internal.syncpoint.DeadlineClock;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.GatherPlan;
import io.agentsync.internal.syncpoint.ReopenOperation.Replace;
import io.agentsync.internal.syncpoint.ReopenOperation.Retry;
import io.agentsync.internal.syncpoint.RepairOperation;
import io.agentsync.internal.thread.Threads;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.SyncRepair;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.ReopenReport;
import io.agentsync.model.report.ReopenReport.Effect;
import io.agentsync.model.report.ReopenReport.Item;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Prepares the gathers of a job for their next leads, for Java and the tool alike (JOB-10). */
public final class JobResuming {

  /** The time within which {@code exec} notices the end of a gather and kills its command. */
  private static final Duration TO_STOP = Duration.ofSeconds(10);

  private static final Duration POLL = Duration.ofSeconds(1);

  /** A deadline that is this close to a whole timeout is not worth a record. */
  private static final Duration LEAST_EXTENSION = Duration.ofSeconds(1);

  private final JobReopening reopening;
  private final JournalStore store;
  private final TimeSource time;
  private final Scope scope;
  private final GatherReader gathers;

  public JobResuming(JobReopening reopening) {
    this.reopening = reopening;
    this.store = reopening.store();
    this.time = reopening.time();
    this.scope = Scope.ofJob(reopening.job());
    this.gathers = new GatherReader(store, time, reopening.handle());
  }

  /**
   * Reopens every gather that lacks results, unless someone has ended it on purpose, and renews the
   * deadlines of open ones.
   *
   * @param keepsPartial whether to leave the failures that a program has accepted (JOB-12)
   * @param only the only gather to prepare, which need not exist
   */
  public ReopenReport resume(boolean keepsPartial, Optional<String> only, LeftoverGathers leftovers)
      throws InterruptedException {
    return resume(keepsPartial ? Retry.KEEPING_PARTIAL : Retry.RESUMED, only, leftovers);
  }

  /** Gives a step that has failed a new attempt, because its program is calling it again. */
  public void retryStep(String stepId) throws InterruptedException {
    resume(Retry.STEP, Optional.of(stepId), new LeftoverGathers());
  }

  /** Reads the workers of a gather for its next lead, even if the job is in the history. */
  public Optional<StoredWorkers> workers(String gatherId) {
    ResultValues values = new ResultValues(store, scope);
    return gathers.readForLead(name(gatherId), it -> StoredWorkers.of(it, values));
  }

  private ReopenReport resume(Retry purpose, Optional<String> only, LeftoverGathers leftovers)
      throws InterruptedException {
    if (only.isPresent() && !store.list(SyncSpaces.gathers(scope)).contains(name(only.get()))) {
      return new ReopenReport(reopening.job(), false, List.of());
    }
    // Counting the polls keeps the wait short even if the store's clock stands still.
    for (long polls = TO_STOP.dividedBy(POLL);
        polls > 0 && reopening.hasWorkersSince(time.now().wall().minus(TO_STOP), purpose, only);
        polls--) {
      Threads.pauseInterruptibly(POLL);
    }
    ReopenReport report =
        reopening.run(
            purpose,
            only,
            false,
            (id, gather) -> {
              if (!reopening.isAttended(gather)) {
                leftovers.note(id, gather);
              }
            });
    List<Item> items = new ArrayList<>();
    for (Item item : report.gathers()) {
      boolean extended =
          item.effect() == Effect.ALREADY_OPEN
              && extend(
                  item.id(),
                  gathers
                      .read(name(item.id()), it -> renewal(it, it.spec().timeout()))
                      .flatMap(by -> by));
      items.add(extended ? item.as(Effect.EXTENDED) : item);
    }
    return new ReopenReport(report.job(), false, items);
  }

  /**
   * Waits until no other lead is waiting at a gather. Then reopens the gather if it has another
   * plan, or else renews its deadline.
   */
  public void prepareForLead(String gatherId, GatherPlan plan) throws InterruptedException {
    Availability found = availability(gatherId, plan);
    while (found != null && found.taken()) {
      Threads.pauseInterruptibly(POLL);
      found = availability(gatherId, plan);
    }
    if (found == null) {
      return;
    }
    if (found.accepts()) {
      extend(gatherId, found.renewal());
    } else if (JobJournals.cancellation(StoreView.of(store), reopening.job()).isEmpty()) {
      reopening.run(new Replace(plan), Optional.of(gatherId), false, (id, gather) -> {});
    }
  }

  /**
   * Whether a new lead can use a gather as it is.
   *
   * @param taken whether another lead is waiting there
   * @param accepts whether the newest attempt admits the lead's plan
   * @param renewal the extension that gives the lead its whole timeout, if it needs one
   */
  private record Availability(boolean taken, boolean accepts, Optional<Duration> renewal) {}

  private @Nullable Availability availability(String gatherId, GatherPlan plan) {
    // A lead with a time for each worker renews the deadline itself (G-16).
    boolean renews = plan.endRules().eachWithin().isEmpty();
    return gathers
        .read(
            name(gatherId),
            newest -> {
              boolean taken = isTaken(newest);
              boolean accepts = newest.accepts(plan);
              return new Availability(
                  taken,
                  accepts,
                  !taken && accepts && renews ? renewal(newest, plan.timeout()) : Optional.empty());
            })
        .orElse(null);
  }

  /** Returns whether a lead is waiting at a gather. */
  public boolean isTaken(String gatherId) {
    return gathers.read(name(gatherId), this::isTaken).orElse(false);
  }

  /** Waits until no lead is waiting at a gather. */
  public void awaitFree(String gatherId) throws InterruptedException {
    while (isTaken(gatherId)) {
      Threads.pauseInterruptibly(POLL);
    }
  }

  private boolean isTaken(Gather newest) {
    return reopening.isAttended(newest) && new DeadlineClock().judge(newest, time.now()).isEmpty();
  }

  /** Returns the extension that gives an open gather without a live lead a whole timeout again. */
  private Optional<Duration> renewal(Gather gather, Duration whole) {
    Duration left = new DeadlineClock().untilNext(gather, time.now()).orElse(null);
    if (left == null || reopening.isAttended(gather)) {
      return Optional.empty();
    }
    boolean overdue = left.compareTo(Duration.ZERO) <= 0;
    // The extension of a deadline that has passed counts from now.
    Duration by = overdue ? whole : whole.minus(left).truncatedTo(ChronoUnit.MILLIS);
    return overdue || by.compareTo(LEAST_EXTENSION) >= 0 ? Optional.of(by) : Optional.empty();
  }

  private boolean extend(String id, Optional<Duration> by) {
    if (by.isEmpty()) {
      return false;
    }
    JournalName name = name(id);
    SyncRepair extension = new SyncRepair.Extend(by.get(), Optional.of("the job was resumed"));
    return reopening
        .handle()
        .session()
        .run(
            name,
            RepairOperation.of(
                id, name.space().in(store.location()), extension, reopening.operator()))
        .effective();
  }

  /**
   * Returns whether the agent that held a name before its present holder has died or was stopped.
   */
  public boolean wasCutShort(String holder) {
    List<Start> starts =
        AgentJournals.biography(StoreView.of(store), AgentJournals.of(scope, holder)).starts();
    Ending before = starts.size() < 2 ? null : starts.get(starts.size() - 2).endingOfProgram();
    return before instanceof Ending.Stopped || before instanceof Ending.Died;
  }

  private JournalName name(String gatherId) {
    return SyncSpaces.gathers(scope).journal(gatherId);
  }
}
