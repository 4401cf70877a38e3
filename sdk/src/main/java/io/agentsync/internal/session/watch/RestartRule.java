package io.agentsync.internal.session.watch;

import io.agentsync.internal.registry.AgentState.Change;
import io.agentsync.internal.registry.Boots;
import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.RegistrationPeriod;
import io.agentsync.internal.state.OperationWriters;
import io.agentsync.internal.syncpoint.Barrier;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.journal.JournalStore.Life;
import io.agentsync.model.Domain;
import io.agentsync.model.Moment;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides whether the arrivals of a generation are left over from an earlier start of the team
 * (SP-26). A killed agent's arrival counts for the teammates that have survived it, but a new start
 * must not pass on it.
 *
 * <p>An instance judges the generation as one process has found it. It does no I/O itself, so the
 * protocol's explorers can run it.
 */
public final class RestartRule {

  /** How far two machines may differ in their estimates of the server's time. */
  private static final Duration BETWEEN_MACHINES = Duration.ofSeconds(1);

  /** What is known about processes. It has to be read after the generation. */
  public interface Evidence {

    /** Returns the life of a session. An expired one is alive if its process has reconnected. */
    Life lifeOf(String session);

    /** Returns the life of the session or process that a registration names. */
    Life lifeOf(Registration registration);

    Optional<Moment> startOf(String session);

    /** Returns an agent's registrations, oldest first. */
    List<RegistrationPeriod> registrationsOf(String agent);

    /** Announces agents, so that they can be read together. */
    default void prefetch(Collection<String> agents) {}
  }

  private final List<Arrive> arrivals;
  private final List<Arrive> previousArrivals;
  private final Set<String> team;
  private final Moment firstArrival;

  /** The latest arrival by each clock, so that a large team is not compared pair by pair. */
  private final Map<Optional<Domain>, Moment> latestArrivals = new HashMap<>();

  private final boolean provenBefore;
  private final Moment began;
  private final Evidence evidence;

  /**
   * Takes a snapshot of a generation that has arrivals.
   *
   * @param began when the callers' session began
   */
  public RestartRule(SyncPoint point, Barrier generation, Moment began, Evidence evidence) {
    this.arrivals = List.copyOf(generation.claims());
    this.previousArrivals =
        point
            .generation(generation.number() - 1)
            .map(it -> List.copyOf(it.claims()))
            .orElse(List.of());
    this.team = generation.spec().required();
    this.firstArrival = generation.first().orElseThrow().at();
    this.provenBefore = generation.isSuperseded();
    this.began = began;
    this.evidence = evidence;
    for (Arrive arrival : arrivals) {
      latestArrivals.merge(
          arrival.at().domain(),
          arrival.at(),
          (one, other) -> seemsEarlier(one, other) ? other : one);
    }
  }

  /** Returns whether a generation may have an arrival from before a session began. */
  public static boolean mayApply(Barrier generation, Moment began) {
    Arrive first = generation.first().orElse(null);
    return first != null && seemsEarlier(first.at(), began) && generation.asPhase().isEmpty();
  }

  /**
   * Returns the arrivals to withdraw: all of them if a caller belongs to a new start, and otherwise
   * none. The oldest comes first, because withdrawing a later arrival could restore an earlier
   * status, and complete the generation (SP-5).
   */
  public List<Arrive> toWithdraw(Collection<String> callers) {
    if (!followsArrivals(began) || !arrivals.stream().allMatch(this::isDead)) {
      return List.of();
    }
    evidence.prefetch(callers);
    evidence.prefetch(team);
    List<String> newcomers =
        callers.stream().filter(it -> isRegistered(it) && !isSurvivor(it)).toList();
    boolean proven =
        !newcomers.isEmpty()
            && !hasSurvivor()
            && (provenBefore
                || arrivals.stream().anyMatch(it -> isReplaced(it, began, evidence))
                || newcomers.stream().anyMatch(this::wasRestarted));
    return proven ? arrivals : List.of();
  }

  /** Returns the dead arrivals that a caller has to be warned of if it meets them. */
  public List<Arrive> toWarnOf(String caller) {
    List<Arrive> dead =
        arrivals.stream()
            .filter(it -> seemsEarlier(it.at(), began) && isDead(it))
            .filter(it -> !hasSurvived(caller, start -> seemsEarlier(it.at(), start)))
            .toList();
    boolean suspicious =
        !dead.isEmpty()
            && (arrivals.stream().allMatch(this::isDead)
                || dead.stream().anyMatch(it -> it.agent().equals(caller))
                || (isRegistered(caller) && wasRestarted(caller)));
    return suspicious ? dead : List.of();
  }

  /**
   * Returns whether another process has registered an arrival's agent since.
   *
   * @param own any moment of this process
   */
  public static boolean isReplaced(Arrive arrival, Moment own, Evidence evidence) {
    List<RegistrationPeriod> all = evidence.registrationsOf(arrival.agent());
    if (all.isEmpty()) {
      return false;
    }
    Registration newest = all.get(latestStart(all, evidence)).last();
    return precedes(arrival.at(), newest.since(), own)
        && !OperationWriters.areSame(arrival.op(), newest.op());
  }

  private boolean isDead(Arrive arrival) {
    return arrival.session().isPresent() && evidence.lifeOf(arrival.session().get()) == Life.DEAD;
  }

