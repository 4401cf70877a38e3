package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.SyncPoint.ArrivalFate;
import io.agentsync.internal.syncpoint.SyncRecord.Abort;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Ended;
import io.agentsync.internal.syncpoint.SyncRecord.Excuse;
import io.agentsync.internal.syncpoint.SyncRecord.Extend;
import io.agentsync.internal.syncpoint.SyncRecord.Force;
import io.agentsync.internal.syncpoint.SyncRecord.Mismatch;
import io.agentsync.internal.syncpoint.SyncRecord.Timeout;
import io.agentsync.internal.syncpoint.SyncRecord.Withdraw;
import io.agentsync.model.Moment;
import io.agentsync.model.Straggler;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncState;
import io.agentsync.model.text.StoredPayload;
import io.agentsync.model.text.Text;
import io.agentsync.model.text.WaitKind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One wait: its deadlines, the agents that are waiting, and how it ended. It is either a {@link
 * Barrier} or a {@link Gather}. {@link SyncPoint} passes it the records that belong to it. The
 * first record that ends it decides, and later records change nothing (SP-7).
 */
public abstract sealed class Generation permits Barrier, Gather {

  /** With more agents, the reason of an end would leave its record no room for their names. */
  static final int MOST_IN_REASON = 200;

  private final long number;
  private final String nonce;
  private final Moment openedAt;
  private final List<Mismatch> mismatches = new ArrayList<>();
  private final List<Extend> extensions = new ArrayList<>();
  private boolean announced;
  private Optional<Dismissal> dismissal = Optional.empty();

  // Both kinds of wait change these as they apply their records.
  final Claims claims = new Claims();
  final Map<String, Excuse> excuses = new TreeMap<>();
  Deadlines deadlines;
  @Nullable End end;

  Generation(long number, String nonce, Duration timeout, Moment openedAt) {
    this.number = number;
    this.nonce = nonce;
    this.openedAt = openedAt;
    this.deadlines = new Deadlines(timeout);
  }

  public abstract WaitKind kind();

  /** Returns its number: 1, 2, 3… in its sync point. */
  public long number() {
    return number;
  }

  /** Returns the operation ID of the record that opened it. No other generation has this ID. */
  public String nonce() {
    return nonce;
  }

  public Moment openedAt() {
    return openedAt;
  }

  public abstract Spec spec();

  /** Returns this generation if it is a gather. */
  public Optional<Gather> asGather() {
    return Optional.empty();
  }

  /** Returns this generation as an attempt at a phase, if its sync point is known to be one. */
  public Optional<PhaseAttempt> asPhase() {
    return Optional.empty();
  }

  /** Returns when its wait began: with its first arrival or, at a phase, with the first attempt. */
  public Optional<Moment> waitingSince() {
    return first().map(Arrive::at);
  }

  public boolean open() {
    return end == null;
  }

  public Optional<End> end() {
    return Optional.ofNullable(end);
  }

  /** Returns whether it has ended with success, so that the waiting agents continue. */
  public boolean completed() {
    return end != null && end.outcome().success();
  }

  /** Returns the state that users see. */
  public SyncState state() {
    if (end != null) {
      return end.outcome().success() ? SyncState.COMPLETED : SyncState.ERROR;
    }
    return hasBegun() ? SyncState.SYNCING : SyncState.READY;
  }

  /** Returns false while an open generation is only ready for a wait. */
  abstract boolean hasBegun();

  /** Returns whether an {@link Ended} record has announced its end. */
  public boolean announced() {
    return announced;
  }

  /** Returns what the job's program has last made of its outcome (JOB-12). */
  public Optional<Dismissal> dismissal() {
    return dismissal;
  }

  /** Returns whether its failure, if it has one, is no longer a failure of its job. */
  public boolean isExcusedByProgram() {
    return dismissal.isPresent() && dismissal.get() != Dismissal.ACCEPTED;
  }

  /** Returns whether the job's program has returned without using it. */
  public boolean isUnused() {
    return dismissal.equals(Optional.of(Dismissal.UNUSED));
  }

  /** Returns whether it is a barrier that is declared and open, and has never had an arrival. */
  public boolean isOnlyDeclared() {
    return false;
  }

  /** Returns whether the timeout of its spec comes from a declaration. */
  boolean hasDeclaredTimeout() {
    return false;
  }

  void dismiss(Dismissal how) {
    dismissal = Optional.of(how);
  }

  /** Returns the calls of everyone who has begun to wait here, as far as they are still known. */
  public Collection<Arrive> waits() {
    return claims();
  }

  /** Returns the arrivals that count or, after a {@link FailedCall}, did so, in order. */
  public Collection<Arrive> claims() {
    return reported().inOrder();
  }

