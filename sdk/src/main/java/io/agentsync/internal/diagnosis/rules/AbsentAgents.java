package io.agentsync.internal.diagnosis.rules;

import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.diagnosis.reason.Traits.Trait;
import io.agentsync.internal.diagnosis.rules.LastSeenIndex.LastSeen;
import io.agentsync.model.Severity;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Determines why one agent is missing from one sync point. {@link
 * io.agentsync.internal.diagnosis.RootCauses} calls it for the agent at the end of each chain of
 * waits, and itself handles the causes that involve several agents, such as a deadlock.
 *
 * <p>The first of the {@link #RULES} that applies gives the agent's own cause. {@link #reason} then
 * checks whether the past offers a better explanation, and lets the first of the {@link
 * #REFINEMENTS} that applies have the last word.
 */
public final class AbsentAgents {

  /** Recognizes one reason for an absence. Each rule's Javadoc says when it applies. */
  private interface Rule {
    Optional<Absence> apply(MissingAgent agent);
  }

  private static final List<Rule> RULES =
      List.of(
          // What the agent did at a sync point comes first: it also explains why its process ended.
          EarlierWaitRules::refused,
          GatherRules::endedInEarlierAttempt,
          FailedBlockRules::threw,
          EarlierWaitRules::cameEarlier,
          UnknownAgentRules::atOtherSpelling,
          UnknownAgentRules::inOtherRun,
          GatherRules::awaitsItself,
          GatherRules::underAnotherName,
          GatherRules::underAnotherId,
          GatherRules::inAnotherRun,
          GatherRules::endedInAnotherRun,

          // Something is known to be wrong with the agent.
          FailedBlockRules::passedOn,
          FailedBlockRules::exitedAfterItsWait,
          EndedAgentRules::failed,
          EndedAgentRules::died,
          RunningAgentRules::execEnded,
          RunningAgentRules::suspended,
          GatherRules::awaitsThread,
          RunningAgentRules::needsPerson,
          UnknownAgentRules::nameInUse,
          RunningAgentRules::stuck,
          RunningAgentRules::silent,
          EndedAgentRules::diedElsewhere,
          GatherRules::notStartedAgain,
          EndedAgentRules::left,
          EarlierWaitRules::withdrew,
          // The agent may still arrive.
          RunningAgentRules::heartbeatIsLate,
          RunningAgentRules::running,
          EarlierWaitRules::failedElsewhere,
          LastProcessRules::seenElsewhere,
          // The agent has never been seen.
          UnknownAgentRules::spellingOfAWaiter,
          UnknownAgentRules::typo,
          UnknownAgentRules::startedUnderAnotherName);

  /** Improves on the cause that was found. Each rule's Javadoc says when it applies. */
  private interface Refinement {
    Optional<Absence> apply(MissingAgent agent, Absence found, boolean ending);
  }

  private static final List<Refinement> REFINEMENTS =
      List.of(
          (agent, found, ending) -> LatecomerRules.waitedInTurn(agent, found),
          (agent, found, ending) -> LatecomerRules.missedItsWait(agent, found),
          WaitInOtherRun::heldUp,
          (agent, found, ending) -> CrashLoopRules.keepsCrashing(agent, found),
          (agent, found, ending) -> CrashLoopRules.keepsExiting(agent, found),
          LatecomerRules::missedItsQuorum,
          (agent, found, ending) -> GatherRules.queued(agent, found),
          (agent, found, ending) -> ThreadPoolRules.mayBeQueued(agent, found));

  private final Map<String, Facts> points;
  private final LastSeenIndex lastSeenIndex;
  private final Instant horizon;
  private final HarmlessAbsences harmless = new HarmlessAbsences();
  private final Map<String, Long> runningWorkers = new HashMap<>();

  /**
   * Creates an instance for one set of facts.
   *
   * @param points the open sync points, by ID
   * @param horizon the time after which nothing counts
   */
  public AbsentAgents(Map<String, Facts> points, LastSeenIndex lastSeenIndex, Instant horizon) {
    this.points = points;
    this.lastSeenIndex = lastSeenIndex;
    this.horizon = horizon;
  }

  /**
   * Returns why an agent is missing.
   *
   * @param ending whether the wait fails at this moment
   */
  public Absence reason(String id, Facts at, boolean ending) {
    MissingAgent agent = missing(id, at);
    return GatherRules.labeled(agent, refinedReason(agent, ending));
  }

  private Absence refinedReason(MissingAgent agent, boolean ending) {
    Absence found = reasonInThisRun(agent, ending);
    if (!found.cause().agents().equals(Set.of(agent.id())) || !found.cause().waits().isEmpty()) {
      // The cause lies with other agents, and was refined when their wait failed.
      return found;
    }
    for (Refinement refinement : REFINEMENTS) {
      Optional<Absence> better = refinement.apply(agent, found, ending);
      if (better.isPresent()) {
        return better.get();
      }
    }
    return found;
  }

  private Absence reasonInThisRun(MissingAgent agent, boolean ending) {
    Absence own = ownCause(agent);
    if (!ending && harmless.includes(agent, own)) {
      return new Absence(own.cause(), Severity.INFO);
    }
    if (own.is(Trait.SELF_EXPLANATORY)) {
      return own;
    }
    Optional<Absence> upstream =
        EarlierWaitRules.heldUpElsewhere(agent, own)
            .filter(root -> ending || (own.urgent() && lasts(root, agent)));
    if (upstream.isPresent() || own.urgent()) {
      return upstream.orElse(own);
    }
    return LoopRules.catchingUp(agent, own)
        .or(() -> TrackRecordRules.failsRepeatedly(agent, own, ending))
        .or(() -> TrackRecordRules.timeoutTooShort(agent, own))
        .orElse(own);
  }

  private static Absence ownCause(MissingAgent agent) {
    for (Rule rule : RULES) {
      Optional<Absence> found = rule.apply(agent);
      if (found.isPresent()) {
        return found.get();
      }
    }
    return UnknownAgentRules.neverSeen(agent);
  }

  /** Returns whether the cause of an earlier failure is still true. */
  private static boolean lasts(Absence earlier, MissingAgent agent) {
    return earlier.is(Trait.NOT_RUNNING)
        && earlier.cause().agents().stream()
            .allMatch(id -> ownCause(agent.other(id)).cause().kind() == earlier.cause().kind());
  }

  /** Returns whether an agent is no longer at the sync points where its arrival still stands. */
  public boolean waitsNowhere(String id, Facts at) {
    MissingAgent agent = missing(id, at);
    Optional<LastSeen> last = lastSeenIndex.lastArrival(id, horizon);
    return at.dead(id)
        || EndedAgentRules.placeOfDeath(agent).isPresent()
        || EarlierWaitRules.cameEarlier(agent).isPresent()
        || last.filter(seen -> !seen.openAt(horizon) && !isHeldByAProcess(id)).isPresent();
  }

  public Optional<ProgressRules> progress(String id, Facts at) {
    return ProgressRules.of(missing(id, at));
  }

  private boolean isHeldByAProcess(String agent) {
    for (LastSeen seen : lastSeenIndex.upTo(agent, horizon)) {
      if (seen.openAt(horizon)) {
        return seen.generation().orElseThrow().claims().stream()
            .anyMatch(claim -> claim.agent().equals(agent) && claim.session().isPresent());
      }
    }
    return false;
  }

  private MissingAgent missing(String id, Facts at) {
    return new MissingAgent(id, at, points, lastSeenIndex, horizon, runningWorkers);
  }
}
