package io.agentsync.internal.alert;

import io.agentsync.internal.alert.Changes.AllClear;
import io.agentsync.internal.alert.Changes.News;
import io.agentsync.internal.alert.Changes.Standing;
import io.agentsync.internal.alert.FailureCounter.Novelty;
import io.agentsync.internal.alert.KeyState.Change;
import io.agentsync.internal.alert.KeyState.Status;
import io.agentsync.internal.alert.Memory.Alarm;
import io.agentsync.internal.alert.Memory.Words;
import io.agentsync.internal.alert.Observation.Present;
import io.agentsync.internal.alert.OpenAlarms.Line;
import io.agentsync.internal.alert.ProblemKey.Kind;
import io.agentsync.model.Problem;
import io.agentsync.model.Severity;
import io.agentsync.model.report.Culprit;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.ScopedName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Compares one check with the earlier ones, and groups the changes of its keys into news.
 *
 * <p>A problem is new if one of its keys has changed, and an event if it has been neither counted
 * nor announced. Either becomes news, unless a <i>shared key</i> shows that others have been
 * reported for the same thing. {@link OpenAlarms} has the last word: it holds nothing back unless
 * an open alarm covers it.
 */
public final class Tracker {
  /** How far the first check looks back for failures of jobs and runs. */
  private static final Duration FIRST_PERIOD = Duration.ofDays(1);

  private final Memory before;
  private final Pace pace;
  private final Instant now;
  private final KeyStates states;
  private final FailureCounter failures;
  private final Limiter limiter;
  private final OpenAlarms open;
  private final List<News> news = new ArrayList<>();
  private Memory after;

  public Tracker(Memory before, Pace pace, Instant now) {
    this.before = before;
    this.after = before;
    this.pace = pace;
    this.now = now;
    this.states = new KeyStates(before.entries(), pace, now);
    this.failures = new FailureCounter(before.failures(), now);
    this.limiter = new Limiter(before.reasons(), pace.repeatInterval(), now);
    this.open = new OpenAlarms(before.alarms());
  }

  /** Returns what to pass on to the next check. */
  public Memory memory() {
    return after;
  }

  /** Takes a check that could not read the store, and returns whether that is new. */
  public boolean cannotRead(ProblemKey store, String text) {
    boolean isNew = noteUnreadable(store, text);
    after =
        new Memory(
            before.checked(), states.all(), before.failures(), before.reasons(), open.state());
    return isNew;
  }

  /** Takes a check that has read the store, or part of it. */
  public Changes compare(CheckResult check, Function<HealthProblem, Words> words) {
    // An error makes a warning about the same agent redundant, so the errors come first.
    latestFirst(check.report().counting())
        .sorted(Comparator.comparing((HealthProblem it) -> it.severity()).reversed())
        .forEach(it -> addCounting(it, words.apply(it)));
    latestFirst(check.report().problems(HealthProblem.Status.FORGOTTEN))
        .filter(it -> failures.note(it) == Novelty.NEW)
        .forEach(it -> addPast(it, Standing.FORGOTTEN, words.apply(it)));
    Set<Problem> unreadable = new LinkedHashSet<>(check.unreadable());
    Instant since = before.checked().orElse(pace.catchesUp() ? now.minus(FIRST_PERIOD) : now);
    latestFirst(check.vanished().apply(since.minus(pace.overlap()), unreadable))
        .filter(it -> failures.noteVanished(it) == Novelty.NEW && isWorthReporting(it))
        .forEach(it -> addPast(it, Standing.VANISHED, words.apply(it)));
    check.troubled().forEach(failures::note);

    boolean complete = unreadable.isEmpty();
    List<Problem> newlyUnreadable = new ArrayList<>(unreadable);
    newlyUnreadable.removeIf(
        it -> !noteUnreadable(ProblemKey.of(Kind.PATH, it.path()), it.path() + ": " + it.reason()));
    news.replaceAll(it -> it.withRepeats(limiter.takeRepeatsOf(it.problem())));
    List<Memory.Reason> repeats = limiter.takeDueRepeats();
    List<AllClear> allClears = states.finish(check, unreadable, open);
    // What could not be read may hold a failure, so the next check covers this period again.
    boolean again =
        !complete && pace.catchesUp() && !KeyState.hasPassed(Fates.LONGEST_HIDDEN, since, now);
    after =
        new Memory(
            Optional.of(again ? since : now),
            states.all(),
            failures.finish(complete),
            limiter.state(),
            open.state());
    return new Changes(news, repeats, newlyUnreadable, allClears, complete);
  }

