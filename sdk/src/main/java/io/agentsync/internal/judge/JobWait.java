package io.agentsync.internal.judge;

import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.registry.JobAgent;
import io.agentsync.internal.syncpoint.Barrier;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.FanOutNames;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A sync point or gather of a job, in the generation that decides about the job.
 *
 * @param generation empty if the status says all that there is to know
 * @param leftOutEarlier the agents without which earlier generations of a sync point have ended,
 *     and when
 * @param deadLeads the leads of an uncollected gather whose processes are dead
 */
public record JobWait(
    WaitStatus status,
    Optional<Generation> generation,
    Map<String, Instant> leftOutEarlier,
    Set<String> deadLeads) {

  public String id() {
    return status.status().syncId();
  }

  public JobWait with(WaitStatus other) {
    return new JobWait(other, generation, leftOutEarlier, deadLeads);
  }

  Optional<Gather> gather() {
    return generation.flatMap(Generation::asGather);
  }

  /** Returns whether the wait has failed, and was not called off. */
  public boolean hasFailed() {
    return status.countsAs(SyncState.ERROR) && !isWithdrawn();
  }

  /** Returns whether everyone who was waiting has left on purpose (G-14, SP-6). */
  public boolean isAbandoned() {
    return status.standing() == WaitStatus.Standing.ABANDONED || isWithdrawn();
  }

  private boolean isWithdrawn() {
    return generation
        .filter(it -> it instanceof Barrier barrier && barrier.withdrawn())
        .isPresent();
  }

  /**
   * Returns whether the job no longer depends on an agent itself: this wait has continued without
   * the agent, has failed for lack of it, or is still to decide between the two.
   */
  boolean answersFor(JobAgent agent) {
    Gather gather = gather().orElse(null);
    if (gather != null) {
      return answersForWorker(gather, agent)
          || hasReplacedLead(gather, agent)
          || hasOutlivedItsLead(gather, agent);
    }
    if (!agent.latest().from().isAfter(leftOutEarlier.getOrDefault(agent.name(), Instant.MIN))) {
      return true;
    }
    SyncStatus point = status.status();
    return !isWithdrawn()
        && beganBeforeTheEnd(agent)
        && (point.excused().contains(agent.name())
            || (!point.open() && point.missing().contains(agent.name())));
  }

  private boolean answersForWorker(Gather gather, JobAgent agent) {
    String name = agent.name();
    boolean onlyDelivers = agent.latest().gather().equals(Optional.of(id()));
    if (gather.hasResultOf(name)) {
      // A crash may come between a worker's delivery and its deregistration.
      if (onlyDelivers && !(agent.ending() instanceof Ending.Failed)) {
        return true;
      }
      if (gather.hasCountedSuccess(name)) {
        return false;
      }
    }
    if (gather.plan().isEmpty() && !hasFailed()) {
      // Only a lead can say which workers it can do without.
      return gather.hasWorker(name) && beganBeforeReopening(gather, agent);
    }
    return onlyDelivers
        || gather.cameLate(name)
        || (gather.hasWorker(name) && beganBeforeTheEnd(agent));
  }

  /** The lead of a failed attempt often fails with it, and the retry may have another lead. */
  private static boolean hasReplacedLead(Gather gather, JobAgent agent) {
    return beganBeforeReopening(gather, agent)
        && gather.hasLedOnlyEarlier(agent.name())
        && agent.ending().isFailure()
        && gather.first().filter(lead -> lead.at().wall().isBefore(agent.lastSign())).isEmpty();
  }

  /** A fan-out that replays its outcome does not register its lead again. */
  private boolean hasOutlivedItsLead(Gather gather, JobAgent agent) {
    return gather.collected()
        && agent.ending() instanceof Ending.Died
        && agent.name().equals(FanOutNames.ofLead(id()));
  }

  private static boolean beganBeforeReopening(Gather gather, JobAgent agent) {
    return gather.number() > Gather.NUMBER
        && !agent.latest().from().isAfter(gather.openedAt().wall());
  }

  /** The agent's name may have been used again for other work. */
  private boolean beganBeforeTheEnd(JobAgent agent) {
    return status.status().endedAt().filter(agent.latest().from()::isAfter).isEmpty();
  }
}