  /** Returns the arrivals that reports show. Only {@link #claims} decide what a call gets. */
  Claims reported() {
    return claims;
  }

  public boolean counts(Arrive arrival) {
    return claims.holds(arrival.op());
  }

  /**
   * Returns whether its last arrival was withdrawn because that process had died (SP-26). Such an
   * end fails no call, since none was waiting.
   */
  public boolean hasDiedOut() {
    return false;
  }

  /** Returns an agent's last arrival, if that was withdrawn because its process had died. */
  public Optional<Arrive> deathOf(String agent) {
    return Optional.empty();
  }

  /**
   * Returns the failure for which agents have been withdrawn, unless they are back or it has
   * completed.
   */
  public Optional<FailedCall> failedCall() {
    return Optional.empty();
  }

  /** Returns the waits that callers have given up here. Only a barrier has any. */
  public Optional<GivenUpWaits> givenUp() {
    return Optional.empty();
  }

  /** Returns the missing agents, without those that had come and have given up. */
  public Set<String> neverArrived() {
    Set<String> agents = new TreeSet<>(missing());
    givenUp().ifPresent(it -> agents.removeAll(it.waited().keySet()));
    return Collections.unmodifiableSet(agents);
  }

  /** Returns the arrival that speaks for an agent (SP-5). */
  public Optional<Arrive> arrivalOf(String agent) {
    return reported().latestOf(agent);
  }

  /** Returns the session of an agent's latest arrival. */
  public Optional<String> sessionOf(String agent) {
    return reported().latestOf(agent).flatMap(Arrive::session);
  }

  /** Returns what has made an agent's latest arrival. */
  public Caller callerOf(String agent) {
    return reported().latestOf(agent).map(Arrive::caller).orElse(Caller.UNKNOWN);
  }

  /** Returns the arrival from which the timeout counts: the first since no agent was there. */
  public Optional<Arrive> first() {
    return deadlines.first();
  }

  /** Returns the agents that have arrived, sorted. */
  public abstract Set<String> arrived();

  /** Returns the agents that wait here or, after the end, did so: in a gather, the leads. */
  public abstract Set<String> waiting();

  /** Returns the agent that was the last of a completed generation, and the time that it cost. */
  public abstract Optional<Straggler> straggler();

  /** Returns the agents whose arrivals all come from dead sessions, sorted. */
  public Set<String> died(Predicate<String> deadSession) {
    Map<String, Boolean> dead = new TreeMap<>();
    for (Arrive claim : claims()) {
      boolean gone = claim.session().filter(deadSession).isPresent();
      dead.merge(claim.agent(), gone, Boolean::logicalAnd);
    }
    dead.values().removeIf(gone -> !gone);
    return dead.keySet();
  }

  /** Returns whether an agent has more than one arrival. */
  public boolean hasRepeatedArrivals() {
    return reported().inOrder().size() > reported().agents().size();
  }

  /** Returns the required agents that have neither arrived nor been excused, sorted. */
  public abstract Set<String> missing();

  /** Returns the agents that were excused and have not arrived, sorted. */
  public abstract Set<String> excused();

  /** Returns the {@link StoredPayload}s by agent, sorted. */
  public abstract Map<String, Object> payloads();

  /** Returns when an arrival of the agent was last withdrawn. Only a barrier has arrivals. */
  public Optional<Moment> left(String agent) {
    return Optional.empty();
  }

  /** Returns whether the agent has ever arrived, even if it has withdrawn since. */
  public boolean hasSeen(String agent) {
    return reported().agents().contains(agent) || left(agent).isPresent();
  }

  /** Returns the excuses of agents that have not arrived, by agent. */
  public List<Excuse> excuses() {
    if (excuses.isEmpty()) {
      return List.of();
    }
    Set<String> absent = excused();
    return excuses.values().stream().filter(excuse -> absent.contains(excuse.agent())).toList();
  }

  /** Returns all excuses that have had an effect, even if their agents have arrived since. */
  public Collection<Excuse> allExcuses() {
    return Collections.unmodifiableCollection(excuses.values());
  }

  /** Returns the extensions by operators, which omits the renewals of a lead (G-16). */
  public List<Extend> extensions() {
    return Collections.unmodifiableList(extensions);
  }

  public List<Mismatch> mismatches() {
    return Collections.unmodifiableList(mismatches);
  }

  /** Returns the running deadlines. If any of them passes, a {@link Timeout} may end this. */
  public List<Deadline> deadlines() {
    return end == null ? deadlines.running() : List.of();
  }

