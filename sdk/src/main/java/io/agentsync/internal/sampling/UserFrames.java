package io.agentsync.internal.sampling;

import io.agentsync.model.text.Throwables;
import java.util.List;

/** Finds the application's own code in the stack trace of an exception. */
public final class UserFrames {
  private UserFrames() {}

  /** Returns the frames of the innermost cause that has any. A library's own thread has none. */
  public static List<String> of(Throwable thrown) {
    List<Throwable> chain = Throwables.chain(thrown);
    for (int i = chain.size() - 1; i >= 0; i--) {
      List<String> frames =
          Throwables.stack(chain.get(i)).stream()
              .filter(UserFrames::isOfUser)
              .map(StackReader::qualified)
              .toList();
      if (!frames.isEmpty()) {
        return frames;
      }
    }
    return List.of();
  }

  private static boolean isOfUser(StackTraceElement frame) {
    String type = frame.getClassName();
    boolean ours = type.startsWith("io.agentsync.") && !type.startsWith("io.agentsync.examples.");
    return !ours && !KnownCode.LIBRARY.includes(frame) && !StackReader.isGenerated(frame);
  }
}
