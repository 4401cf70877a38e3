package io.agentsync.cli.runner;

import io.agentsync.model.text.ExitCodes;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The first signal that this process has received, which decides whether a command was stopped or
 * has failed. The exit code cannot decide that: a command may answer a signal with any code, and
 * may exit with 143 because of its own timeout. This class is thread-safe.
 */
final class StopSignal {

  /** A shutdown signals a command and this process in any order. */
  private static final Duration DELAY = Duration.ofSeconds(1);

  private static final Set<String> REQUESTS = Set.of("SIGTERM", "SIGINT", "SIGHUP", "SIGQUIT");

  private final AtomicReference<@Nullable String> first = new AtomicReference<>();
  private final CountDownLatch received = new CountDownLatch(1);
  private final Set<String> all = ConcurrentHashMap.newKeySet();

  /** Notes a signal, such as {@code INT}, and returns whether it is the first. */
  boolean note(String name) {
    boolean isFirst = first.compareAndSet(null, name);
    all.add("SIG" + name);
    received.countDown();
    return isFirst;
  }

  Optional<String> name() {
    return Optional.ofNullable(first.get());
  }

  /** Returns whether a command was stopped. If its exit code suggests that, this waits briefly. */
  boolean hasStopped(Process ended) throws InterruptedException {
    if (ExitCodes.signalName(ended.exitValue()).filter(REQUESTS::contains).isPresent()) {
      return received.await(DELAY.toMillis(), TimeUnit.MILLISECONDS);
    }
    return name().isPresent();
  }

  /**
   * Like {@link #hasStopped}, but only if the exit code stands for a signal that this process has
   * received.
   */
  boolean explainsExitOf(Process ended) throws InterruptedException {
    return hasStopped(ended)
        && ExitCodes.signalName(ended.exitValue()).filter(all::contains).isPresent();
  }
}
