package io.agentsync.internal.synchronizer;

import io.agentsync.internal.session.CallFuture;
import io.agentsync.internal.view.RecentlyUsed;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.Space;
import io.agentsync.model.Names;
import io.agentsync.model.SyncResult;
import io.agentsync.model.text.Scope;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * An agent's pending calls, and its latest result at each sync point. A future refers to its
 * worker, so only the result of an ended call is kept. That result is dropped once its sync point
 * has been cleaned up and the agent has used {@link #RECENT_IDS} other IDs.
 *
 * <p>This class is thread-safe, and runs no stage under its lock.
 */
public final class RememberedResults {

  /** The Javadoc of {@code getSyncResult} states both limits. */
  private static final int RECENT_IDS = RecentlyUsed.limit(1_000);

  private static final int MANY_IDS = 10_000;

  /** Orders the calls and the cleanups of this process. */
  private static final AtomicLong EVENTS = new AtomicLong();

  private final String agent;

  /** By sync point, the calls that are pending, and the newest one that has a result. */
  private final Map<String, List<Call>> calls = new HashMap<>();

  private final Set<String> recent = new LinkedHashSet<>();
  private int results;
  private Space space = SyncSpaces.syncPoints(Scope.NONE);
  private boolean warned;

  public RememberedResults(String agent) {
    this.agent = agent;
  }

  synchronized void belongTo(Scope scope) {
    space = SyncSpaces.syncPoints(scope);
  }

  /** Returns a number that is greater than the number of every earlier call and cleanup. */
  public static long now() {
    return EVENTS.incrementAndGet();
  }

  /** One call. It is known before it arrives, because a teammate may clean up right after that. */
  public final class Call implements AutoCloseable {
    private final String syncId;
    private final long began = now();
    private long ended = Long.MAX_VALUE;
    private boolean attached;
    private boolean cleanedUp;
    private volatile @Nullable CompletableFuture<SyncResult> future;
    private volatile @Nullable SyncResult result;

    private Call(String syncId) {
      this.syncId = syncId;
    }

    /** Remembers the result of the call's future as soon as it has one. */
    public void attach(CompletableFuture<SyncResult> wait) {
      attached = true;
      future = wait;
      // Any other future comes from a user's test, and may be a mock that supports no stages.
      if (wait instanceof CallFuture) {
        CallFuture.beforeStages(wait).whenComplete((value, failure) -> end(this, value));
      }
    }

    /** Forgets a call that was refused before it had a future. */
    @Override
    public void close() {
      if (!attached) {
        end(this, null);
      }
    }

    private Optional<SyncResult> result() {
      // In this order, because the result is set before the future is dropped.
      CompletableFuture<SyncResult> wait = future;
      return wait == null ? Optional.ofNullable(result) : CallFuture.valueOf(wait);
    }
  }

  /** Notes a call that is about to be made. Its ID has not been validated yet. */
  public synchronized Call begin(String syncId) {
    Call call = new Call(syncId);
    calls.computeIfAbsent(syncId, id -> new ArrayList<>(2)).add(call);
    use(syncId);
    return call;
  }

  /** Returns the result of the newest call that has one. */
  public Optional<SyncResult> latest(String syncId) {
    return callsAt(syncId).stream()
        .sorted(Comparator.comparingLong(call -> -call.began))
        .flatMap(call -> call.result().stream())
        .findFirst();
  }

  private synchronized List<Call> callsAt(String syncId) {
    return List.copyOf(calls.getOrDefault(syncId, List.of()));
  }

  /** Withdraws all waiting calls. */
  public void withdrawAll() {
    pending().forEach(wait -> wait.cancel(false));
  }

  private synchronized List<CompletableFuture<SyncResult>> pending() {
    return calls.values().stream()
        .flatMap(List::stream)
        .flatMap(call -> Optional.ofNullable(call.future).stream())
        .toList();
  }

  private void end(Call call, @Nullable SyncResult result) {
    if (keep(call, result)) {
      LoggerFactory.getLogger(RememberedResults.class)
          .warn(
              "Agent {} is holding the results of {} sync points for getSyncResult, and uses more memory with each new ID. Reuse an ID, or call cleanupSyncPoint or cleanup on its synchronizer.",
              agent,
              MANY_IDS);
    }
  }

  /** Returns whether it is time for the warning. */
  private synchronized boolean keep(Call call, @Nullable SyncResult result) {
    call.result = result;
    call.future = null;
    call.ended = now();
    use(call.syncId);
    if (result == null) {
      drop(call.syncId, call::equals);
      return false;
    }
    results++;
    long newest = call.began;
    for (Call other : Objects.requireNonNull(calls.get(call.syncId))) {
      newest = other.result == null ? newest : Math.max(newest, other.began);
    }
    long kept = newest;
    drop(call.syncId, it -> it.result != null && it.began < kept);
    boolean warns = !warned && results >= MANY_IDS;
    warned |= warns;
    return warns;
  }

  private void use(String syncId) {
    recent.remove(syncId);
    recent.add(syncId);
    if (recent.size() > RECENT_IDS) {
      String oldest = recent.iterator().next();
      recent.remove(oldest);
      dropIfCleanedUp(oldest);
    }
  }

  /**
   * Notes that a cleanup has removed a sync point.
   *
   * @param began the value of {@link #now} before the cleanup
   */
  public synchronized void removed(JournalName point, long began) {
    if (point.space().equals(space)) {
      // A call that is still pending here is only about to receive its outcome.
      cleanedUp(point.id(), call -> call.began < began);
    }
  }

  /** Notes that a sync point was to be removed, but did not exist. */
  public synchronized void absent(JournalName point, long began) {
    if (point.space().equals(space)) {
      cleanedUp(point.id(), call -> call.began < began && call.result().isPresent());
    }
  }

  /** Notes the outcome of a cleanup that has looked at all sync points. */
  public synchronized void removed(
      Predicate<JournalName> removed, Predicate<JournalName> absent, long began) {
    for (String syncId : new ArrayList<>(calls.keySet())) {
      if (syncId == null || !Names.allowed(syncId)) {
        continue;
      }
      JournalName point = space.journal(syncId);
      if (removed.test(point)) {
        removed(point, began);
      } else if (absent.test(point)) {
        // Here, a pending call may not have created its sync point yet.
        cleanedUp(syncId, call -> call.ended < began);
      }
    }
  }

  private void cleanedUp(String syncId, Predicate<Call> concerned) {
    for (Call call : calls.getOrDefault(syncId, List.of())) {
      call.cleanedUp |= concerned.test(call);
    }
    if (!recent.contains(syncId)) {
      dropIfCleanedUp(syncId);
    }
  }

  private void dropIfCleanedUp(String syncId) {
    drop(syncId, call -> call.cleanedUp && call.result != null);
  }

  private void drop(String syncId, Predicate<Call> unwanted) {
    List<Call> known = calls.get(syncId);
    if (known != null) {
      for (Iterator<Call> each = known.iterator(); each.hasNext(); ) {
        Call call = each.next();
        if (unwanted.test(call)) {
          each.remove();
          results -= call.result == null ? 0 : 1;
        }
      }
      if (known.isEmpty()) {
        calls.remove(syncId);
      }
    }
  }
}
