package io.agentsync.internal.inspect;

import io.agentsync.internal.evidence.Subject;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.AgentReader;
import io.agentsync.internal.syncpoint.FanOutStages;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.Space;
import io.agentsync.model.text.FanOutNames;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the workers whose journals the reports leave out: those that delivered to an earlier
 * attempt of a step or fan-out, and that its last run no longer had. The gather answers for them,
 * so no outcome depends on their journals.
 *
 * @param subjects the report's reader, which then reads these gathers again only if they change
 */
public record FormerWorkers(SubjectReader subjects, StoreView store)
    implements AgentReader.Omitted {

  /** With fewer in a job, reading their journals costs less than asking the gathers first. */
  private static final int MANY = 100;

  /** Returns the journals to leave out, given the waits of one job. */
  public static Set<JournalName> in(List<Subject> waits) {
    Set<JournalName> found = new HashSet<>();
    for (Subject wait : waits) {
      if (wait.scope().isJob() && wait.gather().isPresent()) {
        FanOutStages.doneWith(wait.name().id(), wait.gather().get())
            .forEach(worker -> found.add(AgentJournals.of(wait.scope(), worker)));
      }
    }
    return found.size() < MANY ? Set.of() : found;
  }

  @Override
  public Set<JournalName> among(Collection<JournalName> agents) {
    Map<Space, Integer> workers = new HashMap<>();
    for (JournalName agent : agents) {
      if (agent.space().inJob() && FanOutNames.hasDigest(agent.id())) {
        workers.merge(agent.space(), 1, Integer::sum);
      }
    }
    workers.values().removeIf(count -> count <= MANY);
    List<Space> jobs =
        workers.keySet().stream().map(SyncSpaces::scopeOf).map(SyncSpaces::syncPoints).toList();

    Set<JournalName> found = new HashSet<>();
    if (!jobs.isEmpty()) {
      // A pass of its own, because the report's pass has to read the waits after the agents.
      subjects
          .readEarly(store.fresh().whole(jobs), jobs)
          .forEach(job -> found.addAll(in(job.subjects())));
    }
    return found;
  }
}
