package io.agentsync.internal.restart;

import io.agentsync.internal.registry.Boots;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.SignsOfLife.SessionLife;
import io.agentsync.internal.state.OperationWriters;
import io.agentsync.internal.syncpoint.Barrier;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.model.Domain;
import io.agentsync.model.Moment;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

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

  /**
   * Says that some callers belong to a new start, provided that some sessions are about to expire.
   * On a server, a killed process looks alive until then.
   */
  public record Doubt(Set<String> callers, Set<String> sessions) {}

  private final List<Arrive> arrivals;
  private final List<Arrive> previousArrivals;
  private final Set<String> team;
  private final Moment firstArrival;

  /** The latest arrival by each clock, so that a large team is not compared pair by pair. */
  private final Map<Optional<Domain>, Moment> latestArrivals = new HashMap<>();

  private final boolean provenBefore;
  private final Moment began;
  private final RestartFacts facts;
  private final Map<String, Succession> successions = new HashMap<>();

  /**
   * Takes a snapshot of a generation that has arrivals.
   *
   * @param began when the callers' session began
   */
  public RestartRule(SyncPoint point, Barrier generation, Moment began, RestartFacts facts) {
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
    this.facts = facts;
    for (Arrive arrival : arrivals) {
      latestArrivals.merge(
          arrival.at().domain(),
          arrival.at(),
          (one, other) -> seemsEarlier(one, other) ? other : one);
    }
  }

  /** Returns whether a generation may have an arrival from before a start. */
  public static boolean mayApply(Barrier generation, Moment start) {
    Arrive first = generation.first().orElse(null);
    return first != null && seemsEarlier(first.at(), start) && generation.asPhase().isEmpty();
  }

  /**
   * Returns the arrivals to withdraw: all of them if a caller belongs to a new start, and otherwise
   * none. The oldest comes first, because withdrawing a later arrival could restore an earlier
   * status, and complete the generation (SP-5).
   */
  public List<Arrive> toWithdraw(Collection<String> callers) {
    return inNewStart(callers, this::isDead).isEmpty() ? List.of() : arrivals;
  }

  /** Returns what keeps {@link #toWithdraw} from withdrawing, if that is only the old sessions. */
  public Optional<Doubt> doubt(Collection<String> callers) {
    Set<String> unexpired = new TreeSet<>();
    List<String> restarted =
        inNewStart(
            callers,
            session -> {
              if (!facts.isOwn(session) && !isDead(session)) {
                unexpired.add(session);
              }
              return !facts.isOwn(session);
            });
    return restarted.isEmpty() || unexpired.isEmpty()
        ? Optional.empty()
        : Optional.of(new Doubt(Set.copyOf(restarted), unexpired));
  }

  /**
   * Returns the callers that belong to a new start. The conditions that read least come first.
   *
   * @param isOver decides whether a session of the earlier start counts as ended
   */
  private List<String> inNewStart(Collection<String> callers, Predicate<String> isOver) {
    if (!arrivals.stream().allMatch(it -> it.session().filter(isOver).isPresent())) {
      return List.of();
    }
    facts.prefetch(Stream.concat(callers.stream(), arrivals.stream().map(Arrive::agent)).toList());
    List<String> registered = callers.stream().filter(this::isRegistered).toList();
    if (!showsRestart(registered, isOver)) {
      return List.of();
    }
    List<String> newcomers =
        registered.stream()
            .filter(it -> (followsArrivals(began) || hasTakenOver(it)) && !isSurvivor(it, isOver))
            .toList();
    return showsRestart(newcomers, isOver) && !hasSurvivor(isOver) ? newcomers : List.of();
  }

  private boolean showsRestart(List<String> callers, Predicate<String> isOver) {
    return !callers.isEmpty()
        && (provenBefore
            || callers.stream().anyMatch(this::standsInForAnArrival)
            || arrivals.stream().anyMatch(this::isReplaced)
            || callers.stream()
                .anyMatch(it -> successionOf(it).predecessorWasCutShort(firstArrival, isOver)));
  }

  /**
   * Without {@code execute}, only its objects show that a process runs an arrival's agent again.
   */
  private boolean standsInForAnArrival(String caller) {
    return facts.hasObjectFor(caller)
        && arrivals.stream().anyMatch(it -> facts.hasObjectFor(it.agent()));
  }

  /** Returns the dead arrivals that a caller has to be warned of if it meets them. */
  public List<Arrive> toWarnOf(String caller) {
    List<Arrive> dead =
        arrivals.stream().filter(it -> isDead(it) && mayPrecede(it, caller)).toList();
    boolean suspicious =
        !dead.isEmpty()
            && (arrivals.stream().allMatch(this::isDead)
                || dead.stream().anyMatch(it -> it.agent().equals(caller))
                || standsInForAnArrival(caller)
                || (isRegistered(caller)
                    && successionOf(caller).predecessorWasCutShort(firstArrival, this::isDead)));
    return suspicious ? dead : List.of();
  }

  /** No record has the time of a death, so a successor may have taken over without proof. */
  private boolean mayPrecede(Arrive arrival, String caller) {
    Succession own = successionOf(caller);
    boolean isSuccessor =
        own.current().flatMap(Registration::session).filter(facts::isOwn).isPresent()
            && own.mayHaveBeenHeldAt(began);
    Predicate<Moment> isLater = start -> seemsEarlier(arrival.at(), start);
    return (isSuccessor || isLater.test(began))
        && !own.hasSurvived(isLater, () -> !isSuccessor, this::isDead);
  }

  /**
   * Returns whether another process has registered an arrival's agent since.
   *
   * @param own any moment of this process
   */
  public static boolean isReplaced(Arrive arrival, Moment own, RestartFacts facts) {
    return new Succession(arrival.agent(), facts)
        .latestStart()
        .filter(it -> precedes(arrival.at(), it.since(), own))
        .filter(it -> !OperationWriters.areSame(arrival.op(), it.op()))
        .isPresent();
  }

  private boolean isReplaced(Arrive arrival) {
    return isReplaced(arrival, began, facts);
  }

  private boolean isDead(Arrive arrival) {
    return arrival.session().filter(this::isDead).isPresent();
  }

  private boolean isDead(String session) {
    return facts.lifeOf(session) == SessionLife.DEAD;
  }

  /** What an earlier process has left in the registry does not make a caller registered. */
  private boolean isRegistered(String agent) {
    if (standsInForAnArrival(agent)) {
      return true;
    }
    Registration held = successionOf(agent).current().orElse(null);
    SessionLife life = held == null ? SessionLife.DEAD : facts.lifeOf(held);
    return life == SessionLife.ALIVE
        || (held != null && life == SessionLife.UNKNOWN && followsArrivals(held.since()));
  }

  /** An unregistered member is known only by its arrival in the previous generation. */
  private boolean hasSurvivor(Predicate<String> isOver) {
    facts.prefetch(team);
    return team.stream().anyMatch(it -> isSurvivor(it, isOver))
        || previousArrivals.stream()
            .filter(it -> team.contains(it.agent()) && !isReplaced(it))
            .flatMap(it -> it.session().stream())
            .anyMatch(it -> facts.lifeOf(it) == SessionLife.ALIVE && !isOver.test(it));
  }

  private boolean isSurvivor(String agent, Predicate<String> isOver) {
    Succession its = successionOf(agent);
    return its.hasSurvived(this::followsArrivals, () -> !hasTakenOver(agent), isOver)
        || its.hasOldCommand(this::followsArrivals);
  }

  private boolean hasTakenOver(String agent) {
    Succession its = successionOf(agent);
    return its.latestStart().filter(it -> followsArrivals(it.since())).isPresent()
        && its.hasTakenOver(Stream.concat(arrivals.stream(), previousArrivals.stream()));
  }

  private Succession successionOf(String agent) {
    return successions.computeIfAbsent(agent, it -> new Succession(it, facts));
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
  public static boolean seemsEarlier(Moment one, Moment other) {
    return !one.elapsedUntil(other).isZero();
  }
}
