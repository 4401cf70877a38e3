package io.agentsync.internal.evidence;

import io.agentsync.internal.diagnosis.FailedWaits.Failure;
import io.agentsync.internal.diagnosis.KnownCause;
import io.agentsync.internal.diagnosis.RootCauses;
import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.diagnosis.reason.RootCause;
import io.agentsync.internal.diagnosis.reason.Traits.Trait;
import io.agentsync.internal.diagnosis.rules.JournalCauses;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.thread.Threads;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Moment;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.Sleeps;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the causes of this process's waits. It runs on its own thread, so that no worker is delayed
 * by reading other journals. {@code WaitCauses} decides when to ask.
 *
 * <p>To save CPU time, its view of the other sync points may be stale or incomplete. Such a view
 * may make a cause late or vague, but never false (SP-22). Cost is measured in file checks, each of
 * which takes about 10 µs.
 *
 * <p>In a remote store, it reads the awaited sync points, then all missing agents, and only then
 * the other sync points, each in batches. {@link ExplainerPace} limits the number of requests.
 */
public final class WaitExplainer {

  private static final Logger LOG = LoggerFactory.getLogger(WaitExplainer.class);

  /** Pause this long for each file checked, to cap this thread at 0.1% of a core. */
  private static final long REST_NANOS = 10_000_000;

  /**
   * Lets this many scans run before their pause is due, so that causes are late only in a store
   * that is both large and busy.
   */
  private static final int CHECKS_AHEAD = 4;

  /** The pause per file when a wait is about to end: a current cause is worth 10% of a core. */
  private static final long SHORT_REST_NANOS = 100_000;

  /** Keeps the current state of processes from being blamed for a wait that ended longer ago. */
  private static final Duration JUST_NOW = Duration.ofSeconds(2);

  /** Bounds how long the search for a cause can delay the end of a wait. */
  private static final Duration MAX_WAIT = Duration.ofMillis(500);

  /** The additional wait if the clock stands still. */
  private static final Duration MAX_WAIT_IN_TESTS = Duration.ofSeconds(20);

  /** The minimum head start, so that the cause is ready at the deadline even in a small store. */
  private static final Duration LEAD = Duration.ofMillis(250);

  private final StoreView store;
  private final TimeSource time;
  private final BiPredicate<Scope, String> created;
  private final ScheduledThreadPoolExecutor thread = Threads.scheduler("agent-sync-causes");
  private final Queue<CauseRequest> requests = new ConcurrentLinkedQueue<>();
  private final boolean remote;
  private final ExplainerPace pace;
  private volatile Map<JournalName, Answer> early = Map.of();
  private volatile long cost = -1;
  private volatile long mayBlockFrom = System.nanoTime();

  // The rest belongs to the thread.
  private final RelatedSyncPoints related;
  private final AgentMemory memory;
  private final PauseLog pauses = new PauseLog();
  private Set<Space> spaces = Set.of();
  private Set<String> jobs = Set.of();
  private long listed;
  private long refreshed;
  private long restedAt = System.nanoTime();
  private OptionalLong version = OptionalLong.empty();
  private @Nullable Registries agents;

  /** The answers that still hold, if neither a sync point nor an agent has changed. */
  private final Map<Wait, Answer> answers = new HashMap<>();

  /** What distinguishes one state of a wait from another. */
  public record Wait(
      JournalName point, String nonce, Set<String> missing, int arrivals, int refusals) {
    public static Wait of(JournalName point, Generation generation) {
      return new Wait(
          point,
          generation.nonce(),
          generation.missing(),
          generation.claims().size(),
          generation.mismatches().size());
    }

    boolean isGenerationOf(Subject subject) {
      return subject.newest().filter(newest -> newest.nonce().equals(nonce)).isPresent();
    }

    boolean is(Subject subject) {
      return subject.newest().filter(newest -> equals(of(point, newest))).isPresent();
    }
  }

