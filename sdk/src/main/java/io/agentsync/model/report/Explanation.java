package io.agentsync.model.report;

import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Remedy;
import io.agentsync.model.text.CauseTraits;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A cause, with what code needs to act on it without reading its words.
 *
 * @param words the sentences of the cause, with their parts
 * @param advice what the remedies of the cause were made from, in the same order
 * @param key an opaque value that is equal if the same cause is found again
 * @param secondary whether it is likely to follow from another cause
 * @param gist the error or exit code, which {@link SameReason} compares
 * @param stoppedAt when its agent has stopped, if the cause is only that it has stopped cleanly
 * @param runningAgain how long its agent has been running, if it keeps crashing or exiting
 * @param sleeps the machine's sleep since the agents began to wait
 * @param withdrawnFrom the sync points whose waits {@code executeAll} has ended because of it
 */
public record Explanation(
    Cause cause,
    CauseWords words,
    Scope scope,
    List<Advice> advice,
    String key,
    boolean secondary,
    String gist,
    Optional<Instant> stoppedAt,
    Optional<Duration> runningAgain,
    Sleeps sleeps,
    Set<String> withdrawnFrom) {

  /** An agent that has stopped cleanly within this time may only be restarting. */
  public static final Duration TIME_TO_RESTART = Duration.ofMinutes(1);

  public Explanation(
      Cause cause,
      CauseWords words,
      Scope scope,
      List<Advice> advice,
      String key,
      boolean secondary,
      String gist) {
    this(
        cause,
        words,
        scope,
        advice,
        key,
        secondary,
        gist,
        Optional.empty(),
        Optional.empty(),
        Sleeps.NONE,
        Set.of());
  }

  public Explanation {
    advice = List.copyOf(advice);
    withdrawnFrom = Set.copyOf(withdrawnFrom);
  }

  /** Gives a cause the remedies for some advice, without naming a store. */
  public static Explanation of(
      Cause cause, CauseWords words, Scope scope, List<Advice> advice, String key) {
    return new Explanation(cause, words.in(scope), scope, advice, key, false, "")
        .to(Audience.ANYONE);
  }

  /** Wraps a cause of which nothing else is known. */
  public static Explanation of(Cause cause, Scope scope) {
    return new Explanation(cause, CauseWords.of(cause), scope, List.of(), "", false, "");
  }

  public static List<Cause> causes(List<Explanation> explanations) {
    return explanations.stream().map(Explanation::cause).toList();
  }

  /** Leaves out the causes that only explain canceled or abandoned waits. */
  public static List<Explanation> stillRelevant(List<Explanation> all, List<WaitStatus> points) {
    Set<ScopedName> calledOff =
        points.stream()
            .filter(WaitStatus::calledOff)
            .map(WaitStatus::name)
            .collect(Collectors.toSet());
    return all.stream()
        .filter(
            it ->
                it.cause.urgent()
                    || !it.cause.syncIds().stream()
                        .allMatch(id -> calledOff.contains(new ScopedName(id, it.scope))))
        .toList();
  }

  /** Returns this explanation with its remedies worded for a reader. */
  public Explanation to(Audience audience) {
    return new Explanation(
        cause.with(advice.stream().map(audience::remedy).toList()),
        words.withAdvice(advice.stream().map(it -> audience.sentence(it).in(scope)).toList()),
        scope,
        advice,
        key,
        secondary,
        gist,
        stoppedAt,
        runningAgain,
        sleeps,
        withdrawnFrom);
  }

  /** Leaves out the advice whose command would change a wait. */
  public Explanation withoutCommandsForWaits() {
    List<Advice> kept =
        advice.stream()
            .filter(it -> !it.hasCommand() || it.action() instanceof Action.ForAgent)
            .toList();
    return of(cause, words, scope, kept, key).withGist(gist).with(sleeps);
  }

  /** Returns the two lines of {@link Cause#summary}, with their parts. */
  public List<Text> summary() {
    return words.summary(cause);
  }

  public Explanation withGist(String other) {
    return new Explanation(
        cause,
        words,
        scope,
        advice,
        key,
        secondary,
        other,
        stoppedAt,
        runningAgain,
        sleeps,
        withdrawnFrom);
  }

  public Explanation withStop(Optional<Instant> at) {
    return new Explanation(
        cause, words, scope, advice, key, secondary, gist, at, runningAgain, sleeps, withdrawnFrom);
  }

  public Explanation withRunningAgain(Optional<Duration> time) {
    return new Explanation(
        cause, words, scope, advice, key, secondary, gist, stoppedAt, time, sleeps, withdrawnFrom);
  }

  public Explanation with(Sleeps measured) {
    return new Explanation(
        cause,
        words,
        scope,
        advice,
        key,
        secondary,
        gist,
        stoppedAt,
        runningAgain,
        measured,
        withdrawnFrom);
  }

  /** Returns the time from which to measure how long the agents have been waiting. */
  public Optional<Instant> countsFrom() {
    return cause.since().map(sleeps::skipSince);
  }

  /** Returns whether this is a failure that is over. A gather can fail in any state (G-15). */
  public boolean isFailure() {
    return cause.over() && cause.urgent();
  }

  public Explanation asSecondary() {
    return new Explanation(
        cause,
        words,
        scope,
        advice,
        key,
        true,
        gist,
        stoppedAt,
        runningAgain,
        sleeps,
        withdrawnFrom);
  }

  /** Returns whether the cause affects a wait. */
  public boolean concerns(WaitStatus point) {
    return scope.equals(point.scope()) && cause.concerns(point.status());
  }

  public Explanation withWithdrawalsFrom(Set<String> syncIds) {
    return new Explanation(
        cause,
        words,
        scope,
        advice,
        key,
        secondary,
        gist,
        stoppedAt,
        runningAgain,
        sleeps,
        syncIds);
  }

  /** Returns whether {@code executeAll} has ended a wait because of this failure. */
  public boolean hasWithdrawnFrom(WaitStatus wait) {
    return isFailure() && concerns(wait) && withdrawnFrom.contains(wait.status().syncId());
  }

  public List<Action> actions() {
    return advice.stream().map(Advice::action).toList();
  }

  /** Returns the remedy that was made from one piece of the advice. */
  public Remedy remedy(Advice step) {
    return cause.remedies().get(advice.indexOf(step));
  }

  /**
   * Returns the first repair that is safe without a person's decision, as {@link Cause#fix} does.
   */
  public Optional<Advice> fix() {
    if (cause.over() || !cause.urgent()) {
      return Optional.empty();
    }
    return advice.stream()
        .filter(it -> it.action() instanceof Action.Repair repair && isSafe(repair))
        .findFirst();
  }

  private boolean isSafe(Action.Repair repair) {
    return switch (CauseTraits.of(cause.kind()).fix()) {
      case MANUAL -> false;
      case EXTEND_ONLY -> repair instanceof Action.Extend;
      case AUTOMATIC ->
          cause.kind() == CauseKind.MISSPELT_SYNC_POINT || !(repair instanceof Action.Abort);
    };
  }

  /** Returns causes in which one event is one problem, however many agents it has hit. */
  static List<Explanation> forPeople(List<Explanation> causes, List<WaitStatus> waits) {
    return new ManyWorkers(waits).summedUp(new DeadPrograms(waits).inCauses(causes));
  }

  /** Returns whether an agent's clean stop, if it has one, was within {@link #TIME_TO_RESTART}. */
  public static boolean mayBeRestarting(Optional<Instant> stoppedAt, Instant now) {
    return stoppedAt.isPresent() && now.isBefore(stoppedAt.get().plus(TIME_TO_RESTART));
  }
}
