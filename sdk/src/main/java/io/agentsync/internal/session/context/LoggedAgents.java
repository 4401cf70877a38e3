package io.agentsync.internal.session.context;

import io.agentsync.internal.view.RecentlyUsed;
import io.agentsync.journal.JournalName;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Programs;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * Names a session's own agents in the log, where those that the library has named have short names.
 * This class is thread-safe.
 */
public final class LoggedAgents {

  /** Has room for the largest fan-outs, and bounds what failed registrations leave behind. */
  private static final int MOST_LABELS = 50_000;

  private final Map<JournalName, String> labels = RecentlyUsed.map(MOST_LABELS);

  /** Sets the short name of an agent, before it is registered. */
  public void label(JournalName agent, String label) {
    labels.put(agent, label);
  }

  public void forget(JournalName agent) {
    labels.remove(agent);
  }

  private String name(JournalName agent) {
    return Programs.standsForProgram(agent.id())
        ? ShownNames.PROGRAM
        : labels.getOrDefault(agent, agent.id());
  }

  /** Begins a sentence about an agent's wait. The program is known by the job of the wait. */
  public String whose(JournalName agent) {
    String name = name(agent);
    return name.equals(ShownNames.PROGRAM) ? "The" : "Agent " + name + "'s";
  }

  /** Lists some of the agents, each with its job. */
  public String of(Collection<JournalName> agents) {
    List<String> names =
        agents.stream()
            .sorted()
            .map(it -> name(it) + it.space().run().map(job -> " of job " + job).orElse(""))
            .distinct()
            .toList();
    return Phrases.some(NameOrder.ifAlphabetical(names, it -> it));
  }
}
