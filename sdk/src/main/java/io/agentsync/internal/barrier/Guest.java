package io.agentsync.internal.barrier;

import io.agentsync.internal.barrier.PhaseWaits.Passed;
import io.agentsync.internal.barrier.TeamFinder.Found;
import io.agentsync.internal.command.MemberListener;
import io.agentsync.internal.registry.GuestDroppedException;
import io.agentsync.internal.session.GuestStay;
import io.agentsync.internal.session.StoreHandle;
import io.agentsync.internal.session.context.Ticker;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.internal.syncpoint.GuestOperation;
import io.agentsync.internal.syncpoint.Membership;
import io.agentsync.internal.syncpoint.PhaseCall;
import io.agentsync.internal.syncpoint.PhaseCount;
import io.agentsync.internal.syncpoint.PhaseState;
import io.agentsync.internal.syncpoint.SyncRecord.GuestNote.Intent;
import io.agentsync.internal.thread.Threads;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.SyncFailedException;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.model.report.GuestEnds;
import io.agentsync.model.report.PhasePosition;
import io.agentsync.model.report.TeamStanding;
import io.agentsync.model.text.LoggerNames;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.StoredPayload;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A member that has joined without a list, and may leave or be dropped (SP-27). */
public final class Guest extends Member implements GuestStay.Member {

  private static final Logger LOG = LoggerFactory.getLogger(LoggerNames.PHASES);

  private final MemberListener listener;
  private final GuestStay stay;

  /** Whether the team had ended before it could admit this agent. */
  private final boolean isTooLate;

  private volatile boolean leaving;
  private volatile boolean shuttingDown;
  private volatile boolean advancing;

  private Guest(PhaseWaits waits, TeamFinder finder, Found found, MemberListener listener) {
    super(waits, finder, Place.of(found, found.named()));
    this.listener = listener;
    this.stay = waits.lease.newStay(phases, this);
    this.isTooLate = !isInTeam();
  }

  /**
   * Waits until a team has admitted the agent, and then completes a wait that the agent's earlier
   * process has begun. If the team finishes first, the result is no member of it.
   */
  public static Member join(PhaseWaits waits, List<String> phases, MemberListener listener)
      throws InterruptedException {
    String other = waits.teamOtherThan(phases.getFirst()).orElse(null);
    if (other != null) {
      throw new InvalidRequestException(
          "Agent \"%s\" cannot be a guest at the phases %s, because it is a member of the team whose first phase is %s, and the two teams could deadlock. Add a further phase to that team instead."
              .formatted(waits.agent(), Phrases.some(phases), other));
    }
    waits.requireOwnProject(phases);
    TeamFinder finder = new TeamFinder(waits.context, waits.agent(), phases, Set.of());
    while (true) {
      waits.lease.forgetDrop();
      listener.applying();
      Found found = new Applicant(waits, finder, listener.hasStopCondition()).awaitAdmission();
      Guest guest = new Guest(waits, finder, found, listener);
      if (guest.isTooLate || guest.begin(found)) {
        return guest;
      }
    }
  }

  /** Throws if an agent would be refused as a guest now. It need not be registered yet. */
  public static void check(ScopeContext context, String agent, List<String> phases) {
    TeamFinder finder = new TeamFinder(context, agent, phases, Set.of());
    List<PhaseCount> counts = finder.counts();
    counts.forEach(it -> Applicant.requireSamePhases(finder, it.status().phases()));
    if (finder.teamOf(counts).members().contains(agent)) {
      Applicant.requireNotNamed(agent, finder.find().team());
    }
  }

  /** Returns false if the wait of the earlier process was that process's last one. */
  private boolean begin(Found found) throws InterruptedException {
    try {
      waits.joinTeam(phases.getFirst());
      note(TeamStanding.GUEST);
      advancing = found.current().finished().isPresent();
      stay.begin();
      listener.admitted(this::leaveForSignal);
      completeEarlierWait(found);
    } catch (InterruptedException | RuntimeException | Error e) {
      // The program gets no Phases, so the team must not wait for it.
      end(TeamStanding.OUT);
      throw e;
    }
    if (!isInTeam()) {
      end(TeamStanding.OUT);
    }
    return isInTeam();
  }

  private void end(TeamStanding how) {
    waits.leaveTeam(phases.getFirst());
    note(how);
    stay.end();
  }

  private void note(TeamStanding standing) {
    waits.noteStanding(phases, standing, round());
  }

  private boolean isInTeam() {
    return members().contains(agent);
  }

  @Override
  Place placeIn(Found found) {
    return Place.of(found, found.named());
  }

