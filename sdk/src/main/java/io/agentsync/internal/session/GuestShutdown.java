package io.agentsync.internal.session;

import io.agentsync.internal.session.context.Ticker;
import io.agentsync.internal.thread.Threads;
import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.Phrases;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Lets the guests of a process that is shutting down finish their phase (SP-27). */
final class GuestShutdown {

  /** Shutdown hooks start in no particular order, so the application's may come after ours. */
  private static final Duration FOR_HOOKS = Duration.ofSeconds(1);

  /** A guest that has left still has to use its last result, and to end. */
  private static final Duration TO_END = Duration.ofSeconds(1);

  private static final Duration POLL = Duration.ofMillis(500);

  private GuestShutdown() {}

  /** Makes guests leave by themselves, and returns a future of their departure. */
  static CompletableFuture<?> leave(List<GuestStay> stays) {
    stays.forEach(it -> it.member.leaveForShutdown());
    if (!stays.isEmpty()) {
      // The store may not answer, and the grace period has begun.
      Threads.daemon("agent-sync-leave", () -> stays.forEach(it -> it.member.announceLeaving()))
          .start();
    }
    return all(stays.stream().map(it -> it.ended));
  }

  /**
   * Waits for a shutdown hook to ask guests to leave, and then until they have left.
   *
   * @param agents the threads that execute this process's agents
   */
  static void awaitHooks(List<GuestStay> stays, List<Thread> agents, Ticker ticker) {
    List<Thread> virtual =
        Stream.concat(agents.stream(), stays.stream().flatMap(it -> it.thread().stream()))
            .filter(Thread::isVirtual)
            .toList();
    if (stays.isEmpty() || hasCalledExit(virtual)) {
      return;
    }
    List<GuestStay> able = stays.stream().filter(GuestShutdown::canWork).toList();
    Threads.await(
        FOR_HOOKS.toNanos(),
        all(able.stream().map(it -> CompletableFuture.anyOf(it.leavingBy, it.ended))));
    List<GuestStay> leaving = able.stream().filter(it -> it.leavingBy.isDone()).toList();
    List<String> stopped =
        able.stream()
            .filter(it -> !leaving.contains(it) && !it.ended.isDone())
            .map(it -> it.lease.name())
            .toList();
    if (!stopped.isEmpty()) {
      LoggerFactory.getLogger(GuestShutdown.class)
          .warn(
              "The process is shutting down, which stops the {} {} in the middle of a phase. {}",
              stopped.size() == 1 ? "guest" : "guests",
              Phrases.some(NameOrder.sorted(stopped)),
              GuestStay.HOW_TO_LEAVE);
    }
    long start = ticker.nanos();
    for (GuestStay stay : leaving) {
      while (!stay.ended.isDone()
          && canWork(stay)
          && !hasCalledExit(virtual)
          && (stay.leavingBy.join().isAlive()
              || ticker.nanos() - start < stay.lease.timeout().toNanos())) {
        Threads.await(POLL.toNanos(), stay.ended);
      }
    }
    awaitEnds(leaving);
  }

  static void awaitEnds(List<GuestStay> stays) {
    Threads.await(
        TO_END.toNanos(),
        all(stays.stream().filter(it -> it.ended.isDone()).map(it -> it.lease.closed)));
  }

  private static boolean canWork(GuestStay stay) {
    return stay.thread().map(Thread::isAlive).orElse(true);
  }

  /**
   * Returns whether the program has called {@code System.exit}, which a signal does not. That
   * thread never returns, and a guest or its team may be waiting for it.
   *
   * @param virtual the virtual threads that are known, since the JVM lists only platform threads
   */
  private static boolean hasCalledExit(List<Thread> virtual) {
    boolean shuttingDown = StoreHandle.isJvmShuttingDown();
    List<StackTraceElement[]> stacks = new ArrayList<>(Thread.getAllStackTraces().values());
    // A signal and the end of the last thread both run the hooks on a platform thread.
    if (shuttingDown && !includes(stacks, "java.lang.Shutdown", "runHooks")) {
      return true;
    }
    virtual.forEach(it -> stacks.add(it.getStackTrace()));
    return includes(stacks, Runtime.class.getName(), "exit");
  }

  private static boolean includes(List<StackTraceElement[]> stacks, String type, String method) {
    return stacks.stream()
        .flatMap(Stream::of)
        .anyMatch(it -> it.getClassName().equals(type) && it.getMethodName().equals(method));
  }

  private static CompletableFuture<?> all(Stream<? extends CompletableFuture<?>> futures) {
    return CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new));
  }
}
