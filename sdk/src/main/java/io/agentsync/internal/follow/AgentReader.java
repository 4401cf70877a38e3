package io.agentsync.internal.follow;

import io.agentsync.internal.machine.ProcessTable;
import io.agentsync.internal.registry.AgentProcess;
import io.agentsync.internal.registry.AgentRecord;
import io.agentsync.internal.registry.AgentState;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.SignsOfLife;
import io.agentsync.internal.registry.SignsOfLife.ProcessLife;
import io.agentsync.internal.thread.Threads;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Liveness;
import io.agentsync.model.Problem;
import io.agentsync.model.RegistrySurvey;
import io.agentsync.model.StoreException;
import io.agentsync.model.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** Reads the registry without changing it. */
public final class AgentReader {

  /** How long {@code sync-diag exec} may take to record the end of its command. */
  private static final Duration TIME_TO_RECORD_EXIT = Duration.ofSeconds(1);

  private static final Duration PAUSE = Duration.ofMillis(20);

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

  public Optional<Registration> registration(String agent) {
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
    return survey((agent, held) -> {});
  }

  /** Returns the same, and passes on each registration so that it need not be read again. */
  public RegistrySurvey survey(BiConsumer<String, Registration> registrations) {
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
    standing.forEach(registrations);
    SignsOfLifeReader statuses = new SignsOfLifeReader(store);
    List<AgentInfo> agents = new ArrayList<>();
    standing.forEach((agent, held) -> info(agent, held, statuses).ifPresent(agents::add));
    return new RegistrySurvey(agents, problems);
  }

  /**
   * Returns an agent with its liveness. An agent that leaves properly deregisters before its
   * process ends, perhaps after its journal was read. So it is dead or suspect only if its journal
   * is still the same afterwards.
   */
  public Optional<AgentInfo> info(String agent, Registration standing, SignsOfLifeReader statuses) {
    Optional<AgentInfo> found = judge(agent, standing, statuses);
    Liveness liveness = found.map(AgentInfo::liveness).orElse(Liveness.UNKNOWN);
    if (liveness != Liveness.DEAD && liveness != Liveness.SUSPECT) {
      return found;
    }
    try {
      AgentState state = state(agent);
      for (long left = TIME_TO_RECORD_EXIT.dividedBy(PAUSE);
          left > 0 && liveness == Liveness.DEAD && isExitUnrecorded(standing, state);
          left--) {
        Threads.pause(PAUSE.toNanos());
        state = state(agent);
      }
      Optional<Registration> current = state.registration();
      return current.equals(Optional.of(standing))
          ? found
          : current.flatMap(next -> judge(agent, next, new SignsOfLifeReader(store)));
    } catch (StoreException unreadable) {
      // The next read reports that.
      return found;
    }
  }

  private AgentState state(String agent) {
    return reader
        .read(AgentJournals.of(agent))
        .map(JournalReader.Reading::state)
        .orElseGet(AgentState::new);
  }

  /**
   * Returns whether a dead agent was started by a {@code sync-diag exec} that is still running, and
   * so is about to record whether the command succeeded.
   */
  private static boolean isExitUnrecorded(Registration dead, AgentState state) {
    return dead.status() != AgentStatus.ERROR
        && state.registration().equals(Optional.of(dead))
        && state.changes().stream()
            .flatMap(change -> change.registration().flatMap(Registration::process).stream())
            .filter(AgentProcess::starter)
            .reduce((earlier, later) -> later)
            .filter(starter -> ProcessTable.life(starter) == ProcessLife.RUNNING)
            .map(starter -> ProcessTable.arguments(starter.pid()))
            .filter(words -> words.contains("exec") || words.contains("--exec"))
            .isPresent();
  }

  private Optional<AgentInfo> judge(
      String agent, Registration standing, SignsOfLifeReader statuses) {
    SignsOfLife status = statuses.of(agent, standing);
    if (standing.endedWithClient(status)) {
      return Optional.empty();
    }
    Registration known =
        ClientProcesses.runsPermittedCommand(standing, status) ? standing.withoutNeed() : standing;
    return Optional.of(known.info(agent, status, time.now()));
  }
}
