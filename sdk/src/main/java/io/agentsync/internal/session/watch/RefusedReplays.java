package io.agentsync.internal.session.watch;

import io.agentsync.internal.codec.SameValue;
import io.agentsync.internal.evidence.CompletedJobReader;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.AgentReader;
import io.agentsync.internal.session.context.SessionContext;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.JoinRequest;
import io.agentsync.internal.syncpoint.Replays;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.ReplayPhrases;
import io.agentsync.model.text.Scope;
import java.util.function.Consumer;

/**
 * Refuses the replays at one barrier that would pass off a completed job's outcome for the outcome
 * of other work (JOB-17).
 *
 * @param noteRefusal records in the journal of an agent that its start was refused
 */
public record RefusedReplays(
    SessionContext context, JournalName point, Consumer<JournalName> noteRefusal) {

  /** Returns whether a call has to be refused. Reads the job only if the payload differs. */
  public boolean isOtherWork(JoinRequest call, Generation completed) {
    return call.status() != ArrivalStatus.FAILED
        && Replays.losesPayload(call, completed)
        && completed.claims().stream()
            .filter(it -> it.agent().equals(call.agent()))
            .noneMatch(it -> SameValue.test(call.payload(), it.payload()))
        && !isResumed()
        && new CompletedJobReader(context.store(), context.time(), job())
            .foundBy(call.agent())
            .filter(it -> it.hadFinished(call.agent(), completed.arrived()))
            .isPresent();
  }

  /** Returns whether the job's program is running, under which every replay is expected. */
  public boolean isResumed() {
    return new AgentReader(context.store(), context.time(), job())
        .running(Programs.AGENT)
        .isPresent();
  }

  /**
   * Records that an agent's start is refused, and returns the error for its call.
   *
   * @param culprit the agent that has brought another payload, which may be a teammate
   */
  public InvalidRequestException refuse(String agent, String culprit) {
    noteRefusal.accept(AgentJournals.at(point, agent));
    return new InvalidRequestException(ReplayPhrases.ofRefusal(job(), point.id(), agent, culprit));
  }

  private Scope job() {
    return SyncSpaces.scopeOf(point.space());
  }
}
