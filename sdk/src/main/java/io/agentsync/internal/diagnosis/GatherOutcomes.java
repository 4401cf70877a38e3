package io.agentsync.internal.diagnosis;

import io.agentsync.internal.diagnosis.FailedWaits.Failure;
import io.agentsync.internal.diagnosis.reason.EarlierWait.RunReused;
import io.agentsync.internal.diagnosis.reason.Reason;
import io.agentsync.internal.diagnosis.reason.RootCause;
import io.agentsync.internal.diagnosis.reason.RunningAgent.Unexamined;
import io.agentsync.internal.diagnosis.reason.StoredReasons;
import io.agentsync.internal.diagnosis.reason.Timing;
import io.agentsync.internal.diagnosis.reason.Traits.Trait;
import io.agentsync.internal.diagnosis.reason.UnknownAgent;
import io.agentsync.internal.diagnosis.reason.UnknownAgent.UnnamedWorkers;
import io.agentsync.internal.diagnosis.rules.JournalCauses;
import io.agentsync.internal.diagnosis.text.CauseText;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.GatherSnapshot;
import io.agentsync.internal.syncpoint.LeadOperation.Answer;
import io.agentsync.internal.syncpoint.SyncStatuses;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.Gathered;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.Action;
import io.agentsync.model.report.Advice;
import io.agentsync.model.report.Audience;
import io.agentsync.model.report.Cancellation;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Puts the causes that are stored with a gather into words (G-11). */
public record GatherOutcomes(GatherSnapshot gather, Scope scope, Audience audience) {

  /** Returns the outcome of a lead that has no workers, which is recorded nowhere. */
  public static <T> Gathered<T> ofNoWorkers(
      String id,
      Optional<String> run,
      Optional<Cancellation> canceled,
      Instant now,
      Class<T> type) {
    SyncOutcome outcome = canceled.isPresent() ? SyncOutcome.ABORTED : SyncOutcome.COMPLETED;
    Set<String> none = Set.of();
    SyncStatus point =
        new SyncStatus(
            id,
            run,
            canceled.isPresent() ? SyncState.ERROR : SyncState.COMPLETED,
            Gather.NUMBER,
            none,
            none,
            none,
            none,
            Optional.of(now),
            Optional.of(now),
            Optional.empty(),
            Optional.of(outcome),
            Duration.ZERO,
            Duration.ZERO,
            Optional.empty(),
            Optional.empty());
    GatherStatus status =
        new GatherStatus(
            point, Optional.of(0), Optional.empty(), none, none, Map.of(), none, none, true, now);
    SyncResult result = copy(point, outcome, Map.of(), Optional.empty(), false);
    Optional<Cause> cause =
        canceled.map(
            by -> FailedWaits.ofCancellation(id, by.job(), by.actor(), by.reason(), by.at()));
    return new Gathered<>(cause.map(result::withCause).orElse(result), status, type);
  }

  /** Returns the state, with the evidence about each lost or missing worker. */
  public GatherStatus status() {
    GatherStatus status = gather.status();
    Map<String, WorkerFailure> failures = new TreeMap<>(status.failures());
    failures.replaceAll(this::explained);
    return new GatherStatus(
        status.point(),
        status.expected(),
        status.atLeast(),
        status.leads(),
        status.succeeded(),
        failures,
        status.unexpected(),
        status.late(),
        status.collected(),
        status.changedAt());
  }

  /** Returns false if a gather was ended on purpose while workers were still running. */
  public static boolean neededMissingWorkers(GatherSnapshot gather) {
    return !gather.endedEarly() && gather.cause().filter(StoredReasons::isCancellation).isEmpty();
  }

  private WorkerFailure explained(String worker, WorkerFailure failure) {
    if (failure.kind() == WorkerFailure.Kind.MISSING && !neededMissingWorkers(gather)) {
      String why =
          !gather.endedEarly()
              ? "the job was canceled"
              : point().state() == SyncState.COMPLETED
                  ? "the quorum was reached"
                  : "the gather could no longer succeed";
      return WorkerFailure.of(failure.kind(), "not needed: " + why);
    }
    RootCause root = evidence(worker, failure).orElse(null);
    return root == null
        ? failure
        : new WorkerFailure(
            failure.kind(),
            message(worker, failure, root).toString(),
            failure.exception(),
            failure.exitCode(),
            Optional.of(explanation(root).toCause()));
  }

  /** Returns the messages that the {@link #status} has for lost and missing workers. */
  public Map<String, Text> messages() {
    Map<String, Text> messages = new TreeMap<>();
    gather
        .status()
        .failures()
        .forEach((worker, failure) ->
            evidence(worker, failure)
                .ifPresent(root -> messages.put(worker, message(worker, failure, root).in(scope))));
    return messages;
  }

  /** Returns the reason for an end without excused workers. */
  public Optional<Text> excuses() {
    return gather.excuses().map(it -> it.in(scope));
  }

  /** Returns what the gather's own journal says about it. */
  public WaitDiagnosis diagnosis() {
    GatherStatus status = status();
    WaitStatus wait =
        new WaitStatus(
                status.point(), Optional.empty(), scope, WaitStatus.Standing.ORDINARY, Set.of())
            .with(status.point(), Optional.of(status), excuses(), messages());
    return new WaitDiagnosis(
        wait,
        List.of(),
        explanation().stream().toList(),
        List.of(),
        List.of(),
        List.of(),
        Optional.empty(),
        Map.of());
  }