  /**
   * The causes of a wait at one moment.
   *
   * @param validUntil when time alone may change the causes
   * @param explanations what to report to its agents
   * @param deaths the warnings about {@link DeadArrivals}, which are never the cause of an end
   * @param ofFailure what to store if it fails; empty if that is not certain
   * @param ofWorkers in a gather, what to store about each missing worker
   * @param ofGivingUp what to store if a caller gives up; empty if that is not certain
   */
  public record Answer(
      Wait about,
      Moment at,
      Instant validUntil,
      List<Explanation> explanations,
      List<Explanation> deaths,
      Optional<RootCause> ofFailure,
      Map<String, RootCause> ofWorkers,
      Optional<KnownCause> ofGivingUp) {

    public List<Cause> news() {
      return Explanation.causes(explanations);
    }

    /** Returns what the next request needs to recognize these causes. */
    public Set<String> keys() {
      return toReport().map(Explanation::key).collect(Collectors.toSet());
    }

    Stream<Explanation> toReport() {
      return Stream.concat(explanations.stream(), deaths.stream());
    }

    Answer withDeaths(List<Explanation> others) {
      return new Answer(
          about, at, validUntil, explanations, others, ofFailure, ofWorkers, ofGivingUp);
    }

    /** Returns an answer with other news, and with only those causes to store that are certain. */
    Answer with(List<Explanation> otherNews, Predicate<RootCause> certain) {
      Map<String, RootCause> workers = new TreeMap<>(ofWorkers);
      workers.values().removeIf(certain.negate());
      return new Answer(
          about, at, validUntil, otherNews, deaths, ofFailure.filter(certain), workers, ofGivingUp);
    }

    /** Returns an answer that has a cause for giving up only if that is certain. */
    Answer givingUpIf(Predicate<KnownCause> certain) {
      return new Answer(
          about,
          at,
          validUntil,
          explanations,
          deaths,
          ofFailure,
          ofWorkers,
          ofGivingUp.filter(certain));
    }
  }

  public WaitExplainer(JournalStore source, TimeSource time) {
    this(source, time, (scope, agent) -> false);
  }

  /**
   * Creates an instance that also knows this process's agents.
   *
   * @param created tests whether this process has created an agent for the store
   */
  public WaitExplainer(JournalStore source, TimeSource time, BiPredicate<Scope, String> created) {
    this.created = created;
    this.store = StoreView.of(source);
    this.time = time;
    this.remote = !store.onOneMachine();
    this.pace = new ExplainerPace(remote);
    this.memory = AgentMemory.of(store, time);
    this.related = RelatedSyncPoints.ofWaits(store, time);
  }

  /**
   * Asks what to report to the agents of a wait.
   *
   * @param reported the keys of the causes that they already know
   */
  public CompletableFuture<Answer> askForNews(Wait wait, Set<String> reported) {
    return ask(
        new CauseRequest(wait, Optional.empty(), reported, false, new CompletableFuture<>()),
        pace.untilNews());
  }

  /** Loads the code for an answer, so that the next one is not {@linkplain #isCold slow}. */
  public CompletableFuture<?> warmUp(Wait wait) {
    return ask(
        new CauseRequest(wait, Optional.empty(), Set.of(), true, new CompletableFuture<>()),
        pace.untilNews());
  }

  /** Asks after a delay why a wait ends. Cancelling the answer withdraws the request. */
  public CompletableFuture<Answer> askAboutEnd(Wait wait, Instant end, Duration delay) {
    return ask(
        new CauseRequest(wait, Optional.of(end), Set.of(), false, new CompletableFuture<>()),
        delay);
  }

  private CompletableFuture<Answer> ask(CauseRequest request, Duration delay) {
    Runnable enqueue =
        () -> {
          Duration left = request.end().isEmpty() ? pace.untilNews() : Duration.ZERO;
          if (!left.isZero()) {
            // A round has ended since the request was made.
            var unused = ask(request, left);
          } else if (!request.answer().isDone()) {
            // All requests that are due share one scan.
            requests.add(request);
            Future<?> unused =
                thread.schedule(this::answerAll, pace.gathering().toNanos(), TimeUnit.NANOSECONDS);
          }
        };
    try {
      Future<?> unused = thread.schedule(enqueue, delay.toNanos(), TimeUnit.NANOSECONDS);
    } catch (OutOfMemoryError noThread) {
      // The wait continues without its cause.
      request.answer().completeExceptionally(noThread);
    }
    return request.answer();
  }

