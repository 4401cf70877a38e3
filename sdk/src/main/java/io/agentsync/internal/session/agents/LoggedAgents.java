package io.agentsync.internal.session.agents;

import io.agentsync.journal.JournalName;
import io.agentsync.model.text.Phrases;
import java.util.Collection;

/** Names agents in the log. */
final class LoggedAgents {

  private LoggedAgents() {}

  static String of(Collection<JournalName> agents) {
    return Phrases.some(
        agents.stream()
            .sorted()
            .map(agent -> agent.id() + agent.space().run().map(job -> " of job " + job).orElse(""))
            .toList());
  }
}
