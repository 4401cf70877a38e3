package io.agentsync.model.text;

import java.util.List;

/** Reads the stored frames of a thread, for facts that its state cannot express. */
public final class Frames {
  private static final String FUTURE = "io.agentsync.internal.session.AwaitedFuture.block(";

  /** A sample keeps enough frames to show how a call blocks, and few enough to stay small. */
  public static final int MOST = 16;

  private Frames() {}

  /** Returns whether the frames are a whole stack, and so prove that no block is running in it. */
  public static boolean areOutsideLibrary(List<String> frames) {
    return frames.size() < MOST
        && frames.stream().noneMatch(it -> it.startsWith("io.agentsync.internal."));
  }

  /**
   * Returns whether a thread is blocked on one of the library's futures. Unless it is at a sync
   * point, it is then waiting for the stages that follow a wait.
   */
  public static boolean areInOurFuture(List<String> frames) {
    // A thread that runs a stage itself has that frame too, but below the stage's own.
    return frames.stream()
        .dropWhile(it -> it.startsWith("java.") || it.startsWith("jdk."))
        .limit(1)
        .anyMatch(it -> it.startsWith(FUTURE));
  }
}
