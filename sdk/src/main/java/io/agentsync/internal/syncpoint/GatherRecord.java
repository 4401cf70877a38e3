package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.Moment;
import io.agentsync.model.report.Origin;
import io.agentsync.model.text.StoredPayload;
import java.util.Optional;
import java.util.Set;

/**
 * A record that only the journal of a gather has. A record that names no attempt belongs to the
 * newest one. Deadlines, repairs and removals use the records of {@link SyncRecord}.
 */
public sealed interface GatherRecord extends SyncRecord
    permits GatherRecord.Start,
        GatherRecord.Deliver,
        GatherRecord.Lead,
        GatherRecord.Lose,
        GatherRecord.Evidence,
        GatherRecord.Inputs,
        GatherRecord.Collect,
        GatherRecord.Discard,
        GatherRecord.GiveUp,
        GatherRecord.Reopen,
        GatherRecord.Carry,
        OriginRecord {

  /** Returns the operation ID, which no other record has. */
  String op();

  /** Returns when the record was written. */
  Moment at();

  /**
   * Says that a worker has begun its work, so that its death counts as a loss (G-6).
   *
   * @param supervisor the session that will deliver for the worker when its command has ended
   * @param inJob whether it takes back the worker's earlier failure (JOB-2)
   */
  record Start(
      String op, String agent, Optional<String> supervisor, boolean inJob, Task task, Moment at)
      implements GatherRecord {

    @Override
    public void applyTo(SyncPoint point) {
      point.gatherOpenedBy(this).ifPresent(gather -> gather.start(this));
    }
  }

  /**
   * Hands in a worker's result or failure (G-2).
   *
   * @param payload the result; empty for a failure, or a success without a result
   * @param bytes the size of the result (G-10)
   * @param optional whether the record counts for nothing if the journal has no room for its result
   * @param origin what the result is made from, unless an {@link OriginRecord} says that (JOB-16)
   */
  record Deliver(
      String op,
      String agent,
      Optional<StoredPayload> payload,
      long bytes,
      Optional<StoredFailure> failure,
      Moment at,
      ErrorDetail detail,
      boolean optional,
      Origin origin)
      implements GatherRecord {

    public Deliver(
        String op,
        String agent,
        Optional<StoredPayload> payload,
        long bytes,
        Optional<StoredFailure> failure,
        Moment at,
        ErrorDetail detail,
        boolean optional) {
      this(op, agent, payload, bytes, failure, at, detail, optional, Origin.NONE);
    }

    public Deliver(
        String op,
        String agent,
        Optional<StoredPayload> payload,
        long bytes,
        Optional<StoredFailure> failure,
        Moment at) {
      this(op, agent, payload, bytes, failure, at, ErrorDetail.NONE, false);
    }

    /** Returns whether the result is stored in a journal of its own (G-17). */
    public boolean isByReference() {
      return payload.orElse(null) instanceof ResultReference;
    }

    /** Returns what the record counts as if there is no room for its result. */
    public StoredFailure refusal() {
      return failure
          .filter(ResultLimits::isRefusal)
          .orElse(isByReference() ? ResultLimits.ATTEMPT_FULL : ResultLimits.JOURNAL_FULL);
    }

    @Override
    public void applyTo(SyncPoint point) {
      point.gatherOpenedBy(this).ifPresent(gather -> gather.deliver(this));
    }
  }

  /**
   * Says that a lead is waiting. The first such record fixes the plan (G-3).
   *
   * @param streams whether the lead wants to be notified of each result (G-13)
   * @param stays whether the lead waits until the end, so that a withdrawal is not a pause between
   *     two polls (G-14)
   * @param inProgram whether the lead runs under {@code resume} or {@code sync-diag fanout}
   * @param fanOut whether it leads a step or a fan-out; empty if that is left to the names
   * @param inputs what has changed about the inputs of its fan-out (JOB-14)
   * @param async whether the lead has taken a future, and so may be doing other work
   */
  record Lead(
      String op,
      String agent,
      Optional<String> session,
      GatherPlan plan,
      boolean streams,
      boolean stays,
      boolean inProgram,
      Optional<Boolean> fanOut,
      InputChanges inputs,
      boolean async,
      Moment at)
      implements GatherRecord {

    /** Creates the record of a lead that says nothing about how it waits. */
    public Lead(String op, String agent, Optional<String> session, GatherPlan plan, Moment at) {
      this(
          op,
          agent,
          session,
          plan,
          false,
          false,
          false,
          Optional.empty(),
          InputChanges.NONE,
          false,
          at);
    }

    @Override
    public void applyTo(SyncPoint point) {
      point.gatherOpenedBy(this).ifPresent(gather -> gather.lead(this));
    }

    /** Returns the arrival that stands for this lead among the waiting agents. */
    public Arrive asArrival(long attempt) {
      return new Arrive(
          op,
          attempt,
          agent,
          session,
          new ExpectedSpec(Optional.empty(), Optional.empty()),
          Optional.of(plan.timeout()),
          Optional.empty(),
          ArrivalStatus.OK,
          Optional.empty(),
          true,
          Membership.NONE,
          async ? Caller.ASYNC_LEAD : Caller.UNKNOWN,
          at);
    }
  }

  /**
   * Gives up on a worker that is gone (G-6).
   *
   * @param start the {@code op} of the worker's newest {@link Start} that the writer saw
   * @param reason the proof, in words
   */
  record Lose(
      String op, long attempt, String agent, Optional<String> start, String reason, Moment at)
      implements GatherRecord {
    @Override
    public void applyTo(SyncPoint point) {
      point.attempt(attempt).filter(Gather::open).ifPresent(gather -> gather.lose(this));
    }
  }

  /** Keeps what is known about a worker that is lost or missing. Decides nothing (G-11). */
  record Evidence(String op, String agent, Optional<CauseFacts> cause, Moment at)
      implements GatherRecord {
    @Override
    public void applyTo(SyncPoint point) {
      point.gather().filter(Gather::open).ifPresent(gather -> gather.note(this));
    }
  }

  /**
   * Holds the changes to a fan-out's inputs that no {@link Lead} can: because the attempt has
   * ended, or because they are too many (JOB-14). It is stored as {@link Evidence} without a cause.
   */
  record Inputs(String op, long attempt, String agent, InputChanges changes, Moment at)
      implements GatherRecord {
    @Override
    public void applyTo(SyncPoint point) {
      point
          .attempt(attempt)
          .ifPresent(gather -> gather.attempts.inputs.apply(op, attempt, changes));
    }
  }

  /**
   * Says that a lead has received the outcome, so that a cleanup may remove the gather (G-9).
   *
   * @param run the run that the lead belongs to, if any
   */
  record Collect(String op, long attempt, String agent, Optional<RunMark> run, Moment at)
      implements GatherRecord {

    @Override
    public void applyTo(SyncPoint point) {
      point
          .attempt(attempt)
          .filter(gather -> !gather.open())
          .ifPresent(gather -> gather.collect(this));
    }
  }

  /**
   * Ends a gather that no one has come back to, so that a cleanup can remove it (G-9).
   *
   * @param after the {@code op} of the last record that counted. If another has counted since, this
   *     record is ignored.
   * @param unused whether the job's program has written it, and not a cleanup (JOB-12)
   */
  record Discard(String op, String after, boolean unused, Moment at) implements GatherRecord {

    public Discard(String op, String after, Moment at) {
      this(op, after, false, at);
    }

    @Override
    public void applyTo(SyncPoint point) {
      point.gather().filter(Gather::open).ifPresent(gather -> gather.discard(this));
    }
  }

  /**
   * Says that a failed worker has not started again within the grace period for retries (JOB-2).
   *
   * @param failure the {@code op} of the worker's {@link Deliver}
   */
  record GiveUp(String op, String agent, String failure, Moment at) implements GatherRecord {
    @Override
    public void applyTo(SyncPoint point) {
      point.gather().filter(Gather::open).ifPresent(gather -> gather.giveUp(this));
    }
  }

  /**
   * Begins the next attempt, with the successes of the previous one (JOB-4).
   *
   * @param after the {@code op} of the last record that counted in the previous attempt, if this
   *     record is to end that attempt
   * @param dropped the workers whose successes are not carried over
   */
  record Reopen(
      String op,
      long attempt,
      Optional<String> after,
      String actor,
      Set<String> dropped,
      Why why,
      Moment at)
      implements GatherRecord {

    /** The occasion for a new attempt. The names are part of the store format. */
    public enum Why {
      /** Someone has called {@code reopen}, or the writer has not recorded why. */
      REQUESTED,
      RESUMED,
      /** The job was resumed with {@code keepPartial}. */
      RESUMED_KEEPING,
      /** A program has called a failed step again. */
      RETRIED,
      OTHER_INPUTS,
      LOST_RESULTS,
      /** The origins of some results call for a revision (JOB-16). */
      CHANGED,
      REDO;

      /** Returns whether the failures that a program has accepted stay accepted (JOB-12). */
      boolean keepsAccepted() {
        return this != REQUESTED && this != RESUMED && this != RETRIED;
      }
    }

    @Override
    public void applyTo(SyncPoint point) {
      point.reopen(this);
    }
  }

  /**
   * Holds a success, or a failure that a program has accepted, from an attempt that has been
   * trimmed. It counts only directly after the first {@link Reopen} of a trimmed journal (JOB-15).
   *
   * @param command see {@link Task#command}
   * @param pinned whether the result is never outdated, because no run of a program has collected
   *     it
   */
  record Carry(Deliver delivery, Optional<String> command, boolean pinned) implements GatherRecord {
    @Override
    public String op() {
      return delivery.op();
    }

    @Override
    public Moment at() {
      return delivery.at();
    }

    @Override
    public void applyTo(SyncPoint point) {
      point.gather().ifPresent(gather -> gather.carry(this));
    }
  }

  /**
   * What a start says about the work.
   *
   * @param displayName what screens may show in place of the worker's name
   * @param command a digest of the command line that does the work
   * @param stops whether that command is stopped when the gather ends
   */
  record Task(Optional<String> displayName, Optional<String> command, boolean stops) {
    public static final Task UNKNOWN = new Task(Optional.empty(), Optional.empty(), false);
  }
}
