package io.agentsync.internal.follow;

import io.agentsync.internal.registry.AgentRecord;
import io.agentsync.internal.registry.AgentState;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.SignsOfLife;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Problem;
import io.agentsync.model.RegistrySurvey;
import io.agentsync.model.StoreException;
import io.agentsync.model.TimeSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads the registry without changing it. */
public final class AgentReader {

  private final JournalStore store;
  private final TimeSource time;
  private final JournalReader<AgentRecord, AgentState> reader;

  public AgentReader(JournalStore store, TimeSource time) {
    this.store = store;
    this.time = time;
    this.reader = new JournalReader<>(AgentJournals.KIND, store);
  }

  /**
   * Returns what is known of an agent.
   *
   * @return empty if it is not registered
   * @throws StoreException if it cannot be read, or only damaged records are left
   */
  public Optional<AgentInfo> info(String agent) {
    return registration(agent).flatMap(held -> info(agent, held, new SignsOfLifeReader(store)));
  }

  Optional<Registration> registration(String agent) {
    Optional<JournalReader.Reading<AgentState>> reading = reader.read(AgentJournals.of(agent));
    if (reading.isPresent() && reading.get().state().newest().isEmpty()) {
      for (Problem problem : reading.get().problems()) {
        throw new StoreException(problem.path(), problem.reason(), null);
      }
    }
    return reading.flatMap(read -> read.state().registration());
  }

  /** Returns all registered agents, and what could not be read. */
  public RegistrySurvey survey() {
    List<Problem> problems = new ArrayList<>();
    Map<String, Registration> standing = new TreeMap<>();
    for (JournalName name : AgentJournals.all(store, problems::add)) {
      try {
        reader
            .read(name)
            .ifPresent(
                reading -> {
                  reading.state().registration().ifPresent(held -> standing.put(name.id(), held));
                  problems.addAll(reading.problems());
                });
      } catch (StoreException e) {
        problems.add(new Problem(e.place(), e.reason()));
      }
    }
    SignsOfLifeReader statuses = new SignsOfLifeReader(store);
    List<AgentInfo> agents = new ArrayList<>();
    standing.forEach((agent, held) -> info(agent, held, statuses).ifPresent(agents::add));
    return new RegistrySurvey(agents, problems);
  }

  Optional<AgentInfo> info(String agent, Registration standing, SignsOfLifeReader statuses) {
    SignsOfLife status = statuses.of(agent, standing);
    if (standing.endedWithClient(status)) {
      return Optional.empty();
    }
    Registration known =
        ClientProcesses.runsPermittedCommand(standing, status) ? standing.withoutNeed() : standing;
    return Optional.of(known.info(agent, status, time.now()));
  }
}
