package io.agentsync.internal.registry;

import io.agentsync.internal.registry.AgentRecord.Deregister;
import io.agentsync.internal.registry.AgentState.Change;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Liveness;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The period from an agent's registration for one job or run until its deregistration, death or
 * replacement. This class decides how that period has ended.
 *
 * @param from when the agent was registered for this run
 * @param changes the records that changed it, without the one that ended it
 * @param end empty if it has not ended, or if the agent has not recorded its end itself
 * @param current whether this is still the agent's registration
 */
public record RegistrationPeriod(
    Instant from, List<Change> changes, Optional<Change> end, boolean current) {

  /** Divides the journals of an agent, oldest first, into its registrations. */
  public static List<RegistrationPeriod> of(List<AgentState> journals) {
    List<RegistrationPeriod> periods = new ArrayList<>();
    List<Change> open = new ArrayList<>();
    Instant from = Instant.MIN;
    for (AgentState journal : journals) {
      for (Change change : journal.changes()) {
        Registration next = change.registration().orElse(null);
        Registration held = open.isEmpty() ? null : open.getLast().registration().orElseThrow();
        if (held != null && (next == null || !continues(held, next))) {
          boolean own = next == null ? !isCleanup(change, held, journal) : isHandover(held, next);
          periods.add(
              new RegistrationPeriod(
                  from, List.copyOf(open), own ? Optional.of(change) : Optional.empty(), false));
          open.clear();
        }
        if (next != null) {
          if (open.isEmpty()) {
            from = (held != null && isUpdate(held, next) ? change.at() : next.since()).wall();
          }
          open.add(change);
        }
      }
    }
    if (!open.isEmpty()) {
      periods.add(new RegistrationPeriod(from, List.copyOf(open), Optional.empty(), true));
    }
    return periods;
  }

  /**
   * A process that registers its own agent again keeps the first time, which tells an update from a
   * restart.
   */
  private static boolean isUpdate(Registration held, Registration next) {
    return next.since().equals(held.since());
  }

  private static boolean continues(Registration held, Registration next) {
    return isUpdate(held, next) && next.run().equals(held.run());
  }

  /** A cleanup may remove a dead agent days later, which says nothing about its work. */
  private static boolean isCleanup(Change end, Registration held, AgentState journal) {
    Deregister record =
        journal.deregistered().filter(it -> it.registration().equals(held.op())).orElse(null);
    if (record == null) {
      return journal.removed().filter(it -> it.at().equals(end.at())).isPresent();
    }
    return record.op().startsWith(Deregister.BY_CLEANUP);
  }

  /**
   * Returns whether a new registration continues the same work, and so proves no death: {@code
   * exec} hands its agent to its command, the command may open a session, and a session may move on
   * to the next run.
   */
  private static boolean isHandover(Registration held, Registration next) {
    return held.status() != AgentStatus.ERROR
        && (held.session().isEmpty()
            ? next.process().filter(AgentProcess::starter).isEmpty()
            : isUpdate(held, next));
  }

  /**
   * Returns how the registration has ended.
   *
   * @param info the agent as it is now; empty if it no longer counts as registered
   */
  public Ending ending(Optional<AgentInfo> info) {
    Ending ending = endingByRecords(info);
    // The error that a refused start ends with says nothing about the job's work (JOB-17).
    return ending instanceof Ending.Running || refusedAt().isEmpty()
        ? ending
        : new Ending.Finished();
  }

  /** Returns when this start was refused because its job had completed (JOB-17). */
  public Optional<Instant> refusedAt() {
    for (Change change : changes) {
      if (change.refusal()) {
        return Optional.of(change.at().wall());
      }
    }
    return Optional.empty();
  }

  /** Returns whether the next registration continues the same start, as under {@code exec}. */
  boolean wasHandedOver() {
    return end.flatMap(Change::registration).isPresent();
  }

  /** Returns where the agent was started, if it has recorded that. */
  public Optional<String> directory() {
    return last().profile().assignment().flatMap(Assignment::directory);
  }

  private Ending endingByRecords(Optional<AgentInfo> info) {
    AgentFailure thrown = end.flatMap(Change::failure).orElse(null);
    if (thrown != null && thrown.ofCommand()) {
      return new Ending.Failed(
          lastRecord(), Optional.empty(), Optional.of(thrown.error()), thrown.detail());
    }
    if (thrown != null) {
      return thrown.passedOn().isPresent()
          ? new Ending.PassedOn(lastRecord(), thrown)
          : new Ending.Failed(lastRecord(), Optional.of(thrown), Optional.empty(), thrown.detail());
    }
    if (end.isPresent() || last().stopped() || (current && info.isEmpty())) {
      return new Ending.Finished();
    }
    Liveness now = current ? info.orElseThrow().liveness() : livenessAfterTakeover();
    Optional<Ending.Failed> error = reportedError();
    // A running agent may report ERROR too, but only a failed execution records an exception.
    if (error.isPresent() && (now != Liveness.ALIVE || error.get().isException())) {
      return error.get();
    }
    if (now == Liveness.DEAD) {
      return new Ending.Died(last().action());
    }
    return current
        ? new Ending.Running(error.isPresent(), now == Liveness.SUSPECT)
        : new Ending.Finished();
  }

  /**
   * Like {@link #ending}, for a program under {@code resume}, which becomes inactive when it
   * returns.
   */
  public Ending endingOfProgram(Optional<AgentInfo> info) {
    if (current && info.isEmpty()) {
      // It has ended while it was being read, so only the next read can tell how.
      return new Ending.Running(false, false);
    }
    Ending ending = ending(info);
    if (!(ending instanceof Ending.Finished || ending instanceof Ending.Died)) {
      return ending;
    }
    if (last().status() == AgentStatus.INACTIVE) {
      return new Ending.Finished();
    }
    return ending instanceof Ending.Died ? ending : new Ending.Stopped(lastRecord());
  }

  /** Returns whether the records alone show that a program under {@code resume} has returned. */
  public boolean hasReturned() {
    return endingOfProgram(Optional.empty()) instanceof Ending.Finished;
  }

  /**
   * Counts how many of an agent's last registrations have ended in a death at work. An inactive
   * agent was not working: it is a queued worker, or a program that has returned.
   *
   * @param info the agent as it is now, if it is registered
   */
  public static int deathsInARow(List<RegistrationPeriod> periods, Optional<AgentInfo> info) {
    int deaths = 0;
    while (deaths < periods.size() && periods.get(periods.size() - 1 - deaths).diedAtWork(info)) {
      deaths++;
    }
    return deaths;
  }

  private boolean diedAtWork(Optional<AgentInfo> info) {
    return ending(info) instanceof Ending.Died && last().status() != AgentStatus.INACTIVE;
  }

  /** Returns whether the records alone show that the agent has finished. */
  public boolean hasFinished() {
    return (!current || last().stopped()) && ending(Optional.empty()) instanceof Ending.Finished;
  }

  /**
   * Like {@link #hasFinished}, without the handovers that are part of each start under {@code
   * exec}.
   */
  public boolean hasLeft() {
    return hasFinished() && !wasHandedOver();
  }

  /** Returns the stop with which the agent was deregistered, if it has recorded one. */
  public Optional<AgentStop> stop() {
    return end.flatMap(Change::stop);
  }

  /**
   * Returns the liveness that follows if another process has ended the registration. It may do that
   * only after the death of the session or process that held it.
   */
  private Liveness livenessAfterTakeover() {
    Registration held = last();
    boolean tied =
        held.session().isPresent() || held.process().filter(it -> !it.starter()).isPresent();
    return tied && !held.endsWithClient() ? Liveness.DEAD : Liveness.UNKNOWN;
  }

  /** Returns the error that the last status reports, whatever has become of the agent. */
  public Optional<Ending.Failed> reportedError() {
    Registration held = last();
    return held.status() == AgentStatus.ERROR && !held.stopped()
        ? Optional.of(
            new Ending.Failed(held.reported().at(), Optional.empty(), held.action(), held.detail()))
        : Optional.empty();
  }

  /** Returns what the agent had said that it was doing before it reported an error. */
  public Optional<String> actionBeforeError() {
    return changes.reversed().stream()
        .flatMap(it -> it.registration().stream())
        .filter(it -> it.status() != AgentStatus.ERROR)
        .findFirst()
        .flatMap(Registration::action);
  }

  /** Returns the registration as its last record left it. */
  public Registration last() {
    return changes.getLast().registration().orElseThrow();
  }

  /** Returns the last time at which the agent is known to have been running in this period. */
  public Instant lastSign(Optional<AgentInfo> info) {
    Ending ending = ending(info);
    if (ending instanceof Ending.Failed failed) {
      return failed.at();
    }
    return info.filter(any -> current && ending instanceof Ending.Died)
        .map(AgentInfo::lastSeen)
        .filter(lastRecord()::isBefore)
        .orElse(lastRecord());
  }

  private Instant lastRecord() {
    if (last().stopped()) {
      // A stopped command stays registered, and may be deregistered much later.
      return last().reported().at();
    }
    return end.orElse(changes.getLast()).at().wall();
  }

  /** Returns the run that the agent was registered for, or has failed in. */
  public Optional<String> run() {
    return last().run().or(() -> end.flatMap(Change::failure).flatMap(AgentFailure::run));
  }

  /** Returns the gather, if the agent was registered only to deliver to it. */
  public Optional<String> gather() {
    return last().profile().assignment().flatMap(Assignment::gather);
  }
}
