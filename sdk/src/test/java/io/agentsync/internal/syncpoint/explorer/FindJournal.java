package io.agentsync.internal.syncpoint.explorer;

import io.agentsync.internal.syncpoint.SyncRecord.Head;

/** Finds the current journal, and archives closed and stale ones (J-7). */
final class FindJournal {

  private final Actor me;
  private final World world;
  private final ModelStore shelf;

  FindJournal(World world, Actor me) {
    this.me = me;
    this.world = world;
    this.shelf = world.shelf;
  }

  void one() {
    switch (me.at) {
      case OPEN -> open();
      case READ_OPENED -> {
        me.seen = shelf.tape(me.held);
        me.at = Stage.TOMB;
      }
      case TOMB -> judge();
      case TAKE -> take();
      case MOVE -> move();
      default -> throw new IllegalStateException();
    }
  }

  /** Closes its journal, and looks for the current one. */
  void reopen() {
    me.letGo(shelf.blank);
    me.pending = null;
    me.at = Stage.OPEN;
  }

  /** Leaves a journal that turns out to be stale. */
  void leaveIfStale() {
    if (world.scenario.variant().readsBeforeItDoubts()) {
      me.seen = shelf.tape(me.held);
    }
    if (stale()) {
      reopen();
    } else {
      me.expected = me.holdsBlank() ? me.expected : Head.FIRST;
      me.at = world.scenario.fine() ? Stage.READ : Stage.CHECK;
    }
  }

  private void open() {
    me.held = shelf.standing;
    me.at = me.holdsNothing() ? Stage.TOMB : Stage.READ_OPENED;
  }

  private void judge() {
    me.expected = shelf.tombstone;
    if (me.holdsNothing()) {
      if (me.expected.epoch() > 1 && shelf.standing != ModelStore.NONE) {
        reopen();
      } else {
        arrive();
      }
      return;
    }
    if (me.holdsBlank()) {
      me.seen = shelf.tape(me.held);
    }
    if (me.seen.fold().removed().isPresent()) {
      takeAway(me.seen.fold().successor(), false);
    } else if (stale()) {
      takeAway(me.expected, true);
    } else {
      me.expected = me.holdsBlank() ? me.expected : Head.FIRST;
      arrive();
    }
  }

  private void arrive() {
    if (me.operation != null) {
      me.operation = me.operation.restarted();
    }
    me.at = me.part.removes() && me.holdsNothing() ? Stage.OVER : Stage.STANDS;
    if (me.at == Stage.OVER) {
      me.letGo(shelf.blank);
    }
  }

  private void takeAway(Head leaves, boolean stale) {
    me.leaves = leaves;
    me.stale = stale;
    me.at = Stage.TAKE;
  }

  private void take() {
    if (shelf.standing != me.held) {
      reopen();
    } else {
      if (world.scenario.variant().buries()) {
        shelf.tombstone = me.leaves;
      }
      shelf.lockHolder = me.index;
      me.at = Stage.MOVE;
    }
  }

  private void move() {
    world.happened(new Event.Moved(shelf.tape(me.held), me.stale));
    shelf.move();
    shelf.lockHolder = ModelStore.NONE;
    me.leaves = Head.FIRST;
    me.stale = false;
    if (me.part.removes() && me.callsLeft == 0) {
      me.letGo(shelf.blank);
      me.at = Stage.OVER;
    } else {
      reopen();
    }
  }

  private boolean stale() {
    return !me.holdsBlank()
        && me.seen.fold().removed().isEmpty()
        && me.seen.epoch() < me.expected.epoch();
  }
}
