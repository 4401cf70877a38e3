package io.agentsync.internal.diagnosis;

import static io.agentsync.model.text.Phrases.some;

import io.agentsync.internal.diagnosis.reason.AfterRestart;
import io.agentsync.internal.diagnosis.reason.EarlierWait.Latecomer;
import io.agentsync.internal.diagnosis.reason.EarlierWait.Refusal;
import io.agentsync.internal.diagnosis.reason.EndedAgent.ReportedError;
import io.agentsync.internal.diagnosis.reason.Guess;
import io.agentsync.internal.diagnosis.reason.NameList;
import io.agentsync.internal.diagnosis.reason.RootCause;
import io.agentsync.internal.diagnosis.reason.RunningAgent.Unexamined;
import io.agentsync.internal.diagnosis.reason.StoredReasons;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Canceled;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Outage;
import io.agentsync.internal.diagnosis.rules.JournalCauses;
import io.agentsync.internal.diagnosis.rules.LatecomerRules;
import io.agentsync.internal.diagnosis.rules.UnknownAgentRules;
import io.agentsync.internal.diagnosis.text.CauseText;
import io.agentsync.internal.diagnosis.text.OtherAgentsText;
import io.agentsync.internal.diagnosis.text.Remedies;
import io.agentsync.internal.diagnosis.text.TeamChange;
import io.agentsync.internal.syncpoint.Barrier;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.FailedCall;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.GatherSnapshot;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.JoinRequest;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncStatuses;
import io.agentsync.internal.syncpoint.TimeoutOwner;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Severity;
import io.agentsync.model.SyncResult;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.Action;
import io.agentsync.model.report.Advice;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import io.agentsync.model.text.WaitKind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Turns the facts that were stored with the ends of generations into causes (SP-21). */
public final class FailedWaits {

  private FailedWaits() {}

