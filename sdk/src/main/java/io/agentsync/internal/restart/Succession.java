package io.agentsync.internal.restart;

import static io.agentsync.internal.restart.RestartRule.seemsEarlier;

import io.agentsync.internal.registry.AgentState.Change;
import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.RegistrationPeriod;
import io.agentsync.internal.registry.SignsOfLife.SessionLife;
import io.agentsync.internal.state.OperationWriters;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.model.Moment;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The processes that have held one agent's name in turn, as its registrations show them. */
final class Succession {

  private final String agent;
  private final RestartFacts facts;
  private final List<RegistrationPeriod> all;

  /** The index of the registration with which the latest process has begun; -1 if there is none. */
  private final int start;

  Succession(String agent, RestartFacts facts) {
    this.agent = agent;
    this.facts = facts;
    this.all = facts.registrationsOf(agent);
    int first = all.size() - 1;
    while (first > 0 && continues(all.get(first - 1), all.get(first).last())) {
      first--;
    }
    this.start = first;
  }

  /** Returns whether a registration is only a reconnection, a retry or a handover. */
  private boolean continues(RegistrationPeriod before, Registration next) {
    Registration held = before.last();
    if (held.session().isPresent()) {
      return next.session().isPresent() && OperationWriters.areSame(held.op(), next.op());
    }
    if (next.profile().isDetached()) {
      return true;
    }
    // In the records, the takeover of a killed command looks like a handover.
    boolean takeover =
        held.profile().isDetached()
            || (held.process().filter(it -> !it.starter()).isPresent()
                && facts.lifeOf(held) != SessionLife.ALIVE
                && facts.lifeOf(next) == SessionLife.ALIVE);
    return before.end().flatMap(Change::registration).isPresent() && !takeover;
  }

  /** Returns the registration that has not ended, if there is one. */
  Optional<Registration> current() {
    return all.isEmpty() || !all.get(all.size() - 1).current()
        ? Optional.empty()
        : Optional.of(all.get(all.size() - 1).last());
  }

  /** Returns the registration with which the latest process has begun. */
  Optional<Registration> latestStart() {
    return start < 0 ? Optional.empty() : Optional.of(all.get(start).last());
  }

  /** Returns whether the latest process has a predecessor that had not ended before a moment. */
  boolean mayHaveBeenHeldAt(Moment moment) {
    return start > 0
        && all.get(start - 1).end().filter(it -> seemsEarlier(it.at(), moment)).isEmpty();
  }

  /**
   * Returns whether the latest process took the name from one that still held it when the session
   * of the latest began. Such a successor starts with its registration.
   *
   * @param arrivals arrivals of any agents, which may show that the predecessor was still running
   */
  boolean hasTakenOver(Stream<Arrive> arrivals) {
    if (start <= 0) {
      return false;
    }
    if (all.get(start).changes().get(0).waited()) {
      return true;
    }
    Registration successor = all.get(start).last();
    Moment began = successor.evidenceSession().flatMap(facts::startOf).orElse(null);
    if (began == null || !mayHaveBeenHeldAt(began)) {
      return false;
    }
    RegistrationPeriod predecessor = all.get(start - 1);
    Registration last = predecessor.last();
    Stream<Moment> records =
        Stream.concat(
                predecessor.changes().stream(),
                predecessor.end().filter(it -> it.registration().isEmpty()).stream())
            .filter(it -> !it.byAnother())
            .map(Change::at);
    Stream<Moment> arrived =
        arrivals.filter(it -> OperationWriters.areSame(it.op(), last.op())).map(Arrive::at);
    return Stream.concat(records, arrived).anyMatch(it -> seemsEarlier(began, it))
        || seemsEarlier(began, facts.lastSeen(agent, last));
  }

  /**
   * Returns whether the agent still has a session or process that is not new. That may be the
   * command of an {@code exec}, which has since handed the agent to a session.
   *
   * @param startsWithSession whether an old session makes a new registration old
   * @param isOver decides whether a session counts as ended
   */
  boolean hasSurvived(
      Predicate<Moment> isNew, BooleanSupplier startsWithSession, Predicate<String> isOver) {
    for (int i = all.size() - 1; i >= 0 && i >= start; i--) {
      RegistrationPeriod period = all.get(i);
      Registration held = period.last();
      if (!isNew.test(held.since())) {
        return mayBeRunning(period, isOver);
      }
      Optional<Moment> began = held.evidenceSession().flatMap(facts::startOf);
      if (began.filter(isNew.negate()).isPresent()
          && startsWithSession.getAsBoolean()
          && mayBeRunning(period, isOver)) {
        return true;
      }
    }
    return false;
  }

  /** A session that may be alive keeps its agents. */
  private boolean mayBeRunning(RegistrationPeriod period, Predicate<String> isOver) {
    Optional<String> session = period.last().session();
    SessionLife life = facts.lifeOf(period.last());
    return (life == SessionLife.ALIVE
            || (life == SessionLife.UNKNOWN && period.current() && session.isPresent()))
        && session.filter(isOver).isEmpty();
  }

  /**
   * A command may run several programs in turn, and only the first shows a handover. The later ones
   * are still warned, because the command may be a loop that restarts them.
   */
  boolean hasOldCommand(Predicate<Moment> isNew) {
    return all.stream()
        .filter(it -> it.last().session().isEmpty())
        .reduce((earlier, later) -> later)
        .filter(it -> it.end().flatMap(Change::registration).isPresent())
        .map(RegistrationPeriod::last)
        .filter(it -> !it.profile().isDetached() && !isNew.test(it.since()))
        .filter(it -> facts.lifeOf(it) == SessionLife.ALIVE)
        .isPresent();
  }

  /**
   * Returns whether the predecessor of the latest process has died, failed or been stopped, with no
   * end recorded before a moment.
   *
   * @param isOver decides whether a session counts as ended
   */
  boolean predecessorWasCutShort(Moment notBefore, Predicate<String> isOver) {
    if (start <= 0) {
      return false;
    }
    RegistrationPeriod predecessor = all.get(start - 1);
    Registration last = predecessor.last();
    if (last.stopped() || predecessor.reportedError().isPresent()) {
      return !last.reported().at().isBefore(notBefore.wall());
    }
    Change end = predecessor.end().orElse(null);
    if (end == null) {
      return predecessor.ending(Optional.empty()) instanceof Ending.Died;
    }
    if (end.registration().isPresent()) {
      return facts.lifeOf(last) == SessionLife.DEAD && !last.endsWithClient();
    }
    if (seemsEarlier(end.at(), notBefore)) {
      return false;
    }
    // An operator deregisters a killed agent to free its name.
    return end.failure().isPresent()
        || end.stop().isPresent()
        || (end.byAnother()
            && last.evidenceSession()
                .filter(it -> !facts.hasEndedProperly(it) && isOver.test(it))
                .isPresent());
  }
}
