package io.agentsync.journal;

import io.agentsync.journal.JournalStore.Session;
import java.util.SortedMap;

/** Checks the notes of a session. Engines call it before they write any. */
public final class NoteRules {

  private NoteRules() {}

  /**
   * Checks notes by the rules of {@link Session#note}.
   *
   * @param notes by slot
   * @throws IllegalArgumentException if one of them breaks a rule
   */
  public static void require(SortedMap<Integer, byte[]> notes) {
    notes.forEach(
        (slot, note) -> {
          if (slot < 0 || slot >= Session.MAX_NOTES) {
            throw new IllegalArgumentException(
                "Note slot %d is out of range. Slots are numbered from 0 to %d."
                    .formatted(slot, Session.MAX_NOTES - 1));
          }
          if (note.length > Session.MAX_NOTE_BYTES) {
            throw new IllegalArgumentException(
                "The note in slot %d is %d bytes long, but the limit is %d."
                    .formatted(slot, note.length, Session.MAX_NOTE_BYTES));
          }
          if (!fitsOnALine(note)) {
            throw new IllegalArgumentException(
                "The note in slot %d contains a line feed, or ends with a space or a NUL byte."
                    .formatted(slot));
          }
        });
  }

  private static boolean fitsOnALine(byte[] note) {
    for (byte each : note) {
      if (each == '\n') {
        return false;
      }
    }
    byte last = note.length == 0 ? (byte) '}' : note[note.length - 1];
    return last != ' ' && last != 0;
  }
}
