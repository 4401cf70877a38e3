package io.agentsync.internal.session.watch;

import io.agentsync.internal.diagnosis.Desertions;
import io.agentsync.internal.diagnosis.FailedWaits;
import io.agentsync.internal.diagnosis.FailedWaits.Failure;
import io.agentsync.internal.diagnosis.reason.EarlierWait.RunReused;
import io.agentsync.internal.diagnosis.reason.RootCause;
import io.agentsync.internal.diagnosis.reason.RunningAgent.Unexamined;
import io.agentsync.internal.diagnosis.reason.Style;
import io.agentsync.internal.diagnosis.rules.JournalCauses;
import io.agentsync.internal.evidence.SharedNews;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.session.context.SessionContext;
import io.agentsync.internal.syncpoint.Barrier;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.GivenUpWaits;
import io.agentsync.internal.syncpoint.JoinRequest;
import io.agentsync.internal.syncpoint.PhaseAttempt;
import io.agentsync.internal.syncpoint.RefusedArrival;
import io.agentsync.internal.syncpoint.Replays;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.WithdrawalReason.GaveUp;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.model.report.Desertion;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Attaches the cause to the results of this process's calls at one sync point, and logs it (SP-21).
 * For a caller that gives up, that is the cause from the {@link LastLook}.
 *
 * <p>This class is not thread-safe.
 */
public final class ResultCauses {

  /** Applications configure one logger for all warnings about a wait. */
  private static final Logger LOG = LoggerFactory.getLogger(WaitCauses.class);

  private final SessionContext context;
  private final JournalName point;
  private final WaitCauses causes;
  private final ReplayWarnings warnings;
  private final LastLook lastLook;
  private final CauseListeners listeners;
  private final Predicate<String> executesTogether;

  ResultCauses(
      SessionContext context,
      JournalName point,
      WaitCauses causes,
      CauseListeners listeners,
      Predicate<String> executesTogether) {
    this.context = context;
    this.point = SyncSpaces.syncPoint(point);
    this.causes = causes;
    this.warnings = causes.warnings();
    this.lastLook = causes.lastLook();
    this.listeners = listeners;
    this.executesTogether = executesTogether;
  }

  /**
   * Returns a result with its cause, if it has one, and logs that for an agent.
   *
   * @param call the call of the agent; null for an observer
   */
  public SyncResult explain(
      SyncResult result, @Nullable JoinRequest call, SyncPoint state, Moment now) {
    Generation generation = state.generation(result.generation()).orElse(null);
    if (generation != null && !generation.open()) {
      lastLook.ended(generation);
    }
    if (result.outcome() == SyncOutcome.WITHDRAWN) {
      return call != null && generation instanceof Barrier left
          ? withdrawn(result, call, left, now)
          : result;
    }
    if (result.outcome() == SyncOutcome.COMPLETED && !result.late()) {
      return result;
    }
    Explained explained = causeOf(result, call, state, now).orElse(null);
    if (explained == null) {
      return result;
    }
    Explanation found = explained.explanation();
    boolean replay = found.kind() == CauseKind.RUN_USED_AGAIN;
    // A member logs the attempts that it repeats.
    boolean repeated =
        call != null
            && call.membership().isPresent()
            && PhaseAttempt.isRepeatedAfter(result.outcome());
    if (call != null
        && found.urgent()
        && !(replay && warnings.isReplayKnown())
        && !repeated
        && !listeners.isMuted(point)
        && claimEnd(call, result, state, explained, now.wall())) {
      if (replay) {
        warnings.noteLoggedReplay();
      }
      LOG.warn(
          "{} wait at {} ended with {}: {}",
          context.names().whose(AgentJournals.at(point, call.agent())),
          SyncSpaces.scopeOf(point.space()).inLog(point.id() + "#" + result.generation()),
          result.outcome(),
          ShownNames.of(found.scope(), Optional.empty()).show(Text.join(" ", found.summary())));
    }
    return result.withCause(found.toCause());
  }

