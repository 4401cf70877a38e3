package io.agentsync.internal.inspect.jobs;

import io.agentsync.internal.history.Instants;
import io.agentsync.internal.inspect.jobs.JobAgentReader.Read;
import io.agentsync.internal.judge.JobTeams;
import io.agentsync.internal.judge.JobVerdict;
import io.agentsync.internal.judge.Program;
import io.agentsync.internal.judge.ProgramText;
import io.agentsync.internal.registry.ActivityRecord.Sampled;
import io.agentsync.internal.registry.AgentState.Change;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.Start;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.report.JobStory.Fault;
import io.agentsync.model.report.JobStory.Span;
import io.agentsync.model.report.JobStory.Work;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What the registry knows of one agent's part in a job or run.
 *
 * @param part the agent as the judge sees it; empty if it does not count there
 * @param own the starts that were made for the job or run
 * @param shared the starts for any run, of which only the time of this run counts
 * @param info the agent as it is now, if it is registered
 * @param signs its arrivals at phases, and the last heartbeats of its dead processes
 */
record StoryAgent(
    String name,
    Optional<Biography> part,
    List<Start> own,
    List<Start> shared,
    Optional<AgentInfo> info,
    List<Sampled> samples,
    NavigableSet<Instant> signs) {

  /** Selects the starts that concern a job or run. Its waits may or may not name the agent. */
  static StoryAgent of(
      Read read, Scope scope, boolean named, List<Sampled> samples, List<Instant> signs) {
    List<Start> own = new ArrayList<>();
    List<Start> shared = new ArrayList<>();
    for (Start start : read.agent().starts()) {
      if (scope.isJob() || start.run().equals(scope.run())) {
        own.add(start);
      } else if (named && start.run().isEmpty()) {
        shared.add(start);
      }
    }
    Optional<Biography> part =
        read.parts().stream().filter(it -> it.scope().equals(scope)).findFirst();
    return new StoryAgent(
        read.agent().name(), part, own, shared, read.agent().info(), samples, new TreeSet<>(signs));
  }

  private Optional<Fault> fault(Start start) {
    if (start.refusedAt().isPresent()) {
      String words = "was refused, because the job had already completed";
      return start
          .refusedAt()
          .map(at -> new Fault(at, words, ErrorDetail.NONE, Optional.empty(), Optional.empty()));
    }
    boolean program = name.equals(Programs.AGENT);
    return switch (program ? start.endingOfProgram() : start.ending()) {
      case Ending.Stopped stopped when program -> Optional.of(stoppedAt(stopped.at()));
      case Ending.Died died -> Optional.of(death(start, died));
      case Ending.Failed failed -> Optional.of(failure(failed));
      // An error is worth showing even if the agent has continued, or has left properly.
      default -> start.reportedError().map(this::failure);
    };
  }

  private Fault death(Start start, Ending.Died died) {
    String step = died.action().map(" (%s)"::formatted).orElse("");
    String words = start.current() ? "died" : "did not record its end";
    String restarted =
        own.stream().anyMatch(it -> it.from().isAfter(start.from()))
            ? ", and was started again"
            : "";
    return new Fault(
        lastSign(start),
        words + step + restarted,
        ErrorDetail.NONE,
        Optional.of(words),
        Optional.empty());
  }

  private Fault failure(Ending.Failed it) {
    return new Fault(
        it.at(), words(it), it.detail(), Optional.of(it.error().orElse(words(it))), it.printed());
  }

  private static Fault stoppedAt(Instant time) {
    return new Fault(
        time, "was stopped before its end", ErrorDetail.NONE, Optional.empty(), Optional.empty());
  }

  private static String words(Ending.Failed failed) {
    return failed
        .thrown()
        .map(it -> "threw " + it.error())
        .orElse("failed" + failed.action().map(": "::concat).orElse(""));
  }

  /**
   * Returns its errors, except those that only repeat a failed wait, one of its failed tries, or
   * the failure of the job's program.
   */
  List<Fault> faults(List<Work> tries, JobVerdict verdict) {
    if (part.isPresent() && verdict.stoppedMembers().contains(part.get())) {
      List<Fault> faults = new ArrayList<>(faults(own, tries));
      faults.add(stoppedAt(part.get().lastSign()));
      return faults;
    }
    Program program = verdict.program().filter(Program::hasFailed).orElse(null);
    if (program == null || part.isEmpty()) {
      return faults(own, tries);
    }
    if (!name.equals(Programs.AGENT)) {
      return faults(program.includes(part.get()) ? own.subList(0, own.size() - 1) : own, tries);
    }
    Start decisive = program.agent().latest();
    List<Fault> faults =
        new ArrayList<>(faults(own.stream().filter(it -> !it.equals(decisive)).toList(), tries));
    if (verdict.failedProgram().isPresent()) {
      ProgramText text = new ProgramText(program, verdict.leftBehind());
      faults.add(
          new Fault(
              lastSign(decisive),
              text.failure(),
              text.detail(),
              Optional.of(text.failure()),
              text.errorLine()));
    }
    return faults;
  }

  private List<Fault> faults(List<Start> starts, List<Work> tries) {
    return starts.stream()
        .filter(it -> !(it.ending() instanceof Ending.PassedOn))
        .filter(it ->
            tries.stream()
                .noneMatch(work ->
                    work.fault().isPresent()
                        && !work.to().isBefore(it.from())
                        && !work.from().isAfter(lastSign(it))))
        .flatMap(it -> fault(it).stream())
        .toList();
  }

  /** Returns the times at which it is known to have been at work in this job. */
  Stream<Instant> times(JobTeams teams) {
    return teams.withoutIdleStarts(name, own).stream()
        .flatMap(it -> Stream.of(it.from(), lastSign(it)));
  }

  private Instant lastSign(Start start) {
    Instant last = start.lastSign();
    if (!start.ending().isClean() && start.thrown().isEmpty() && start.reportedError().isEmpty()) {
      // A member may pass many phases without a record in the registry, and then be killed.
      Instant sign = signs.isEmpty() ? null : signs.lower(startAfter(start));
      if (sign != null) {
        last = Instants.later(last, sign);
      }
      for (Sampled sample : samples) {
        if (sample.registeredAt().toEpochMilli() == start.last().since().wall().toEpochMilli()) {
          last = Instants.later(last, sample.at());
        }
      }
    }
    return last;
  }

  private Instant startAfter(Start start) {
    return Stream.concat(own.stream(), shared.stream())
        .map(Start::from)
        .filter(start.from()::isBefore)
        .min(Comparator.naturalOrder())
        .orElse(Instant.MAX);
  }

  private boolean runs(Start start) {
    return start.ending() instanceof Ending.Running;
  }

  /** Returns its steps between the beginning and the end of the job. */
  List<Span> steps(Instant from, Instant to, List<Work> tries) {
    return Stream.concat(shared.stream(), own.stream())
        .flatMap(it -> stepsOf(it, endOfWork(it, runs(it) ? to : lastSign(it), tries)).stream())
        .filter(it -> !it.to().isBefore(from) && !it.from().isAfter(to))
        .map(it -> it.during(Instants.later(from, it.from()), Instants.earlier(to, it.to())))
        .toList();
  }

  /** A worker is done when it delivers, although a fan-out deregisters it later, in a batch. */
  private static Instant endOfWork(Start start, Instant end, List<Work> tries) {
    if (start.gather().isEmpty()) {
      return end;
    }
    return tries.stream()
        .filter(it ->
            it.result().isPresent()
                || it.state() == Work.State.DELIVERED
                || it.state() == Work.State.FAILED)
        .map(Work::to)
        .filter(it -> it.isAfter(start.from()) && !it.isAfter(end))
        .max(Comparator.naturalOrder())
        .orElse(end);
  }

  /** Returns the times in which it was at work, divided by the steps that it reported. */
  private List<Span> stepsOf(Start start, Instant until) {
    List<Span> steps = new ArrayList<>();
    Span step = null;
    for (Change change : start.changes()) {
      Registration held = change.held();
      Instant at = change.at().wall();
      boolean works = held.isAtWork();
      Optional<String> label = held.action().filter(it -> !it.isEmpty());
      if (step != null
          && (!works
              || !label.equals(step.label())
              || held.reported().actionSince().isAfter(step.from()))) {
        steps.add(step.during(step.from(), at));
        step = null;
      }
      if (step == null && works) {
        step =
            new Span(name, Span.Kind.WORK, label, at, Instants.later(at, until), Optional.empty());
      }
    }
    if (step != null) {
      steps.add(step);
    }
    return steps;
  }
}