  /** What an earlier process has left in the registry does not make a caller registered. */
  private boolean isRegistered(String agent) {
    List<RegistrationPeriod> all = evidence.registrationsOf(agent);
    if (all.isEmpty() || !all.get(all.size() - 1).current()) {
      return false;
    }
    Registration held = all.get(all.size() - 1).last();
    Life life = evidence.lifeOf(held);
    return life == Life.ALIVE || (life == Life.UNKNOWN && followsArrivals(held.since()));
  }

  /** An unregistered member is known only by its arrival in the previous generation. */
  private boolean hasSurvivor() {
    return team.stream().anyMatch(this::isSurvivor)
        || previousArrivals.stream()
            .filter(it -> team.contains(it.agent()))
            .filter(it -> !isReplaced(it, began, evidence))
            .flatMap(it -> it.session().stream())
            .anyMatch(it -> evidence.lifeOf(it) == Life.ALIVE);
  }

  private boolean isSurvivor(String agent) {
    return hasSurvived(agent, this::followsArrivals) || hasOldCommand(agent);
  }

  /**
   * A command may run several programs in turn, and only the first shows a handover. The later ones
   * are still warned, because the command may be a loop that restarts them.
   */
  private boolean hasOldCommand(String agent) {
    return evidence.registrationsOf(agent).stream()
        .filter(it -> it.last().session().isEmpty())
        .reduce((earlier, later) -> later)
        .filter(it -> it.end().flatMap(Change::registration).isPresent())
        .map(RegistrationPeriod::last)
        .filter(it -> !it.profile().isDetached() && !followsArrivals(it.since()))
        .filter(it -> evidence.lifeOf(it) == Life.ALIVE)
        .isPresent();
  }

  /**
   * Returns whether an agent still has a session or process that is not new. That may be the
   * command of an {@code exec}, which has since handed the agent to a session.
   */
  private boolean hasSurvived(String agent, Predicate<Moment> isNew) {
    List<RegistrationPeriod> all = evidence.registrationsOf(agent);
    for (int i = all.size() - 1; i >= 0; i--) {
      RegistrationPeriod period = all.get(i);
      Registration held = period.last();
      if (!isNew.test(held.since())) {
        return mayBeRunning(period);
      }
      Optional<Moment> start = held.evidenceSession().flatMap(evidence::startOf);
      if (start.isPresent() && !isNew.test(start.get()) && mayBeRunning(period)) {
        return true;
      }
      if (i > 0 && !continues(all.get(i - 1), held, evidence)) {
        break;
      }
    }
    return false;
  }

  /** A session that may be alive keeps its agents. */
  private boolean mayBeRunning(RegistrationPeriod period) {
    Life life = evidence.lifeOf(period.last());
    return life == Life.ALIVE
        || (life == Life.UNKNOWN && period.current() && period.last().session().isPresent());
  }

  /**
   * Returns whether a registered agent's predecessor has died, failed or been stopped, with no end
   * recorded before the first arrival.
   */
  private boolean wasRestarted(String agent) {
    List<RegistrationPeriod> all = evidence.registrationsOf(agent);
    int start = latestStart(all, evidence);
    if (start == 0) {
      return false;
    }
    RegistrationPeriod predecessor = all.get(start - 1);
    Registration last = predecessor.last();
    if (last.stopped() || predecessor.reportedError().isPresent()) {
      return !last.reported().at().isBefore(firstArrival.wall());
    }
    Change end = predecessor.end().orElse(null);
    if (end == null) {
      return predecessor.ending(Optional.empty()) instanceof Ending.Died;
    }
    if (end.registration().isPresent()) {
      return evidence.lifeOf(last) == Life.DEAD && !last.endsWithClient();
    }
    return (end.failure().isPresent() || end.stop().isPresent())
        && !seemsEarlier(end.at(), firstArrival);
  }

  /** Returns the index of the registration with which an agent's latest process has begun. */
  private static int latestStart(List<RegistrationPeriod> all, Evidence evidence) {
    int start = all.size() - 1;
    while (start > 0 && continues(all.get(start - 1), all.get(start).last(), evidence)) {
      start--;
    }
    return start;
  }

  /** Returns whether a registration is only a reconnection, a retry or a handover. */
  private static boolean continues(
      RegistrationPeriod before, Registration next, Evidence evidence) {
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
                && evidence.lifeOf(held) != Life.ALIVE
                && evidence.lifeOf(next) == Life.ALIVE);
    return before.end().flatMap(Change::registration).isPresent() && !takeover;
  }

  private boolean followsArrivals(Moment moment) {
    return latestArrivals.values().stream().allMatch(it -> precedes(it, moment, began));
  }

  /** Returns whether the clocks prove the order of two moments (SP-11, SP-14). */
  private static boolean precedes(Moment earlier, Moment later, Moment own) {
    Duration gap = earlier.until(later).orElse(null);
    if (gap == null) {
      return !own.hasServerTime() && later.comparableWith(own) && Boots.provesReboot(earlier, own);
    }
    return gap.compareTo(earlier.comparableWith(later) ? Duration.ZERO : BETWEEN_MACHINES) > 0;
  }

  /** Compares by the wall clocks where nothing else can, which is good enough for a warning. */
  static boolean seemsEarlier(Moment one, Moment other) {
    return !one.elapsedUntil(other).isZero();
  }
}
