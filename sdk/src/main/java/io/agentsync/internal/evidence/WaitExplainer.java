package io.agentsync.internal.evidence;

import io.agentsync.internal.diagnosis.KnownCause;
import io.agentsync.internal.diagnosis.reason.RootCause;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.thread.Threads;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Moment;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Schedules the searches for the causes of this process's waits. They run on its own thread, so
 * that no worker is delayed by reading other journals. {@code WaitCauses} decides when to ask.
 *
 * <p>Its {@link CauseSearch} answers the requests that are due together, in one scan. In a remote
 * store, {@link ExplainerPace} limits the number of requests.
 */
public final class WaitExplainer {

  private static final Logger LOG = LoggerFactory.getLogger(WaitExplainer.class);

  /** Bounds how long the search for a cause can delay the end of a wait. */
  private static final Duration MAX_WAIT = Duration.ofMillis(500);

  /** The additional wait if the clock stands still. */
  private static final Duration MAX_WAIT_IN_TESTS = Duration.ofSeconds(20);

  /** The minimum head start, so that the cause is ready at the deadline even in a small store. */
  private static final Duration LEAD = Duration.ofMillis(250);

  private final TimeSource time;
  private final ScheduledThreadPoolExecutor thread = Threads.scheduler("agent-sync-causes");
  private final Queue<CauseRequest> requests = new ConcurrentLinkedQueue<>();
  private final ExplainerPace pace;
  private final ExplainerCache cache;
  private final CauseSearch search;
  private volatile long mayBlockFrom = System.nanoTime();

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
   * @param ofFailure what to store if it fails; empty if that is not certain
   * @param ofWorkers in a gather, what to store about each missing worker
   * @param ofGivingUp what to store if a caller gives up; empty if that is not certain
   */
  public record Answer(
      Wait about,
      Moment at,
      Instant validUntil,
      List<Explanation> explanations,
      Optional<RootCause> ofFailure,
      Map<String, RootCause> ofWorkers,
      Optional<KnownCause> ofGivingUp) {

    public List<Explanation> news() {
      return explanations;
    }

    /** Returns what the next request needs to recognize these causes. */
    public Set<String> keys() {
      return explanations.stream().map(Explanation::key).collect(Collectors.toSet());
    }

    /** Returns an answer with other news, and with only those causes to store that are certain. */
    Answer with(List<Explanation> otherNews, Predicate<RootCause> certain) {
      Map<String, RootCause> workers = new TreeMap<>(ofWorkers);
      workers.values().removeIf(certain.negate());
      return new Answer(
          about, at, validUntil, otherNews, ofFailure.filter(certain), workers, ofGivingUp);
    }

    /** Returns an answer that has a cause for giving up only if that is certain. */
    Answer givingUpIf(Predicate<KnownCause> certain) {
      return new Answer(
          about, at, validUntil, explanations, ofFailure, ofWorkers, ofGivingUp.filter(certain));
    }
  }

  /**
   * Creates an instance that knows this process's agents.
   *
   * @param created tests whether this process has created an agent for the store
   */
  public WaitExplainer(JournalStore source, TimeSource time, BiPredicate<Scope, String> created) {
    StoreView store = StoreView.of(source);
    this.time = time;
    boolean remote = !store.onOneMachine();
    this.pace = new ExplainerPace(remote);
    this.cache = new ExplainerCache(store, time, remote);
    this.search = new CauseSearch(store, time, created, remote, cache);
  }

  /**
   * Asks what to report to the agents of a wait.
   *
   * @param reported the keys of the causes that they already know
   */
  public CompletableFuture<Answer> askForNews(Wait wait, Set<String> reported) {
    return ask(
        new CauseRequest(wait, Optional.empty(), reported, new CompletableFuture<>()),
        pace.untilNews());
  }

  /** Loads the code for an answer, so that the next one is not {@linkplain #isCold slow}. */
  public CompletableFuture<?> warmUp(Wait wait) {
    return ask(
        new CauseRequest(wait, Optional.empty(), Set.of(), new CompletableFuture<>()),
        pace.untilNews());
  }

  /** Asks after a delay why a wait ends. Cancelling the answer withdraws the request. */
  public CompletableFuture<Answer> askAboutEnd(Wait wait, Instant end, Duration delay) {
    return ask(
        new CauseRequest(wait, Optional.of(end), Set.of(), new CompletableFuture<>()), delay);
  }

  private CompletableFuture<Answer> ask(CauseRequest request, Duration delay) {
    Runnable enqueue =
        () -> {
          Duration left = request.end().isEmpty() ? pace.untilNews() : Duration.ZERO;
          if (!left.isZero()) {
            // A round has ended since the request was made.
            var _ = ask(request, left);
          } else if (!request.answer().isDone()) {
            // All requests that are due share one scan.
            requests.add(request);
            var _ =
                thread.schedule(this::answerAll, pace.gathering().toNanos(), TimeUnit.NANOSECONDS);
          }
        };
    try {
      var _ = thread.schedule(enqueue, delay.toNanos(), TimeUnit.NANOSECONDS);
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
    return Optional.ofNullable(search.early().get(wait.point()))
        .filter(it -> it.about().nonce().equals(wait.nonce()));
  }

  /** Returns whether the next answer will be slow, since it has to load the code for it. */
  public boolean isCold() {
    return cache.isCold();
  }

  /**
   * Returns how long before a deadline to ask, so that the answer is ready in time. It allows 25 µs
   * for each file, which is 2.5 times the usual cost of checking one.
   */
  public Duration lead() {
    return LEAD.plusNanos(Math.max(0, cache.cost()) * ExplainerCache.SHORT_REST_NANOS / 4)
        .plus(pace.lead());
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
    cache.focusOn(due);
    try {
      search.answerAll(due);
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
}
