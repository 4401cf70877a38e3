package io.agentsync.internal.sampling;

import io.agentsync.model.ThreadEvidence;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says where a thread is, from one copy of its stack. */
public final class HungThread {
  private HungThread() {}

  /**
   * Returns a phrase such as {@code in HttpClient.send, called from Reviewer.ask(Reviewer.java:8)}.
   * It leaves out the thread's name, so that threads that hang in the same place share one cause.
   */
  public static String place(Thread thread, StackTraceElement[] stack) {
    ThreadEvidence seen = StackReader.read(ThreadDump.of(thread, stack), false, 0);
    return Stream.concat(seen.call().stream(), seen.caller().stream())
        .collect(Collectors.joining(", called from ", "in ", ""));
  }
}
