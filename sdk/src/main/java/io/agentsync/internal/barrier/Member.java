package io.agentsync.internal.barrier;

import io.agentsync.internal.barrier.PhaseWaits.Passed;
import io.agentsync.internal.barrier.TeamFinder.Found;
import io.agentsync.internal.codec.SyncRecordCodec;
import io.agentsync.internal.syncpoint.PhaseCall;
import io.agentsync.internal.syncpoint.PhaseCount;
import io.agentsync.internal.syncpoint.PhaseState;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.model.report.PhasePosition;
import io.agentsync.model.text.StoredPayload;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One member's way through the phases of its team, which {@code Phases} offers to applications
 * (SP-23). One thread at a time may advance, and any thread may ask where the member is.
 */
public abstract sealed class Member implements PhaseCall.Wishes permits NamedMember, Guest {

  final PhaseWaits waits;
  final TeamFinder finder;
  final String agent;
  final List<String> phases;
  volatile Place place;
  private volatile Optional<Duration> dropAfter = Optional.empty();

  Member(PhaseWaits waits, TeamFinder finder, Place place) {
    this.waits = waits;
    this.finder = finder;
    this.agent = waits.agent();
    this.phases = finder.phases();
    this.place = place;
  }

  /** Returns the call with which the member arrives at a place. */
  abstract PhaseCall callAt(Place at, Optional<StoredPayload> payload);

  /** Makes a call until its round has completed. */
  abstract Passed meet(Place at, PhaseCall call) throws InterruptedException;

  /** Returns the named members after a completion; empty if the store has to be asked. */
  abstract Optional<Set<String>> namedAfter(SyncResult result, PhaseState state);

  abstract Place placeIn(Found found);

  abstract SyncResult advance(Optional<StoredPayload> payload) throws InterruptedException;

  /** Makes the current phase a guest's last, or the next one if this one has just completed. */
  public abstract void leave();

  public String phase() {
    return phaseAt(place.position());
  }

  final String phaseAt(PhasePosition position) {
    return phases.get(position.index());
  }

  public long round() {
    return place.position().round();
  }

  public Set<String> members() {
    return place.members();
  }

  public void dropGuestsAfter(Optional<Duration> limit) {
    dropAfter = limit;
  }

  @Override
  public Optional<Duration> dropAfter() {
    Optional<Duration> limit = dropAfter;
    return limit.isPresent() && place.isNamed(agent) ? limit : Optional.empty();
  }

  final InvalidRequestException cannotLeave() {
    return new InvalidRequestException(
        "Agent \"%s\" is a named member of its team, so it cannot leave. To remove it, stop the whole team, and start it with a list that lacks this agent."
            .formatted(agent));
  }

  public SyncResult advance() throws InterruptedException {
    return advance(Optional.empty());
  }

  public SyncResult advanceWith(Object payload) throws InterruptedException {
    return advance(SyncRecordCodec.payload(agent, payload));
  }

  /**
   * Completes a wait that the agent's earlier process has begun. The program has had no chance to
   * limit the wait for guests yet, so the limit of that process applies.
   */
  final void completeEarlierWait(Found found) throws InterruptedException {
    Arrive earlier = found.current().finished().orElse(null);
    if (earlier != null) {
      Optional<Duration> own = dropAfter;
      dropAfter = own.or(earlier.membership()::dropAfter);
      pass(earlier.payload());
      dropAfter = own;
    }
  }

  /** Waits for the team, and moves on to the place after the current one. */
  SyncResult pass(Optional<StoredPayload> payload) throws InterruptedException {
    Place from = place;
    Passed passed;
    try {
      passed = meet(from, callAt(from, payload));
    } catch (InvalidRequestException refused) {
      passed =
          new Passed(
              waits.retrying(() -> afterRefusal(from.position(), refused)), Optional.empty());
    }
    Place next = after(from, passed);
    // A member may also be replaced while it waits, and must then not begin the next phase.
    waits.requireOwnName();
    place = next;
    return passed.result();
  }

  private Place after(Place from, Passed passed) throws InterruptedException {
    SyncResult result = passed.result();
    PhaseState state = passed.state().orElse(null);
    Set<String> named =
        state != null && state.isPhase() && !result.late() && result.arrived().contains(agent)
            ? namedAfter(result, state).orElse(null)
            : null;
    return state == null || named == null
        ? placeIn(waits.retrying(finder::find))
        : from.next(result, state, named, phases.size());
  }

  /** A round is refused if it is no longer in the history, or if the one before has not ended. */
  private SyncResult afterRefusal(PhasePosition at, InvalidRequestException refused) {
    String phase = phaseAt(at);
    long round = at.round();
    PhaseCount count = finder.count(phase);
    if (count.completed() < round - 1) {
      throw finder.startAfresh(
          "Agent \"%s\" is in round %d, but the store has only %d completed rounds of %s. It may have been deleted or restored."
              .formatted(agent, round, count.completed(), phase));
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
        members(),
        Set.of(),
        Set.of(),
        Set.of(),
        Map.of(),
        Optional.of("round %d has ended, and a cleanup has deleted its details".formatted(round)),
        Optional.empty(),
        Duration.ZERO);
  }

  public Optional<SyncResult> resultOf(String phase) {
    int index = phases.indexOf(phase);
    if (index < 0) {
      throw new InvalidRequestException(
          "\"%s\" is not a phase of this team. Its phases are %s."
              .formatted(phase, String.join(", ", phases)));
    }
    Place now = place;
    long round = now.position().completedAt(index);
    SyncResult result = now.results().get(phase);
    if (result == null && round > 0) {
      throw finder.startAfresh(
          "The result of %s in round %d is no longer in the store.".formatted(phase, round));
    }
    return Optional.ofNullable(result);
  }

  @Override
  public String toString() {
    PhasePosition now = place.position();
    return phaseAt(now) + " in round " + now.round();
  }
}
