package io.agentsync.internal.barrier;

import io.agentsync.internal.barrier.TeamFinder.Found;
import io.agentsync.internal.codec.SyncRecordCodec;
import io.agentsync.internal.session.context.Ticker;
import io.agentsync.internal.syncpoint.Membership;
import io.agentsync.internal.syncpoint.PhaseCall;
import io.agentsync.internal.syncpoint.PhaseCount;
import io.agentsync.internal.syncpoint.PhaseCount.OpenAttempt;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.thread.Threads;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.SyncFailedException;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.model.report.PhasePosition;
import io.agentsync.model.report.Team;
import io.agentsync.model.text.LoggerNames;
import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.StoredPayload;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One member's way through the phases of its team, which {@code Phases} offers to applications
 * (SP-23). One thread at a time may advance, and any thread may ask where the member is.
 */
public final class Member {

  private static final Logger LOG = LoggerFactory.getLogger(LoggerNames.PHASES);

  /** Engines do not reveal their session timeout, which is 10 seconds by default. */
  private static final Duration TO_EXPIRE = Duration.ofMinutes(1);

  private static final Duration POLL = Duration.ofMillis(250);

  /**
   * Where a member is.
   *
   * @param awaited the agents to wait for, which may be more than the member's own list names
   * @param results the last result of each phase, unless it has none or the store has lost it
   */
  private record Place(
      PhasePosition position, Set<String> awaited, Map<String, SyncResult> results) {}

  private final PhaseWaits waits;
  private final TeamFinder finder;
  private final Membership membership;
  private volatile Place place;

  private Member(PhaseWaits waits, TeamFinder finder, Found found) {
    this.waits = waits;
    this.finder = finder;
    this.membership = new Membership(finder.phases(), finder.list());
    this.place = placeIn(found);
  }

  /** Joins a team, and first completes a wait that the agent's earlier process has begun. */
  public static Member join(PhaseWaits waits, Set<String> team, List<String> phases)
      throws InterruptedException {
    Set<String> list = new TreeSet<>(team);
    list.add(waits.agent());
    waits.joining.accept(phases.get(0), waits);
    TeamFinder finder = new TeamFinder(waits.context, waits.agent(), phases, list);
    waits.requireOwnName();
    Found found = outlastOldTeam(waits, finder, waits.retrying(finder::join));
    // Joining can take long enough for the member to be replaced, or its job to be canceled.
    waits.requireOwnName();
    Member member = new Member(waits, finder, waits.retrying(() -> finder.unlessCanceled(found)));
    member.rivalAt(member.place).warnOfOwnList();
    Arrive earlier = found.current().finished().orElse(null);
    if (earlier != null) {
      member.advance(earlier.payload());
    }
    return member;
  }

  /**
   * On a server, a killed team seems to be alive until its sessions expire, and its open wait would
   * refuse a longer list. So this waits until that wait has ended or has proved to be left over.
   */
  private static Found outlastOldTeam(PhaseWaits waits, TeamFinder finder, Found first)
      throws InterruptedException {
    OpenAttempt old = finder.obstacle(first).orElse(null);
    if (old == null || waits.context.store().onOneMachine()) {
      return first;
    }
    LOG.info(
        "Agent {} has found an open wait of a team with other members at {}. It is waiting for up to {} seconds, in case that team has just been killed.",
        waits.agent(),
        waits.context.scope().inLog(first.team().phase()),
        TO_EXPIRE.toSeconds());
    long end = Ticker.SYSTEM.nanos() + TO_EXPIRE.toNanos();
    Found found = first;
    while (finder.obstacle(found).filter(it -> it.nonce().equals(old.nonce())).isPresent()
        && Ticker.SYSTEM.nanos() - end < 0) {
      Threads.pauseInterruptibly(POLL);
      found = waits.retrying(() -> finder.abortLeftOver(finder.find()));
    }
    return found;
  }

  private Place placeIn(Found found) {
    Team team = found.team();
    return new Place(team.position(), team.awaitedBy(membership.team()), found.results());
  }

  public String phase() {
    return phaseAt(place.position());
  }

  private String phaseAt(PhasePosition position) {
    return membership.phases().get(position.index());
  }

  public long round() {
    return place.position().round();
  }

  public SyncResult advance() throws InterruptedException {
    return advance(Optional.empty());
  }

