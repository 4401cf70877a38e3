package io.agentsync.internal.inspect.health;

import io.agentsync.internal.inspect.Examination;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.Ending;
import io.agentsync.model.SyncState;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.Team;
import io.agentsync.model.report.WaitStatus;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/**
 * Finds the named members whose stop or death is on record, and that their team may still need. It
 * can do without a guest.
 */
record DownMembers(Examination read, List<WaitStatus> waits) {

  List<Biography> of(Team team, Set<String> running) {
    List<ScopedName> absent =
        team.members().stream()
            .filter(it -> !running.contains(it))
            .map(it -> ScopedName.ofAgent(it, team.scope()))
            .toList();
    if (absent.isEmpty()) {
      return List.of();
    }
    // All runs share their agents, so an agent of that name may have moved on to another run.
    List<Biography> members =
        read.withHistories(absent).stream()
            .filter(it -> it.latest().run().equals(team.scope().run()))
            .toList();
    // Only a member's return shows that a team has finished. The others may be closing down.
    if (members.stream().anyMatch(it -> it.latest().hasReturned())) {
      return List.of();
    }
    return members.stream()
        .filter(it -> isDown(it) && !haveContinuedWithout(it, team, running))
        .toList();
  }

  private static boolean isDown(Biography member) {
    return switch (member.ending()) {
      case Ending.Stopped _, Ending.Failed _, Ending.PassedOn _ -> true;
      case Ending.Exited it -> it.inRun();
      case Ending.Died it -> !it.idle();
      case Ending.Running _, Ending.Finished _, Ending.Removed _, Ending.Replaced _ -> false;
    };
  }

  /** The others may have excused the member, or formed a smaller team with other phases. */
  private boolean haveContinuedWithout(Biography member, Team team, Set<String> running) {
    Instant ended = member.lastSign();
    return waits.stream()
        .filter(it -> it.scope().equals(team.scope()) && it.countsAs(SyncState.COMPLETED))
        .map(WaitStatus::status)
        .filter(it -> it.arrived().containsAll(running) && !it.arrived().contains(member.name()))
        .anyMatch(it -> it.endedAt().filter(ended::isBefore).isPresent());
  }
}