  @Override
  Optional<Set<String>> namedAfter(SyncResult result, PhaseState state) {
    return Optional.of(state.members());
  }

  @Override
  public void leave() {
    if (place.isNamed(agent)) {
      throw cannotLeave();
    }
    if (StoreHandle.isJvmShuttingDown()) {
      shuttingDown = true;
      stay.holdExit();
    }
    leaving = true;
    announceLeaving();
  }

  private void leaveForSignal() {
    shuttingDown = !place.isNamed(agent);
    leave();
  }

  @Override
  public void leaveForShutdown() {
    shuttingDown = true;
    leaving = true;
  }

  @Override
  public void announceLeaving() {
    PhasePosition now = place.position();
    if (advancing) {
      try {
        waits
            .context
            .session()
            .run(
                waits.context.point(phaseAt(now)),
                new GuestOperation(agent, Intent.LEAVES, now.round()));
      } catch (AgentSyncException e) {
        LOG.debug("Agent {} will say with its next arrival that it is leaving.", agent, e);
      }
    }
    waits.lease.noteLeaving();
  }

  @Override
  public boolean isLeaving() {
    return leaving;
  }

  @Override
  public boolean isShuttingDown() {
    return shuttingDown;
  }

  @Override
  SyncResult advance(Optional<StoredPayload> payload) throws InterruptedException {
    if (isTooLate) {
      throw GuestEnds.teamEnded(place.named(), toString());
    }
    if (!isInTeam()) {
      throw new AgentSyncException(
          "Guest \"%s\" is no longer a member of its team, so it cannot advance. To apply again, restart it."
              .formatted(agent));
    }
    String from = toString();
    SyncResult result = pass(payload);
    if (isInTeam()) {
      return result;
    }
    if (leaving && result.arrived().contains(agent)) {
      end(TeamStanding.OUT);
      return result;
    }
    end(TeamStanding.DROPPED);
    waits.lease.forgetDrop();
    throw new GuestDroppedException(agent, from);
  }

  @Override
  SyncResult pass(Optional<StoredPayload> payload) throws InterruptedException {
    stay.beforeAdvance(() -> advancing = true);
    try {
      boolean wasNamed = place.isNamed(agent);
      SyncResult result = super.pass(payload);
      if (!wasNamed && place.isNamed(agent)) {
        shuttingDown = false;
        note(TeamStanding.NAMED);
        stay.end();
      }
      return result;
    } catch (AgentSyncException e) {
      if (GuestEnds.isMemberStopped(e)) {
        waits.lease.stop();
        stay.end();
      }
      throw e;
    } finally {
      advancing = false;
    }
  }

  @Override
  PhaseCall callAt(Place at, Optional<StoredPayload> payload) {
    return new PhaseCall(
        at.position().round(),
        new Membership(phases, Set.of(), at.guests(), Optional.empty()),
        payload,
        at.guestList().timeout().orElse(waits.context.settings().timeout()),
        at.start(),
        this);
  }

  @Override
  Passed meet(Place at, PhaseCall call) throws InterruptedException {
    String phase = phaseAt(at.position());
    while (true) {
      try {
        return waits.meet(phase, at.members(), call);
      } catch (SyncFailedException failed) {
        SyncResult result = failed.result();
        if (result.outcome() == SyncOutcome.WITHDRAWN
            && waits.context.handle().isJvmExiting()
            && !shuttingDown) {
          throw new SyncFailedException(result, GuestStay.HOW_TO_LEAVE);
        }
        if (result.outcome() != SyncOutcome.MISMATCH) {
          throw failed;
        }
        // The generation lacks this guest, but only its completion drops the guest.
        if (waits.retrying(() -> finder.count(phase)).completed() >= call.round()) {
          return new Passed(result, Optional.empty());
        }
        Threads.pauseInterruptibly(Ticker.TICK);
      }
    }
  }

  @Override
  public Optional<GuestStay.Work> work() {
    PhasePosition now = place.position();
    return advancing
        ? Optional.empty()
        : Optional.of(new GuestStay.Work(waits.context.point(phaseAt(now)), now.round()));
  }

  @Override
  public void checkDrop(GuestStay.Work completed) {
    Found found = finder.find();
    SyncResult last = found.results().get(completed.phase().id());
    // Its call may have thrown although its arrival counted. It then gets the result by repeating
    // it.
    if (found.team().includes(agent) || (last != null && last.arrived().contains(agent))) {
      return;
    }
    GuestDroppedException drop = new GuestDroppedException(agent, toString());
    if (stay.drop(completed, drop, () -> listener.dropped(drop))) {
      waits.lease.noteDropped();
    }
  }
}
