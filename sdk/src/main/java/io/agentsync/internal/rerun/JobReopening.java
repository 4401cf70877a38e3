package io.agentsync.internal.rerun;

import io.agentsync.internal.follow.AgentReader;
import io.agentsync.internal.follow.JournalReader;
import io.agentsync.internal.follow.PhaseMarks;
import io.agentsync.internal.follow.ResultValues;
import io.agentsync.internal.follow.SignsOfLifeReader;
import io.agentsync.internal.follow.SyncPointJournals;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.registry.Assignment;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.session.StoreHandle;
import io.agentsync.internal.syncpoint.Deadline;
import io.agentsync.internal.syncpoint.DeadlineClock;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.GatherPlan;
import io.agentsync.internal.syncpoint.GatherRecord.Reopen;
import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.internal.syncpoint.ReopenOperation;
import io.agentsync.internal.syncpoint.ReopenOperation.Changed;
import io.agentsync.internal.syncpoint.ReopenOperation.Drop;
import io.agentsync.internal.syncpoint.ReopenOperation.Purpose;
import io.agentsync.internal.syncpoint.ReopenOperation.Replace;
import io.agentsync.internal.syncpoint.ReopenOperation.Result;
import io.agentsync.internal.syncpoint.ReopenOperation.Retry;
import io.agentsync.internal.syncpoint.ResultLimits;
import io.agentsync.internal.syncpoint.ResultReference;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Liveness;
import io.agentsync.model.Moment;
import io.agentsync.model.Names;
import io.agentsync.model.Problem;
import io.agentsync.model.StoreException;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.ReopenReport;
import io.agentsync.model.report.ReopenReport.Effect;
import io.agentsync.model.report.ReopenReport.Item;
import io.agentsync.model.report.Reopened;
import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.ReplayPhrases;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.TeamPhrases;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import org.slf4j.LoggerFactory;

/**
 * Gives the failed gathers of a job a new attempt in the name of an operator, or previews that
 * (JOB-4).
 */
