package io.agentsync.internal.registry;

import io.agentsync.internal.registry.AgentState.Change;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.Moment;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * One start of an agent, until its deregistration, death or replacement. A start that works in
 * several runs has one of these for each run.
 *
 * @param from when it began to work in this run
 * @param heldSince since when its last process has held the agent. Stored alarms go by this time.
 * @param changes its records, without the one that ended it
 * @param end the record that ended it, which may be the first one of the next start
 * @param info what a probe has found, if the agent is still registered
 */
public record Start(
    Beginning beginning,
    Instant from,
    Instant heldSince,
    List<Change> changes,
    Optional<Change> end,
    Ending ending,
    Optional<AgentInfo> info) {

  /**
   * The latest registration with which a start may have begun its work, for those who must not miss
   * a restart (SP-26, SP-28). It is the first one, unless a handover is not proven.
   */
  public record Beginning(Moment at, String op) {}

  /** The error with which a refused start ends says nothing about the job's work (JOB-17). */
  public Start {
    if (!(ending instanceof Ending.Running) && changes.stream().anyMatch(Change::refusal)) {
      ending = new Ending.Finished(ending.at());
    }
  }

  /** Returns the start with only some of its records, and with what a probe has found then. */
  Start probed(List<Change> known, Optional<AgentInfo> agent) {
    return new Start(
        beginning,
        from,
        heldSince,
        known,
        Optional.empty(),
        Endings.probed(known.getLast(), agent),
        agent);
  }

  /** Returns whether no record has ended it. */
  public boolean current() {
    return end.isEmpty();
  }

  /** Returns the registration as its last record left it. */
  public Registration last() {
    return changes.getLast().held();
  }

  /** Returns the last time at which the agent is known to have been running. */
  public Instant lastSign() {
    return ending.at();
  }

  /** Returns when it ended. A death has no time, so the record that follows it stands in. */
  public Instant endedBy() {
    return switch (ending) {
      case Ending.Died _ when end.isPresent() -> end.get().at().wall();
      case Ending.Replaced it when it.gone() -> end.orElseThrow().at().wall();
      case Ending.Removed it when it.failure().isPresent() -> it.failure().get().at();
      default -> ending.at();
    };
  }

  /**
   * Like {@link #ending}, for a program under {@code resume}, which is inactive once it returns.
   */
  public Ending endingOfProgram() {
    if (current() && info.isEmpty()) {
      // It has ended while it was being read, so only the next read can tell how.
      return Endings.unprobed(changes.getLast());
    } else if (!ending.isClean() && !(ending instanceof Ending.Died)) {
      return ending;
    } else if (last().status() == AgentStatus.INACTIVE) {
      return new Ending.Finished(ending.at());
    }
    return ending instanceof Ending.Died ? ending : new Ending.Stopped(ending.at());
  }

  /** Returns whether a record shows that the agent has left, and with no failure to deal with. */
  public boolean hasLeft() {
    return !current() && ending.isClean() && !(ending instanceof Ending.Replaced);
  }

  /** Returns whether the agent has deregistered itself after its code had returned. */
  public boolean hasReturned() {
    return ending instanceof Ending.Finished && deregistration().isPresent();
  }

  /** Returns the record with which the agent or an operator, but no cleanup, has ended it. */
  public Optional<Change> deregistration() {
    return end.filter(it -> it.registration().isEmpty() && !it.byCleanup());
  }

  /** Returns since when the agent no longer counts as registered, for whatever reason. */
  public Optional<Instant> leftAt() {
    if (end.isPresent() && end.get().registration().map(Registration::stopped).orElse(true)) {
      return Optional.of(end.get().at().wall());
    }
    return last().endsWithClient() && ending.isClean()
        ? Optional.of(changes.getLast().at().wall())
        : Optional.empty();
  }

  /** Returns the exception with which the agent was deregistered. */
  public Optional<AgentFailure> thrown() {
    return end.flatMap(Change::failure);
  }

  /** Returns the stop with which the agent was deregistered. */
  public Optional<AgentStop> stop() {
    return end.flatMap(Change::stop);
  }

  /** Returns the error that the last status reports, whatever has become of the agent. */
  public Optional<Ending.Failed> reportedError() {
    return Endings.reportedError(last());
  }

  public ErrorDetail errorDetail() {
    return thrown().map(AgentFailure::detail).orElse(last().detail());
  }

  /** Returns since when the agent has had the status {@code ERROR}, if that is its last one. */
  public Optional<Instant> failedAt() {
    int first = firstError();
    return first == changes.size() ? Optional.empty() : Optional.of(changes.get(first).at().wall());
  }

  /** Returns the registration as it was before that error, or else at the end. */
  public Optional<Registration> beforeError() {
    int first = firstError();
    return first == 0 ? Optional.empty() : Optional.of(changes.get(first - 1).held());
  }

  public Optional<String> actionBeforeError() {
    return beforeError().flatMap(Registration::action);
  }

  private int firstError() {
    int first = changes.size();
    while (first > 0 && changes.get(first - 1).held().status() == AgentStatus.ERROR) {
      first--;
    }
    return first;
  }

  /** Returns when the agent has last reported its status, even if it only repeated it. */
  public Moment lastStatus() {
    for (Change change : current() ? changes.reversed() : List.<Change>of()) {
      if (!change.at().equals(change.held().lastSeen())) {
        // Of the other records, each is also a sign of life.
        return change.at();
      } else if (!change.at().wall().isAfter(change.held().reported().at())) {
        break;
      }
    }
    return last().reported().lastReport();
  }

  /** Returns when it was refused because its job had completed (JOB-17). */
  public Optional<Instant> refusedAt() {
    return changes.stream().filter(Change::refusal).findFirst().map(it -> it.at().wall());
  }

  /** Returns the run that the agent was registered for, or has failed in. */
  public Optional<String> run() {
    return last().run().or(() -> thrown().flatMap(AgentFailure::run));
  }

  /** Returns the gather, if the agent was registered only to deliver to it. */
  public Optional<String> gather() {
    return last().profile().assignment().flatMap(Assignment::gather);
  }

  /** Returns where the agent was started, if it has recorded that. */
  public Optional<String> directory() {
    return last().profile().assignment().flatMap(Assignment::directory);
  }
}
