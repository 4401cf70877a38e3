package io.agentsync.internal.syncpoint;

import io.agentsync.internal.state.JournalState.JournalHead;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.Moment;
import io.agentsync.model.Names;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.text.StoredPayload;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * One record of a sync point's journal. A record states a fact, and its effect depends on its place
 * in the journal: {@link SyncPoint} has a method for each kind in this file. The kinds come in the
 * order in which a generation meets them. A barrier at which all goes well has a {@link Head}, an
 * {@link Arrive} for each agent, and an {@link Ended}.
 *
 * <p>These components mean the same in every record:
 *
 * <ul>
 *   <li>{@code op}: the operation ID, which no other record has
 *   <li>{@code generation}, {@code nonce}: the generation that the record is about. In any other
 *       generation, the record is ignored (J-3).
 *   <li>{@code session}: the session of the agent's process; empty if the writer has none
 *   <li>{@code actor}, {@code reason}: the operator, and why
 *   <li>{@code cause}: why agents were missing; it decides nothing (SP-21)
 *   <li>{@code at}: when the record was written
 * </ul>
 *
 * <p>A new kind needs a record here, its fields in {@code SyncRecordCodec}, and its effect in
 * {@link SyncPoint}; {@code CONTRIBUTING.md} lists the rest. Older processes would ignore such
 * records, so a new kind also needs a new version of the format (J-4).
 */