public record JobReopening(
    JournalStore store, StoreHandle handle, TimeSource time, String job, String operator) {

  private static final String PREVIEW = "preview";

  /** A program's session follows this many gathers from the start. More are read in a batch. */
  private static final int MOST_FOLLOWED = 32;

  /**
   * Once the session holds this much for the stages to come, it frees the results of the others.
   */
  private static final long ENOUGH_HELD = ResultLimits.IN_JOURNAL / 2;

  /**
   * What to do to one gather, and what that would lead to.
   *
   * @param endedAt when the attempt that was read had ended, unless it was open
   */
  private record Plan(
      JournalName name,
      ReopenOperation operation,
      Set<String> workers,
      Set<String> held,
      Optional<Integer> quorum,
      Optional<Instant> endedAt,
      Result expected) {}

  /**
   * What one read of a gather has shown.
   *
   * @param plan empty if it has to be made on a private copy of the state
   * @param large the large results that the newest attempt depends on
   */
  private record Seen(
      Optional<Plan> plan, long attempt, Map<String, ResultReference> large, long resultBytes) {}

  /**
   * Reopens one gather, or all that suit the purpose, and passes on each as it was read. Nothing is
   * written unless all can be read.
   */
  public ReopenReport run(
      Purpose purpose, Optional<String> gatherId, boolean dryRun, BiConsumer<String, Gather> seen) {
    List<Plan> plans = plans(purpose, gatherId, resumes(purpose), seen);
    List<Item> expected = plans.stream().map(it -> item(it, it.expected())).toList();
    if (dryRun
        || expected.stream()
            .map(Item::effect)
            .noneMatch(it -> it == Effect.REOPENED || it == Effect.ALREADY_OPEN)) {
      return new ReopenReport(job, dryRun, expected);
    }
    handle.session().jobs().enter(job);
    List<Item> done = plans.stream().map(this::apply).toList();
    // A cleanup may have moved the job to the history before its gathers were open.
    handle.session().jobs().enter(job);
    return new ReopenReport(job, false, done);
  }

  private static boolean resumes(Purpose purpose) {
    return purpose instanceof Retry retry && retry.resumes();
  }

  private List<Plan> plans(
      Purpose purpose,
      Optional<String> gatherId,
      boolean dropsLost,
      BiConsumer<String, Gather> seen) {
    List<JournalName> names = select(gatherId);
    // An operator's call may be a preview, which must not begin a session.
    boolean follows =
        (resumes(purpose) || purpose instanceof Replace) && names.size() <= MOST_FOLLOWED;
    StoreView batch = StoreView.of(store).prefetch(names);
    List<Plan> plans = new ArrayList<>();
    long held = 0;
    for (JournalName name : names) {
      BiFunction<SyncPoint, Boolean, Seen> see =
          (point, isPrivate) -> {
            Gather newest = point.gather().orElseThrow();
            seen.accept(name.id(), newest);
            return new Seen(
                plan(point, isPrivate, name, purpose),
                newest.number(),
                dropsLost ? ResultValues.neededBy(newest) : Map.of(),
                newest.results().resultBytes());
          };
      Seen found =
          follows
              ? handle.session().readGather(name, true, it -> see.apply(it, false)).orElse(null)
              : null;
      if (found == null) {
        SyncPoint point = read(batch, name);
        if (point.gather().isEmpty()) {
          continue;
        }
        found = see.apply(point, true);
      } else if (held < ENOUGH_HELD) {
        held += found.resultBytes();
      } else {
        handle.session().letGoOfResults(name::equals);
      }

      Optional<Purpose> drop = dropOfLostResults(name, found);
      Optional<Plan> plan = drop.isEmpty() ? found.plan() : Optional.empty();
      plan.or(() -> planAgain(name, drop.orElse(purpose))).ifPresent(plans::add);
    }
    return plans;
  }

  /** Checks the large results that the newest attempt depends on (G-17). */
  private Optional<Purpose> dropOfLostResults(JournalName name, Seen gather) {
    Scope scope = Scope.ofJob(job);
    Map<String, String> lost = new ResultValues(store, scope).damaged(gather.large());
    if (lost.isEmpty()) {
      return Optional.empty();
    }
    LoggerFactory.getLogger(JobReopening.class)
        .warn(
            "The gather {} has lost {}, whose work has to be repeated. {}",
            scope.inLog(name.id()),
            Phrases.count(lost.size(), "result"),
            lost.values().iterator().next());
    return Optional.of(new Drop(gather.attempt(), lost.keySet()));
  }

  /**
   * Returns whether a gather to resume has ended after a time, and its workers are still running.
   */
  boolean hasWorkersSince(Instant since, Retry purpose, Optional<String> gatherId) {
    return plans(purpose, gatherId, false, (id, gather) -> {}).stream()
        .filter(it -> it.endedAt().filter(since::isBefore).isPresent())
        .anyMatch(it -> !item(it, it.expected()).running().isEmpty());
  }

  /** Reads the newest attempt of one gather. */
  Gather newest(String gatherId) {
    JournalName name = select(Optional.of(gatherId)).get(0);
    return read(StoreView.of(store), name).gather().orElseThrow(this::deleted);
  }

  /**
   * Begins a new attempt of a gather that has no live lead. Returns false if that gather has
   * changed since it was seen.
   */
  boolean reopenAsSeen(String gatherId, Gather seen, Purpose purpose) {
    return reopen(gatherId, ReopenOperation.of(operator, purpose, Optional.of(seen.lastOp())));
  }

  /** Begins the attempt after one that has ended, unless someone else has done so (JOB-16). */
  public void reopenToRevise(String gatherId, long ended) {
    reopen(gatherId, ReopenOperation.of(operator, new Changed(ended), Optional.empty()));
  }

  private boolean reopen(String gatherId, ReopenOperation operation) {
    JournalName name = SyncSpaces.gathers(Scope.ofJob(job)).journal(gatherId);
    handle.session().jobs().enter(job);
    Result result = handle.session().run(name, operation);
    if (result.effect() == ReopenOperation.Effect.GONE) {
      throw deleted();
    }
    // A cleanup may have moved the job to the history before the gather was open.
    handle.session().jobs().enter(job);
    return result.effect() == ReopenOperation.Effect.REOPENED;
  }

  private InvalidRequestException deleted() {
    return new InvalidRequestException(
        "A cleanup has just deleted job %s in %s, so it cannot be reopened. Start a job with a new ID."
            .formatted(job, store.location()));
  }

  /** Returns the newest attempt of each gather that has been reopened. */
  public List<Reopened> past() {
    List<JournalName> names = select(Optional.empty());
    SyncPointReader reader =
        new SyncPointReader(
            SyncPointJournals.WITHOUT_PAYLOADS, StoreView.of(store).prefetch(names));
    List<Reopened> found = new ArrayList<>();
    for (JournalName name : names) {
      reader
          .read(name)
          .flatMap(it -> it.state().gather())
          .filter(it -> it.number() > Gather.NUMBER)
          .ifPresent(it -> found.add(new Reopened(name.id(), it.number(), it.openedAt().wall())));
    }
    return found;
  }

  private List<JournalName> select(Optional<String> gatherId) {
    Space space = SyncSpaces.gathers(Scope.ofJob(job));
    List<JournalName> all = store.list(space);
    JournalName wanted = gatherId.map(space::journal).orElse(null);
    if (wanted == null || all.contains(wanted)) {
      return wanted == null ? all : List.of(wanted);
    }
    String place = space.in(store.location());
    if (PhaseMarks.contains(StoreView.of(store), SyncSpaces.syncPoint(wanted))) {
      throw new InvalidRequestException(
          "\"%s\" in %s is a phase of a team. %s"
              .formatted(wanted.id(), place, TeamPhrases.howToRunAgain(Scope.ofJob(job))));
    }
    if (SyncSpaces.isUsed(store, SyncSpaces.syncPoint(wanted))) {
      throw new InvalidRequestException(
          "\"%s\" in %s is a sync point, and only a gather or step can get a new attempt. %s. With the same ID, they replay the waits that have completed, with the old payloads, and retry only the others."
              .formatted(wanted.id(), place, ReplayPhrases.howToRepeat(Scope.ofJob(job))));
    }
    String known =
        all.isEmpty()
            ? "The job has no gathers."
            : "The job has %s."
                .formatted(
                    Phrases.some(NameOrder.sorted(all.stream().map(JournalName::id).toList())));
    throw new InvalidRequestException(
        "There is no gather \"%s\" in %s. %s".formatted(wanted.id(), place, known));
  }

  private Optional<Plan> planAgain(JournalName name, Purpose purpose) {
    return plan(read(StoreView.of(store), name), true, name, purpose);
  }

  /**
   * Previews the operation. An overdue gather is ended first, which only a private state allows.
   *
   * @return empty if there is no gather, or the state would have to be private
   */
  private Optional<Plan> plan(
      SyncPoint point, boolean isPrivate, JournalName name, Purpose purpose) {
    Gather newest = point.gather().orElse(null);
    if (newest == null) {
      return Optional.empty();
    }
    Moment now = time.now();
    ReopenOperation operation =
        ReopenOperation.of(
            operator,
            purpose,
            newest.open() && !isAttended(newest) ? Optional.of(newest.lastOp()) : Optional.empty());
    Optional<Instant> endedAt = newest.end().map(it -> it.at().wall());
    // A gather that is resumed gets a new deadline instead.
    if (!resumes(purpose) || isAttended(newest)) {
      Deadline passed = new DeadlineClock().judge(newest, now).orElse(null);
      if (passed != null) {
        if (!isPrivate) {
          return Optional.empty();
        }
        point.accept(newest.endAtDeadline(passed, PREVIEW + "-timeout", now));
      }
    }
    Result expected = expected(operation.next(point, now, PREVIEW), newest);

    // An attempt without a lead does not know its workers yet.
    Set<String> workers = new TreeSet<>(newest.spec().required());
    if (newest.plan().isEmpty()) {
      Gather earlier = newest.lastLed().or(() -> point.attempt(newest.number() - 1)).orElse(newest);
      if (earlier.plan().filter(it -> !it.workers().isEmpty()).isPresent()) {
        // The other results are for earlier inputs.
        workers.clear();
      }
      workers.addAll(earlier.spec().required());
    }
    Optional<Integer> quorum =
        newest.plan().filter(it -> it.endRules().quorum()).flatMap(GatherPlan::atLeast);
    Set<String> held = new HashSet<>(newest.origins().heldWorkers());
    if (purpose instanceof Drop drop) {
      held.removeAll(drop.workers());
    }
    return Optional.of(new Plan(name, operation, workers, held, quorum, endedAt, expected));
  }

  private static Result expected(Step<Result> step, Gather newest) {
    if (step instanceof Step.Append<Result> append && append.record() instanceof Reopen record) {
      Set<String> kept = new HashSet<>(newest.results().allResults().keySet());
      kept.removeAll(record.dropped());
      return new Result(ReopenOperation.Effect.REOPENED, record.attempt(), kept);
    }
    return ((Step.Done<Result>) step).result();
  }

  private static SyncPoint read(StoreView view, JournalName name) {
    JournalReader.Reading<SyncPoint> reading = new SyncPointReader(view).read(name).orElse(null);
    if (reading != null && !reading.state().known() && !reading.problems().isEmpty()) {
      Problem first = reading.problems().get(0);
      throw new StoreException(first.path(), first.reason(), null);
    }
    return reading == null ? new SyncPoint() : reading.state();
  }

  /** Returns whether a gather is open, and a live lead is waiting there. */
  boolean isAttended(Gather gather) {
    return gather.open()
        && gather.claims().stream()
            .flatMap(claim -> claim.session().stream())
            .anyMatch(new SignsOfLifeReader(store).ofArrivals()::isAlive);
  }

  /** Begins further attempts if one record could not name all the results to drop. */
  private Result dropRest(Plan plan, Result result) {
    if (result.effect() != ReopenOperation.Effect.REOPENED
        || !(plan.operation().purpose() instanceof Drop drop)
        || result.attempt() != drop.attempt() + 1
        || drop.rest().workers().isEmpty()) {
      return result;
    }
    Plan next = planAgain(plan.name(), drop.rest()).orElse(null);
    if (next == null) {
      return result;
    }
    Result later = handle.session().run(next.name(), next.operation());
    return later.effect() == ReopenOperation.Effect.REOPENED ? dropRest(next, later) : result;
  }

  private Item apply(Plan plan) {
    if (plan.expected().effect() != ReopenOperation.Effect.REOPENED) {
      return item(plan, plan.expected());
    }
    Result result = handle.session().run(plan.name(), plan.operation());
    if (result.attempt() == plan.expected().attempt()) {
      return item(plan, dropRest(plan, result));
    }
    // If a record has counted since the gather was read, the decision has to be made again.
    return planAgain(plan.name(), plan.operation().purpose())
        .filter(next ->
            result.effect() == ReopenOperation.Effect.ALREADY_OPEN
                && !next.operation().equals(plan.operation()))
        .map(this::apply)
        .orElseGet(() -> item(plan, result));
  }

  private Item item(Plan plan, Result result) {
    Effect effect =
        switch (result.effect()) {
          case REOPENED -> Effect.REOPENED;
          case ALREADY_OPEN -> Effect.ALREADY_OPEN;
          case PARTIAL -> Effect.PARTIAL;
          case ABORTED -> Effect.ABORTED;
          case COMPLETE -> Effect.COMPLETE;
          case GONE -> throw deleted();
        };
    Set<String> remaining = new TreeSet<>(plan.workers());
    remaining.removeAll(result.succeeded());
    Set<String> held = new TreeSet<>(remaining);
    held.retainAll(plan.held());
    return new Item(
        plan.name().id(),
        effect,
        result.attempt(),
        Names.sorted(result.succeeded()),
        Names.sorted(remaining),
        Names.sorted(held),
        plan.quorum().filter(it -> it <= result.succeeded().size()),
        effect == Effect.REOPENED && plan.endedAt().isPresent()
            ? running(plan.name().id(), remaining)
            : Map.of(),
        Set.of(),
        plan.workers().size() - remaining.size() + held.size());
  }

  /** Returns the processes of the workers that are still registered for a gather, and alive. */
  public Map<String, String> running(String gatherId, Set<String> workers) {
    AgentReader reader = new AgentReader(store, time, Scope.ofJob(job));
    Map<String, Registration> assigned = new HashMap<>();
    // The next start of a worker reports that it cannot be read.
    reader
        .registrations(workers, (worker, unreadable) -> {})
        .forEach((worker, held) ->
            held.filter(it ->
                    it.profile()
                        .assignment()
                        .flatMap(Assignment::gather)
                        .equals(Optional.of(gatherId)))
                .ifPresent(it -> assigned.put(worker, it)));
    Map<String, String> running = new TreeMap<>();
    reader
        .infos(assigned, new SignsOfLifeReader(store))
        .forEach((worker, agent) ->
            agent
                .process()
                .filter(any -> agent.liveness() != Liveness.DEAD)
                .ifPresent(it -> running.put(worker, it)));
    return running;
  }
}
