package io.agentsync.internal.inspect;

import io.agentsync.internal.evidence.Subject;
import io.agentsync.internal.inspect.JobMembers.Member;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Liveness;
import io.agentsync.model.Severity;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.Cancellation;
import io.agentsync.model.report.JobOutcome;
import io.agentsync.model.report.JobOutcome.Agents;
import io.agentsync.model.report.JobSummary;
import io.agentsync.model.report.JobSummary.Why;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.report.WaitStatus.Standing;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * What has been read of one job or run, and the summary that follows from it.
 *
 * @param waits the states of the subjects
 * @param notes what the diagnosis says about the waits, the worst first
 */
record JobFacts(
    Scope scope,
    boolean cleanedUp,
    Optional<Cancellation> cancellation,
    List<Subject> subjects,
    List<WaitStatus> waits,
    List<Member> members,
    List<Note> notes) {

  /** A cause or a finding, with the wait that it concerns. */
  record Note(Optional<String> syncId, boolean over, Why why) {}

  /** Returns the summary; empty if nothing has happened in the job. */
  Optional<JobSummary> summary() {
    List<Instant> times = times();
    if (times.isEmpty()) {
      return Optional.empty();
    }
    JobOutcome outcome = JobOutcome.of(waits, cancellation.isPresent(), agents());
    if (cleanedUp && outcome == JobOutcome.RUNNING) {
      outcome = JobOutcome.ABANDONED;
    }
    Optional<Note> note =
        switch (outcome) {
          case RUNNING -> ofRunning();
          case FAILED ->
              error()
                  .or(this::failedAgent)
                  .or(
                      () ->
                          at(it -> it.countsAs(SyncState.ERROR), it -> "ended with " + it.word()));
          case PARTIAL -> ofPartial();
          case CANCELED ->
              cancellation.map(
                  it ->
                      note(
                          Severity.INFO,
                          "canceled by " + it.actor() + it.reason().map(": "::concat).orElse(""),
                          Set.of()));
          case ABANDONED ->
              at(it -> it.standing() == Standing.ABANDONED, it -> "no lead waited for the outcome")
                  .or(() -> at(it -> it.status().open(), it -> "cleaned up while it was open"));
          case GOOD ->
              at(
                  it -> it.status().outcome().equals(Optional.of(SyncOutcome.FORCED)),
                  it -> "forced" + it.status().actor().map(" by "::concat).orElse(""));
        };
    Optional<String> syncId = note.flatMap(Note::syncId);
    return Optional.of(
        new JobSummary(
            scope,
            outcome,
            cleanedUp,
            Collections.min(times),
            outcome == JobOutcome.RUNNING ? Optional.empty() : Optional.of(Collections.max(times)),
            waits.stream()
                .map(WaitStatus::status)
                .filter(it -> syncId.equals(Optional.of(it.syncId())))
                .findFirst(),
            note.map(Note::why)));
  }

  private Agents agents() {
    if (!cleanedUp && members.stream().anyMatch(this::isNeededAndWorking)) {
      return Agents.WORKING;
    }
    // A lead that is stopped with Ctrl-C also ends with an error.
    boolean failed =
        failedAgent().isPresent() && subjects.stream().noneMatch(JobFacts::isAbandoned);
    return failed || error().isPresent() ? Agents.FAILED : Agents.ENDED;
  }

  static boolean isAbandoned(Subject wait) {
    return wait.newest().flatMap(Generation::asGather).filter(Gather::abandoned).isPresent();
  }

  /**
   * A cleanup aborts the open gathers of a run in order to remove them, which is no new failure.
   */
  static WaitStatus afterCleanup(WaitStatus wait, BooleanSupplier archived) {
    return (wait.status().open() || wait.status().actor().equals(Optional.of("cleanup")))
            && archived.getAsBoolean()
        ? new WaitStatus(wait.status(), wait.gather(), wait.scope(), Standing.ABANDONED, Set.of())
        : wait;
  }

  private boolean isNeededAndWorking(Member agent) {
    return agent.isWorking() && !isDealtWith(agent);
  }

  private Optional<Note> error() {
    return first(it -> it.why().severity() == Severity.ERROR);
  }

  private Optional<Note> ofRunning() {
    return first(it -> !it.over() && it.why().severity() != Severity.INFO)
        .or(this::error)
        .or(this::failedAgent)
        .or(this::silentAgent)
        .or(() -> first(it -> !it.over()))
        .or(this::workingAgents)
        .or(
            () ->
                at(
                    it -> it.countsAs(SyncState.READY),
                    it ->
                        it.gather().isPresent()
                            ? "no lead has come yet"
                            : "no agent has arrived yet"))
        .or(() -> at(it -> it.countsAs(SyncState.SYNCING), it -> "still waiting"));
  }

  private Optional<Note> ofPartial() {
    Optional<Note> plain =
        at(WaitStatus::partial, it -> it.status().reason().orElse("met its minimum"));
    return first(it -> it.syncId().equals(plain.flatMap(Note::syncId))).or(() -> plain);
  }

  private Optional<Note> failedAgent() {
    return members.stream()
        .filter(it -> it.failure().isPresent() && !isDealtWith(it))
        .min(Comparator.comparing(Member::last))
        .map(it -> ofFailure(it.name(), it.failure().orElseThrow()));
  }

  private Note ofFailure(String agent, JobMembers.Failure failure) {
    Why why = Why.of(scope, Severity.ERROR, agent + " " + failure.words(), Set.of(agent));
    return new Note(Optional.empty(), true, why.withError(failure.error()));
  }

  private Optional<Note> silentAgent() {
    return members.stream()
        .filter(this::isNeededAndWorking)
        .flatMap(it -> it.registered().stream())
        .filter(it -> it.liveness() == Liveness.SUSPECT)
        .findFirst()
        .map(
            it ->
                note(
                    Severity.WARNING,
                    it.agentId() + " has stopped sending heartbeats",
                    Set.of(it.agentId())));
  }

  private Optional<Note> workingAgents() {
    List<AgentInfo> working =
        members.stream().filter(Member::isWorking).flatMap(it -> it.registered().stream()).toList();
    if (working.isEmpty()) {
      return Optional.empty();
    }
    List<String> names = working.stream().map(AgentInfo::agentId).toList();
    String doing =
        working.size() > 1
            ? " are running"
            : " is running" + working.get(0).lastAction().map(it -> " (" + it + ")").orElse("");
    return Optional.of(note(Severity.INFO, Phrases.some(names) + doing, Set.copyOf(names)));
  }

  /**
   * Returns whether a wait has taken note of an agent's failure, or has ended without the agent.
   */
  private boolean isDealtWith(Member agent) {
    return isDealtWith(agent.name(), agent.isWorking(), subjects, waits);
  }

  static boolean isDealtWith(
      String name, boolean working, List<Subject> subjects, List<WaitStatus> waits) {
    for (WaitStatus wait : waits) {
      SyncStatus point = wait.status();
      if (point.excused().contains(name)
          || (!point.open() && point.missing().contains(name))
          || wait.gather()
              .filter(it -> it.failures().containsKey(name) || it.late().contains(name))
              .isPresent()) {
        return true;
      }
    }
    return !working && subjects.stream().anyMatch(it -> it.accountsFor().containsKey(name));
  }

  private Optional<Note> first(Predicate<Note> wanted) {
    return notes.stream().filter(wanted).findFirst();
  }

  private Optional<Note> at(Predicate<WaitStatus> wanted, Function<WaitStatus, String> words) {
    return waits.stream()
        .filter(wanted)
        .findFirst()
        .map(
            it ->
                new Note(
                    Optional.of(it.status().syncId()),
                    !it.status().open(),
                    Why.of(scope, Severity.INFO, words.apply(it), Set.of())));
  }

  private Note note(Severity severity, String message, Set<String> agents) {
    return new Note(Optional.empty(), false, Why.of(scope, severity, message, agents));
  }

  /** Returns when things have happened in the job. What a cleanup has written does not count. */
  private List<Instant> times() {
    List<Instant> times = new ArrayList<>();
    for (Subject subject : subjects) {
      subject.newest().ifPresent(it -> times.add(it.openedAt().wall()));
      subject.seen().values().forEach(it -> times.add(it.at()));
    }
    waits.stream()
        .filter(it -> !it.calledOff())
        .forEach(it -> it.status().endedAt().ifPresent(times::add));
    members.forEach(it -> times.addAll(List.of(it.first(), it.last())));
    cancellation.ifPresent(it -> times.add(it.at()));
    return times;
  }
}
