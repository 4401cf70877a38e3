package io.agentsync;

import io.agentsync.internal.barrier.Guest;
import io.agentsync.internal.barrier.Member;
import io.agentsync.internal.barrier.NamedMember;
import io.agentsync.internal.barrier.PhaseWaits;
import io.agentsync.internal.command.MemberListener;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.InternalModel;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Names;
import io.agentsync.model.StoreException;
import io.agentsync.model.SyncFailedException;
import io.agentsync.model.SyncResult;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * One agent's place in a team that goes through the same phases again and again. Like a {@link
 * java.util.concurrent.Phaser}, it lets no agent begin a phase before all have finished the
 * previous one. The team's position and its latest results are in the store, so any member can be
 * restarted, and continues where the team is.
 *
 * <pre>{@code
 * try (AgentSynchronizer sync = AgentSynchronizer.open()) {
 *   sync.agent("writer").with("reviewer").run(me -> {
 *     Phases phases = me.joinPhases("draft", "review");
 *     while (phases.round() <= 10 && !approved(phases.resultOf("review"))) {
 *       phases.advanceWith(work(phases.current())); // This member's payload for the others.
 *     }
 *   });
 * }
 * }</pre>
 *
 * <p>Get an instance from {@link SynchronizedAgent#joinPhases} or {@link
 * Agent#joinPhases(String...)}. Each phase is a sync point of the same name, at which the team
 * meets after the phase's work. Every member has to name the same team and the same phases, in the
 * same order. The names of the phases identify the team, so use those sync points for nothing else,
 * and give a second team other names, or its own job or run.
 *
 * <p><b>Restarts.</b> An agent starts at the first phase that its team has not completed. If its
 * earlier process had finished that phase and was waiting for the others, it waits with them first,
 * with the same payload. If that process had been stopped gracefully, which withdraws its arrival,
 * or a reboot has aborted the wait, the agent does the phase again. So a restart repeats at most
 * the current phase, whose work has to be safe to repeat.
 *
 * <p><b>Waiting.</b> {@link #advance} keeps waiting through timeouts, lost agents and outages of
 * the store. The {@linkplain SynchronizerBuilder#timeout timeout} only decides when the health
 * check reports a wait. Make it longer than a member normally waits.
 *
 * <p><b>Guests.</b> The agents on the team's list are its <em>named members</em>. A <em>guest</em>
 * is a further member that {@linkplain SynchronizedAgent#joinPhasesAsGuest joins} at the start of a
 * round, and {@linkplain #leave leaves} after any phase, while the others keep running. Each
 * completed phase fixes the guests of the next one, so all can divide their work by {@link
 * #members}:
 *
 * <pre>{@code
 * sync.agent("helper").run(me -> {
 *   Phases phases = me.joinPhasesAsGuest("collect", "process");
 *   while (phases.members().contains(me.name())) {
 *     workOnShare(phases.current(), phases.members());
 *     phases.advance(); // Any thread may have called phases.leave().
 *   }
 * });
 * }</pre>
 *
 * <p>A guest that is killed or fails has 15 seconds to come back, once in each phase. After that,
 * or if it has finished or was stopped, the others excuse it. A phase that completes without a
 * guest drops that guest, and the result's {@link SyncResult#excused excused} and {@link
 * SyncResult#missing missing} show whose work is absent. A dropped guest that is still working is
 * interrupted within seconds. To drop guests that hang, see {@link #dropGuestsAfter}.
 *
 * <p><b>Changing the named members.</b> Restart the team with another list. The team stops waiting
 * for a member once all others have arrived without listing it, and it is dead or deregistered. If
 * one member's list has a typo, the others wait until it is corrected.
 *
 * <p><b>Starting afresh.</b> A cleanup trims the history of the phases, but keeps the number of
 * rounds and the last result of each. To start again at round 1, or to change the list of phases,
 * give the phases other names, or use a new {@linkplain SynchronizerBuilder#run run}. In a job, the
 * position and the results last as long as the job does.
 *
 * <p>One thread at a time may advance. Any thread may call the other methods.
 */
public final class Phases {

  private final Member member;

  private Phases(Member member) {
    this.member = member;
  }

  static Phases join(Supplier<PhaseWaits> calls, Object agent, Set<String> team, String... phases)
      throws InterruptedException {
    Names.requireAll("agent ID", InternalModel.require("agents", team));
    List<String> names = validated(phases);
    PhaseWaits waits = calls.get();
    if (team.isEmpty()) {
      throw new InvalidRequestException(
          "Agent \"%s\" has no team to join. Name its members.".formatted(waits.agent()));
    }
    return new Phases(NamedMember.join(waits, team, names, listenerOf(agent)));
  }

  static Phases joinAsGuest(Supplier<PhaseWaits> calls, Object agent, String... phases)
      throws InterruptedException {
    List<String> names = validated(phases);
    return new Phases(Guest.join(calls.get(), names, listenerOf(agent)));
  }

  private static MemberListener listenerOf(Object agent) {
    return agent instanceof MemberListener own ? own : new MemberListener() {};
  }

  private static List<String> validated(String... phases) {
    List<String> names = Arrays.asList(InternalModel.require("phases", phases));
    Names.requireAll("sync point ID", names);
    if (names.isEmpty() || Set.copyOf(names).size() < names.size()) {
      throw new InvalidRequestException(
          "The phases %s are not valid. Name at least one phase, and each only once."
              .formatted(names));
    }
    return List.copyOf(names);
  }

  /** Returns the name of the phase that this agent is to work on, which is also its sync point. */
  public String current() {
    return member.phase();
  }

  /** Returns the number of the current pass through all phases, starting at 1. */
  public long round() {
    return member.round();
  }

  /**
   * Returns the named members and the guests of the current phase, sorted. Every member of a phase
   * gets the same set, even after a restart, unless the list of named members is being changed. A
   * guest that has left or was dropped is no longer in the set. This method does not read the
   * store.
   */
  public Set<String> members() {
    return member.members();
  }

  /**
   * Makes the current phase this guest's last, so that no work is lost: it finishes the phase,
   * {@link #advance} returns the outcome, and {@link #members} then lacks this agent. If the phase
   * has just completed, or the store cannot be reached in time, the guest does one more. This does
   * not wait for the team, and may be called again.
   *
   * <p>To leave on SIGTERM, call this in a shutdown hook. The JVM's exit then waits until the guest
   * has left, for as long as that hook runs or, if that is longer, for the synchronizer's timeout.
   * With a {@linkplain SynchronizerBuilder#shutdownGrace grace period}, a guest needs no hook.
   *
   * @throws InvalidRequestException if this agent is a named member
   */
  public void leave() {
    member.leave();
  }

  /**
   * Makes this named member excuse a guest for which it has waited for some time in one phase, so
   * that a hung or frozen guest does not stop the team. The completion of the phase then drops that
   * guest. Without this call, the team keeps waiting for any guest that is running.
   *
   * <p>Only the time counts in which this member is waiting and can read the store. A restarted
   * guest gets a new count, once in each phase. The call has no effect while this agent is a guest.
   *
   * @param limit more than the longest time that a healthy guest needs for a phase
   * @throws InvalidRequestException if the limit is not positive
   */
  public void dropGuestsAfter(Duration limit) {
    member.dropGuestsAfter(
        Optional.of(
            InternalModel.requireTimeout("The time after which guests are dropped", limit)));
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
   *     name, or the store no longer has the team's position; also if this guest has left or has
   *     been dropped, or all named members have finished
   * @throws InterruptedException if the thread is interrupted, which withdraws the arrival
   */
  public SyncResult advance() throws InterruptedException {
    return member.advance();
  }

  /**
   * Like {@link #advance}, and passes a value to the team, which every member finds in the phase's
   * {@linkplain #resultOf result}. Only an operator's repair can complete the phase without it.
   *
   * @param payload a value that can be written as JSON, as for {@link
   *     io.agentsync.model.SyncOptions.Builder#payload}. The whole arrival must fit in 256 KiB.
   * @throws InvalidRequestException if the value is too large or cannot be written, in which case
   *     the agent has not arrived
   */
  public SyncResult advanceWith(Object payload) throws InterruptedException {
    return member.advanceWith(InternalModel.require("payload", payload));
  }

  /**
   * Returns the result with which the team last completed a phase, or empty before it first has.
   * That is this round's result for the phases before the current one, and the previous round's for
   * the others. All members get the same payloads, even one that has just been restarted, so they
   * can use them to agree on when to stop. This method does not read the store.
   *
   * @throws InvalidRequestException if the team has no such phase
   * @throws AgentSyncException if the store has lost the result, as it can in a cleanup by a
   *     version without this method
   */
  public Optional<SyncResult> resultOf(String phase) {
    return member.resultOf(InternalModel.require("phase", phase));
  }

  /** Returns the position, as in {@code process in round 59}. */
  @Override
  public String toString() {
    return member.toString();
  }
}
