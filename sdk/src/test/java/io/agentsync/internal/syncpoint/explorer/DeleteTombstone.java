package io.agentsync.internal.syncpoint.explorer;

import io.agentsync.internal.syncpoint.SyncRecord.Head;
import java.util.Arrays;

/**
 * Deletes the history, asks the sessions, and deletes the tombstone once all have released it
 * (J-7).
 */
final class DeleteTombstone {

  private DeleteTombstone() {}

  static boolean canStep(World world, Actor me) {
    ModelStore shelf = world.shelf;
    boolean unused = shelf.lockHolder == ModelStore.NONE && shelf.standing == ModelStore.NONE;
    return switch (me.at) {
      case IDLE -> unused && shelf.tombstone.epoch() > 1;
      // Any journal since the question is current, or in the history even if it was stale.
      case ASKED -> unused && shelf.recordSequences.length == me.ops && allHaveReleased(world, me);
      default -> true;
    };
  }

  private static boolean allHaveReleased(World world, Actor me) {
    return world.scenario.variant() == Variant.DELETES_UNASKED
        || Arrays.stream(world.actors)
            .allMatch(it -> it == me || it.released || it.at == Stage.OVER);
  }

  static void step(World world, Actor me) {
    ModelStore shelf = world.shelf;
    switch (me.at) {
      case IDLE -> {
        shelf.history = new int[0];
        me.ops = shelf.recordSequences.length;
        me.at = Stage.ASKED;
      }
      case ASKED -> {
        shelf.lockHolder = me.index;
        me.at = Stage.DELETE;
      }
      default -> {
        shelf.tombstone = Head.FIRST;
        shelf.lockHolder = ModelStore.NONE;
        // From here on, all agents have to agree on what the numbers mean now.
        world.history = GlobalHistory.empty();
        me.at = Stage.OVER;
      }
    }
  }

  static boolean canRelease(World world, Actor me) {
    return !me.released
        && (me.at == Stage.IDLE || world.scenario.variant() == Variant.RELEASES_DURING_A_CALL)
        && Arrays.stream(world.actors).anyMatch(it -> it.at == Stage.ASKED);
  }

  static void release(World world, Actor me) {
    me.released = true;
    // Stands for the check of the nonce: every generation that it has received is deleted.
    me.told = 0;
    if (me.at == Stage.IDLE && world.scenario.variant() != Variant.RELEASES_WHAT_IT_HOLDS) {
      me.letGo(world.shelf.blank);
    }
  }
}