  private Stream<HealthProblem> latestFirst(List<HealthProblem> problems) {
    return problems.stream()
        .sorted(
            Comparator.comparing((HealthProblem it) -> it.endedAt().orElse(Instant.MAX))
                .reversed());
  }

  private void addCounting(HealthProblem problem, Words words) {
    Map<ProblemKey, Present> keys = keysOf(problem);
    Map<ProblemKey, Change> changes = new LinkedHashMap<>();
    keys.forEach((key, it) -> states.observe(key, it).ifPresent(its -> changes.put(key, its)));
    boolean report = isNew(problem, changes);
    Set<ProblemKey> changed = new LinkedHashSet<>(changes.keySet());
    ProblemKey shared = ProblemKey.sharedBy(problem).orElse(null);
    // The limiter is for other jobs. An agent that fails again in the same job follows its own key.
    boolean limited = report && (problem.isEvent() || !limiter.wasReportedThere(problem));
    if (shared != null && (limited || states.isOpen(shared))) {
      boolean due = states.observe(shared, presence(problem)).isPresent();
      changed.add(shared);
      if (shared.kind() == Kind.BLOCK_ERROR) {
        report = due;
      } else if (limited) {
        report = limiter.admits(problem, words, due || open.covering(shared).isEmpty());
      }
    }
    Line wanted = !report ? Line.NONE : isWorse(problem, changes) ? Line.WORSE : Line.NEW;
    Alarm alarm = alarmOf(problem, words);
    Line line = open.admit(wanted, alarm, keys.keySet(), blamed(problem).toList());
    if (line != Line.NONE) {
      news.add(new News(problem, Standing.COUNTS, line == Line.WORSE, 0, keys.keySet()));
      keys.keySet().stream().filter(this::hasReturned).forEach(changed::add);
      changed.forEach(it -> states.cover(it, alarm));
    }
    Stream.concat(keys.keySet().stream(), Stream.ofNullable(shared))
        .forEach(key -> open.covering(key).ifPresent(it -> states.coverIfNew(key, it)));
  }

  private boolean isNew(HealthProblem problem, Map<ProblemKey, Change> changes) {
    Novelty novelty = failures.note(problem);
    if (!problem.isEvent()) {
      return !changes.isEmpty();
    }
    if (novelty == Novelty.NEW && problem.withdrawn() && !problem.culprits().isEmpty()) {
      // A check may have found the failed agent before its teammates had arrived.
      novelty = Novelty.ANNOUNCED;
    }
    return novelty == Novelty.NEW
        || (novelty == Novelty.ANNOUNCED && culprits(problem).anyMatch(changes::containsKey));
  }

  private boolean isWorse(HealthProblem problem, Map<ProblemKey, Change> changes) {
    return problem.isEvent()
        ? wasWarning(problem)
        : !changes.isEmpty() && !changes.containsValue(Change.NEW);
  }

  private boolean hasReturned(ProblemKey key) {
    return states.get(key).filter(it -> it.status() == Status.RETURNED).isPresent();
  }

  /**
   * Returns a key for each culprit of a problem. The problem gets a key of its own if it has no
   * culprit, or if it is an event, which still counts after its culprits have recovered.
   */
  private Map<ProblemKey, Present> keysOf(HealthProblem problem) {
    Map<ProblemKey, Present> keys = new LinkedHashMap<>();

    for (Culprit each : problem.culprits()) {
      ProblemKey agent = ProblemKey.of(Kind.AGENT, each.name());
      if (each.ownError() || openBefore(agent).isPresent() || !isKnownAtItsWait(problem, each)) {
        keys.put(agent, presence(problem, each));
      }
    }
    if (problem.isEvent() || keys.isEmpty()) {
      Present blaming = new Present(problem.severity(), Symptoms.blaming(problem.agents()));
      for (String id : problem.isEvent() ? problem.ids() : Set.of(problem.id())) {
        keys.put(ProblemKey.subjectOf(problem, id), blaming);
      }
    }
    return keys;
  }

