package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.CompletionRule.Tally;
import io.agentsync.internal.syncpoint.CompletionRule.Verdict;
import io.agentsync.internal.syncpoint.SyncPoint.ArrivalFate;
import io.agentsync.internal.syncpoint.SyncRecord.Abort;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Excuse;
import io.agentsync.internal.syncpoint.SyncRecord.Force;
import io.agentsync.internal.syncpoint.SyncRecord.Lost;
import io.agentsync.internal.syncpoint.SyncRecord.Timeout;
import io.agentsync.internal.syncpoint.SyncRecord.Withdraw;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.Moment;
import io.agentsync.model.Names;
import io.agentsync.model.Straggler;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncState;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Text;
import io.agentsync.model.text.WaitKind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * One use of a sync point, at which the agents that arrive wait for each other. It ends in one of
 * three ways:
 *
 * <ul>
 *   <li>Its {@link CompletionRule} says so, after an arrival, a withdrawal or an excuse.
 *   <li>All arrivals have been withdrawn. A declared generation becomes ready again instead.
 *   <li>A record ends it: {@link Timeout}, {@link Lost}, {@link Abort} or {@link Force}.
 * </ul>
 */
public final class Barrier extends Generation {

  private final Spec spec;
  private final boolean declared;
  private final boolean bound;
  private final PhaseAttempt attempt;
  private final Map<String, Withdrawal> withdrawals = new HashMap<>();
  private final List<Departure> departures = new ArrayList<>();
  private final Map<String, ArrivalFate> notCounted = new HashMap<>();
  private final Map<String, Arrive> deadArrivals = new LinkedHashMap<>();
  private @Nullable Map<String, Object> finalPayloads;

  /** Null after a change. Every applicant and every waiting member of a large team asks for it. */
  private @Nullable Set<String> missing;

  private Set<String> lostAgents = Set.of();
  private boolean deserted;

  /** Why the last withdrawal was made, if that was a death and no agent has arrived since. */
  private WithdrawalReason.@Nullable Death lastDeath;

  private @Nullable FailedCall failedCall;
  private @Nullable GivenUpWaits givenUp;

  /** The arrivals of the failed call, once it has ended this generation. */
  private @Nullable Claims ofFailedCall;

  /** Creates the generation that comes next at a sync point. */
  Barrier(SyncPoint point, String nonce, Spec spec, boolean declared, Moment openedAt) {
    super(point.nextNumber(), nonce, spec.timeout(), openedAt);
    this.spec = spec;
    this.declared = declared;
    this.bound = point.boundSpec().isPresent();
    PhaseAttempt previous = point.newestAttempt().orElse(null);
    this.attempt = previous == null ? PhaseAttempt.first(point, this) : previous.followedBy(this);
  }

  /**
   * Counts an arrival if the agent expects what this generation requires. The last arrival ends the
   * generation by itself: no further record is needed.
   */
  void arrive(Arrive record, @Nullable Spec view, Membership said) {
    missing = null;
    boolean fits = view != null && spec.implies(view) && spec.required().contains(record.agent());
    if (notCounted.containsKey(record.op()) || (!fits && claims.holds(record.op()))) {
      return;
    }
    // A member that would have joined this generation has only lost the race to open it (SP-27).
    if (view == null || (!fits && said.canDoWithout(spec, view))) {
      notCounted.put(record.op(), ArrivalFate.IGNORED);
    } else if (!fits) {
      notCounted.put(record.op(), ArrivalFate.MISMATCHED);
      note(mismatchOf(record, view));
    } else if (claims.add(record)) {
      lastDeath = null;
      if (failedCall != null && failedCall.isRetriedBy(record.agent())) {
        failedCall = null;
      }
      noteReturn(record);
      attempt.note(record, view, said);
      deadlines.arrived(record);
      applyRule(record.op(), record.at(), Optional.empty());
    }
  }

  private void noteReturn(Arrive arrival) {
    if (givenUp != null
        && claims.inOrder().size() == 1
        && !givenUp.areContinuedBy(arrival, withdrawalOf(arrival.agent()))) {
      givenUp = null;
    } else if (givenUp != null) {
      givenUp.noteArrival(arrival.agent());
    }
  }

  /** Ends the generation if its rule is met, or can no longer be met. */
  private void applyRule(String op, Moment at, Optional<String> actor) {
    Verdict verdict = spec.rule().judge(tally());
    if (verdict == Verdict.COMPLETE) {
      end = new End(SyncOutcome.COMPLETED, excusedWords().map(Text::toString), actor, op, at);
    } else if (verdict == Verdict.HOPELESS) {
      end = new End(SyncOutcome.ABORTED, Optional.of(whyHopeless()), actor, op, at);
    }
  }