  /** Returns the deadlines that are running, or were at the end. */
  public List<Deadline> lastDeadlines() {
    return deadlines.running();
  }

  /** Returns how long it may stay open after its deadline, which only a phase does (SP-23). */
  public Duration overtime() {
    return asPhase().map(PhaseAttempt::overtime).orElse(Duration.ZERO);
  }

  /** Returns the arrival from which a deadline runs; empty if an operator has set it. */
  public Optional<Arrive> arrivalOf(Deadline deadline) {
    return Stream.concat(deadlines.first().stream(), claims.inOrder().stream())
        .filter(arrival -> deadline.isSetBy(arrival.op()))
        .findFirst();
  }

  /** Returns whether it can no longer succeed if these missing agents never arrive. */
  public boolean hopelessWithout(Set<String> gone) {
    return gone.size() > spare();
  }

  /** Returns how many of the missing agents an open generation can succeed without. */
  public abstract int spare();

  /** Returns the record that ends it because a deadline has passed. */
  public SyncRecord endAtDeadline(Deadline passed, String op, Moment at) {
    return endAtDeadline(passed, Optional.empty(), op, at);
  }

  /** Returns the same with the cause. */
  public abstract SyncRecord endAtDeadline(
      Deadline passed, Optional<CauseFacts> cause, String op, Moment at);

  ArrivalFate fate(String op) {
    if (claims.holds(op)) {
      return ArrivalFate.COUNTED;
    }
    return end == null ? ArrivalFate.UNSEEN : ArrivalFate.IGNORED;
  }

  /** Returns whether the {@link Excuse} or {@link Extend} with that operation ID had an effect. */
  boolean changedBy(String op) {
    return excuses.values().stream().anyMatch(excuse -> excuse.op().equals(op))
        || extensions.stream().anyMatch(extension -> extension.op().equals(op));
  }

  abstract void withdraw(Withdraw record);

  abstract void excuse(Excuse record);

  /** Returns whether the record has had an effect. */
  boolean extend(Extend record) {
    Deadline judged = deadlines.running(record.judged()).orElse(null);
    if (judged == null) {
      return false;
    }
    deadlines.replace(judged, record.replacementOf(judged));
    if (!record.renewal()) {
      extensions.add(record);
    }
    return true;
  }

  abstract void timeout(Timeout record);

  void abort(Abort record) {
    if (record.claims().stream().allMatch(claims::holds)) {
      Optional<String> actor = Optional.of(record.actor());
      end =
          new End(
              SyncOutcome.ABORTED,
              record.reason(),
              actor,
              record.op(),
              record.at(),
              record.cause(),
              record.at().wall());
    }
  }

  /** Returns whether the record has an effect on this open generation. */
  abstract boolean canBeForcedBy(Force record);

  void force(Force record) {
    if (!canBeForcedBy(record)) {
      return;
    }
    Optional<String> actor = Optional.of(record.actor());
    Instant due = record.deadline().map(id -> pass(id, record.at())).orElse(record.at().wall());
    end =
        new End(
            SyncOutcome.FORCED,
            record.reason(),
            actor,
            record.op(),
            record.at(),
            record.cause(),
            due);
  }

  /** Ends this generation because one of its deadlines has passed, unless that no longer runs. */
  void endAt(Timeout record, SyncOutcome outcome, String reason) {
    if (deadlines.running(record.deadline()).isPresent()) {
      Instant due = pass(record.deadline(), record.at());
      end =
          new End(
              outcome,
              Optional.of(reason),
              Optional.empty(),
              record.op(),
              record.at(),
              record.cause(),
              due);
    }
  }

  /** Notes which running deadline ends this generation, and returns when it has passed. */
  private Instant pass(String deadline, Moment written) {
    Deadline passed = deadlines.running(deadline).orElseThrow();
    deadlines.pass(passed);
    return passed.plus(overtime()).passedBy(written);
  }

  void note(Mismatch record) {
    if (mismatches.stream().noneMatch(record::sameAs)) {
      mismatches.add(record);
    }
  }

  Mismatch mismatchOf(Arrive record, Spec view) {
    return new Mismatch(
        record.op(),
        number,
        nonce,
        record.agent(),
        record.session(),
        view.required(),
        false,
        record.at());
  }

  void announce() {
    announced = end != null;
  }

  Optional<Text> excusedWords() {
    List<Excuse> absent = excuses();
    if (absent.size() > MOST_IN_REASON) {
      return Optional.of(
          Text.format("%s; and without %d more", absent.getFirst().words(), absent.size() - 1));
    }
    return absent.isEmpty() ? Optional.empty() : Optional.of(Text.each(absent, Excuse::words));
  }
}
