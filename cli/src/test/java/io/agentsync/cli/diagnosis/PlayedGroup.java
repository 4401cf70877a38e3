package io.agentsync.cli.diagnosis;

import io.agentsync.Agents;
import io.agentsync.cli.diagnosis.PlayedAgent.Call;
import io.agentsync.cli.diagnosis.PlayedAgent.End;
import io.agentsync.internal.agent.ExecutionGroup;
import io.agentsync.testing.AgentThreads;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/** The call of {@link Agents#executeAll} for those agents of one run that have its style. */
final class PlayedGroup {

  /**
   * The interrupts after a failure come in real time. On a busy machine, they would end a wait in
   * the middle of the player's step.
   */
  private static final Duration UNTIL_INTERRUPTS = Duration.ofHours(1);

  private final List<PlayedAgent> members;
  private final Map<String, Callable<Map<String, Object>>> executed = new LinkedHashMap<>();
  private final Thread caller =
      AgentThreads.of("group")
          .unstarted(new FutureTask<>(() -> ExecutionGroup.execute(executed, UNTIL_INTERRUPTS)));

  PlayedGroup(List<PlayedAgent> agents) {
    members = agents.stream().filter(PlayedAgent::isInGroup).toList();
  }

  void start() {
    members.forEach(it -> executed.put(it.name, it.startInGroup()::execute));
    caller.start();
  }

  void interrupt() {
    caller.interrupt();
  }

  /**
   * Returns false while the call is about to return, or to end a wait, which it does in real time.
   */
  boolean isSettled() {
    if (members.stream().allMatch(it -> it.finished)) {
      return !caller.isAlive();
    }
    return members.stream().noneMatch(PlayedGroup::hasThrown)
        || members.stream().noneMatch(this::hasHopelessWait);
  }

  private boolean hasHopelessWait(PlayedAgent waiter) {
    return waiter.lanes().stream()
        .flatMap(it -> Stream.ofNullable(it.call))
        .anyMatch(it -> isHopeless(it, waiter));
  }

  private boolean isHopeless(Call call, PlayedAgent waiter) {
    Set<String> team = call.barrier().team();
    long gone =
        members.stream()
            .filter(it -> team.contains(it.name))
            .filter(it -> it.finished || (hasThrown(it) && !waiter.cleaningUp))
            .count();
    return team.size() - gone < call.barrier().atLeast().orElse(team.size());
  }

  private static boolean hasThrown(PlayedAgent member) {
    return member.end == End.FAILED || member.end == End.STOPPED;
  }
}