  private Tally tally() {
    int arrived = claims.agents().size();
    int awaited = spec.required().size() - arrived - excused().size();
    return new Tally(claims.ok(), claims.failed(), arrived, awaited);
  }

  @Override
  void withdraw(Withdraw record) {
    Arrive withdrawn = claims.remove(record.claim());
    missing = null;
    notCounted.put(record.claim(), ArrivalFate.WITHDRAWN);
    deadlines.withdrawn(record.claim());
    if (withdrawn == null) {
      return;
    }
    noteReason(record, withdrawn);
    if (!claims.empty()) {
      applyRule(record.op(), record.at(), Optional.empty());
      return;
    }
    if (!declared && failedCall != null) {
      endWith(failedCall, record);
      return;
    }
    deadlines.allWithdrawn();
    if (!declared) {
      deserted = true;
      Optional<String> reason = Optional.of(whyEmpty());
      end = new End(SyncOutcome.ABORTED, reason, Optional.empty(), record.op(), record.at());
    }
  }

  private String whyEmpty() {
    if (lastDeath == null) {
      return "everyone withdrew";
    }
    return lastDeath == WithdrawalReason.Death.WHILE_WAITING
        ? "the last waiting agent has died"
        : "the team was restarted";
  }

  private void noteReason(Withdraw record, Arrive withdrawn) {
    lastDeath =
        record.because().orElse(null) instanceof WithdrawalReason.Death death ? death : null;
    Withdrawal withdrawal =
        new Withdrawal(withdrawn.at(), withdrawn.session(), withdrawn.caller(), record.at());
    departures.add(
        new Departure(
            withdrawn.agent(),
            withdrawn.op(),
            withdrawn.blocking(),
            withdrawal,
            record.isOfDead()));
    if (record.isOfDead()) {
      deadArrivals.put(withdrawn.op(), withdrawn);
      if (claims.empty()) {
        failedCall = null;
        givenUp = null;
      }
      return;
    }
    Withdrawal earlier = withdrawals.put(withdrawn.agent(), withdrawal);
    if (record.because().orElse(null) instanceof WithdrawalReason.Failure failure) {
      if (failedCall == null || !failedCall.cause().equals(failure.cause())) {
        failedCall = new FailedCall(failure.cause(), record.at());
      }
      failedCall.add(withdrawn);
      return;
    }
    givenUp = givenUp == null ? new GivenUpWaits(record.at()) : givenUp;
    givenUp.add(withdrawn.agent(), withdrawal, Optional.ofNullable(earlier));
    if (record.because().orElse(null) instanceof WithdrawalReason.GaveUp known) {
      Set<String> others = new HashSet<>(missing());
      others.remove(withdrawn.agent());
      givenUp.explain(known, others);
    }
  }

  /**
   * Ends as any generation that everyone has left, but keeps the cause and the arrivals for
   * reports. Their callers still find them withdrawn.
   */
  private void endWith(FailedCall call, Withdraw last) {
    deserted = true;
    ofFailedCall = call.arrivals();
    missing = null;
    end =
        new End(
            SyncOutcome.ABORTED,
            Optional.of("executeAll ended the wait after a failure"),
            Optional.empty(),
            last.op(),
            last.at(),
            Optional.of(call.cause()),
            last.at().wall());
  }

  @Override
  void excuse(Excuse record) {
    String agent = record.agent();
    if (spec.required().contains(agent)
        && !claims.agents().contains(agent)
        && !excuses.containsKey(agent)) {
      excuses.put(agent, record);
      missing = null;
      applyRule(record.op(), record.at(), Optional.of(record.actor()));
    }
  }

  @Override
  void timeout(Timeout record) {
    String names =
        missing().size() > MOST_IN_REASON ? Phrases.few(missing()) : Phrases.list(missing());
    endAt(record, SyncOutcome.TIMED_OUT, "still missing: " + names);
  }

  void lost(Lost record) {
    if (missing().containsAll(record.agents()) && hopelessWithout(record.agents())) {
      lostAgents = record.agents();
      Optional<String> reason = Optional.of(record.reason());
      end =
          new End(
              SyncOutcome.AGENT_LOST,
              reason,
              Optional.empty(),
              record.op(),
              record.at(),
              record.cause(),
              record.at().wall());
    }
  }