  /**
   * Asks about a wait that has ended, and waits briefly for the answer, unless such a wait has just
   * timed out.
   */
  public Optional<Answer> askNow(Wait wait, Instant end) {
    if (System.nanoTime() - mayBlockFrom < 0) {
      return Optional.empty();
    }
    CompletableFuture<Answer> answer = askAboutEnd(wait, end, Duration.ZERO);
    if (!awaitBriefly(answer)) {
      // Back off, so that a slow store blocks the workers for at most a tenth of the time.
      mayBlockFrom = System.nanoTime() + 10 * MAX_WAIT.toNanos();
      return Optional.empty();
    }
    return answer.isCompletedExceptionally() ? Optional.empty() : Optional.of(answer.join());
  }

  /** Waits longer under a test's clock, so that the cause does not depend on the machine's load. */
  private boolean awaitBriefly(CompletableFuture<Answer> answer) {
    Moment start = time.now();
    return Threads.await(MAX_WAIT.toNanos(), answer)
        || (time.now().equals(start) && Threads.await(MAX_WAIT_IN_TESTS.toNanos(), answer));
  }

  /**
   * Returns what the missing agents alone prove about a wait. In a remote store, this is known
   * before the other sync points have been read, and even if they cannot be read in time.
   */
  public Optional<Answer> earlyAnswer(Wait wait) {
    return Optional.ofNullable(early.get(wait.point()))
        .filter(it -> it.about().nonce().equals(wait.nonce()));
  }

  /** Returns whether the next answer will be slow, since it has to load the code for it. */
  public boolean isCold() {
    return cost < 0;
  }

  /**
   * Returns how long before a deadline to ask, so that the answer is ready in time. It allows 25 µs
   * for each file, which is 2.5 times the usual cost of checking one.
   */
  public Duration lead() {
    return LEAD.plusNanos(Math.max(0, cost) * SHORT_REST_NANOS / 4).plus(pace.lead());
  }

  /** Does not interrupt the thread: that would close the lock files that it probes. */
  public void close() {
    thread.shutdown();
  }

  private void answerAll() {
    List<CauseRequest> due = new ArrayList<>();
    while (!requests.isEmpty()) {
      due.add(requests.remove());
    }
    if (due.isEmpty()) {
      return;
    }
    long start = System.nanoTime();
    boolean wasCold = isCold();
    spaces = due.stream().map(each -> each.about().point().space()).collect(Collectors.toSet());
    jobs = SyncSpaces.jobsOf(spaces);
    related.focusOn(spaces);
    try {
      if (repeatAnswers(due)) {
        return;
      }
      answers.clear();
      boolean rested = isRested();
      boolean current = refreshIfDue(due);
      List<UnconfirmedAnswer> unconfirmed = findCauses(due, current);
      if (!current && unconfirmed.stream().anyMatch(UnconfirmedAnswer::hasNews)) {
        current = true;
        refresh(agent -> true);
        unconfirmed = findCauses(due, current);
      }
      Map<Space, List<Cause>> toConfirm = new HashMap<>();
      for (UnconfirmedAnswer tentative : unconfirmed) {
        toConfirm
            .computeIfAbsent(tentative.space(), any -> new ArrayList<>())
            .addAll(tentative.toConfirm());
      }
      Function<Space, WaitEvidence> afterwards = WaitEvidence.fresh(store, toConfirm);
      for (UnconfirmedAnswer tentative : unconfirmed) {
        boolean seesAll = (current || rested) && related.hasAll(tentative.space());
        deliver(tentative, afterwards.apply(tentative.space()), current, seesAll);
      }
      cost = related.cost();
      listed = related.listed();
    } catch (RuntimeException e) {
      LOG.debug("The causes of this process's waits could not be determined.", e);
    } finally {
      // Their waits end without a cause, and readers explain them.
      due.forEach(each -> each.answer().cancel(false));
      // The first round may only have loaded the code, and must not delay the first news.
      boolean warmUp = wasCold && !isCold();
      pace.roundEnded(
          start,
          !warmUp && due.stream().anyMatch(each -> each.end().isEmpty()),
          due.stream().mapToLong(each -> each.about().missing().size()).sum());
    }
  }

