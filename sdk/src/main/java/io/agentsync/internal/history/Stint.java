package io.agentsync.internal.history;

import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.internal.registry.AgentProcess;
import io.agentsync.internal.registry.AgentRecord.Deregister;
import io.agentsync.internal.registry.AgentState;
import io.agentsync.internal.registry.AgentState.Change;
import io.agentsync.internal.registry.Assignment;
import io.agentsync.internal.registry.Registration;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.report.JobStory.Fault;
import io.agentsync.model.report.JobStory.Span;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One registration of an agent, from its beginning to its end.
 *
 * @param changes the records that changed it, without the one that ended it
 * @param end empty if it has not ended, or if the agent has not recorded its end itself
 * @param current whether the agent is still registered with it
 */
public record Stint(List<Change> changes, Optional<Change> end, boolean current) {

  /** Divides the journals of an agent, oldest first, into its registrations. */
  public static List<Stint> of(List<AgentState> journals) {
    List<Stint> stints = new ArrayList<>();
    List<Change> open = new ArrayList<>();
    for (AgentState journal : journals) {
      for (Change change : journal.changes()) {
        Registration next = change.registration().orElse(null);
        if (!open.isEmpty()) {
          Registration held = open.get(open.size() - 1).registration().orElseThrow();
          if (next == null || !next.since().equals(held.since())) {
            boolean own = next == null ? !isCleanup(change, held, journal) : isHandover(held, next);
            stints.add(
                new Stint(List.copyOf(open), own ? Optional.of(change) : Optional.empty(), false));
            open.clear();
          }
        }
        if (next != null) {
          open.add(change);
        }
      }
    }
    if (!open.isEmpty()) {
      stints.add(new Stint(List.copyOf(open), Optional.empty(), true));
    }
    return stints;
  }

  /** A cleanup may remove a dead agent days later, which says nothing about its work. */
  private static boolean isCleanup(Change end, Registration held, AgentState journal) {
    Deregister record =
        journal.deregistered().filter(it -> it.registration().equals(held.op())).orElse(null);
    if (record == null) {
      return journal.removed().filter(it -> it.at().equals(end.at())).isPresent();
    }
    return record.op().startsWith(Deregister.BY_CLEANUP);
  }

  /** {@code exec} hands an agent to its command, which may hand it to a session. */
  private static boolean isHandover(Registration held, Registration next) {
    return held.session().isEmpty() && next.process().filter(AgentProcess::starter).isEmpty();
  }

  /** Returns the registration as its last record left it. */
  public Registration last() {
    return changes.get(changes.size() - 1).registration().orElseThrow();
  }

  public Instant from() {
    return last().since().wall();
  }

  public Instant lastRecord() {
    return end.orElse(changes.get(changes.size() - 1)).at().wall();
  }

  /** Returns the run that the agent was registered for, or has failed in. */
  public Optional<String> run() {
    return last()
        .profile()
        .assignment()
        .flatMap(Assignment::run)
        .or(() -> failure().flatMap(AgentFailure::run));
  }

  public Optional<AgentFailure> failure() {
    return end.flatMap(Change::failure);
  }

  /** Returns the error that the agent has recorded as its last act. */
  public Optional<Fault> fault() {
    if (failure().isPresent()) {
      return failure().map(it -> new Fault(lastRecord(), "threw " + it.error(), it.detail()));
    }
    Registration held = last();
    return held.status() == AgentStatus.ERROR
        ? Optional.of(
            new Fault(
                held.reported().at(),
                "failed" + held.action().map(": "::concat).orElse(""),
                held.detail()))
        : Optional.empty();
  }

  /** Returns the times in which the agent was at work, divided by the steps that it reported. */
  public List<Span> steps(String agent, Instant until) {
    List<Span> steps = new ArrayList<>();
    Span step = null;
    for (Change change : changes) {
      Registration held = change.registration().orElseThrow();
      Instant at = change.at().wall();
      boolean queued =
          held.action().isEmpty() && held.profile().metadata().containsKey(AgentInfo.QUEUED);
      boolean works =
          !queued && held.status() != AgentStatus.INACTIVE && held.status() != AgentStatus.ERROR;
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
            new Span(agent, Span.Kind.WORK, label, at, Instants.later(at, until), Optional.empty());
      }
    }
    if (step != null) {
      steps.add(step);
    }
    return steps;
  }
}
