package io.agentsync.cli.coding.mcp;

import io.agentsync.admin.StoreAdmin;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.Explanation;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Blocks a tool call until there is an outcome, the maximum wait has passed, or there is a cause
 * that the agent should act on. It reports progress in the meantime.
 *
 * @param progressInterval the time between progress messages, and between checks for news
 */
record NewsWait(StoreAdmin admin, TimeSource time, Duration progressInterval) {

  static final Duration SHORTEST_WAIT = Duration.ofMillis(1);

  /** Waits for an outcome for a limited time. */
  interface Outcome<T> {
    Optional<T> await(Duration maxWait) throws InterruptedException;
  }

  /** Why agents are missing, and the progress message that says so. */
  record Delay(List<Explanation> causes, String message) {}

  /**
   * What a call waits for.
   *
   * @param delay returns nothing unless the wait is open
   */
  record Awaited<T>(
      String syncId, String agent, Outcome<T> outcome, Supplier<Optional<Delay>> delay) {}

  /** Returns the outcome; empty after the maximum wait, and if there is news or an interrupt. */
  <T> Optional<T> await(
      Awaited<T> awaited, MeetNews news, Duration maxWait, ToolCall.Progress progress) {
    return admin
        .scriptWaits()
        .waitingAs(awaited.agent(), () -> awaitNews(awaited, news, maxWait, progress));
  }

  private <T> Optional<T> awaitNews(
      Awaited<T> awaited, MeetNews news, Duration maxWait, ToolCall.Progress progress) {
    Queue<Thread> waiting = new ArrayDeque<>(List.of(Thread.currentThread()));
    Consumer<Explanation> wake =
        found -> {
          synchronized (waiting) {
            if (!waiting.isEmpty() && news.claim(found)) {
              waiting.remove().interrupt();
            }
          }
        };
    try {
      return admin
          .scriptWaits()
          .tellingCauses(
              awaited.syncId(), wake, _ -> {}, () -> poll(awaited, news, maxWait, progress));
    } finally {
      synchronized (waiting) {
        waiting.clear();
        Thread.interrupted();
      }
    }
  }

  private <T> Optional<T> poll(
      Awaited<T> awaited, MeetNews news, Duration maxWait, ToolCall.Progress progress) {
    long start = System.nanoTime();
    Duration waited = Duration.ZERO;
    try {
      while (true) {
        Duration rest = maxWait.minus(waited);
        Duration next = rest.compareTo(progressInterval) < 0 ? rest : progressInterval;
        Optional<T> result =
            awaited.outcome().await(next.compareTo(SHORTEST_WAIT) < 0 ? SHORTEST_WAIT : next);
        waited = Duration.ofNanos(System.nanoTime() - start);
        if (result.isPresent() || waited.compareTo(maxWait) >= 0) {
          return result;
        }
        Delay delay = awaited.delay().get().orElse(null);
        if (delay != null) {
          if (news.isAmong(delay.causes(), time.now().wall())) {
            return Optional.empty();
          }
          progress.report(waited, delay.message());
        }
      }
    } catch (InterruptedException e) {
      // A cause was found, the call was cancelled, or the server is exiting. The wait stays open.
      return Optional.empty();
    }
  }
}
