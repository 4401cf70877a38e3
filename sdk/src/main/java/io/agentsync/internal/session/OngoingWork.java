package io.agentsync.internal.session;

import io.agentsync.internal.session.context.Ticker;
import io.agentsync.internal.thread.Threads;
import io.agentsync.model.Durations;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The arrivals, waits and executions of a session. Withdraws them when their owner is closed, or
 * the JVM exits.
 */
final class OngoingWork {

  private static final Logger LOG = LoggerFactory.getLogger(OngoingWork.class);

  /** How long an exit waits for results that are on their way to the store. */
  private static final Duration TO_DELIVER = Duration.ofSeconds(2);

  /** An owner of work that may be a view of another owner. */
  interface Owner {
    /** Returns this owner, unless it is a view. */
    Owner root();
  }

  /** Work that can be withdrawn. */
  interface Withdrawable {

    /** Begins to withdraw, without waiting for the outcome. */
    default void beginWithdrawal() {}

    /** Withdraws, and returns when the outcome is known. */
    void withdraw();
  }

  private record Begun(Object owner, long number) {}

  private final Ticker ticker;
  private final DropWatch guests;
  private final Map<Withdrawable, Begun> owners = new ConcurrentHashMap<>();
  private final AtomicLong begun = new AtomicLong();
  private final Map<Object, Duration> graces = new ConcurrentHashMap<>();
  private final Set<Object> closedOwners =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));
  private final Map<Object, CompletableFuture<?>> deliveries = new ConcurrentHashMap<>();
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition ownerLeft = lock.newCondition();
  private volatile OptionalLong exitBegan = OptionalLong.empty();
  private volatile boolean exiting;
  private volatile boolean closed;

  OngoingWork(Ticker ticker, DropWatch guests) {
    this.ticker = ticker;
    this.guests = guests;
  }

  /** Lets the work of an owner continue for a grace period after the JVM has begun to exit. */
  void allowGrace(Object owner, Duration grace) {
    graces.put(owner, grace);
  }

  void begin(Withdrawable work, Object owner) {
    owners.put(work, new Begun(owner, begun.incrementAndGet()));
  }

  /** Begins the stay of a guest, which leaves again if its grace period has begun. */
  void begin(GuestStay stay) {
    guests.add(stay);
    if (stay.lease.owner.isExiting() || (exitBegan.isPresent() && hasGrace(stay))) {
      var _ = GuestShutdown.leave(List.of(stay));
    }
  }

  private boolean hasGrace(GuestStay stay) {
    return graces.containsKey(stay.lease.owner.root());
  }

  /** Makes an exit of the JVM wait briefly for the delivery of work that has been done. */
  void delayExitUntil(CompletableFuture<?> delivered) {
    Object key = new Object();
    deliveries.put(key, delivered);
    var _ = delivered.whenComplete((value, failure) -> deliveries.remove(key));
  }

  void end(Withdrawable work) {
    owners.remove(work);
  }

  Stream<SyncFuture> waits() {
    return owners.keySet().stream()
        .filter(SyncFuture.class::isInstance)
        .map(SyncFuture.class::cast);
  }

  /** Withdraws work that has begun too late for {@link #close} or {@link #exit} to see it. */
  void withdrawIfOver(Withdrawable work, Object owner) {
    if (isOver(owner)) {
      work.withdraw();
    }
  }

  /** Withdraws the work of an owner that is being closed, and of its views. */
  void leave(Object owner) {
    closedOwners.add(owner);
    withdraw(other -> other.equals(owner) || root(other).equals(owner));
    lock.lock();
    try {
      graces.remove(owner);
      ownerLeft.signalAll();
    } finally {
      lock.unlock();
    }
  }

  private List<Thread> agentThreads() {
    return owners.keySet().stream()
        .flatMap(
            it -> it instanceof AgentLease lease ? lease.blockThread().stream() : Stream.empty())
        .toList();
  }

  /** Withdraws all work. */
  void close() {
    closed = true;
    guests.close();
    withdraw(owner -> true);
  }

  /**
   * Withdraws the work of each owner when its grace period is over, and returns when none is left.
   */
  void exit() {
    long start = ticker.nanos();
    exitBegan = OptionalLong.of(start);
    List<GuestStay> stays = guests.stays();
    if (!stays.isEmpty()) {
      var _ = GuestShutdown.leave(stays.stream().filter(this::hasGrace).toList());
      GuestShutdown.awaitHooks(
          stays.stream().filter(it -> !hasGrace(it)).toList(), agentThreads(), ticker);
    }
    Threads.await(
        TO_DELIVER.toNanos(),
        CompletableFuture.allOf(deliveries.values().toArray(CompletableFuture<?>[]::new)));
    exiting = true;
    withdraw(this::isOver);
    while (awaitEndOfGrace(start)) {
      withdraw(this::isOver);
    }
  }

  /**
   * Drains the workers and the guests of an owner within a grace period, which counts from the
   * JVM's exit if that has begun.
   */
  void drain(Owner owner, RunningWorkers workers, Duration grace) {
    long end = exitBegan.orElse(ticker.nanos()) + grace.toNanos();
    List<GuestStay> stays =
        guests.stays().stream()
            .filter(it -> it.lease.owner.root().equals(owner))
            // A guest that closes its own synchronizer must not wait for itself.
            .filter(it -> !it.thread().equals(Optional.of(Thread.currentThread())))
            .toList();
    CompletableFuture<?> left = GuestShutdown.leave(stays);
    boolean drained = workers.drain(end - ticker.nanos());
    drained &= Threads.await(end - ticker.nanos(), left);
    GuestShutdown.awaitEnds(stays);
    // The exit logs the end of the grace period itself.
    if (!drained && exitBegan.isEmpty()) {
      warnAboutEnd(grace);
    }
  }

  /** Returns how long ago the JVM began to exit; zero if it has not. */
  Duration exitingFor() {
    OptionalLong start = exitBegan;
    return start.isPresent() ? Duration.ofNanos(ticker.nanos() - start.getAsLong()) : Duration.ZERO;
  }

  /** Returns whether the JVM is exiting. */
  boolean isExiting() {
    return exiting;
  }

  private boolean isOver(Object owner) {
    Object root = root(owner);
    return closed
        || closedOwners.contains(owner)
        || (!root.equals(owner) && closedOwners.contains(root))
        || (exiting && !graces.containsKey(root));
  }

  /** A view ends with its root, and shares the root's grace period. */
  private static Object root(Object owner) {
    return owner instanceof Owner view ? view.root() : owner;
  }

  /** Waits until a grace period is over; returns false if all owners that had one have left. */
  private boolean awaitEndOfGrace(long start) {
    lock.lock();
    try {
      while (!graces.isEmpty()) {
        Duration shortest = Collections.min(graces.values());
        if (ownerLeft.awaitNanos(start + shortest.toNanos() - ticker.nanos()) <= 0) {
          warnAboutEndOfGrace(shortest);
          graces.values().removeIf(shortest::equals);
          return true;
        }
      }
      return false;
    } catch (InterruptedException e) {
      graces.clear();
      return true;
    } finally {
      lock.unlock();
    }
  }

  private void warnAboutEndOfGrace(Duration grace) {
    if (owners.values().stream().anyMatch(it -> grace.equals(graces.get(root(it.owner()))))) {
      warnAboutEnd(grace);
    }
  }

  private static void warnAboutEnd(Duration grace) {
    LOG.warn(
        "The application is shutting down, and the grace period of {} is over. Stopping the remaining waits and agents. To give them longer, raise shutdownGrace (agent-sync.shutdown-grace in Spring Boot).",
        Durations.format(grace));
  }

  /**
   * Withdraws the newest work first. A duplicate that takes over a job as soon as its lead is gone
   * then finds the names of the workers free.
   */
  private void withdraw(Predicate<Object> ofOwner) {
    List<Withdrawable> withdrawn =
        owners.entrySet().stream()
            .filter(work -> ofOwner.test(work.getValue().owner()))
            .sorted(Comparator.comparingLong(work -> -work.getValue().number()))
            .map(Map.Entry::getKey)
            .toList();
    // All begin before one is waited for: each may have to wait for a store that does not answer.
    withdrawn.forEach(Withdrawable::beginWithdrawal);
    withdrawn.forEach(Withdrawable::withdraw);
  }
}