  /**
   * A generation that has ended without some of its agents, or as failed.
   *
   * @param point the generation; in a gather, the leads stand for the arrived agents
   * @param due when the wait was over
   * @param endedBy whose timeout has ended it, if that may surprise the reader
   * @param occasion what has ended
   * @param uncollected whether it is a gather whose outcome no lead has received (G-9)
   * @param nextAttempt what repeats it, if it is a gather in a job
   * @param renewed whether it is a gather whose lead was renewing the deadline (G-16)
   * @param withdrawn whether {@code executeAll} has ended it
   * @param lost the agents whose loss has ended it, if it is a barrier
   */
  public record Failure(
      SyncStatus point,
      Scope scope,
      Instant due,
      Optional<Text> endedBy,
      RootCause root,
      CauseText.Occasion occasion,
      boolean uncollected,
      Action nextAttempt,
      boolean renewed,
      boolean withdrawn,
      Set<String> lost) {

    public Failure {
      root = occasion == CauseText.Occasion.ENDED_BARRIER ? root : root.inGather(point.syncId());
    }

    private Failure withFailuresOf(List<Failure> same) {
      RootCause all =
          OtherAgentsText.withAllFailures(
              root, same.stream().map(Failure::root).toList(), List.of());
      return new Failure(
          point,
          scope,
          due,
          endedBy,
          all,
          occasion,
          uncollected,
          nextAttempt,
          renewed,
          withdrawn,
          lost);
    }

    /** A record keeps less of a sample, so causes are compared in the form that is stored. */
    private List<?> key() {
      boolean sampled = root.reason().work().sample().isPresent();
      RootCause stored =
          sampled
              ? StoredReasons.read(StoredReasons.write(root)).guestsIf(any -> root.guests())
              : root;
      return List.of(stored.key(), root.agents());
    }

    boolean gather() {
      return occasion != CauseText.Occasion.ENDED_BARRIER;
    }

    static CauseText.Occasion ofAttempt(boolean reopened) {
      return reopened ? CauseText.Occasion.EARLIER_ATTEMPT : CauseText.Occasion.ENDED_GATHER;
    }

    private static CauseText.Occasion ofAttempt(Gather attempt) {
      return attempt.queries().awaitsRerun()
          ? CauseText.Occasion.AWAITING_RERUN
          : ofAttempt(attempt.reopened());
    }

    public static Failure of(String syncId, Scope scope, Generation ended, RootCause root) {
      return of(syncId, scope, ended, root, Optional.empty());
    }

    /** Returns the failure as one call sees it. */
    public static Failure of(
        String syncId, Scope scope, Generation ended, RootCause root, Optional<JoinRequest> call) {
      End end = ended.end().orElseThrow();
      SyncStatus status = SyncStatuses.status(syncId, ended, end.at()).inRun(scope.run());
      return new Failure(
          SyncStatuses.withWaiting(status, ended.waiting()),
          scope,
          end.due(),
          TimeoutOwner.of(ended, call),
          root,
          ended instanceof Gather attempt ? ofAttempt(attempt) : CauseText.Occasion.ENDED_BARRIER,
          ended instanceof Gather it && !it.queries().collected(),
          ended instanceof Gather gather && scope.isJob()
              ? Action.nextAttempt(
                  scope,
                  GatherSnapshot.status(syncId, scope.run(), gather, end.at()),
                  gather.isInProgram())
              : new Action.Manual(),
          ended.asGather().flatMap(Gather::eachWithin).isPresent(),
          ended instanceof Barrier barrier && barrier.withdrawn(),
          ended instanceof Barrier barrier ? barrier.lostAgents() : Set.of());
    }

    /** Returns the cause as its agents get it: without the outcome, which they know. */
    public Cause cause() {
      return explanation().toCause();
    }

    /** Returns the {@link #cause} with its actions. */
    public Explanation explanation() {
      return explanation(Optional.empty());
    }

    /** Returns the same for the agents of a process that may not have run at the deadline. */
    public Explanation explanation(Optional<Duration> ownPause) {
      CauseText text = text(occasion, ownPause);
      Set<String> agents = responsible();
      Set<String> blocked = new TreeSet<>(point.arrived());
      blocked.removeAll(agents);
      Explanation found =
          FailedWaits.cause(
              text, text.adviceAfterLossOf(lost), agents, blocked, point.syncId(), point.endedAt());
      if (endedBy.isEmpty()) {
        return found;
      }
      Text note = Text.of("; ", point.syncId(), " was ended by ", endedBy.get());
      return found.toBuilder().evidence(Text.of(found.evidence(), note)).build();
    }

    /** Returns the root cause with a chain of waits that includes this one. */
    public RootCause withItsWait() {
      return root.through(point.syncId(), point.arrived());
    }

    /** Returns the words that follow "exited with code 1" for a command that was waiting here. */
    public String afterExit() {
      Cause cause = cause();
      String evidence = root.reason() instanceof ReportedError ? "" : ": " + cause.evidence();
      return " after its wait at %s failed: %s%s"
          .formatted(point.syncId(), cause.message(), evidence);
    }

    CauseText text(CauseText.Occasion purpose, Optional<Duration> ownPause) {
      boolean failed = point.state() == SyncState.ERROR && !(root.reason() instanceof Canceled);
      Severity severity = failed ? Severity.ERROR : Severity.INFO;
      return new CauseText(root, severity, scope, due, purpose, ownPause, nextAttempt, renewed);
    }

    private Set<String> responsible() {
      if (root.reason() instanceof Outage) {
        return Set.of();
      }
      if (root.reason() instanceof Latecomer late) {
        return LatecomerRules.responsible(late, point);
      }
      boolean allMissing =
          root.agents().size() + root.more() == point.missing().size()
              && point.missing().containsAll(root.agents());
      return allMissing ? point.missing() : root.agents();
    }
  }

  /** Returns the causes of failures for an observer, merging failures that share a cause. */
  public static List<Explanation> explain(List<Failure> failures) {
    Map<Object, List<Failure>> together = new LinkedHashMap<>();
    Map<Object, Failure> origins = new HashMap<>();
    for (Failure failure :
        failures.stream().sorted(Comparator.comparing(Failure::withdrawn)).toList()) {
      // A wait that executeAll has ended is part of the failure that has led to it.
      Failure origin = origins.computeIfAbsent(failure.key(), its -> failure);
      Failure each = failure.withdrawn() ? origin : failure;
      together
          .computeIfAbsent(
              List.of(
                  each.key(),
                  each.point().outcome(),
                  each.occasion(),
                  each.uncollected(),
                  each.nextAttempt()),
              its -> new ArrayList<>())
          .add(failure);
    }
    return together.values().stream().map(FailedWaits::merged).toList();
  }