  private Optional<RootCause> evidence(String worker, WorkerFailure failure) {
    boolean absent =
        failure.kind() == WorkerFailure.Kind.LOST
            || (failure.kind() == WorkerFailure.Kind.MISSING && neededMissingWorkers(gather));
    return absent ? JournalCauses.evidence(gather, worker) : Optional.empty();
  }

  private Text message(String worker, WorkerFailure failure, RootCause root) {
    List<CharSequence> clauses = new ArrayList<>();
    boolean own = root.agents().equals(Set.of(worker));
    if (!own) {
      // The cause lies with other agents, so the message has to lead from this worker to them.
      root.waits().stream()
          .filter(wait -> wait.arrived().contains(worker))
          .limit(1)
          .forEach(wait ->
              clauses.add(
                  Text.format("waited at %s for %s", wait.syncId(), Text.agents(wait.missing()))));
    }
    CauseText text =
        failure(root)
            .text(
                own ? CauseText.Occasion.WORKER_ENTRY : CauseText.Occasion.ENDED_GATHER,
                Optional.empty());
    if (gather.unstarted().contains(worker)
        && !(root.reason() instanceof UnknownAgent)
        && root.reason().sign().process().isPresent()) {
      // The process that the cause describes may be doing other work.
      clauses.add(failure.message());
    }
    clauses.add(Text.of(text.message(), ": ", text.evidence()));
    if (gather.status().late().contains(worker)) {
      clauses.add(Text.of(own ? "it" : Text.agent(worker), " delivered after the end"));
    }
    return Text.join("; ", clauses);
  }

  /** Returns the outcome as an observer gets it; empty while the gather is open. */
  public Optional<SyncResult> result() {
    return gather.result().map(this::withCause);
  }

  /** Explains the cause of the {@link #result}, if it has one. */
  public Optional<Explanation> explanation() {
    return gather.status().point().outcome().flatMap(this::storedCause);
  }

  private SyncResult withCause(SyncResult result) {
    return storedCause(result.outcome()).map(it -> result.withCause(it.toCause())).orElse(result);
  }

  /** Returns the advice for running the job of this gather again. */
  public Text howToRepeat() {
    return audience.text(List.of(Advice.runAgain(nextAttempt())));
  }

  private Action nextAttempt() {
    return Action.nextAttempt(scope, gather.status(), gather.inProgram());
  }

  /** Returns the outcome that a lead gets. */
  public SyncResult forLead(String lead, Answer answer, Moment began, Moment now) {
    SyncResult result =
        answer.mismatch().isPresent()
            ? copy(point(), SyncOutcome.MISMATCH, Map.of(), answer.mismatch(), false)
            : ofEnd(lead, answer, now.wall());
    return result.withWaited(began.elapsedUntil(now));
  }

  private SyncResult ofEnd(String lead, Answer answer, Instant now) {
    SyncResult end = gather.result().orElseThrow();
    SyncResult result = copy(point(), end.outcome(), end.payloads(), end.reason(), answer.late());
    if (!answer.replayed() || !result.success()) {
      return withCause(result);
    }
    RootCause replay =
        RootCause.of(new RunReused(result.syncId(), Optional.of(gather.due())), Set.of(lead))
            .inGather(result.syncId());
    return result.withCause(FailedWaits.ofCall(replay, result, scope, now).toCause());
  }

  private static SyncResult copy(
      SyncStatus point,
      SyncOutcome outcome,
      Map<String, Object> payloads,
      Optional<String> reason,
      boolean late) {
    return new SyncResult(
        point.syncId(),
        point.generation(),
        outcome,
        late,
        point.required(),
        point.arrived(),
        point.missing(),
        point.excused(),
        payloads,
        reason,
        point.actor(),
        Duration.ZERO);
  }

  private Optional<Explanation> storedCause(SyncOutcome outcome) {
    return JournalCauses.of(gather)
        .or(() -> outcome == SyncOutcome.TIMED_OUT ? Optional.of(ofTimeout()) : Optional.empty())
        .map(this::explanation);
  }

  private RootCause ofTimeout() {
    Set<String> missing = point().missing();
    Reason late =
        missing.isEmpty()
            ? new UnnamedWorkers(Timing.PASSED, gather.status().unnamed())
            : new Unexamined(point().syncId());
    return worstOf(
            missing.stream().flatMap(it -> JournalCauses.evidence(gather, it).stream()).toList())
        .orElse(RootCause.of(late, missing));
  }

  /** Returns the evidence about a worker that best explains the end of the whole gather. */
  public static Optional<RootCause> worstOf(Collection<RootCause> evidence) {
    return evidence.stream()
        .min(
            Comparator.comparing((RootCause it) -> !it.is(Trait.SELF_CONTAINED))
                .thenComparing(it -> it.is(Trait.SECONDARY))
                .thenComparing(it -> it.kind() == CauseKind.DEADLINE_PASSED));
  }

  private Explanation explanation(RootCause root) {
    return failure(root).explanation().to(audience);
  }

  private Failure failure(RootCause root) {
    SyncStatus wait = SyncStatuses.withWaiting(point(), gather.status().leads());
    return new Failure(
        wait,
        scope,
        gather.due(),
        gather.endedBy(),
        root,
        Failure.ofAttempt(gather.reopened()),
        !gather.status().collected(),
        nextAttempt(),
        gather.renewed(),
        false,
        Set.of());
  }

  private SyncStatus point() {
    return gather.status().point();
  }
}
