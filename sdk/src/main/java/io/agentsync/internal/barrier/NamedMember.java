package io.agentsync.internal.barrier;

import io.agentsync.internal.barrier.PhaseWaits.Passed;
import io.agentsync.internal.barrier.TeamFinder.Found;
import io.agentsync.internal.command.MemberListener;
import io.agentsync.internal.session.context.Ticker;
import io.agentsync.internal.syncpoint.Membership;
import io.agentsync.internal.syncpoint.NameSets;
import io.agentsync.internal.syncpoint.PhaseCall;
import io.agentsync.internal.syncpoint.PhaseCount.OpenAttempt;
import io.agentsync.internal.syncpoint.PhaseState;
import io.agentsync.internal.thread.Threads;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.SyncFailedException;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.model.report.Team;
import io.agentsync.model.text.LoggerNames;
import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.StoredPayload;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A member that has joined with its own list of the named members (SP-25). */
public final class NamedMember extends Member {

  private static final Logger LOG = LoggerFactory.getLogger(LoggerNames.PHASES);

  /** Engines do not reveal their session timeout, which is 10 seconds by default. */
  private static final Duration TO_EXPIRE = Duration.ofMinutes(1);

  private static final Duration POLL = Duration.ofMillis(250);

  private final Set<String> list;

  private NamedMember(PhaseWaits waits, TeamFinder finder, Found found) {
    super(waits, finder, Place.of(found, found.team().awaitedBy(finder.list())));
    this.list = finder.list();
  }

  /** Joins a team, and first completes a wait that the agent's earlier process has begun. */
  public static Member join(
      PhaseWaits waits, Set<String> team, List<String> phases, MemberListener listener)
      throws InterruptedException {
    List<String> host = waits.lease.hostTeam().filter(it -> !it.equals(phases)).orElse(null);
    if (host != null) {
      throw new InvalidRequestException(
          "Agent \"%s\" cannot join the phases %s, because it is a guest at the phases %s, and the two teams could deadlock. Add a further phase to that team instead."
              .formatted(waits.agent(), Phrases.some(phases), Phrases.some(host)));
    }
    waits.requireOwnProject(phases);
    waits.joinTeam(phases.getFirst());
    TeamFinder finder =
        new TeamFinder(
            waits.context, waits.agent(), phases, NameSets.union(team, Set.of(waits.agent())));
    waits.requireOwnName();
    Found found = outlastOldTeam(waits, finder, waits.retrying(finder::join));
    // Joining can take long enough for the member to be replaced, or its job to be canceled.
    waits.requireOwnName();
    waits.retrying(() -> {
      finder.requireNotCanceled(found.team().phase());
      return true;
    });
    waits.noteNewTeam(phases);
    NamedMember member = new NamedMember(waits, finder, found);
    member.dropGuestsAfter(listener.dropAfter());
    member.rivalAt(member.place).warnOfOwnList();
    member.completeEarlierWait(found);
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

  @Override
  Place placeIn(Found found) {
    return Place.of(found, found.team().awaitedBy(list));
  }

  @Override
  public void leave() {
    throw cannotLeave();
  }

  @Override
  SyncResult advance(Optional<StoredPayload> payload) throws InterruptedException {
    return pass(payload);
  }

  @Override
  SyncResult pass(Optional<StoredPayload> payload) throws InterruptedException {
    Place from = place;
    SyncResult result = super.pass(payload);
    if (result.arrived().size() < result.required().size()) {
      warnOfRemoval(result, from);
      warnOfDrop(result, from);
    }
    return result;
  }

  @Override
  PhaseCall callAt(Place at, Optional<StoredPayload> payload) {
    Duration own = waits.context.settings().timeout();
    Optional<Duration> forGuests = at.guests().isEmpty() ? Optional.empty() : Optional.of(own);
    return new PhaseCall(
        at.position().round(),
        new Membership(phases, list, at.guests(), forGuests),
        payload,
        own,
        at.start(),
        this);
  }

  @Override
  Passed meet(Place at, PhaseCall call) throws InterruptedException {
    String phase = phaseAt(at.position());
    RivalList rival = null;
    long refusedBy = 0;
    while (true) {
      try {
        return waits.meet(phase, at.members(), call);
      } catch (SyncFailedException failed) {
        SyncResult result = failed.result();
        if (result.outcome() != SyncOutcome.MISMATCH) {
          throw failed;
        }
        rival = rival == null ? rivalAt(at) : rival;
        if (!at.guests().isEmpty()
            && result.generation() != refusedBy
            && waits.retrying(() -> finder.makeWay(phase, call.round(), result.generation()))) {
          refusedBy = result.generation();
        } else if (!rival.outlast(result)) {
          throw failed;
        }
      }
    }
  }

  @Override
  Optional<Set<String>> namedAfter(SyncResult result, PhaseState state) {
    int required = result.required().size() - state.guestList().former().size();
    return required == list.size() && state.members().equals(list)
        ? Optional.of(list)
        : Optional.empty();
  }

  private RivalList rivalAt(Place at) {
    SyncResult previous = at.results().get(Team.before(phases, at.position().index()));
    return new RivalList(
        waits,
        finder,
        Optional.ofNullable(previous)
            .map(it -> NameSets.without(it.required(), at.guestList().former())),
        at.guests());
  }

  /** If the others are down, a list that names only this member looks just like a smaller team. */
  private void warnOfRemoval(SyncResult result, Place at) {
    List<String> removed =
        result.excused().stream()
            .filter(it -> !list.contains(it))
            .filter(it -> !at.guests().contains(it))
            .toList();
    if (!removed.isEmpty() && waits.claim(List.of(result.syncId(), result.generation(), removed))) {
      LOG.warn(
          "Agent {} has passed {} without {}, which its list of the team lacks. If that list is wrong, restart the team with the right one.",
          agent,
          waits.context.scope().inLog(result.syncId()),
          Phrases.some(NameOrder.sorted(removed)));
    }
  }

  private void warnOfDrop(SyncResult result, Place at) {
    List<String> dropped =
        at.guests().stream()
            .filter(it -> !result.arrived().contains(it) && !place.members().contains(it))
            .toList();
    if (!dropped.isEmpty() && waits.claim(List.of(result.syncId(), result.generation(), dropped))) {
      LOG.warn(
          "Agent {} continues without the {} {}, which had not finished {} in round {}.",
          agent,
          dropped.size() == 1 ? "guest" : "guests",
          Phrases.some(NameOrder.sorted(dropped)),
          waits.context.scope().inLog(result.syncId()),
          at.position().round());
    }
  }
}