  /**
   * Repeats the last answers if they still hold, which costs a tenth of new ones. In a remote
   * store, it would take as many requests.
   */
  private boolean repeatAnswers(List<CauseRequest> due) {
    Moment now = time.now();
    boolean hold =
        !remote
            && due.stream()
                .allMatch(each -> each.end().isEmpty() && holds(answers.get(each.about()), now))
            && !isWorthChecking()
            && agents != null
            && agents.areUnchanged();
    if (hold) {
      due.forEach(each -> each.answer().complete(answers.get(each.about())));
    }
    return hold;
  }

  private static boolean holds(@Nullable Answer answer, Moment now) {
    return answer != null && now.wall().isBefore(answer.validUntil());
  }

  /** Returns whether a sync point may have changed, and the thread has rested enough. */
  private boolean isWorthChecking() {
    return isRested() && (version.isEmpty() || !version.equals(readVersion()));
  }

  private boolean isRested() {
    return restedAt - System.nanoTime() <= CHECKS_AHEAD * REST_NANOS * listed;
  }

  private OptionalLong readVersion() {
    if (remote && !jobs.isEmpty()) {
      // Listing a few jobs again costs a server less than one version of all jobs.
      return OptionalLong.empty();
    }
    OptionalLong runs = store.version(SyncSpaces.SYNC_POINTS);
    if (runs.isEmpty() || remote) {
      return runs;
    }
    return store.version(SyncSpaces.JOB_POINTS).stream()
        .map(ofJobs -> 31 * ofJobs + runs.getAsLong())
        .findFirst();
  }

  /** Refreshes the view if the thread has rested enough. Returns whether all of it is current. */
  private boolean refreshIfDue(List<CauseRequest> due) {
    boolean ending = due.stream().anyMatch(each -> each.end().isPresent());
    long now = System.nanoTime();
    // The first 1,000 files take about 10 ms, so a small store is always reread before a deadline.
    long shortRest = SHORT_REST_NANOS * Math.max(0, cost - 1_000);
    if (!isCold() && !(ending ? now - refreshed >= shortRest : isWorthChecking())) {
      return false;
    }
    boolean all = ending || isCold();
    Set<String> asked = lastAsked().stream().map(ScopedName::id).collect(Collectors.toSet());
    refresh(
        agent ->
            all
                || asked.contains(agent)
                || due.stream().anyMatch(each -> each.about().missing().contains(agent)));
    restedAt = now + Math.max(0, restedAt - now) + (ending ? 0 : REST_NANOS * cost);
    return all;
  }

  private void refresh(Predicate<String> ofInterest) {
    version = readVersion();
    related.refresh(ofInterest);
    refreshed = System.nanoTime();
  }

  private List<UnconfirmedAnswer> findCauses(List<CauseRequest> due, boolean current) {
    Map<JournalName, Predicate<Subject>> awaited = new HashMap<>();
    due.forEach(each -> awaited.merge(each.about().point(), each.about()::is, Predicate::and));
    related.readUnlessFitting(awaited);
    Registries read = new Registries(store.around(spaces), time, memory).knowing(created);
    read.prefetch(likelyAgents(due));
    if (remote) {
      early = earlyAnswers(due, read);
    }
    agents = read;
    related.readUnlessFitting(CauseRequest.waitsOfMissingAgents(due, read));
    related.readRecent(awaited.keySet().stream().map(JournalName::space).distinct().toList());
    read.prefetchSessions(sessionsToProbe(due));
    List<UnconfirmedAnswer> unconfirmed = new ArrayList<>();
    due.stream()
        .collect(Collectors.groupingBy(each -> each.about().point().space()))
        .forEach(
            (space, its) -> unconfirmed.addAll(findCausesAfterSearch(space, its, read, current)));
    read.remember();
    return unconfirmed;
  }

