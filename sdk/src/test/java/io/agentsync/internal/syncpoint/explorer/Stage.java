package io.agentsync.internal.syncpoint.explorer;

/** The next step of a process. Each step is atomic. */
enum Stage {
  IDLE("calls, and"),
  OPEN("opens the current journal"),
  READ_OPENED("reads what it has opened"),
  TOMB("reads the tombstone"),
  TAKE("writes the tombstone of a journal"),
  MOVE("archives the journal"),
  READ("reads on"),
  STANDS("looks whether the journal that it found is still current"),
  CHECK("looks whether its journal is still current"),
  LAST("reads on in the archived journal"),
  CREATE("creates the journal, or finds one"),
  FIRST("reads what it created or found"),
  WRITE("appends"),
  AGAIN("reads the tombstone again"),
  DOUBT("reads on, to see whether its journal is stale"),
  WAIT("wakes up and reads on"),
  LOCK("takes the removal lock and reads on"),
  CLOSE("appends"),
  CLOSED("reads back"),
  BURY("writes the tombstone"),
  ASKED("takes the removal lock and checks the answers"),
  DELETE("deletes the tombstone"),
  OVER("is done");

  private final String words;

  Stage(String words) {
    this.words = words;
  }

  String words() {
    return words;
  }
}
