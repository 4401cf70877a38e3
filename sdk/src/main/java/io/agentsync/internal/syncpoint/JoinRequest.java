package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.text.StoredPayload;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * What an agent asks for when it arrives.
 *
 * @param store the location of the sync point, for messages
 * @param session the session of the calling process; empty if the arrival is to stay when the
 *     process is gone (SP-17)
 * @param lookback which of the ended generations concern the call
 * @param view what the caller expects; empty to accept the newest spec
 * @param timeout the timeout, if the caller gave one
 * @param atLeast the number of agents that is enough at the deadline, if the caller gave one
 * @param payload what the agent gives to the others
 * @param blocking whether the agent does nothing else until it has the result
 * @param membership what a member of a team adds at a phase
 */
public record JoinRequest(
    String syncId,
    String store,
    String agent,
    Optional<String> session,
    Lookback lookback,
    Optional<Spec> view,
    Optional<Duration> timeout,
    Optional<Integer> atLeast,
    ArrivalStatus status,
    Optional<StoredPayload> payload,
    boolean blocking,
    Membership membership,
    Caller caller) {

  /** Returns whether a generation with that spec suits the caller. */
  boolean fits(Spec spec) {
    return spec.required().contains(agent)
        && (view.isEmpty()
            || spec.implies(view.get())
            || membership.canDoWithout(spec, view.get()));
  }

  /** Returns the number for the record: a caller that accepts any spec accepts any number. */
  Optional<Integer> enoughAtDeadline() {
    return atLeast.isEmpty() && view.isEmpty() ? Optional.of(0) : atLeast;
  }

  /** Returns the agents that the caller expects. */
  public Set<String> expected() {
    return view.map(Spec::required).orElseGet(() -> Set.of(agent));
  }

  /** Returns whether the caller has named its own agent in its list. */
  public boolean listsItself() {
    return view.isPresent() && !view.get().isCallerAdded();
  }

  /** Returns the arrival that makes another one needless: it stays, and says the same. */
  Optional<Arrive> madeEarlier(Generation open) {
    return session.isPresent()
        ? Optional.empty()
        : open.claims().stream()
            .filter(claim -> claim.session().isEmpty() && claim.agent().equals(agent))
            .reduce((earlier, later) -> later)
            .filter(last -> last.status() == status)
            .filter(last -> payload.isEmpty() || hasPayloadOf(last))
            .filter(last -> atLeast.isEmpty() || atLeast.equals(last.atLeast()));
  }

  /** Compares values, because a retry may write the fields of a map in another order. */
  boolean hasPayloadOf(Arrive other) {
    if (payload.equals(other.payload())) {
      return true;
    }
    StoredPayload stored = other.payload().orElse(null);
    return stored != null
        && payload.isPresent()
        && payload.get().withRegionsAsIn(stored).parse().equals(stored.parse());
  }

  /** Returns the same request by a process that has had to open another session. */
  public JoinRequest in(String present) {
    return with(Optional.of(present), lookback);
  }

  /** Returns the request to continue with once its agent has chosen a generation. */
  @SuppressWarnings("ReferenceEquality") // Only the same instance will do.
  JoinRequest decidedFor(long generation) {
    Lookback decided = lookback.decidedFor(generation);
    return decided == lookback ? this : with(session, decided);
  }

  private JoinRequest with(Optional<String> otherSession, Lookback otherLookback) {
    return new JoinRequest(
        syncId,
        store,
        agent,
        otherSession,
        otherLookback,
        view,
        timeout,
        atLeast,
        status,
        payload,
        blocking,
        membership,
        caller);
  }
}
