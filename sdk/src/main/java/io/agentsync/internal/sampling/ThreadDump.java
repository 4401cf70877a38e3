package io.agentsync.internal.sampling;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One thread, as a dump shows it.
 *
 * @param stack the frames, innermost first
 * @param lockOwners the owner of the lock that the thread wants, then the owner of the lock that
 *     that thread wants, and so on; in a deadlock, the last name closes the cycle
 */
record ThreadDump(
    String name,
    Thread.State state,
    List<StackTraceElement> stack,
    List<String> lockOwners,
    boolean deadlocked) {

  /** Creates a dump that says nothing about locks. */
  ThreadDump(String name, Thread.State state, List<StackTraceElement> stack) {
    this(name, state, stack, List.of(), false);
  }

  /** Returns a dump with only what {@code java.base} provides. */
  static ThreadDump of(Thread thread, StackTraceElement[] stack) {
    return new ThreadDump(ThreadRef.of(thread).name(), thread.getState(), List.of(stack));
  }

  /** Reads threads one at a time, and omits those that have ended. */
  static Map<Thread, ThreadDump> ofEach(Stream<Thread> threads) {
    Map<Thread, ThreadDump> dumps = new HashMap<>();
    threads.forEach(thread -> {
      StackTraceElement[] stack = thread.getStackTrace();
      if (stack.length > 0) {
        dumps.put(thread, of(thread, stack));
      }
    });
    return dumps;
  }
}
