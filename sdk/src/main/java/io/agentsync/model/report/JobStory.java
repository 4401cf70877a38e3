package io.agentsync.model.report;

import io.agentsync.model.Cause;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.Problem;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.StoredPayload;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What happened in one job or run, as far as the store and its history still show it.
 *
 * @param to the last recorded activity, or the present if the job is running
 * @param waits every generation and attempt, in the order in which they began
 * @param agents in the order in which they began
 * @param path the spans that decided the total time, in order
 */
public record JobStory(
    Scope scope,
    JobOutcome outcome,
    Instant from,
    Instant to,
    Optional<Cancellation> cancellation,
    List<Wait> waits,
    List<Member> agents,
    List<Span> path,
    Optional<Usual> usual,
    List<Problem> problems) {

  public Duration took() {
    return between(from, to);
  }

  /** Returns the longest span of the {@link #path}. */
  public Optional<Span> slowest() {
    return path.stream().max(Comparator.comparing(Span::took));
  }

  /** Returns the time from the beginning of the job. */
  public Duration offset(Instant time) {
    return between(from, time);
  }

  /** The clocks of two machines may put an end before its beginning. */
  private static Duration between(Instant from, Instant to) {
    return to.isBefore(from) ? Duration.ZERO : Duration.between(from, to);
  }

  /** The median time of some successful jobs with the same waits. */
  public record Usual(Duration took, int jobs) {}

  /**
   * One generation of a sync point, or one attempt of a gather.
   *
   * @param last the agent that the others waited for longest
   * @param cause why it has failed or is still open
   */
  public record Wait(
      WaitStatus point,
      Instant from,
      Instant to,
      Optional<String> last,
      Optional<Cause> cause,
      List<Work> work,
      List<Stay> stays,
      List<Repair> repairs) {
    public String id() {
      return point.status().syncId();
    }

    public Duration took() {
      return between(from, to);
    }
  }

  /**
   * One try of a worker at a gather.
   *
   * @param started false if no start was recorded, so that the time it took is unknown
   * @param retried whether the worker tried again in the same attempt
   */
  public record Work(
      String agent,
      State state,
      Instant from,
      Instant to,
      boolean started,
      boolean retried,
      Optional<StoredPayload> result,
      Optional<Fault> fault) {
    /** What became of a try, the worst first. */
    public enum State {
      FAILED,
      LOST,
      MISSING,
      AWAITED,
      EXCUSED,
      /** The result came after the end. */
      LATE,
      /** The result has no place in the lead's plan. */
      UNEXPECTED,
      DELIVERED,
      /** The result was carried over from an earlier attempt. */
      KEPT,
      NOT_NEEDED
    }

    public Duration took() {
      return between(from, to);
    }
  }

  /** The time that an agent has spent in a wait, and the payload that it brought. */
  public record Stay(String agent, Instant from, Instant to, Optional<StoredPayload> payload) {}

  /** Something that an operator did to a wait, in words such as {@code excused wind}. */
  public record Repair(Instant at, String actor, String action, Optional<String> reason) {}

  /** An error, in words that follow the agent's name, such as {@code threw ...}. */
  public record Fault(Instant at, String message, ErrorDetail detail) {}

  /**
   * An agent of the job.
   *
   * @param spans in order, without overlaps
   * @param faults the errors with which it ended, unless a wait already shows them
   */
  public record Member(String name, List<Span> spans, List<Fault> faults) {}

  /**
   * A time in which an agent did one thing.
   *
   * @param label the step that the agent reported, or the ID of the wait
   * @param place where the agent's samples found it for most of that time
   */
  public record Span(
      String agent,
      Kind kind,
      Optional<String> label,
      Instant from,
      Instant to,
      Optional<String> place) {
    /** What the agent did. */
    public enum Kind {
      WORK,
      WAIT,
      /** The job needed the agent next, but nothing is recorded of it. Only a path has these. */
      GAP
    }

    public static Span unlabeled(String agent, Kind kind, Instant from, Instant to) {
      return new Span(agent, kind, Optional.empty(), from, to, Optional.empty());
    }

    public Duration took() {
      return between(from, to);
    }

    public Span during(Instant start, Instant end) {
      return new Span(agent, kind, label, start, end, place);
    }
  }
}
