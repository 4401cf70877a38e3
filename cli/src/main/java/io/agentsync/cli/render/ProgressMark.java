package io.agentsync.cli.render;

import io.agentsync.cli.text.Table;
import io.agentsync.cli.text.TimeText;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Liveness;
import io.agentsync.model.ProcessEvidence;
import io.agentsync.model.ThreadEvidence;
import io.agentsync.model.report.Activities;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.Sleeps;
import io.agentsync.model.report.Team;
import io.agentsync.model.report.Whereabouts;
import io.agentsync.model.text.CauseTraits;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The progress of agents, worded the same way on every screen. It only presents facts: whether a
 * stalled agent is a problem is decided by the diagnosis.
 *
 * @param readAt when the store was read. Ages are as of that time, so that a working agent does not
 *     look stalled on a screen that has not been refreshed.
 * @param scope where the agents are that it is asked about
 * @param suspended the agents whose processes are known to be suspended
 * @param applicants the agents that are waiting to join a team as guests
 */
public record ProgressMark(
    Instant readAt,
    Activities activities,
    Whereabouts places,
    Scope scope,
    Set<ScopedName> suspended,
    Set<ScopedName> applicants) {

  /** The word that the diagnosis uses for such an agent. */
  public static final String SUSPENDED = CauseTraits.of(CauseKind.STOPPED).label(true);

  public ProgressMark(Instant readAt, Activities activities, Whereabouts places) {
    this(readAt, activities, places, Scope.NONE, Set.of(), Set.of());
  }

  public static final ProgressMark NONE =
      new ProgressMark(Instant.EPOCH, new Activities(Map.of(), Sleeps.NONE), Whereabouts.NONE);

  /** A shorter pause is ordinary, and may end before the agent has even been sampled. */
  private static final Duration STALLED_AFTER = Duration.ofSeconds(10);

  /**
   * A member updates the note of its wait within a second. If it still notes a wait so long after
   * the phase began, it really is in that wait, for example because it cannot write to the store.
   */
  private static final Duration NOTE_LAGS = Duration.ofSeconds(3);

  /** Returns the progress of the agents of a job, or of those outside jobs. */
  public ProgressMark in(Scope other) {
    return new ProgressMark(readAt, activities, places, other, suspended, applicants);
  }

  public List<Team> teams() {
    return places.teams();
  }

  public Sleeps sleeps() {
    return activities.sleeps();
  }

  /** Returns whether an agent is waiting to join a team as a guest. */
  public boolean isApplicant(AgentInfo agent) {
    return applicants.contains(ScopedName.ofAgent(agent.agentId(), scope));
  }

  /** Returns whether an agent's process is suspended, which matters more than what it was doing. */
  public boolean isSuspended(AgentEntry agent) {
    return !agent.canceled() && suspended.contains(agent.name());
  }

  /** Returns the progress to ask about an agent. None is expected in a canceled job. */
  public ProgressMark around(AgentEntry agent) {
    return agent.canceled() ? NONE : in(agent.scope());
  }

  public Optional<AgentActivity> of(String agentId) {
    return Optional.ofNullable(activities.byAgent().get(ScopedName.ofAgent(agentId, scope)));
  }

  /**
   * Returns the agent with the sync point at which it is waiting. The registry does not know that
   * if another process waits for the agent, as {@code sync-diag sync} does under {@code exec}.
   */
  public AgentInfo withWait(AgentInfo agent) {
    return withWait(agent, waitingAt(agent));
  }

  /** Returns the same agent with another note of a wait. */
  public static AgentInfo withWait(AgentInfo agent, Optional<String> syncId) {
    return syncId.equals(agent.waitingAt())
        ? agent
        : new AgentInfo(
            agent.agentId(),
            agent.role(),
            agent.status(),
            agent.liveness(),
            agent.evidence(),
            agent.registeredAt(),
            agent.lastSeen(),
            agent.lastAction(),
            syncId,
            agent.process(),
            agent.syncCapabilities(),
            agent.metadata(),
            agent.needs(),
            agent.needsSince(),
            agent.proposal());
  }

  /**
   * Returns when a member's team began its current phase, if the member's heartbeat still notes the
   * wait at an earlier phase. That may be the same sync point in an earlier round.
   */
  public Optional<Instant> releasedAt(AgentEntry agent) {
    String id = agent.info().agentId();
    String noted = agent.info().waitingAt().orElse(null);
    if (noted == null) {
      return Optional.empty();
    }
    for (Team team : teams()) {
      if (team.scope().equals(agent.worksIn())
          && team.includes(id)
          && team.phases().contains(noted)) {
        boolean arrived = team.waitingSince().isPresent() && !team.missing().contains(id);
        return arrived && noted.equals(team.phase())
            ? Optional.empty()
            : team.phaseBegan().filter(it -> mayNotKnowOf(it, agent.info()));
      }
    }
    return Optional.empty();
  }

  /** Returns whether an agent's note of a wait may be from before the end of that wait. */
  public static boolean mayNotKnowOf(Instant end, AgentInfo agent) {
    return agent.lastSeen().isBefore(end.plus(NOTE_LAGS));
  }

  /** Does the same as {@link #withWait}, but ignores a member's note of an earlier phase. */
  public AgentInfo withCurrentWait(AgentEntry agent) {
    return withWait(
        releasedAt(agent).isPresent() ? withWait(agent.info(), Optional.empty()) : agent.info());
  }

  /** Returns the sync point at which a running agent is waiting. */
  public Optional<String> waitingAt(AgentInfo agent) {
    return agent.waitingAt().isPresent() || agent.liveness() == Liveness.DEAD
        ? agent.waitingAt()
        : Optional.ofNullable(places.waiting().get(ScopedName.ofAgent(agent.agentId(), scope)));
  }

  /** Returns whether an agent has arrived since its last action or, without one, since it began. */
  public boolean isActionOver(AgentInfo agent) {
    Optional<Instant> reported =
        of(agent.agentId()).flatMap(AgentActivity::step).map(AgentActivity.Step::since);
    return hasArrivedSince(reported.orElse(agent.registeredAt()), agent);
  }

  public boolean hasArrivedSince(Instant time, AgentInfo agent) {
    return time.isBefore(
        places.arrivals().getOrDefault(ScopedName.ofAgent(agent.agentId(), scope), Instant.MIN));
  }

  /** Returns whether an agent should be making progress, because nothing else explains a pause. */
  public boolean expectsProgress(AgentInfo agent) {
    return agent.liveness() != Liveness.DEAD
        && agent.status() != AgentStatus.INACTIVE
        && agent.status() != AgentStatus.ERROR
        && agent.needs().isEmpty()
        && !isApplicant(agent)
        && waitingAt(agent).isEmpty();
  }

  /** Returns whether an agent should be making progress, but has shown none for a while. */
  public boolean stalled(AgentInfo agent) {
    return expectsProgress(agent)
        && of(agent.agentId())
            .filter(activity ->
                !sleeps().skipSince(activity.lastProgress()).plus(STALLED_AFTER).isAfter(readAt))
            .isPresent();
  }

  public boolean stalled(AgentEntry agent) {
    return around(agent).stalled(agent.info());
  }

  /** Returns the color of an agent's progress, which is never the color of an error. */
  public Tone tone(AgentInfo agent) {
    return stalled(agent) ? Tone.WAITING : Tone.PLAIN;
  }

  /** Returns {@code quiet for 4m10s} or {@code progress 2s ago}; empty if it is unknown. */
  public Optional<String> phrase(AgentInfo agent) {
    return isApplicant(agent)
        ? Optional.empty()
        : worded(agent, "quiet for %s", "progress %s ago", "working");
  }

  /** Returns {@code working on collect} for a member of a team that is in a phase. */
  public Optional<String> work(AgentInfo agent) {
    return Team.ofMember(ScopedName.ofAgent(agent.agentId(), scope), teams())
        .filter(
            it -> it.running() && expectsProgress(agent) && !it.leftOut().contains(agent.agentId()))
        .map(it -> "working on " + it.phase());
  }

  /** Returns the {@link #phrase}, after the phase that a member is working on. */
  public Optional<String> inPhase(AgentInfo agent) {
    String work = work(agent).orElse(null);
    if (work == null) {
      return phrase(agent);
    }
    return Optional.of(stalled(agent) ? work + ", " + phrase(agent).orElseThrow() : work);
  }

  /** Returns the cell for a column whose header is PROGRESS. */
  public Table.Cell cell(AgentInfo agent) {
    if (waitingAt(agent).isPresent() || isApplicant(agent)) {
      return Table.cell("waiting");
    }
    return Table.cell(tone(agent), worded(agent, "quiet for %s", "%s ago", "now").orElse("-"));
  }

  /** Returns the same cell by the {@linkplain #withCurrentWait current wait}. */
  public Table.Cell currentCell(AgentEntry agent) {
    AgentInfo current = withCurrentWait(agent);
    Instant released = releasedAt(agent).orElse(null);
    if (released == null || current.waitingAt().isPresent()) {
      return cell(current);
    }
    // Its activity may be as old as its note, and would make the wait look like a hang.
    return Table.cell(
        released.plusSeconds(1).isAfter(readAt) ? "now" : TimeText.ago(released, readAt));
  }

  /** Returns what the samples show an agent doing, as a lowercase clause. */
  public Optional<String> evidence(AgentInfo agent) {
    return of(agent.agentId())
        .filter(activity -> expectsProgress(agent))
        .flatMap(activity ->
            Stream.concat(
                    activity.thread().map(ThreadEvidence::describe).stream(),
                    activity.processes().map(ProcessEvidence::describe).stream())
                .reduce((thread, processes) -> thread + "; " + processes));
  }

  private Optional<String> worded(AgentInfo agent, String stalled, String recent, String current) {
    return of(agent.agentId())
        .map(activity -> sleeps().skipSince(activity.lastProgress()))
        .map(last ->
            last.plusSeconds(1).isAfter(readAt) && expectsProgress(agent)
                ? current
                : (stalled(agent) ? stalled : recent).formatted(TimeText.since(last, readAt)));
  }
}