  @Override
  boolean canBeForcedBy(Force record) {
    return record.deadline().isEmpty()
        || (deadlines.running(record.deadline().get()).isPresent() && enoughHaveArrived());
  }

  @Override
  public WaitKind kind() {
    return WaitKind.BARRIER;
  }

  @Override
  public Spec spec() {
    return spec;
  }

  /**
   * Returns this generation as an attempt at a phase, even if no arrival has shown it to be one.
   */
  public PhaseAttempt attempt() {
    return attempt;
  }

  @Override
  public Optional<PhaseAttempt> asPhase() {
    return attempt.isPhase() ? Optional.of(attempt) : Optional.empty();
  }

  @Override
  public Optional<Moment> waitingSince() {
    return attempt.isPhase() && attempt.isRetry()
        ? Optional.of(attempt.waitingSince())
        : super.waitingSince();
  }

  @Override
  boolean hasDeclaredTimeout() {
    return declared || bound;
  }

  @Override
  boolean hasBegun() {
    return !claims.empty();
  }

  @Override
  Claims reported() {
    return ofFailedCall == null ? claims : ofFailedCall;
  }

  @Override
  public Set<String> arrived() {
    Set<String> arrived = reported().agents();
    return arrived.size() == spec.required().size() ? spec.required() : Names.sorted(arrived);
  }

  @Override
  public Set<String> waiting() {
    return arrived();
  }

  @Override
  public Set<String> missing() {
    if (reported().agents().size() == spec.required().size()) {
      return Set.of();
    }
    if (missing == null) {
      TreeSet<String> absent = new TreeSet<>(spec.required());
      absent.removeAll(reported().agents());
      absent.removeAll(excuses.keySet());
      missing = Collections.unmodifiableSet(absent);
    }
    return missing;
  }

  @Override
  public Set<String> excused() {
    if (excuses.isEmpty()) {
      return Set.of();
    }
    TreeSet<String> absent = new TreeSet<>(excuses.keySet());
    absent.removeAll(reported().agents());
    return Collections.unmodifiableSet(absent);
  }

  @Override
  public Map<String, Object> payloads() {
    Map<String, Object> payloads = finalPayloads;
    if (payloads == null) {
      payloads = Collections.unmodifiableMap(claims.payloads());
      // After the end they never change, and every waiting call asks for them.
      finalPayloads = end == null ? null : payloads;
    }
    return payloads;
  }

  @Override
  public Optional<Moment> left(String agent) {
    return withdrawalOf(agent).map(Withdrawal::at);
  }

  /** Returns the required agents that had not come by a time, not even to give up again. */
  public Set<String> notComeBy(Instant time) {
    Set<String> absent = new TreeSet<>(spec.required());
    claims().stream()
        .filter(it -> !it.at().wall().isAfter(time))
        .forEach(it -> absent.remove(it.agent()));
    absent.removeIf(
        it -> withdrawalOf(it).filter(own -> !own.arrived().wall().isAfter(time)).isPresent());
    return absent;
  }

  /** What is kept of an arrival that its caller has taken back. */
  public record Withdrawal(Moment arrived, Optional<String> session, Caller caller, Moment at) {}

  /** A withdrawal by the agent itself or, if it has died, by another process (SP-26). */
  public record Departure(
      String agent, String claim, boolean blocking, Withdrawal withdrawal, boolean died) {}

  /** Returns all withdrawals, in order. */
  public List<Departure> departures() {
    return Collections.unmodifiableList(departures);
  }

  @Override
  public boolean isOnlyDeclared() {
    return open() && !hasHadArrival();
  }

  /** Returns whether an arrival has ever counted here, even if it has been withdrawn since. */
  public boolean hasHadArrival() {
    return !claims.empty() || !departures.isEmpty();
  }

  /** Returns whether it is ready again because its agents have left without giving a cause. */
  public boolean isReadyAfterDesertion() {
    return state() == SyncState.READY && !withdrawals.isEmpty() && failedCall == null;
  }

  public Optional<Withdrawal> withdrawalOf(String agent) {
    return Optional.ofNullable(withdrawals.get(agent));
  }

  /** All others have waited for the last agent since the one before it arrived. */
  @Override
  public Optional<Straggler> straggler() {
    List<Arrive> arrivals = new ArrayList<>(claims());
    if (hasRepeatedArrivals()) {
      Set<String> agents = new HashSet<>();
      arrivals.removeIf(claim -> !agents.add(claim.agent()));
    }
    int others = arrivals.size() - 1;
    if (others <= 0) {
      return Optional.empty();
    }
    Arrive last = arrivals.get(others);
    Duration each = arrivals.get(others - 1).at().elapsedUntil(last.at());
    Duration earlier = attempt.isPhase() ? attempt.waitedBeforeFor(last.agent()) : Duration.ZERO;
    return Optional.of(new Straggler(last.agent(), 1, each.multipliedBy(others).plus(earlier)));
  }