  private static Explanation merged(List<Failure> same) {
    SyncStatus point = same.get(0).point();
    Explanation own = same.get(0).withFailuresOf(same).explanation();
    Set<String> syncIds = new TreeSet<>();
    Set<String> blocked = new TreeSet<>();
    Set<String> withdrawn = new TreeSet<>();
    for (Failure failure : same) {
      syncIds.add(failure.point().syncId());
      blocked.addAll(failure.point().arrived());
      if (failure.withdrawn()) {
        withdrawn.add(failure.point().syncId());
      }
    }
    blocked.removeAll(own.agents());
    Set<String> alike = new TreeSet<>();
    same.stream()
        .map(Failure::point)
        .filter(it -> it.outcome().equals(point.outcome()))
        .forEach(it -> alike.add(it.syncId()));
    String were = some(alike) + (alike.size() == 1 ? " was " : " were ");
    String end =
        switch (point.outcome().orElseThrow()) {
          case TIMED_OUT -> some(alike) + " timed out";
          case AGENT_LOST -> some(alike) + " ended early";
          default -> same.get(0).gather() ? some(alike) + " failed" : were + "aborted";
        };
    List<Advice> remedies = new ArrayList<>(own.advice());
    if (same.get(0).occasion() != CauseText.Occasion.AWAITING_RERUN) {
      remedies.add(
          same.get(0).uncollected()
              ? Remedies.collect(point, own.scope())
              : Remedies.cleanup(own.scope()));
    }
    return own.toBuilder()
        .message(
            own.kind() == CauseKind.ABORTED
                ? Text.of(were, own.message())
                : Text.format("%s: %s", own.message(), end))
        .blocked(blocked)
        .syncIds(syncIds)
        .ended(
            same.stream()
                .flatMap(failure -> failure.point().endedAt().stream())
                .max(Comparator.naturalOrder()))
        .advice(remedies)
        .key(own.key() + syncIds)
        .withdrawnFrom(withdrawn)
        .build();
  }

  /**
   * Explains a declared generation that is ready again, because {@code executeAll} has failed or
   * its last waiting agent has died.
   */
  public static Optional<Explanation> ofReadyAgain(String syncId, Scope scope, Generation ready) {
    if (ready instanceof Barrier barrier && barrier.open() && barrier.hasDiedOut()) {
      return Optional.of(afterDeaths(syncId, scope, barrier));
    }
    FailedCall call = ready.failedCall().orElse(null);
    if (call == null || ready.state() != SyncState.READY) {
      return Optional.empty();
    }
    RootCause root = JournalCauses.ofFailedCall(syncId, ready).orElseThrow();
    Instant at = call.at().wall();
    CauseText text =
        new CauseText(root, Severity.ERROR, scope, at, CauseText.Occasion.ENDED_BARRIER);
    return Optional.of(
        cause(text, root.agents(), call.agents(), syncId, Optional.of(at)).toBuilder()
            .withdrawnFrom(Set.of(syncId))
            .build());
  }

  private static Explanation afterDeaths(String syncId, Scope scope, Barrier ready) {
    RootCause root = JournalCauses.ofDeaths(syncId, ready);
    Instant at = ready.departures().getLast().withdrawal().at().wall();
    CauseText text =
        new CauseText(root, Severity.ERROR, scope, at, CauseText.Occasion.ENDED_BARRIER);
    Explanation own = cause(text, root.agents(), Set.of(), syncId, Optional.of(at));
    // No cleanup removes a generation that is ready.
    Advice abort =
        new Advice(
            "If the team is not coming back, abort the generation:",
            new Action.Abort(new Action.Target(WaitKind.BARRIER, scope, syncId, ready.number())));
    return own.withAdvice(List.of(text.advice(), abort));
  }

  /** Explains a timeout from its journal alone, when there was no time to read anything else. */
  public static RootCause ofTimeout(
      String syncId, Scope scope, SyncPoint state, Generation failed) {
    Optional<Generation> before = state.oldOutcomes().whole(failed.number() - 1);
    return before
        .flatMap(it -> LatecomerRules.inJournal(syncId, scope.run().isPresent(), it, failed))
        .orElseGet(
            () -> RootCause.of(new Unexamined(syncId + "#" + failed.number()), failed.missing()));
  }

