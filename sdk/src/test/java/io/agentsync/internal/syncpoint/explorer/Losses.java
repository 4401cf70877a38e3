package io.agentsync.internal.syncpoint.explorer;

import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.JoinOperation;
import io.agentsync.internal.syncpoint.SyncRecord.Lost;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Ends a generation in which an agent is missing that was killed after it was opened (SP-13). */
final class Losses {

  private Losses() {}

  /** Returns the nonce of the open generation in the current journal; empty if there is none. */
  static String openNow(World world) {
    int standing = world.shelf.standing;
    return standing == ModelStore.NONE || !world.shelf.counts(standing)
        ? ""
        : world.shelf.tape(standing).fold().open().map(Generation::nonce).orElse("");
  }

  /** Returns the agents that a waiting process may find to be lost. */
  static List<String> lostTo(World world, Actor waiter) {
    if (!world.scenario.lost() || waiter.at != Stage.WAIT) {
      return List.of();
    }
    return waitedFor(waiter)
        .map(open -> open.missing().stream().filter(id -> gone(world, open, id)).toList())
        .orElse(List.of());
  }

  static void append(World world, Actor waiter, String gone) {
    Generation open = waitedFor(waiter).orElseThrow();
    String op = "lost:" + open.nonce() + ":" + gone;
    Lost record =
        new Lost(
            op,
            open.number(),
            open.nonce(),
            Set.of(gone),
            "gone",
            Optional.empty(),
            Actor.moment(world.clock));
    int held = waiter.held;
    if (!world.shelf.tape(held).holds(op)) {
      ProcessSteps.append(world, held, record);
      world
          .shelf
          .tape(held)
          .opened(open.nonce())
          .filter(now -> now.end().filter(end -> end.op().equals(op)).isPresent())
          .ifPresent(ended -> world.happened(new Event.WasLost(gone, ended, lives(world, gone))));
    }
    waiter.at = Stage.READ;
  }

  private static Optional<Generation> waitedFor(Actor waiter) {
    return waiter.operation instanceof JoinOperation join
        ? waiter.point().generation(join.waitsFor()).filter(Generation::open)
        : Optional.empty();
  }

  private static boolean gone(World world, Generation open, String agent) {
    return processesOf(world, agent).anyMatch(actor -> actor.diedIn.equals(open.nonce()))
        && (!world.scenario.variant().checksBeforeItCallsLost() || !lives(world, agent));
  }

  private static boolean lives(World world, String agent) {
    return processesOf(world, agent).anyMatch(actor -> actor.registered);
  }

  private static Stream<Actor> processesOf(World world, String agent) {
    return Arrays.stream(world.actors).filter(actor -> actor.part.agent().equals(agent));
  }
}
