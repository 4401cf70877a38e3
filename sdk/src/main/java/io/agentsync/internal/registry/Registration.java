package io.agentsync.internal.registry;

import io.agentsync.internal.registry.AgentRecord.Register;
import io.agentsync.internal.registry.AgentRecord.StatusChange;
import io.agentsync.internal.registry.SignsOfLife.CellHeartbeat;
import io.agentsync.internal.registry.SignsOfLife.ProcessLife;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.Liveness;
import io.agentsync.model.Moment;
import io.agentsync.model.Proposal;
import io.agentsync.model.report.GuestPlace;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One registration of an agent, as the records so far have left it.
 *
 * @param op the operation ID of its last {@link Register} record
 * @param number 1 for the first registration of the agent
 * @param session the session that holds the agent; empty if none does
 * @param slot the cell in which that session notes the agent's heartbeats
 * @param process the process that the agent is, if no session holds it and that is known
 * @param since when the agent was registered; an update by the same session keeps it
 * @param need what the agent needs from a person
 * @param lastSeen the last heartbeat that is a record
 * @param progress what its actions and changes of status add up to; empty if there were none
 * @param stopped whether its command has ended in a clean stop, which is stored with the status
 *     ERROR
 */
public record Registration(
    String op,
    long number,
    Optional<String> session,
    Optional<Integer> slot,
    Optional<AgentProcess> process,
    Profile profile,
    Moment since,
    AgentStatus status,
    Optional<String> action,
    Optional<Need> need,
    Optional<Proposal> proposal,
    Moment lastSeen,
    Optional<ReportedProgress> progress,
    ErrorDetail detail,
    boolean stopped) {
  /** Returns the progress that the agent has reported. The registration itself counts too. */
  public ReportedProgress reported() {
    return progress.orElseGet(() -> ReportedProgress.since(since));
  }

  /** Returns whether the agent says that it is waiting to be a guest at these phases (SP-27). */
  public boolean appliesTo(List<String> phases) {
    return reported().application().filter(it -> it.phases().equals(phases)).isPresent();
  }

  /** Returns what the agent has last said about being a guest (SP-27). */
  public Optional<GuestPlace> guestPlace() {
    return reported().newTeam().flatMap(Application::asGuest);
  }

  /** Returns the run that the agent was registered for. */
  public Optional<String> run() {
    return profile.assignment().flatMap(Assignment::run);
  }

  /** Returns whether the agent runs under {@code Agents.executeAll}. */
  public boolean isExecutedTogether() {
    return profile.assignment().filter(Assignment::together).isPresent();
  }

  /** Returns the session whose files are the evidence of the agent's liveness. */
  public Optional<String> evidenceSession() {
    return session.or(() -> process.flatMap(AgentProcess::exec).map(AgentProcess.Exec::session));
  }

  /** Returns whether no process sends the agent's heartbeats for it, as after {@code register}. */
  public boolean sendsItsOwnHeartbeats() {
    return evidenceSession().isEmpty() && profile.conversation().isEmpty();
  }

  /** Returns the agent as users see it. A stopped command has not failed, so it is inactive. */
  public AgentInfo info(String id, SignsOfLife session, Moment now) {
    AgentLiveness liveness = AgentLiveness.of(this, session, now);
    return new AgentInfo(
        id,
        profile.role(),
        stopped ? AgentStatus.INACTIVE : status,
        liveness.liveness(),
        liveness.evidence(),
        since.wall(),
        session.lastSeen(this).wall(),
        action,
        liveness.liveness() == Liveness.DEAD
            ? Optional.empty()
            : session.heartbeat().flatMap(CellHeartbeat::waitsAt),
        session.process(),
        profile.capabilities(),
        profile.metadata(),
        need.map(Need::what),
        need.map(it -> it.since().wall()),
        proposal);
  }

  /**
   * Returns the agent as it was at a time, when this was its state. A death that had not been
   * recorded shows only as a silence that had begun.
   *
   * @param present the agent as it is now
   */
  AgentInfo infoAt(String id, Instant then, Optional<AgentInfo> present) {
    Instant seen = lastSeen.wall();
    if (session.isPresent()) {
      // A session keeps only its last heartbeat.
      seen =
          present
              .filter(it -> it.registeredAt().equals(since.wall()))
              .map(AgentInfo::lastSeen)
              .filter(then::isAfter)
              .orElse(then);
    }
    boolean sendsHeartbeats = process.isEmpty() || seen.isAfter(since.wall());
    boolean silent = sendsHeartbeats && seen.isBefore(then.minus(AgentLiveness.SUSPECT));
    Liveness alive = silent ? Liveness.SUSPECT : Liveness.UNKNOWN;
    return new AgentInfo(
        id,
        profile.role(),
        status,
        showsDeath() ? Liveness.DEAD : alive,
        "",
        since.wall(),
        seen,
        action,
        Optional.empty(),
        process.map(AgentProcess::label),
        Set.of(),
        Map.of(),
        need.map(Need::what),
        need.map(it -> it.since().wall()),
        Optional.empty());
  }

  /**
   * Returns whether the agent says that it is working, and is neither queued nor idle nor failed.
   */
  public boolean isAtWork() {
    boolean queued = action.isEmpty() && profile.metadata().containsKey(AgentInfo.QUEUED);
    return !queued && status != AgentStatus.INACTIVE && status != AgentStatus.ERROR;
  }

  /** Returns whether the end of the agent's process is on record. */
  public boolean showsDeath() {
    return process.filter(it -> it.ended() && !it.starter()).isPresent();
  }

  /** Returns the code with which the agent's command has failed. */
  public Optional<Long> exitCode() {
    return status == AgentStatus.ERROR ? action.flatMap(AgentFailure::exitCode) : Optional.empty();
  }

  /** Returns the conversation that holds the agent: none once its client has closed it. */
  Optional<String> openConversation() {
    return profile.conversation().filter(id -> status != AgentStatus.INACTIVE);
  }

  /**
   * Returns whether a coding client has closed the agent's conversation and then ended, or the
   * process that the agent's command left running has ended.
   */
  public boolean endedWithClient(SignsOfLife session) {
    return endsWithClient() && session.named() == ProcessLife.GONE;
  }

  /** Returns whether the end of its process would count as a deregistration. */
  public boolean endsWithClient() {
    return profile.isDetached()
        || (status == AgentStatus.INACTIVE && profile.metadata().containsKey(Profile.CLIENT));
  }

  /** Returns this registration after a change of its status. */
  Registration after(StatusChange change) {
    boolean repeats = change.status() == status && change.action().isEmpty();
    return new Registration(
        op,
        number,
        session,
        slot,
        change.processEnded() ? process.map(AgentProcess::asEnded) : process,
        profile,
        since,
        change.status(),
        change.action().or(() -> action),
        change.needs().map(what -> new Need(what, change.at())),
        change.proposal(),
        lastSeen,
        progressAfter(change),
        repeats ? detail : change.detail(),
        repeats ? stopped : change.stopped());
  }

  private Optional<ReportedProgress> progressAfter(StatusChange change) {
    if (isProgress(change)) {
      return Optional.of(reported().after(change));
    }
    return change.waited().isZero()
        ? progress
        : Optional.of(reported().afterWaiting(change.waited()));
  }

  /** A record that only states a need or a proposal is not progress. */
  private boolean isProgress(StatusChange change) {
    return change.status() != status || (change.action().isPresent() && change.needs().isEmpty());
  }

  /**
   * Returns this registration as a rotation has handed it on. Earlier versions handed on the action
   * without its time, so the time of the rotation has to stand in for it.
   */
  Registration handedOn(Moment at) {
    return progress.isPresent() || action.isEmpty() ? this : with(ReportedProgress.since(at));
  }

  Registration with(ReportedProgress other) {
    return with(process, lastSeen, Optional.of(other));
  }

  /** Returns this registration after a person has given the agent what it needs. */
  public Registration withoutNeed() {
    Optional<String> none = Optional.empty();
    return after(
        new StatusChange(op, op, status, none, none, proposal, lastSeen, Optional.empty()));
  }

  /** Returns this registration with another process standing in for the agent. */
  public Registration as(AgentProcess standIn) {
    return with(Optional.of(standIn), lastSeen, progress);
  }

  Registration seenAt(Moment at) {
    return with(process, at, progress);
  }

  private Registration with(
      Optional<AgentProcess> its, Moment seen, Optional<ReportedProgress> reported) {
    return new Registration(
        op, number, session, slot, its, profile, since, status, action, need, proposal, seen,
        reported, detail, stopped);
  }

  /** Something that an agent needs from a person, such as a permission, and since when. */
  public record Need(String what, Moment since) {}

  /** Returns whether an execution has ended with an exception, although its process may go on. */
  public boolean hasThrown() {
    return detail.rootException().isPresent();
  }
}
