package io.agentsync.internal.session;

import io.agentsync.internal.diagnosis.Facts;
import io.agentsync.internal.diagnosis.FailedWaits.Failure;
import io.agentsync.internal.diagnosis.RootCauses;
import io.agentsync.internal.follow.AgentFacts;
import io.agentsync.internal.follow.Diagnoser;
import io.agentsync.internal.follow.Subject;
import io.agentsync.internal.follow.Surroundings;
import io.agentsync.internal.syncpoint.CauseFacts;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.thread.Threads;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Moment;
import io.agentsync.model.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the causes of the waits of this process, on a thread of its own, so that no worker reads
 * other journals. {@link WaitCauses} says when.
 */
final class WaitExplainer {

  private static final Logger LOG = LoggerFactory.getLogger(WaitExplainer.class);

  /**
   * A look at a file takes about 10 µs. This rest after each keeps them at a thousandth of the
   * time.
   */
  private static final long REST_NANOS = 10_000_000;

  /** So many looks may come before their rest, so that a large store is late only if it is busy. */
  private static final int LOOKS_AHEAD = 4;

  /** The rest for a wait that is about to end. */
  private static final long SHORT_REST_NANOS = 100_000;

  /** For a wait that ended longer ago, the present state of processes proves nothing. */
  private static final Duration JUST_NOW = Duration.ofSeconds(2);

  private static final String KIND = "syncpoints";
  private static final Duration PATIENCE = Duration.ofMillis(500);
  private static final Duration LEAD = Duration.ofMillis(250);

  private final JournalStore store;
  private final TimeSource time;
  private final ScheduledThreadPoolExecutor thread = Threads.scheduler("agent-sync-causes");
  private final Queue<Question> questions = new ConcurrentLinkedQueue<>();
  private volatile long cost = -1;
  private volatile long patientFrom = System.nanoTime();

  // The rest belongs to the thread.
  private @Nullable Surroundings surroundings;
  private long listed;
  private long refreshed;
  private long restedAt = System.nanoTime();
  private OptionalLong version = OptionalLong.empty();
  private @Nullable AgentFacts agents;

  /** The answers that still hold, if neither a sync point nor an agent has changed. */
  private final Map<Wait, Answer> answers = new HashMap<>();

  /** What tells one state of a wait from another. */
  record Wait(JournalName point, String nonce, Set<String> missing, int arrivals, int refusals) {
    static Wait of(JournalName point, Generation generation) {
      return new Wait(
          point,
          generation.nonce(),
          generation.missing(),
          generation.claims().size(),
          generation.mismatches().size());
    }

    boolean is(Subject subject) {
      return subject.newest().filter(newest -> equals(of(point, newest))).isPresent();
    }
  }

  /**
   * The causes of a wait at one moment.
   *
   * @param patientUntil when the time ends that unknown agents have for their start
   * @param news what its agents should be told
   * @param ofFailure what to store if it fails
   */
  record Answer(
      Wait about,
      Moment at,
      Instant patientUntil,
      List<Cause> news,
      Optional<CauseFacts> ofFailure) {}

  /** A question, with the end of the wait if that has come or is near. */
  private record Question(Wait about, Optional<Instant> end, CompletableFuture<Answer> answer) {}

  WaitExplainer(JournalStore store, TimeSource time) {
    this.store = store;
    this.time = time;
  }

  /**
   * Asks for the causes of a wait after a delay. Cancelling the answer withdraws the question.
   *
   * @param end when the wait ends; empty if that is far away
   */
  CompletableFuture<Answer> ask(Wait wait, Optional<Instant> end, Duration delay) {
    Question question = new Question(wait, end, new CompletableFuture<>());
    Runnable enqueue =
        () -> {
          if (!question.answer().isDone()) {
            // All questions that are due share one look.
            questions.add(question);
            thread.execute(this::answerAll);
          }
        };
    try {
      Future<?> unused = thread.schedule(enqueue, delay.toNanos(), TimeUnit.NANOSECONDS);
    } catch (OutOfMemoryError noThread) {
      // The wait goes on without its cause.
      question.answer().completeExceptionally(noThread);
    }
    return question.answer();
  }

  /** Asks about a wait that has ended, and waits a moment, unless that has just been in vain. */
  Optional<Answer> askNow(Wait wait, Instant end) {
    if (System.nanoTime() - patientFrom < 0) {
      return Optional.empty();
    }
    CompletableFuture<Answer> answer = ask(wait, Optional.of(end), Duration.ZERO);
    if (!Threads.await(PATIENCE.toNanos(), answer)) {
      patientFrom = System.nanoTime() + 10 * PATIENCE.toNanos();
      return Optional.empty();
    }
    return answer.isCompletedExceptionally() ? Optional.empty() : Optional.of(answer.join());
  }

  /** Returns whether the next answer will be slow, since it has to load the code for it. */
  boolean isCold() {
    return cost < 0;
  }

  /** Returns how long before a deadline to ask. */
  Duration lead() {
    return LEAD.plusNanos(Math.max(0, cost) * SHORT_REST_NANOS / 4);
  }

