package io.agentsync.internal.inspect;

import io.agentsync.internal.history.Instants;
import io.agentsync.internal.history.Stint;
import io.agentsync.internal.registry.ActivityRecord.Sampled;
import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.internal.registry.Assignment;
import io.agentsync.internal.registry.Registration;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.Liveness;
import io.agentsync.model.report.JobStory.Fault;
import io.agentsync.model.report.JobStory.Span;
import io.agentsync.model.report.JobStory.Work;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the registry knows of one agent's part in a job or run.
 *
 * @param own the registrations that were made for it
 * @param shared the registrations for any run, of which only the time of this run counts
 * @param info the agent as it is now, if one of these registrations is current
 */
record StoryAgent(
    String name,
    List<Stint> own,
    List<Stint> shared,
    Optional<AgentInfo> info,
    List<Sampled> samples) {

  /**
   * Selects the registrations that concern a job or run. Its waits may or may not name the agent.
   */
  static StoryAgent of(String name, List<Stint> stints, Scope scope, boolean named) {
    List<Stint> own = new ArrayList<>();
    List<Stint> shared = new ArrayList<>();
    for (Stint stint : stints) {
      if (scope.isJob() || stint.run().equals(scope.run())) {
        own.add(stint);
      } else if (named && stint.run().isEmpty()) {
        shared.add(stint);
      }
    }
    return new StoryAgent(name, own, shared, Optional.empty(), List.of());
  }

  StoryAgent with(Optional<AgentInfo> now, List<Sampled> sampled) {
    return new StoryAgent(name, own, shared, now, sampled);
  }

  Optional<Registration> registration() {
    return Stream.concat(own.stream(), shared.stream())
        .filter(Stint::current)
        .map(Stint::last)
        .findFirst();
  }

  private Optional<Stint> latest() {
    return own.stream().reduce((earlier, later) -> later);
  }

  private boolean is(Liveness liveness) {
    return info.filter(it -> it.liveness() == liveness).isPresent();
  }

  private boolean runs(Stint stint) {
    return stint.current() && info.isPresent() && !is(Liveness.DEAD);
  }

  boolean working() {
    return latest()
        .filter(this::runs)
        .filter(it -> it.fault().isEmpty() || is(Liveness.ALIVE))
        .isPresent();
  }

  boolean failed() {
    return !working() && latest().filter(it -> !passedOn(it)).flatMap(this::fault).isPresent();
  }

  private static boolean passedOn(Stint stint) {
    return stint.failure().flatMap(AgentFailure::passedOn).isPresent();
  }

  private Optional<Fault> fault(Stint stint) {
    if (stint.fault().isPresent() || stint.end().isPresent()) {
      return stint.fault();
    }
    String step = stint.last().action().map(" (%s)"::formatted).orElse("");
    if (stint.current()) {
      return is(Liveness.DEAD)
          ? Optional.of(new Fault(lastSign(stint), "died" + step, ErrorDetail.NONE))
          : Optional.empty();
    }
    return stint
        .last()
        .session()
        .map(any -> new Fault(lastSign(stint), "did not record its end" + step, ErrorDetail.NONE));
  }

  /** Returns its errors, except those that only repeat a failed wait or one of its failed tries. */
  List<Fault> faults(List<Work> tries) {
    return own.stream()
        .filter(it -> !passedOn(it))
        .filter(
            it ->
                tries.stream()
                    .noneMatch(
                        work ->
                            work.fault().isPresent()
                                && !work.to().isBefore(it.from())
                                && !work.from().isAfter(lastSign(it))))
        .flatMap(it -> fault(it).stream())
        .toList();
  }

  /** Returns the times at which it is known to have been at work in this job. */
  Stream<Instant> times() {
    return own.stream().flatMap(it -> Stream.of(it.from(), lastSign(it)));
  }

  private Instant lastSign(Stint stint) {
    if (stint.fault().isPresent()) {
      return stint.fault().get().at();
    }
    Instant last = stint.lastRecord();
    if (stint.end().isEmpty()) {
      for (Sampled sample : samples) {
        if (sample.registeredAt().toEpochMilli() == stint.from().toEpochMilli()) {
          last = Instants.later(last, sample.at());
        }
      }
    }
    return stint.current() && is(Liveness.DEAD)
        ? Instants.later(last, info.orElseThrow().lastSeen())
        : last;
  }

  /** Returns its steps between the beginning and the end of the job. */
  List<Span> steps(Instant from, Instant to, List<Work> tries) {
    return Stream.concat(shared.stream(), own.stream())
        .flatMap(it -> it.steps(name, endOfWork(it, runs(it) ? to : lastSign(it), tries)).stream())
        .filter(it -> !it.to().isBefore(from) && !it.from().isAfter(to))
        .map(it -> it.during(Instants.later(from, it.from()), Instants.earlier(to, it.to())))
        .toList();
  }

  /** A worker is done when it delivers, although a fan-out deregisters it later, in a batch. */
  private static Instant endOfWork(Stint stint, Instant end, List<Work> tries) {
    if (stint.last().profile().assignment().flatMap(Assignment::gather).isEmpty()) {
      return end;
    }
    return tries.stream()
        .filter(
            it ->
                it.result().isPresent()
                    || it.state() == Work.State.DELIVERED
                    || it.state() == Work.State.FAILED)
        .map(Work::to)
        .filter(it -> it.isAfter(stint.from()) && !it.isAfter(end))
        .max(Comparator.naturalOrder())
        .orElse(end);
  }
}