  /** An agent that is missing from the retry of a failed wait has the same problem as before. */
  private boolean isKnownAtItsWait(HealthProblem problem, Culprit agent) {
    return states
        .get(ProblemKey.subjectOf(problem))
        .filter(it -> it.status() == Status.FIRING)
        .filter(it -> it.severity().compareTo(problem.severity()) >= 0)
        .filter(it -> it.symptoms().agents().contains(agent.name().id()))
        .isPresent();
  }

  /** Returns whether a failure's wait, or all of its agents, had been reported as less severe. */
  private boolean wasWarning(HealthProblem failure) {
    List<Optional<KeyState>> agents = blamed(failure).map(this::openBefore).toList();
    return Stream.concat(
            agents.contains(Optional.empty()) ? Stream.empty() : agents.stream(),
            Stream.of(openBefore(ProblemKey.subjectOf(failure))))
        .flatMap(Optional::stream)
        .anyMatch(it -> it.severity().compareTo(failure.severity()) < 0);
  }

  private Optional<KeyState> openBefore(ProblemKey key) {
    return states.previous(key).filter(KeyState::open);
  }

  /**
   * The first check does not go through the past of a sync point that is used again and again. And
   * a team's failed attempt adds nothing if its culprits have been reported.
   */
  private boolean isWorthReporting(HealthProblem vanished) {
    if (before.checked().isEmpty() && !(pace.catchesUp() && vanished.run().run().isPresent())) {
      return false;
    }
    if (vanished.kind() == HealthProblem.Kind.AGENT) {
      // A program does not fail its job itself if a wait answers for it.
      return vanished.fails().isPresent() && !wasFoundBefore(vanished);
    }
    return vanished.culprits().isEmpty()
        || vanished.culprits().stream()
            .map(it -> states.preview(ProblemKey.of(Kind.AGENT, it.name()), presence(vanished, it)))
            .anyMatch(it -> it.change().isPresent());
  }

  /** The state file of an older release has no mark for a failed program that has run again. */
  private boolean wasFoundBefore(HealthProblem program) {
    Instant seen =
        states.previous(ProblemKey.subjectOf(program)).map(KeyState::seen).orElse(Instant.MIN);
    return seen.isAfter(program.endedAt().orElseThrow())
        && before.reasons().containsKey(program.reason());
  }

  /** A failure that no longer counts opens no alarm, but delays the all-clear of a relapse. */
  private void addPast(HealthProblem failure, Standing standing, Words words) {
    ProblemKey reason = ProblemKey.of(Kind.REASON, failure.reason());
    if (states.get(reason).filter(it -> it.open() && it.relapsed()).isPresent()) {
      var _ = states.observe(reason, presence(failure));
    }
    if (limiter.admits(failure, words, false)) {
      news.add(new News(failure, standing, wasWarning(failure), 0, Set.of()));
    }
  }

  /** Returns whether that is new. */
  private boolean noteUnreadable(ProblemKey key, String text) {
    boolean report = states.observe(key, new Present(Severity.ERROR, Symptoms.NONE)).isPresent();
    Alarm alarm = new Alarm(key, now, Optional.of(text));
    if (open.admit(report ? Line.NEW : Line.NONE, alarm, Set.of(key), List.of()) == Line.NONE) {
      return false;
    }
    states.cover(key, alarm);
    return true;
  }

  private Alarm alarmOf(HealthProblem problem, Words words) {
    return new Alarm(
        ProblemKey.subjectOf(problem),
        now,
        Optional.of(words.text()),
        ProblemKey.sharedBy(problem));
  }

  private static Present presence(HealthProblem problem) {
    return new Present(problem.severity(), Symptoms.NONE);
  }

  private static Present presence(HealthProblem problem, Culprit agent) {
    // A drop follows from a hang or a crash, so it is not another form of the problem.
    return problem.type() == HealthProblem.Type.DROPPED_GUEST
        ? presence(problem)
        : new Present(problem.severity(), Symptoms.of(agent), agent.downSince());
  }

  private static Stream<ProblemKey> culprits(HealthProblem problem) {
    return problem.culprits().stream().map(it -> ProblemKey.of(Kind.AGENT, it.name()));
  }

  private static Stream<ProblemKey> blamed(HealthProblem problem) {
    return problem.blamed().stream()
        .map(it -> ProblemKey.of(Kind.AGENT, ScopedName.ofAgent(it, problem.run())));
  }
}