  /** Tells a caller that has given up what it was waiting for. That is no reason for a warning. */
  private SyncResult withdrawn(SyncResult result, JoinRequest call, Barrier left, Moment now) {
    if (left.failedCall().filter(it -> it.agents().contains(call.agent())).isPresent()) {
      RootCause failure = JournalCauses.ofFailedCall(point.id(), left).orElseThrow();
      return result.withCause(
          FailedWaits.ofCall(failure, result, SyncSpaces.scopeOf(point.space()), now.wall())
              .to(causes.audience())
              .toCause());
    }
    if (left.givenUp().filter(it -> it.waited().containsKey(call.agent())).isEmpty()) {
      return result;
    }
    Optional<GaveUp> cause =
        left.givenUp().flatMap(GivenUpWaits::cause).or(() -> lastLook.known(left, now, now.wall()));
    Desertion wait =
        Desertions.soFar(point.id(), SyncSpaces.scopeOf(point.space()), left, cause)
            .to(causes.audience());
    listeners.at(point).forEach(each -> each.gaveUp(wait));
    return wait.cause().map(it -> result.withCause(it.toCause())).orElse(result);
  }

  /** Returns whether an agent logs how its wait has ended, for all whose waits have ended alike. */
  private boolean claimEnd(
      JoinRequest call, SyncResult result, SyncPoint state, Explained explained, Instant now) {
    Explanation found = explained.explanation();
    SyncOutcome outcome = result.outcome();
    Optional<String> opening = state.generation(result.generation()).map(Generation::nonce);
    Set<String> refusedList = outcome == SyncOutcome.MISMATCH ? call.expected() : Set.of();
    List<?> end = List.of(point, result.generation(), opening, outcome, found.kind(), refusedList);
    boolean onlyHere =
        result.success() || outcome == SyncOutcome.MISMATCH || outcome == SyncOutcome.ABORTED;
    SharedNews shared = listeners.news();
    if (!shared.claim(call.agent(), end, now)) {
      return false;
    }
    if (explained.unexamined()) {
      // Many waits that time out together leave no time to look, and each misses another agent.
      return shared.claim(point.id(), List.of(Unexamined.class, found.scope()), now);
    }
    return onlyHere || shared.claimCause(point.id(), outcome.name(), found, now);
  }

  /** Returns the error of an arrival that was refused, with the advice. */
  public AgentSyncException explain(RefusedArrival refusal, SyncPoint state, Moment now) {
    Cause cause =
        causeOf(refusal.result(), refusal.request(), state, now)
            .orElseThrow()
            .explanation()
            .toCause();
    return new AgentSyncException(refusal.getMessage() + ". " + cause.summary().get(1));
  }

  /** The explanation of a result, and whether it only says that there was no time to look. */
  private record Explained(Explanation explanation, boolean unexamined) {}

  private Optional<Explained> causeOf(
      SyncResult result, @Nullable JoinRequest call, SyncPoint state, Moment now) {
    Scope scope = SyncSpaces.scopeOf(point.space());
    Function<RootCause, Explained> ofCall =
        facts -> new Explained(FailedWaits.ofCall(facts, result, scope, now.wall()), false);
    if (call != null && result.outcome() == SyncOutcome.MISMATCH) {
      Explanation refusal =
          FailedWaits.ofRefusal(call, result, state, scope, executesTogether, now.wall());
      return Optional.of(new Explained(refusal.to(causes.audience()), false));
    }
    Generation ended = state.oldOutcomes().whole(result.generation()).orElse(null);
    if (ended == null || !result.outcome().ofGeneration()) {
      return Optional.empty();
    }
    End end = ended.end().orElseThrow();
    if (call != null
        && result.success()
        && result.late()
        && scope.run().isPresent()
        && Replays.isReplay(call, ended, state, now)) {
      return Optional.of(
              RootCause.of(new RunReused(point.id(), Optional.of(end.due())), Set.of(call.agent()))
                  .with(Style.of(call.caller())))
          .map(ofCall);
    }
    Optional<RootCause> cause = JournalCauses.of(point.id(), ended);
    if (cause.isEmpty() && end.outcome() == SyncOutcome.TIMED_OUT) {
      // The process that ended it has stored no cause.
      cause =
          causes
              .ofEnd(ended, end.due(), any -> true)
              .or(() -> Optional.of(FailedWaits.ofTimeout(point.id(), scope, state, ended)));
    }
    Optional<Duration> pause =
        call != null && end.outcome() == SyncOutcome.TIMED_OUT
            ? causes.pauseAt(end.due())
            : Optional.empty();
    return cause
        .map(facts -> facts.togetherIf(executesTogether))
        .map(facts ->
            new Explained(
                Failure.of(point.id(), scope, ended, facts, Optional.ofNullable(call))
                    .explanation(pause)
                    .to(causes.audience()),
                facts.reason() instanceof Unexamined));
  }
}