  /** Returns the cause of a call that was refused, with what it takes to be accepted. */
  public static Explanation ofRefusal(
      JoinRequest call,
      SyncResult result,
      SyncPoint state,
      Scope scope,
      Predicate<String> isExecutedTogether,
      Instant now) {
    long number = result.generation();
    // Guests are on nobody's list, so they are no part of the dispute.
    Set<String> guests = new HashSet<>(call.membership().guests());
    state
        .generation(number)
        .flatMap(Generation::asPhase)
        .ifPresent(it -> guests.addAll(it.guests()));
    guests.removeAll(call.membership().team());
    List<String> list = call.expected().stream().filter(it -> !guests.contains(it)).toList();
    List<String> team = result.required().stream().filter(it -> !guests.contains(it)).toList();
    Refusal refusal = Refusal.of(NameList.of(list), NameList.of(team));
    Optional<Generation> open = state.generation(number).filter(Generation::open);
    Set<String> missing = open.map(Generation::missing).orElse(Set.of());
    RootCause refused = RootCause.of(refusal, Set.of(call.agent())).togetherIf(isExecutedTogether);
    if (!call.membership().team().isEmpty() && TeamChange.isNewcomer(call.agent(), list, team)) {
      Explanation own = ofCall(refused.with(AfterRestart.REJOINS), result, scope, now);
      Text ways = TeamChange.waysToAdd(Text.agent(call.agent()));
      Advice advice = Advice.manual(Text.format("Either %s.", ways));
      return own.withAdvice(List.of(advice));
    }
    boolean stranger =
        !call.listsItself()
            && !result.required().contains(call.agent())
            && state.generations().stream()
                .noneMatch(it -> it.completed() && it.arrived().contains(call.agent()));
    RootCause root =
        missing.stream()
            .filter(it -> stranger && call.expected().contains(it))
            .filter(it -> UnknownAgentRules.mayBeMeant(it, call.agent(), missing))
            .findFirst()
            .map(it -> refused.hinting(Guess.Kind.TYPO_IN_OWN_NAME.about(it)))
            .orElse(refused);
    CauseText text = new CauseText(root, Severity.ERROR, scope, now, CauseText.Occasion.OPEN_WAIT);
    TeamChange change = new TeamChange(call.syncId(), number, scope, state.boundSpec().isPresent());
    Advice advice =
        open.isPresent()
            ? change.afterRefusal(text, refusal, false)
            : change.withoutOpenGeneration(
                text,
                refusal,
                state.oldOutcomes().ended(number).filter(it -> it.outcome().success()).isPresent());
    Explanation own = ofCall(root, result, scope, now);
    return own.withAdvice(List.of(advice));
  }

  /** Returns the cause for a call that began after its job was canceled (JOB-5). */
  public static Cause ofCancellation(
      String syncId, String job, String actor, Optional<String> note, Instant at) {
    return explainCancellation(syncId, job, actor, note, at).toCause();
  }

  static Explanation explainCancellation(
      String syncId, String job, String actor, Optional<String> note, Instant at) {
    RootCause root = RootCause.of(new Canceled(actor, note), Set.of());
    CauseText text =
        new CauseText(root, Severity.INFO, Scope.ofJob(job), at, CauseText.Occasion.ENDED_BARRIER);
    return cause(text, Set.of(), Set.of(), syncId, Optional.of(at));
  }

  /** Returns a cause that concerns one call, such as a warning about its outcome. */
  public static Explanation ofCall(RootCause root, SyncResult result, Scope scope, Instant now) {
    Severity severity = result.success() ? Severity.WARNING : Severity.ERROR;
    return cause(
        new CauseText(root, severity, scope, now, CauseText.Occasion.OPEN_WAIT),
        root.agents(),
        Set.of(),
        result.syncId(),
        Optional.of(now));
  }

  private static Explanation cause(
      CauseText text,
      Set<String> agents,
      Set<String> blocked,
      String syncId,
      Optional<Instant> end) {
    return cause(text, text.advice(), agents, blocked, syncId, end);
  }

  private static Explanation cause(
      CauseText text,
      Advice advice,
      Set<String> agents,
      Set<String> blocked,
      String syncId,
      Optional<Instant> end) {
    return text.explain(syncId)
        .waits(text.waits())
        .agents(agents)
        .blocked(blocked)
        .ended(end)
        .advice(Stream.concat(Stream.of(advice), text.alternatives().stream()).toList())
        .build();
  }
}