public sealed interface SyncRecord
    permits SyncRecord.Head,
        SyncRecord.Declare,
        SyncRecord.Arrive,
        SyncRecord.Replay,
        SyncRecord.Mismatch,
        SyncRecord.Withdraw,
        SyncRecord.GuestNote,
        SyncRecord.Lineup,
        SyncRecord.Excuse,
        SyncRecord.Extend,
        SyncRecord.Timeout,
        SyncRecord.Lost,
        SyncRecord.Abort,
        SyncRecord.Dismiss,
        SyncRecord.Force,
        SyncRecord.Ended,
        SyncRecord.Removed,
        GatherRecord {

  /** Changes the state that the records before this one have led to. */
  void applyTo(SyncPoint point);

  /**
   * Begins a journal, and says where the journal before it left off. A removal writes this record
   * in advance, as the tombstone of the removed journal (J-7).
   *
   * @param epoch the number of this journal, 1 for the first of a sync point
   * @param after the number of the last generation before this journal
   * @param completed how many generations were completed before this journal
   * @param spec the spec of the next generation, if the journal before this one was only rotated
   * @param declared whether that spec was declared, and so binds all calls
   * @param at when the journal before this one was removed; empty in the first journal
   * @param trimmedFrom in the journal of a gather that has been trimmed, when its first attempt
   *     began
   * @param phase what the earlier journals of a phase say about its team
   */
  record Head(
      long epoch,
      long after,
      long completed,
      Optional<Spec> spec,
      boolean declared,
      Optional<Moment> at,
      Optional<Instant> trimmedFrom,
      PhaseState phase)
      implements SyncRecord, JournalHead {

    /** Creates the head of a journal that is neither trimmed nor a phase's. */
    public Head(
        long epoch,
        long after,
        long completed,
        Optional<Spec> spec,
        boolean declared,
        Optional<Moment> at) {
      this(epoch, after, completed, spec, declared, at, Optional.empty(), PhaseState.NONE);
    }

    /** The head of a sync point's first journal. */
    public static final Head FIRST = new Head(1, 0, 0, Optional.empty(), false, Optional.empty());

    @Override
    public void applyTo(SyncPoint point) {
      point.begin(this);
    }
  }

  /** Opens a generation without an arrival. Its spec binds this generation and later ones. */
  record Declare(String op, long generation, Spec spec, Moment at) implements SyncRecord {
    @Override
    public void applyTo(SyncPoint point) {
      point.declare(this);
    }
  }

  /**
   * Says that an agent has arrived. Unless the generation was declared, the first arrival opens it,
   * and its {@code op} becomes the nonce (J-2).
   *
   * @param view what the agent expects of the generation
   * @param timeout a timeout shorter than the spec's, if the agent asked for one
   * @param atLeast the number of agents with which the agent continues at the deadline; 0 if it
   *     accepts what the others ask for, empty if it needs all agents (SP-20)
   * @param status how the agent's own work went
   * @param payload what the agent gives to the others
   * @param blocking whether the agent does nothing else until this generation ends
   * @param membership what a member of a team adds at a phase
   * @param hasPayload whether the stored record has a payload, even if the reader has left it out
   */
  record Arrive(
      String op,
      long generation,
      String agent,
      Optional<String> session,
      ExpectedSpec view,
      Optional<Duration> timeout,
      Optional<Integer> atLeast,
      ArrivalStatus status,
      Optional<StoredPayload> payload,
      boolean blocking,
      Membership membership,
      Moment at,
      boolean hasPayload,
      Caller caller)
      implements SyncRecord {
    /** Creates an arrival as it is stored. */
    public Arrive(
        String op,
        long generation,
        String agent,
        Optional<String> session,
        ExpectedSpec view,
        Optional<Duration> timeout,
        Optional<Integer> atLeast,
        ArrivalStatus status,
        Optional<StoredPayload> payload,
        boolean blocking,
        Membership membership,
        Caller caller,
        Moment at) {
      this(
          op,
          generation,
          agent,
          session,
          view,
          timeout,
          atLeast,
          status,
          payload,
          blocking,
          membership,
          at,
          payload.isPresent(),
          caller);
    }

    /** Returns this arrival of a member with what is known only when it is appended (SP-27). */
    public Arrive with(boolean leaves, Optional<Duration> dropAfter) {
      Membership more = membership.with(leaves, dropAfter);
      return new Arrive(
          op,
          generation,
          agent,
          session,
          view,
          timeout,
          atLeast,
          status,
          payload,
          blocking,
          more,
          caller,
          at);
    }

    @Override
    public void applyTo(SyncPoint point) {
      point.arrive(this);
    }
  }

  /**
   * Says that an agent of a job has been started again, and has come back to a generation that it
   * had completed (SP-28). It is stored as an {@link Arrive}, which no ended generation counts.
   */
  record Replay(
      String op, long generation, String nonce, String agent, Optional<String> session, Moment at)
      implements SyncRecord {

    @Override
    public void applyTo(SyncPoint point) {
      point.replays().add(this);
    }
  }

  /**
   * Shows that an agent was refused because it expected other agents or another quorum.
   *
   * @param expected the agents that it expected, sorted
   * @param listed whether the caller is known to have named the agent in that list itself
   */
  record Mismatch(
      String op,
      long generation,
      String nonce,
      String agent,
      Optional<String> session,
      Set<String> expected,
      boolean listed,
      Moment at)
      implements SyncRecord {

    public Mismatch {
      expected = Names.sorted(expected);
    }

    /**
     * Returns whether the caller has named both agents, so that neither is a typo for the other.
     */
    public boolean listsBeside(String other) {
      return listed && expected.contains(other);
    }

    @Override
    public void applyTo(SyncPoint point) {
      point.mismatch(this);
    }

    boolean sameAs(Mismatch other) {
      return agent.equals(other.agent)
          && session.equals(other.session)
          && expected.equals(other.expected);
    }
  }

  /**
   * Takes an arrival back, even one that is appended later than this record (J-6).
   *
   * @param nonce the generation's nonce, or {@code claim} if the writer has not seen it open
   * @param claim the {@code op} of the arrival
   * @param because empty if the caller has given up
   */
  record Withdraw(
      String op,
      long generation,
      String nonce,
      String claim,
      String agent,
      Optional<WithdrawalReason> because,
      Moment at)
      implements SyncRecord {

    /** Creates the record of a caller that gives up. */
    public Withdraw(
        String op, long generation, String nonce, String claim, String agent, Moment at) {
      this(op, generation, nonce, claim, agent, Optional.empty(), at);
    }

    /** Withdraws an arrival whose process has died (SP-26). */
    public static Withdraw ofDead(Generation open, Arrive dead, String op, Moment at) {
      Optional<WithdrawalReason> because = Optional.of(WithdrawalReason.Death.WHILE_WAITING);
      return new Withdraw(op, open.number(), open.nonce(), dead.op(), dead.agent(), because, at);
    }

    public boolean isOfDead() {
      return because.orElse(null) instanceof WithdrawalReason.Death;
    }

    @Override
    public void applyTo(SyncPoint point) {
      point.withdraw(this);
    }
  }

  /**
   * Says at a phase that an agent wants to become a guest, or to stop being one (SP-27).
   *
   * @param generation the newest generation that the writer has seen
   * @param round the round that the writer has seen the phase to be in
   */
  record GuestNote(String op, long generation, String agent, Intent intent, long round, Moment at)
      implements SyncRecord {

    /** What the agent wants. */
    public enum Intent {
      /** To be admitted. */
      APPLIES,
      /** To be admitted if the members acknowledge that. Only journals of format 1 have this. */
      ASKS_FOR_ACKNOWLEDGMENT,

      /** Nothing any more: a member has found that it has died or has stopped applying. */
      LAPSES,

      /** Not to be admitted after all. */
      RETRACTS,
      /** To leave after the phase at which it has already arrived. */
      LEAVES
    }

    @Override
    public void applyTo(SyncPoint point) {
      point.guestNote(this);
    }
  }

  /**
   * Says who the members of a phase with guests are (SP-27). It has no effect until arrivals refer
   * to it, which leaves all of their room to their payloads.
   *
   * @param spec requires the named members and the guests
   */
  record Lineup(String op, Spec spec, Set<String> named, Set<String> guests, Moment at)
      implements SyncRecord {

    public Lineup {
      named = Names.sorted(named);
      guests = Names.sorted(guests);
    }

    public static Lineup of(
        String op, Set<String> named, Set<String> guests, Duration timeout, Moment at) {
      Spec spec = new Spec(NameSets.union(named, guests), CompletionRule.ALL, timeout);
      return new Lineup(op, spec, NameSets.without(named, guests), guests, at);
    }

    @Override
    public void applyTo(SyncPoint point) {
      point.lineups.add(this);
    }
  }

  /** Lets the other agents continue without one agent. If that agent still arrives, it counts. */
  record Excuse(
      String op,
      long generation,
      String nonce,
      String agent,
      String actor,
      Optional<String> reason,
      Moment at)
      implements SyncRecord {

    @Override
    public void applyTo(SyncPoint point) {
      point.excuse(this);
    }

    Text words() {
      Text why = reason.map(said -> Text.of(": ", Text.quote(said))).orElse(Text.EMPTY);
      return Text.format("without %s, excused by %s%s", Text.agent(agent), actor, why);
    }
  }

  /**
   * Replaces all running deadlines by a later one.
   *
   * @param judged the ID of the deadline that the writer saw. If it no longer runs, the record is
   *     ignored.
   * @param overdue whether that deadline had passed; then the new one counts from {@code at}
   * @param by how much later the new deadline is
   * @param renewal whether a waiting lead has written it as a matter of routine (G-16)
   */
  record Extend(
      String op,
      long generation,
      String nonce,
      String judged,
      boolean overdue,
      Duration by,
      String actor,
      Optional<String> reason,
      boolean renewal,
      Moment at)
      implements SyncRecord {

    /** Creates an operator's extension. */
    public Extend(
        String op,
        long generation,
        String nonce,
        String judged,
        boolean overdue,
        Duration by,
        String actor,
        Optional<String> reason,
        Moment at) {
      this(op, generation, nonce, judged, overdue, by, actor, reason, false, at);
    }

    @Override
    public void applyTo(SyncPoint point) {
      point.extend(this);
    }

    Deadline replacementOf(Deadline old) {
      String id = "extend:" + op;
      return overdue
          ? new Deadline(id, at, by)
          : new Deadline(id, old.from(), old.after().plus(by));
    }
  }

  /**
   * Ends a generation because a deadline has passed.
   *
   * @param deadline the ID of that deadline. If it no longer runs, the record is ignored.
   */
  record Timeout(
      String op,
      long generation,
      String nonce,
      String deadline,
      Optional<CauseFacts> cause,
      Moment at)
      implements SyncRecord {

    static Timeout of(
        Generation generation, Deadline passed, Optional<CauseFacts> cause, String op, Moment at) {
      return new Timeout(op, generation.number(), generation.nonce(), passed.id(), cause, at);
    }

    @Override
    public void applyTo(SyncPoint point) {
      point.timeout(this);
    }
  }

  /**
   * Ends a generation because required agents are gone for good. The record is ignored if one of
   * them has arrived by then, or if the others can complete the generation without them.
   *
   * @param agents the lost agents, sorted; at least one
   * @param reason the proof, in words
   */
  record Lost(
      String op,
      long generation,
      String nonce,
      Set<String> agents,
      String reason,
      Optional<CauseFacts> cause,
      Moment at)
      implements SyncRecord {

    /** Begins the proof that an agent is lost because its block has thrown. */
    public static final String THREW = "it threw ";

    public Lost {
      agents = Names.sorted(agents);
    }

    public Lost because(Optional<CauseFacts> found) {
      return new Lost(op, generation, nonce, agents, reason, found, at);
    }

    @Override
    public void applyTo(SyncPoint point) {
      point.lost(this);
    }
  }

  /**
   * Ends a generation as failed.
   *
   * @param claims the deadlocked arrivals, by {@code op}. If one of them does not count, the record
   *     is ignored. Empty if an operator ends the generation, whatever its arrivals.
   */
  record Abort(
      String op,
      long generation,
      String nonce,
      String actor,
      Optional<String> reason,
      Set<String> claims,
      Optional<CauseFacts> cause,
      Moment at)
      implements SyncRecord {

    public Abort {
      claims = Names.sorted(claims);
    }

    /** An abort that holds whatever the arrivals. */
    public Abort(
        String op,
        long generation,
        String nonce,
        String actor,
        Optional<String> reason,
        Moment at) {
      this(op, generation, nonce, actor, reason, Set.of(), Optional.empty(), at);
    }

    public Abort because(Optional<CauseFacts> found) {
      return new Abort(op, generation, nonce, actor, reason, claims, found, at);
    }

    @Override
    public void applyTo(SyncPoint point) {
      point.abort(this);
    }
  }

  /**
   * Says what a job's program has made of a generation that has ended (JOB-12). It is stored as an
   * {@link Abort} with one more field.
   */
  record Dismiss(String op, long generation, String nonce, Dismissal how, Moment at)
      implements SyncRecord {

    @Override
    public void applyTo(SyncPoint point) {
      point.dismiss(this);
    }
  }

  /**
   * Ends a generation as if it were complete.
   *
   * @param deadline the ID of the deadline that has passed. If it no longer runs, or too few agents
   *     are left, the record is ignored (SP-20). Empty if an operator ends the generation, whatever
   *     its arrivals.
   */
  record Force(
      String op,
      long generation,
      String nonce,
      String actor,
      Optional<String> reason,
      Optional<String> deadline,
      Optional<CauseFacts> cause,
      Moment at)
      implements SyncRecord {

    static Force of(
        Generation enough,
        int least,
        Deadline passed,
        Optional<CauseFacts> cause,
        String op,
        Moment at) {
      String reason =
          "the deadline passed with %d of %d agents; the minimum was %d"
              .formatted(enough.arrived().size(), enough.spec().required().size(), least);
      return new Force(
          op,
          enough.number(),
          enough.nonce(),
          End.BY_LIBRARY,
          Optional.of(reason),
          Optional.of(passed.id()),
          cause,
          at);
    }

    @Override
    public void applyTo(SyncPoint point) {
      point.force(this);
    }
  }

  /**
   * Announces how a generation ended, for readers of the journal's last lines. Decides nothing: the
   * end was settled by an earlier record, and is as durable as the store promises (J-8). Processes
   * that read the end at the same time may each write one.
   *
   * @param took from the first arrival to the end
   */
  record Ended(
      String op,
      long generation,
      String nonce,
      SyncOutcome outcome,
      Set<String> arrived,
      Set<String> missing,
      Set<String> excused,
      Duration took,
      Optional<String> reason,
      Optional<String> actor,
      Optional<CauseFacts> cause,
      Moment at)
      implements SyncRecord {

    public Ended {
      arrived = Names.sorted(arrived);
      missing = Names.sorted(missing);
      excused = Names.sorted(excused);
    }

    @Override
    public void applyTo(SyncPoint point) {
      point.ended(this);
    }
  }

  /**
   * Closes a journal, so that no agent arrives in it while it is archived: every later record is
   * ignored (J-7). This record is ignored unless its generation is the newest and has ended.
   *
   * @param rotated whether the sync point continues in a new journal with its spec, or is gone
   * @param seal whether the journal is to be replaced instead of archived (J-9)
   */
  record Removed(String op, long generation, String nonce, boolean rotated, boolean seal, Moment at)
      implements SyncRecord {

    /** Creates the record that precedes archiving. */
    public Removed(String op, long generation, String nonce, boolean rotated, Moment at) {
      this(op, generation, nonce, rotated, false, at);
    }

    @Override
    public void applyTo(SyncPoint point) {
      point.close(this);
    }
  }
}
