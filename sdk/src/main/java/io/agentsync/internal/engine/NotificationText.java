package io.agentsync.internal.engine;

import io.agentsync.journal.JournalName;
import io.agentsync.journal.Space;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;

/**
 * The text of notifications: a line for each changed journal, with its kind, its ID and, if it is
 * in one, its run. None of the three can contain the space that separates them.
 *
 * <p>An instance reads the text of one connection, which may arrive in any number of parts.
 */
public final class NotificationText {

  private static final int MAX_UNFINISHED = 512;

  private String unfinished = "";

  public static ByteBuffer of(JournalName journal) {
    Optional<String> run = journal.space().run();
    String text = journal.space().kind() + " " + journal.id();
    String line = run.isPresent() ? text + " " + run.get() + "\n" : text + "\n";
    return ByteBuffer.wrap(line.getBytes(StandardCharsets.UTF_8));
  }

  /** Adds the journals of all lines that are complete. */
  public void read(ByteBuffer bytes, Set<JournalName> changed) {
    byte[] part = new byte[bytes.remaining()];
    bytes.get(part);
    String text = unfinished + new String(part, StandardCharsets.UTF_8);
    int start = 0;
    int end = text.indexOf('\n');
    while (end >= 0) {
      parse(text.substring(start, end), changed);
      start = end + 1;
      end = text.indexOf('\n', start);
    }
    unfinished = text.substring(start, Math.min(text.length(), start + MAX_UNFINISHED));
  }

  private static void parse(String line, Set<JournalName> changed) {
    int id = line.indexOf(' ') + 1;
    int run = line.indexOf(' ', id) + 1;
    if (id > 0 && run == 0) {
      changed.add(Space.of(line.substring(0, id - 1)).journal(line.substring(id)));
    } else if (id > 0 && line.indexOf(' ', run) < 0) {
      Space space = new Space(line.substring(0, id - 1), Optional.of(line.substring(run)));
      changed.add(space.journal(line.substring(id, run - 1)));
    }
  }
}