  private Set<ScopedName> lastAsked() {
    return agents == null ? Set.of() : agents.asked();
  }

  /** Returns the agents of the waits, and those that the last diagnosis needed. */
  private Set<ScopedName> likelyAgents(List<CauseRequest> due) {
    Set<ScopedName> likely = new HashSet<>(lastAsked());
    likely.removeIf(it -> it.scope().job().filter(job -> !jobs.contains(job)).isPresent());
    for (CauseRequest request : due) {
      // The workers that have delivered explain nothing.
      related
          .subject(request.about().point())
          .ifPresent(
              point ->
                  Stream.concat(point.status().missing().stream(), point.waiting().stream())
                      .forEach(id -> likely.add(ScopedName.ofAgent(id, point.scope()))));
    }
    return likely;
  }

  private List<String> sessionsToProbe(List<CauseRequest> due) {
    return due.stream()
        .filter(each -> !each.warmUp())
        .flatMap(each -> related.subject(each.about().point()).stream())
        .flatMap(DeadArrivals::sessionsToProbe)
        .toList();
  }

  /** The worker confirms these answers, by checking that its wait is still the same (SP-22). */
  private Map<JournalName, Answer> earlyAnswers(List<CauseRequest> due, Registries agents) {
    Map<JournalName, Answer> found = new HashMap<>();
    Moment now = time.now();
    for (CauseRequest request : due) {
      Wait wait = request.about();
      Subject point = related.subject(wait.point()).filter(wait::isGenerationOf).orElse(null);
      // Later on, the wait has the news of an earlier round to fall back on.
      boolean needed = request.end().isPresent() ? !isPast(request.end(), now) : isCold();
      if (needed && point != null && point.status().open()) {
        Generation open = point.newest().orElseThrow();
        RootCauses causes =
            new Diagnoser(List.of(point), agents.in(point.name().space()), id -> List.of(), now)
                .around(point.name(), open, point.past(), Optional.empty());
        Answer all =
            new Answer(
                Wait.of(wait.point(), open),
                now,
                now.wall(),
                List.of(),
                List.of(),
                causes.ofFailure(point.name().id()),
                WorkerEvidence.ofWorkers(point, causes),
                Optional.empty());
        found.put(wait.point(), all.with(List.of(), WaitExplainer::isSelfContained));
      }
    }
    return found;
  }

  /** Only a view of all sync points of a space can show that an agent was never seen. */
  private List<UnconfirmedAnswer> findCausesAfterSearch(
      Space space, List<CauseRequest> due, Registries agents, boolean current) {
    List<UnconfirmedAnswer> unconfirmed = findCauses(space, due, agents);
    if (unconfirmed.stream().noneMatch(UnconfirmedAnswer::claimsNeverSeen)) {
      return unconfirmed;
    }
    if (related.isTooLargeToSearch(space) || (current && !related.readRest(space))) {
      return unconfirmed.stream().map(UnconfirmedAnswer::withoutNeverSeen).toList();
    }
    return current ? findCauses(space, due, agents) : unconfirmed;
  }

  private List<UnconfirmedAnswer> findCauses(
      Space space, List<CauseRequest> due, Registries agents) {
    Moment now = time.now();
    List<Subject> subjects = related.in(space);
    WaitEvidence waits = WaitEvidence.of(subjects);
    Diagnoser diagnoser = new Diagnoser(subjects, agents.in(space), related.otherRuns(space), now);
    List<UnconfirmedAnswer> unconfirmed = new ArrayList<>();
    for (CauseRequest request : due) {
      Subject point = related.subject(request.about().point()).orElse(null);
      Generation newest = point == null ? null : point.newest().orElse(null);
      if (point != null && newest != null && newest.nonce().equals(request.about().nonce())) {
        Answer answer = answer(point, request.end(), diagnoser, now);
        if (!request.warmUp()) {
          answer = answer.withDeaths(DeadArrivals.at(point, diagnoser));
        }
        unconfirmed.add(new UnconfirmedAnswer(request, newest, waits, answer));
      }
    }
    return unconfirmed;
  }