  public SyncResult advanceWith(Object payload) throws InterruptedException {
    return advance(SyncRecordCodec.payload(waits.agent(), payload));
  }

  private SyncResult advance(Optional<StoredPayload> payload) throws InterruptedException {
    Place from = place;
    SyncResult result = meet(from, payload);
    Place next = after(from, result);
    // A member may also be replaced while it waits, and must then not begin the next phase.
    waits.requireOwnName();
    place = next;
    return result;
  }

  private Place after(Place from, SyncResult result) throws InterruptedException {
    boolean inStep =
        !result.late()
            && result.arrived().contains(waits.agent())
            && result.required().equals(membership.team());
    if (!inStep) {
      warnOfRemoval(result);

      return placeIn(waits.retrying(finder::find));
    }
    Map<String, SyncResult> results = new HashMap<>(from.results());
    results.put(result.syncId(), result);
    return new Place(from.position().next(membership.phases().size()), membership.team(), results);
  }

  /** If the others are down, a list that names only this member looks just like a smaller team. */
  private void warnOfRemoval(SyncResult result) {
    List<String> removed =
        result.excused().stream().filter(it -> !membership.team().contains(it)).toList();
    if (!removed.isEmpty() && waits.claim(List.of(result.syncId(), result.generation(), removed))) {
      LOG.warn(
          "Agent {} has passed {} without {}, which its list of the team lacks. If that list is wrong, restart the team with the right one.",
          waits.agent(),
          waits.context.scope().inLog(result.syncId()),
          Phrases.some(NameOrder.sorted(removed)));
    }
  }

  private SyncResult meet(Place at, Optional<StoredPayload> payload) throws InterruptedException {
    String phase = phaseAt(at.position());
    long round = at.position().round();
    RivalList rival = rivalAt(at);
    while (true) {
      try {
        return waits.meet(phase, at.awaited(), new PhaseCall(round, membership, payload));
      } catch (InvalidRequestException refused) {
        return waits.retrying(() -> afterRefusal(phase, round, refused));
      } catch (SyncFailedException failed) {
        if (!rival.outlast(failed.result())) {
          throw failed;
        }
      }
    }
  }

  private RivalList rivalAt(Place at) {
    SyncResult previous = at.results().get(Team.before(membership.phases(), at.position().index()));
    return new RivalList(waits, finder, Optional.ofNullable(previous).map(SyncResult::required));
  }

  /** A round is refused if it is no longer in the history, or if the one before has not ended. */
  private SyncResult afterRefusal(String phase, long round, InvalidRequestException refused) {
    PhaseCount count = finder.count(phase);
    if (count.completed() < round - 1) {
      throw finder.startAfresh(
          "Agent \"%s\" is in round %d, but the store has only %d completed rounds of %s. It may have been deleted or restored."
              .formatted(waits.agent(), round, count.completed(), phase));
    }
    if (count.completed() < round) {
      throw refused;
    }
    Optional<SyncResult> saved =
        count.completed() == round ? finder.lastResult(phase, count) : Optional.empty();
    return saved.orElseGet(() -> withoutDetails(phase, round, count));
  }

  private SyncResult withoutDetails(String phase, long round, PhaseCount count) {
    return new SyncResult(
        phase,
        count.newestEnded(),
        SyncOutcome.COMPLETED,
        true,
        membership.team(),
        Set.of(),
        Set.of(),
        Set.of(),
        Map.of(),
        Optional.of("round %d has ended, and a cleanup has deleted its details".formatted(round)),
        Optional.empty(),
        Duration.ZERO);
  }

  public Optional<SyncResult> resultOf(String phase) {
    int index = membership.phases().indexOf(phase);
    if (index < 0) {
      throw new InvalidRequestException(
          "\"%s\" is not a phase of this team. Its phases are %s."
              .formatted(phase, String.join(", ", membership.phases())));
    }
    Place now = place;
    long round = now.position().completedAt(index);
    SyncResult result = now.results().get(phase);
    if (result == null && round > 0) {
      throw finder.startAfresh(
          "The result of %s in round %d is no longer in the store. A cleanup by an earlier version of agent-sync may have deleted it."
              .formatted(phase, round));
    }
    return Optional.ofNullable(result);
  }

  @Override
  public String toString() {
    PhasePosition now = place.position();
    return phaseAt(now) + " in round " + now.round();
  }
}
