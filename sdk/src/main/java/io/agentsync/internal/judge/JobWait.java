package io.agentsync.internal.judge;

import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.syncpoint.Barrier;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.FanOutStages;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.FanOutNames;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A sync point or gather of a job, in the generation that decides about the job.
 *
 * @param generation empty if the status says all that there is to know
 * @param leftOutEarlier the agents without which earlier generations of a sync point have ended,
 *     and when
 * @param dead tests whether a session is proven dead
 * @param outlasted whether it is so long overdue that no caller is still waiting
 */
public record JobWait(
    WaitStatus status,
    Optional<Generation> generation,
    Map<String, Instant> leftOutEarlier,
    Predicate<String> dead,
    boolean outlasted) {

  static final Comparator<JobWait> BY_END =
      Comparator.comparing(it -> it.status.status().endedAt().orElse(Instant.MIN));

  public String id() {
    return status.status().syncId();
  }

  public JobWait with(WaitStatus other) {
    return new JobWait(other, generation, leftOutEarlier, dead, outlasted);
  }

  Optional<Gather> gather() {
    return generation.flatMap(Generation::asGather);
  }

  /** Returns whether the wait has failed, and was neither called off nor handled. */
  public boolean hasFailed() {
    return status.countsAs(SyncState.ERROR) && !isWithdrawn() && !isHandled();
  }

  /** Returns whether the wait has failed, and the job's program has made up for it (JOB-12). */
  public boolean isHandled() {
    return status.countsAs(SyncState.ERROR)
        && generation.filter(Generation::isExcusedByProgram).isPresent();
  }

  /** Returns whether the gather has been reopened, and no worker or lead has come since. */
  boolean awaitsRerun() {
    return gather().filter(it -> it.queries().awaitsRerun()).isPresent();
  }

  public boolean isUnused() {
    return generation.filter(Generation::isUnused).isPresent();
  }

  /** Returns when a barrier was declared, if it is open and has never had an arrival. */
  Optional<Instant> onlyDeclaredAt() {
    return generation.filter(Generation::isOnlyDeclared).map(it -> it.openedAt().wall());
  }

  /**
   * Returns whether the previous generation has failed since a time. A declaration that an operator
   * has aborted before any arrival is no failed wait.
   */
  boolean followsWaitThatFailedSince(Instant time) {
    return status.setbacks().stream()
        .anyMatch(it ->
            it.generation() == status.status().generation() - 1
                && it.state() == SyncState.ERROR
                && it.endedAt().filter(time::isAfter).isEmpty()
                && (it.actor().isEmpty() || !it.arrived().isEmpty()));
  }

  /** Returns the leads whose processes died before they could collect the outcome. */
  Set<String> deadLeads() {
    return gather().filter(it -> !it.open()).map(it -> it.died(dead)).orElse(Set.of());
  }

  /** Returns whether a live process is waiting here. */
  boolean hasLiveLead() {
    return !outlasted
        && generation.filter(Generation::open).stream()
            .flatMap(it -> it.claims().stream())
            .anyMatch(it -> it.blocking() && it.session().filter(dead.negate()).isPresent());
  }

  /** Returns the same even for a caller that may be doing other work meanwhile. */
  public boolean hasLiveCaller() {
    return !outlasted
        && generation.filter(Generation::open).stream()
            .flatMap(it -> it.claims().stream())
            .anyMatch(it -> it.session().filter(dead.negate()).isPresent());
  }

  /** Returns when a gather last changed, or when a barrier ended or else began. */
  public Optional<Instant> lastChange() {
    SyncStatus point = status.status();
    return point.endedAt().or(() -> gather().map(it -> it.changedAt().wall())).or(point::startedAt);
  }

  /** Returns whether no one was there to end the wait at its deadline. */
  boolean wasDeserted() {
    return generation.flatMap(Generation::end).filter(End::wasLate).isPresent();
  }

  /** Returns whether an agent has yet to deliver or arrive, and no lead has given up on it. */
  boolean expects(Biography agent) {
    Gather gather = gather().orElse(null);
    if (gather == null) {
      return status.status().open() && status.status().required().contains(agent.name());
    }
    return (gather.open() || gather.queries().abandoned() || awaitsRerun())
        && !gather.results().hasResultOf(agent.name())
        && (agent.latest().gather().equals(Optional.of(id()))
            || gather.queries().hasWorker(agent.name()));
  }

  /** Returns when the gather was asked to repeat results that no lead has come for yet. */
  Optional<Instant> redoneAt() {
    return gather().flatMap(Gather::redoneAt).map(Moment::wall);
  }

  /** Returns whether everyone who was waiting has left on purpose (G-14, SP-6). */
  public boolean isAbandoned() {
    return !isUnused() && (status.standing() == WaitStatus.Standing.ABANDONED || isWithdrawn());
  }

  private boolean isWithdrawn() {
    return generation
        .filter(it ->
            it instanceof Barrier barrier && barrier.withdrawn() && barrier.failedCall().isEmpty())
        .isPresent();
  }

  /**
   * Returns whether the job no longer depends on an agent itself: this wait has continued without
   * the agent, has failed for lack of it, or is still to decide between the two.
   */
  boolean answersFor(Biography agent) {
    Gather gather = gather().orElse(null);
    if (gather != null) {
      return answersForWorker(gather, agent)
          || hasReplacedLead(gather, agent)
          || hasOutlivedItsLead(gather, agent);
    }
    SyncStatus point = status.status();
    if (isWithdrawn() && status.phase().isPresent() && point.missing().contains(agent.name())) {
      // The team still needs this member, and no failed attempt is left to raise the alarm.
      return false;
    }
    if (!agent.latest().from().isAfter(leftOutEarlier.getOrDefault(agent.name(), Instant.MIN))) {
      return true;
    }
    return !isWithdrawn()
        && beganBeforeTheEnd(agent)
        && (point.excused().contains(agent.name())
            || (!point.open() && point.missing().contains(agent.name())));
  }

  private boolean answersForWorker(Gather gather, Biography agent) {
    String name = agent.name();
    boolean onlyDelivers = agent.latest().gather().equals(Optional.of(id()));
    if (gather.results().hasResultOf(name)) {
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
      return gather.queries().hasWorker(name) && beganBeforeReopening(gather, agent);
    }
    return onlyDelivers
        || gather.queries().cameLate(name)
        || (gather.queries().hasWorker(name) && beganBeforeTheEnd(agent));
  }

  /** The lead of a failed attempt often fails with it, and the retry may have another lead. */
  private static boolean hasReplacedLead(Gather gather, Biography agent) {
    return beganBeforeReopening(gather, agent)
        && gather.queries().hasLedOnlyEarlier(agent.name())
        && agent.ending().isFailure()
        && gather.first().filter(lead -> lead.at().wall().isBefore(agent.lastSign())).isEmpty();
  }

  /** A fan-out that replays its outcome does not register its lead again. */
  private boolean hasOutlivedItsLead(Gather gather, Biography agent) {
    return gather.queries().collected()
        && agent.ending() instanceof Ending.Died
        && agent.name().equals(FanOutNames.ofLead(id()))
        && FanOutStages.isFanOut(id(), gather);
  }

  private static boolean beganBeforeReopening(Gather gather, Biography agent) {
    return gather.number() > Gather.NUMBER
        && !agent.latest().from().isAfter(gather.openedAt().wall());
  }

  /** The agent's name may have been used again for other work. */
  private boolean beganBeforeTheEnd(Biography agent) {
    return status.status().endedAt().filter(agent.latest().from()::isAfter).isEmpty();
  }
}