  /**
   * Answers a request with the causes that a second read confirms.
   *
   * @param after the waits as that read has found them
   * @param current whether the view was read after the request was made
   * @param seesAll whether the view can show that an agent was never seen
   */
  private void deliver(
      UnconfirmedAnswer tentative, WaitEvidence after, boolean current, boolean seesAll) {
    CauseRequest request = tentative.request();
    Answer found = tentative.answer();
    // The worker itself checks that the wait that it ends is still the same.
    WaitEvidence later =
        request.end().isPresent()
            ? after.knowing(found.about().point().id(), tentative.generation())
            : after;
    List<Explanation> news = tentative.confirmed(found.explanations(), later);
    List<Explanation> deaths = tentative.confirmed(found.deaths(), after);
    boolean confirmed = news.size() == found.explanations().size();
    boolean inHindsight = !tentative.generation().open() || isPast(request.end(), found.at());
    // The cause with which a generation has ended needs no proof.
    boolean certain =
        JournalCauses.of(found.about().point().id(), tentative.generation()).isPresent()
            || (confirmed && current && request.end().isPresent());
    Answer answer =
        found
            .withDeaths(deaths)
            .with(news, cause -> certain || (confirmed && !inHindsight && isSelfContained(cause)))
            .givingUpIf(
                it -> confirmed && (seesAll || !UnconfirmedAnswer.isNeverSeen(it.cause().kind())));
    if (confirmed && deaths.size() == found.deaths().size() && request.end().isEmpty()) {
      answers.put(answer.about(), answer);
    }
    request.answer().complete(answer);
  }

  /** A cause that names another sync point rests on where its agent was seen last. */
  private static boolean isSelfContained(RootCause cause) {
    return cause.is(Trait.SELF_CONTAINED) && cause.reason().sign().point().isEmpty();
  }

  private static boolean isPast(Optional<Instant> end, Moment now) {
    return end.filter(time -> time.plus(JUST_NOW).isBefore(now.wall())).isPresent();
  }

  private Answer answer(Subject point, Optional<Instant> end, Diagnoser diagnoser, Moment now) {
    Generation generation = point.newest().orElseThrow();
    Wait wait = Wait.of(point.name(), generation);
    if (!generation.open()) {
      return new Answer(
          wait,
          now,
          Instant.MAX,
          List.of(),
          List.of(),
          diagnoser.failure(point.name(), generation, point.past()).map(Failure::root),
          Map.of(),
          Optional.empty());
    }
    Optional<Instant> past = end.filter(any -> isPast(end, now));
    RootCauses causes = diagnoser.around(point.name(), generation, point.past(), past);
    Optional<RootCause> ofFailure = causes.ofFailure(point.name().id());
    // Time alone makes an agent suspicious that is unknown or gone, or that is making no progress.
    Stream<Instant> graceEnds =
        ofFailure.filter(it -> it.kind() == CauseKind.DEADLINE_PASSED).isPresent()
            ? Stream.empty()
            : Stream.of(
                Sleeps.skipSinceStart(point.status(), now.wall())
                    .orElse(now.wall())
                    .plus(Facts.STARTUP_GRACE));
    Instant validUntil =
        Stream.of(
                graceEnds,
                causes.times().turningPoints(),
                causes.times().halfTimes(point.name().id()),
                Stream.of(PauseLog.startFor(point.status(), now.wall())))
            .flatMap(times -> times)
            .filter(time -> !time.isBefore(now.wall()))
            .min(Comparator.naturalOrder())
            .orElse(Instant.MAX);
    if (end.isEmpty()) {
      pauses.log(point, causes, now.wall());
    }
    List<Explanation> news = past.isPresent() ? List.of() : causes.news(point.name().id());
    return new Answer(
        wait,
        now,
        validUntil,
        news,
        List.of(),
        ofFailure,
        WorkerEvidence.ofWorkers(point, causes),
        end.isEmpty() ? causes.ofGivingUp(point.name().id()) : Optional.empty());
  }
}