  /** Does not interrupt the thread: that would close the lock files that it probes. */
  void close() {
    thread.shutdown();
  }

  private void answerAll() {
    List<Question> due = new ArrayList<>();
    while (!questions.isEmpty()) {
      due.add(questions.remove());
    }
    if (due.isEmpty()) {
      return;
    }
    try {
      if (repeatAnswers(due)) {
        return;
      }
      Surroundings known = surroundings(due);
      AgentFacts read = new AgentFacts(store, time);
      agents = read;
      answers.clear();
      due.stream()
          .collect(Collectors.groupingBy(each -> each.about().point().space()))
          .forEach((space, its) -> answer(space, its, known, read));
      read.remember();
      cost = known.cost();
      listed = known.listed();
    } catch (RuntimeException e) {
      LOG.debug("cannot find the causes of waits", e);
    } finally {
      // Their waits end without a cause, and readers explain them.
      due.forEach(each -> each.answer().cancel(false));
    }
  }

  /** Repeats the last answers if they still hold, which costs a tenth of new ones. */
  private boolean repeatAnswers(List<Question> due) {
    Moment now = time.now();
    boolean hold =
        due.stream().allMatch(each -> each.end().isEmpty() && holds(answers.get(each.about()), now))
            && !isWorthALook()
            && agents != null
            && agents.areUnchanged();
    if (hold) {
      due.forEach(each -> each.answer().complete(answers.get(each.about())));
    }
    return hold;
  }

  /** Time alone makes an agent suspicious that is unknown or gone, but not one that is at work. */
  private static boolean holds(@Nullable Answer answer, Moment now) {
    return answer != null
        && (answer.ofFailure().filter(it -> it.kind() == CauseKind.DEADLINE_PASSED).isPresent()
            || now.wall().isBefore(answer.patientUntil())
            || !answer.at().wall().isBefore(answer.patientUntil()));
  }

  /** Returns whether a sync point may have changed, and the thread has rested enough. */
  private boolean isWorthALook() {
    return restedAt - System.nanoTime() <= LOOKS_AHEAD * REST_NANOS * listed
        && (version.isEmpty() || !version.equals(store.version(KIND)));
  }

  private Surroundings surroundings(List<Question> due) {
    boolean ending = due.stream().anyMatch(each -> each.end().isPresent());
    Surroundings known = surroundings == null ? new Surroundings(store, time) : surroundings;
    long now = System.nanoTime();
    long shortRest = SHORT_REST_NANOS * Math.max(0, cost - 1_000);
    if (surroundings == null || (ending ? now - refreshed >= shortRest : isWorthALook())) {
      version = store.version(KIND);
      AgentFacts last = agents;
      known.refresh(
          agent ->
              ending
                  || (last != null && last.wasAsked(agent))
                  || due.stream().anyMatch(each -> each.about().missing().contains(agent)));
      refreshed = now;
      restedAt = now + Math.max(0, restedAt - now) + (ending ? 0 : REST_NANOS * cost);
    }
    surroundings = known;
    return known;
  }

  private void answer(Space space, List<Question> due, Surroundings known, AgentFacts agents) {
    List<Optional<Subject>> points = new ArrayList<>();
    for (Question question : due) {
      Wait wait = question.about();
      points.add(known.get(wait.point(), wait::is));
      for (String missing : wait.missing()) {
        agents
            .agent(missing)
            .flatMap(AgentInfo::waitingAt)
            .ifPresent(
                id ->
                    known.get(
                        space.journal(id),
                        it -> it.status().open() && it.status().arrived().contains(missing)));
      }
    }
    Moment now = time.now();
    Diagnoser diagnoser =
        new Diagnoser(known.in(space), agents, id -> known.inOtherRuns(space, id), now);
    for (int i = 0; i < due.size(); i++) {
      Question question = due.get(i);
      points
          .get(i)
          .filter(
              point ->
                  point.newest().map(Generation::nonce).orElse("").equals(question.about().nonce()))
          .map(point -> answer(point, question.end(), diagnoser, now))
          .ifPresent(
              answer -> {
                answers.put(answer.about(), answer);
                question.answer().complete(answer);
              });
    }
  }

  private static Answer answer(
      Subject point, Optional<Instant> end, Diagnoser diagnoser, Moment now) {
    Generation generation = point.newest().orElseThrow();
    Wait wait = Wait.of(point.name(), generation);
    Instant patientUntil = point.status().startedAt().orElse(now.wall()).plus(Facts.PATIENCE);
    if (!generation.open()) {
      return new Answer(
          wait,
          now,
          patientUntil,
          List.of(),
          diagnoser.failure(point.name(), generation, point.past()).map(Failure::facts));
    }
    Optional<Instant> past = end.filter(time -> time.plus(JUST_NOW).isBefore(now.wall()));
    RootCauses causes = diagnoser.around(point.name(), generation, point.past(), past);
    return new Answer(
        wait,
        now,
        patientUntil,
        causes.news(point.name().id()),
        causes.ofFailure(point.name().id()));
  }
}