  @Override
  public int spare() {
    Tally tally = tally();
    return enoughAtDeadline()
        .map(least -> Math.max(0, tally.arrived() + tally.awaited() - least))
        .orElseGet(() -> spec.rule().spare(tally));
  }

  @Override
  public SyncRecord endAtDeadline(
      Deadline passed, Optional<CauseFacts> cause, String op, Moment at) {
    return enoughHaveArrived()
        ? Force.of(this, enoughAtDeadline().orElseThrow(), passed, cause, op, at)
        : Timeout.of(this, passed, cause, op, at);
  }

  /** Returns whether one more arrival may be enough. */
  public boolean isAlmostComplete() {
    return tally().awaited() - spare() <= 1;
  }

  /** Returns whether it would succeed if its deadline passed now (SP-20). */
  public boolean enoughHaveArrived() {
    return enoughAtDeadline().filter(least -> claims.agents().size() >= least).isPresent();
  }

  /** Returns the number of agents that is enough at the deadline; empty if all are needed. */
  private Optional<Integer> enoughAtDeadline() {
    return spec.quorum().isPresent() ? Optional.empty() : claims.enoughAtDeadline();
  }

  @Override
  ArrivalFate fate(String op) {
    ArrivalFate refused = notCounted.get(op);
    return refused == null ? super.fate(op) : refused;
  }

  void withdrawInAdvance(Collection<String> ops) {
    for (String op : ops) {
      notCounted.put(op, ArrivalFate.WITHDRAWN);
    }
  }

  /** The wording of the reasons in this class is fixed by {@code shared-state/vectors}. */
  private String whyHopeless() {
    TreeSet<String> failed = new TreeSet<>();
    for (Arrive arrival : claims.inOrder()) {
      if (arrival.status() == ArrivalStatus.FAILED) {
        failed.add(arrival.agent());
      }
    }
    String names = Phrases.list(failed);
    if (spec.rule() instanceof CompletionRule.Quorum quorum) {
      String whyNot = failed.isEmpty() ? "" : "; failed: " + names;
      String without = excusedWords().map(absent -> "; " + absent.toString()).orElse("");
      return "%d with OK can no longer be reached%s%s".formatted(quorum.least(), whyNot, without);
    }
    return names + " arrived with status FAILED";
  }

  /** Returns the agents whose loss has ended it, sorted. */
  public Set<String> lostAgents() {
    return lostAgents;
  }

  /** Returns whether it has ended because all its arrivals were withdrawn (SP-6). */
  public boolean withdrawn() {
    return deserted;
  }

  @Override
  public Optional<FailedCall> failedCall() {
    return completed() ? Optional.empty() : Optional.ofNullable(failedCall);
  }

  @Override
  public Optional<GivenUpWaits> givenUp() {
    return Optional.ofNullable(givenUp);
  }

  /** Returns whether the last agents that were waiting here have given up (SP-6). */
  public boolean isGivenUp() {
    return givenUp != null && claims.empty() && failedCall == null && (open() || deserted);
  }

  @Override
  public boolean hasDiedOut() {
    return lastDeath != null && claims.empty() && (open() || deserted);
  }

  /** Returns the arrivals that were withdrawn because their processes had died, oldest first. */
  public Collection<Arrive> deadArrivals() {
    return Collections.unmodifiableCollection(deadArrivals.values());
  }

  /** Returns the arrival with an operation ID, if it is one of {@link #deadArrivals}. */
  public Optional<Arrive> deadArrival(String op) {
    return Optional.ofNullable(deadArrivals.get(op));
  }

  @Override
  public Optional<Arrive> deathOf(String agent) {
    if (deadArrivals.isEmpty() || reported().agents().contains(agent)) {
      return Optional.empty();
    }
    return deadArrivals.values().stream()
        .filter(it -> it.agent().equals(agent))
        .reduce((earlier, later) -> later)
        .filter(dead -> left(agent).filter(it -> it.wall().isAfter(dead.at().wall())).isEmpty());
  }

  /** Returns the agents without which it has succeeded or failed. */
  public List<String> leftOut() {
    return open() || deserted
        ? List.of()
        : spec.required().stream().filter(it -> !claims.agents().contains(it)).toList();
  }
}
