package io.agentsync.internal.history;

import io.agentsync.internal.registry.AgentState.Change;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.Start;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.report.JobStory.Span;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the times in which an agent was at work, divided by the steps that it reported. */
public final class AgentSteps {

  private AgentSteps() {}

  public static List<Span> of(Start start, String agent, Instant until) {
    List<Span> steps = new ArrayList<>();
    Span step = null;
    for (Change change : start.changes()) {
      Registration held = change.held();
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
