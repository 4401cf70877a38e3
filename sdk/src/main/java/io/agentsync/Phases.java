package io.agentsync;

import io.agentsync.internal.barrier.PhaseWaits;
import io.agentsync.internal.syncpoint.PhaseCount;
import io.agentsync.internal.syncpoint.PhasePosition;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Arguments;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Names;
import io.agentsync.model.StoreException;
import io.agentsync.model.SyncFailedException;
import io.agentsync.model.SyncResult;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * One agent's place in a team that goes through the same phases again and again. Like a {@link
 * java.util.concurrent.Phaser}, it lets no agent begin a phase before all have finished the
 * previous one. The team's position is in the store, so any member can be restarted, and continues
 * where the team is.
 *
 * <pre>{@code
 * try (AgentSynchronizer sync = AgentSynchronizer.open()) {
 *   sync.agent("scorer").with("crawler", "publisher").run(me -> {
 *     Phases phases = me.joinPhases("collect", "process", "publish");
 *     while (phases.round() <= 1000) {
 *       me.doing(phases.current()); // Do the phase's work here.
 *       phases.advance();
 *     }
 *   });
 * }
 * }</pre>
 *
 * <p>Get an instance from {@link SynchronizedAgent#joinPhases} or {@link Agent#joinPhases}. Each
 * phase is a sync point of the same name, at which the team meets after the phase's work. Every
 * member has to name the same team and the same phases, in the same order. Use those sync points
 * for nothing else.
 *
 * <p><b>Restarts.</b> An agent starts at the first phase that its team has not completed. If its
 * earlier process had finished that phase and was waiting for the others, it waits with them first.
 * If that process had been stopped gracefully, it has withdrawn its arrival, and the agent does the
 * phase again. So a restart repeats at most the current phase, whose work has to be safe to repeat.
 *
 * <p><b>Waiting.</b> {@link #advance} keeps waiting through timeouts, lost agents and outages of
 * the store. The {@linkplain SynchronizerBuilder#timeout timeout} only decides when a wait is
 * recorded as failed, which the health check reports. Make it longer than a member normally waits.
 *
 * <p><b>Starting afresh.</b> A cleanup trims the history of the phases, but keeps the number of
 * rounds. To start again at round 1, or to change the list of phases, give the phases other names,
 * or use a new {@linkplain SynchronizerBuilder#run run}. In a job, the position lasts as long as
 * the job does.
 *
 * <p>One thread at a time may call {@link #advance}. Any thread may call the other methods.
 */
public final class Phases {

  private final PhaseWaits waits;
  private final List<String> names;
  private volatile PhasePosition position;

  private Phases(PhaseWaits waits, List<String> names) {
    this.waits = waits;
    this.names = names;
    this.position = new PhasePosition(1, 0);
  }

  static Phases join(PhaseWaits waits, String... phases) throws InterruptedException {
    List<String> names = Arrays.asList(Arguments.require("phases", phases));
    Names.requireAll("sync point ID", names);
    if (names.isEmpty() || Set.copyOf(names).size() < names.size()) {
      throw new InvalidRequestException(
          "The phases %s are not valid. Name at least one phase, and each only once."
              .formatted(names));
    }
    Phases joined = new Phases(waits, List.copyOf(names));
    waits.mark(joined.names);
    if (joined.findTeam().arrived()) {
      joined.advance();
    }
    return joined;
  }

  /** Returns the name of the phase that this agent is to work on, which is also its sync point. */
  public String current() {
    return names.get(position.index());
  }

  /** Returns the number of the current pass through all phases, starting at 1. */
  public long round() {
    return position.round();
  }

  /**
   * Reports that this agent has finished the current phase, waits until the whole team has, and
   * moves to the next phase. If an operator has let the team continue without this agent, it moves
   * to the phase that the team has reached.
   *
   * <p>After an exception, the agent is still in the same phase, and can call this method again.
   *
   * @return the successful result of the phase's sync point
   * @throws SyncFailedException if the wait is aborted, the job is canceled, or the agents name
   *     different teams
   * @throws StoreException if the store fails in a way that retrying cannot fix
   * @throws AgentSyncException if the agent has been closed, another process has taken over its
   *     name, or the store no longer has the team's position
   * @throws InterruptedException if the thread is interrupted, which withdraws the arrival
   */
  public SyncResult advance() throws InterruptedException {
    SyncResult result = waits.meet(current(), round());
    if (waits.wasPresentAt(result)) {
      position = position.next(names.size());
    } else {
      PhaseCount unused = findTeam();
    }
    return result;
  }

  /** Moves to the team's position, and returns what the store says about that phase. */
  private PhaseCount findTeam() throws InterruptedException {
    List<Long> earlier = List.of();
    while (true) {
      List<PhaseCount> counts = waits.count(names);
      List<Long> completed = counts.stream().map(PhaseCount::completed).toList();
      Optional<PhasePosition> found = PhasePosition.of(completed);
      if (found.isPresent()) {
        position = found.get();
        return counts.get(position.index());
      }
      // The phases are read one by one, and an operator may have moved the team in between.
      if (completed.equals(earlier)) {
        throw waits.misfit(names, completed);
      }
      earlier = completed;
    }
  }

  /** Returns the position, as in {@code process in round 59}. */
  @Override
  public String toString() {
    PhasePosition now = position;
    return names.get(now.index()) + " in round " + now.round();
  }
}
