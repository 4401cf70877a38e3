package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.ResultLimits.Limit;
import io.agentsync.model.Delivery;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.Moment;
import io.agentsync.model.Names;
import io.agentsync.model.SyncResult;
import io.agentsync.model.report.FanOutStage;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An immutable copy of a gather, whose causes have yet to be put into words.
 *
 * @param status the state, with failures that lack their causes
 * @param result the outcome with the results; empty while the gather is open
 * @param excuses the reason for the end, if it lists the excused workers
 * @param cause the cause that was stored with the end
 * @param evidence what was recorded about the workers that have no result
 * @param unstarted the missing workers that, unlike other workers, have not recorded a start
 * @param skipped the workers of a fan-out that have failed without being started
 * @param due when the wait was over, or else when the copy was made
 * @param endedBy whose timeout has ended it, if its leads had different ones
 * @param receipts the receipt for each worker's last delivery since its newest start
 * @param firstResults the first success of each worker
 * @param surplus the workers beyond the number that the lead gave
 * @param retrying the workers whose failure counts although they had started again
 * @param awaitedRetries the failed workers that still have time to start again (JOB-2)
 * @param endedEarly whether a quorum or {@code failFast} has ended it before its last worker
 *     (JOB-3)
 * @param reopened whether there is a later attempt
 * @param collectors the number of leads that have received the outcome
 * @param plan what the first lead asked for; empty before it has come
 * @param limits the limits on results because of which workers have failed
 * @param ownReasons the library's own words for failures, by worker
 * @param inputOrder the workers in the order of their inputs; empty if none is recorded
 * @param renewed whether its lead renews the deadline (G-16)
 * @param accepted the failures that the job's program has accepted (JOB-12)
 * @param stage present for a step or a fan-out, without the workers of earlier attempts
 * @param inProgram whether its last lead ran under {@code resume} or {@code fanout}
 * @param stopping the missing workers whose commands are stopped when the gather ends
 */
public record GatherSnapshot(
    GatherStatus status,
    Optional<SyncResult> result,
    Optional<Text> excuses,
    Optional<CauseFacts> cause,
    Map<String, CauseFacts> evidence,
    Set<String> unstarted,
    Set<String> skipped,
    Instant due,
    Optional<Text> endedBy,
    Map<String, Delivery.Status> receipts,
    Map<String, FirstResult> firstResults,
    Set<String> surplus,
    Set<String> retrying,
    Set<String> awaitedRetries,
    boolean endedEarly,
    boolean reopened,
    int collectors,
    Optional<GatherPlan> plan,
    Map<String, ErrorDetail> errorDetails,
    Map<String, Limit> limits,
    Map<String, String> ownReasons,
    List<String> inputOrder,
    boolean renewed,
    Map<String, StoredFailure> accepted,
    Optional<FanOutStage> stage,
    boolean inProgram,
    Set<String> stopping) {

  /** Returns what people call its lead and its workers. */
  public ShownNames names() {
    return ShownNames.of(status.point().run().map(Scope::ofJob).orElse(Scope.NONE), stage);
  }

  /** Returns whether a lead with this plan would have to wait (G-3). */
  public boolean isOpenTo(GatherPlan other) {
    return status.point().open() && plan.map(other::agreesWith).orElse(true);
  }

  /** Returns a copy with other evidence about the workers. */
  public GatherSnapshot withEvidence(Map<String, CauseFacts> other) {
    return new GatherSnapshot(
        status,
        result,
        excuses,
        cause,
        other,
        unstarted,
        skipped,
        due,
        endedBy,
        receipts,
        firstResults,
        surplus,
        retrying,
        awaitedRetries,
        endedEarly,
        reopened,
        collectors,
        plan,
        errorDetails,
        limits,
        ownReasons,
        inputOrder,
        renewed,
        accepted,
        stage,
        inProgram,
        stopping);
  }

  /** Copies only the state of a gather. */
  public static GatherStatus status(String id, Optional<String> run, Gather gather, Moment now) {
    return new GatherStatus(
        SyncStatuses.status(id, gather, now).inRun(run),
        gather.plan().map(GatherPlan::size),
        gather.plan().flatMap(GatherPlan::atLeast),
        gather.waiting(),
        gather.succeeded(),
        gather.queries().failures(),
        gather.queries().unexpected(),
        gather.queries().late(),
        gather.queries().collected(),
        gather.changedAt().wall());
  }

  /** Copies a gather. */
  public static GatherSnapshot of(String id, Optional<String> run, Gather gather, Moment now) {
    GatherStatus status = status(id, run, gather, now);
    Map<String, CauseFacts> evidence = new HashMap<>();
    for (String worker : status.failures().keySet()) {
      gather.evidence(worker).ifPresent(facts -> evidence.put(worker, facts));
    }
    Set<String> others = new HashSet<>(status.unexpected());
    others.addAll(status.late());
    Optional<FanOutStage> stage = FanOutStages.of(id, gather, others);
    return new GatherSnapshot(
        status,
        gather.end().map(end -> SyncResults.of(id, gather)),
        gather.excusesAsReason(),
        gather.end().flatMap(End::cause),
        evidence,
        status.failures().keySet().stream().filter(gather::isUnstarted).collect(Collectors.toSet()),
        stage.isEmpty()
            ? Set.of()
            : gather.failedWorkers().stream()
                .filter(it -> gather.startOf(it).isEmpty())
                .collect(Collectors.toSet()),
        gather.end().map(End::due).orElse(now.wall()),
        TimeoutOwner.of(gather, Optional.empty()),
        Map.copyOf(gather.lastReceipts()),
        gather.results().firstResults(),
        gather.queries().surplus(),
        gather.queries().retrying(),
        Names.sorted(gather.awaitedRetries().stream().map(GatherRecord.Deliver::agent).toList()),
        gather.queries().endedEarly(),
        gather.reopened(),
        gather.leads.collectors().size(),
        gather.plan(),
        gather.queries().errorDetails(),
        gather.queries().limits(),
        gather.queries().ownReasons(),
        gather.inputOrder(),
        gather.eachWithin().isPresent(),
        gather.queries().acceptedFailures(),
        stage,
        gather.isInProgram(),
        gather.queries().stopping());
  }
}
