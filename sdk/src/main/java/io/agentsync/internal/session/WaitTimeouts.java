package io.agentsync.internal.session;

import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.TimeoutException;

/**
 * Tells the timeouts of our futures from those of any other. They cannot have a class of their own,
 * because programs and their metrics have always got a plain {@link TimeoutException}.
 */
public final class WaitTimeouts {
  private static final Set<Throwable> THROWN =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  private WaitTimeouts() {}

  static TimeoutException create(String message) {
    TimeoutException timeout = new TimeoutException(message);
    THROWN.add(timeout);
    return timeout;
  }

  public static boolean includes(Throwable thrown) {
    return thrown instanceof TimeoutException && THROWN.contains(thrown);
  }
}
