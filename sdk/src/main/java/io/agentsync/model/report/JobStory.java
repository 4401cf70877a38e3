package io.agentsync.model.report;

import io.agentsync.model.Cause;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.Problem;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.StoredPayload;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What happened in one job or run, as far as the store and its history still show it.
 *
 * @param to the last recorded activity, or the present if the job is running
 * @param rerunAt when its latest run began, if it has had several
 * @param waits every generation and attempt, in the order in which they began
 * @param agents in the order in which they began
 * @param rounds the rounds of its teams, in the order in which they began
 * @param path the spans that decided the total time, in order
 */
public record JobStory(
    Scope scope,
    JobOutcome outcome,
    Instant from,
    Instant to,
    Optional<Instant> rerunAt,
    Optional<Cancellation> cancellation,
    List<Wait> waits,
    List<Member> agents,
    List<Round> rounds,
    List<Span> path,
    Optional<Usual> usual,
    List<Problem> problems) {

  public Duration took() {
    return between(from, to);
  }

  /** Returns how long the latest run took, or has been running. */
  public Duration latestTook() {
    return between(rerunAt.orElse(from), to);
  }

  /** Returns the part of the {@link #path} that belongs to the latest run. */
  public List<Span> latestPath() {
    Instant start = rerunAt.orElse(Instant.MIN);
    return path.stream()
        .filter(it -> it.to().isAfter(start))
        .map(it -> it.from().isBefore(start) ? it.during(start, it.to()) : it)
        .toList();
  }

  /** Returns the longest span of the {@link #latestPath}. */
  public Optional<Span> slowest() {
    return latestPath().stream().max(Comparator.comparing(Span::took));
  }

  /**
   * Returns the stall of a span, unless the agent got past it in time. Healthy agents wait for the
   * network too, so a stall counts only if it continues, or ended in an error or a missed wait.
   */
  public Optional<Stall> stallOf(Span span) {
    return span.stall().filter(it -> it.from().isBefore(span.to()) && heldUp(span.agent(), it));
  }

  private boolean heldUp(String agent, Stall stall) {
    if (outcome == JobOutcome.RUNNING && !stall.to().isBefore(to)) {
      return true;
    }
    List<Member> own = agents.stream().filter(it -> it.name().equals(agent)).toList();
    Instant resumed =
        own.stream()
            .flatMap(it -> it.spans().stream())
            .map(Span::from)
            .filter(it -> !it.isBefore(stall.to()))
            .findFirst()
            .orElse(Instant.MAX);
    List<Instant> setbacks = new ArrayList<>();
    own.forEach(it -> it.faults().forEach(fault -> setbacks.add(fault.at())));
    for (Wait wait : waits) {
      if (wait.point().status().missing().contains(agent)) {
        setbacks.add(wait.to());
      }
      wait.work().stream()
          .filter(it -> it.agent().equals(agent))
          .forEach(it -> it.fault().ifPresent(fault -> setbacks.add(fault.at())));
    }
    return setbacks.stream().anyMatch(it -> it.isAfter(stall.from()) && !it.isAfter(resumed));
  }

  /** Returns whether the job has exactly one team, apart from subsets. */
  public boolean hasOneTeam() {
    return rounds.stream().map(Round::team).distinct().count() == 1;
  }

  /** Returns the phases of all rounds. */
  public List<Round.Phase> phases() {
    return rounds.stream().flatMap(it -> it.phases().stream()).toList();
  }

  /** Returns the time from the beginning of the job. */
  public Duration offset(Instant time) {
    return between(from, time);
  }

  /** The clocks of two machines may put an end before its beginning. */
  static Duration between(Instant from, Instant to) {
    return to.isBefore(from) ? Duration.ZERO : Duration.between(from, to);
  }

  /** The median time of some successful jobs with the same waits. */
  public record Usual(Duration took, int jobs) {}

  /**
   * One generation of a sync point, or one attempt of a gather.
   *
   * @param last the agent that the others waited for longest
   * @param explanation why it has failed or is still open
   */
  public record Wait(
      WaitStatus point,
      Instant from,
      Instant to,
      Optional<String> last,
      Optional<Explanation> explanation,
      List<Work> work,
      List<Stay> stays,
      List<Repair> repairs) {
    public Optional<Cause> cause() {
      return explanation.map(Explanation::toCause);
    }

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
  public record Repair(Instant at, String actor, Text action, Optional<String> reason) {}

  /**
   * An error or a stop.
   *
   * @param message words that follow the agent's name, such as {@code threw ...}
   * @param error the most telling line by itself; empty for a stop
   * @param printed the error that a command has printed, if the message leaves it out
   */
  public record Fault(
      Instant at,
      String message,
      ErrorDetail detail,
      Optional<String> error,
      Optional<String> printed) {}

  /**
   * An agent of the job.
   *
   * @param spans in order, without overlaps
   * @param faults the errors with which it ended, unless a wait already shows them
   */
  public record Member(String name, List<Span> spans, List<Fault> faults) {}

  /**
   * A time without progress.
   *
   * @param evidence what the last sample shows, in the words of the diagnosis
   */
  public record Stall(Instant from, Instant to, String evidence) {}

  /**
   * A time in which an agent did one thing.
   *
   * @param label the step that the agent reported, or the ID of the wait
   * @param place where the agent's samples found it for most of that time
   * @param stall the pause that the agent was in at the end; reports use {@link JobStory#stallOf}
   */
  public record Span(
      String agent,
      Kind kind,
      Optional<String> label,
      Instant from,
      Instant to,
      Optional<String> place,
      Optional<Stall> stall) {

    public Span(
        String agent,
        Kind kind,
        Optional<String> label,
        Instant from,
        Instant to,
        Optional<String> place) {
      this(agent, kind, label, from, to, place, Optional.empty());
    }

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
      return new Span(agent, kind, label, start, end, place, stall);
    }
  }
}
