package io.agentsync.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.StoreLock;
import io.agentsync.model.StoreBusyException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/**
 * Tests that a lock has only one holder at a time, and that other callers wait no longer than their
 * timeout.
 */
public interface LockContract extends StoreOpener {

  /** A second process is refused the lock when its timeout expires. */
  @Test
  default void lock_hasOneHolder_andASecondIsRefusedInTime() {
    Duration maxWait = Duration.ofMillis(200);
    try (JournalStore store = open();
        JournalStore other = open();
        StoreLock held = store.lock("removal", Duration.ZERO)) {
      long start = System.nanoTime();
      assertBusy(other, "removal", maxWait);

      assertThat(Duration.ofNanos(System.nanoTime() - start))
          .isBetween(maxWait, maxWait.plusSeconds(5));
      assertThat(held).isNotNull();
    }
  }

  /** The process that holds a lock cannot take it again. */
  @Test
  default void lock_isRefusedToItsHolder() {
    try (JournalStore store = open();
        StoreLock held = store.lock("removal", Duration.ZERO)) {
      assertThat(held).isNotNull();
      assertBusy(store, "removal", Duration.ofMillis(20));
    }
  }

  /** Closing a lock lets other processes take it. */
  @Test
  default void lock_isFreedByClose() {
    try (JournalStore store = open();
        JournalStore other = open()) {
      store.lock("removal", Duration.ZERO).close();
      other.lock("removal", Duration.ofSeconds(5)).close();
      store.lock("removal", Duration.ofSeconds(5)).close();
    }
  }

  /** Closing a lock twice does not release it from its next holder. */
  @Test
  default void lock_closedTwiceIsFreedOnce() {
    try (JournalStore store = open()) {
      StoreLock first = store.lock("removal", Duration.ZERO);
      first.close();
      try (StoreLock second = store.lock("removal", Duration.ofSeconds(5))) {
        first.close();

        assertThat(second).isNotNull();
        assertBusy(store, "removal", Duration.ofMillis(20));
      }
    }
  }

  /** Any thread may release a lock. */
  @Test
  default void lock_mayBeClosedByAnotherThread() throws Exception {
    try (JournalStore store = open()) {
      StoreLock held = store.lock("removal", Duration.ZERO);
      Parallel.run(1, member -> closing(held));

      store.lock("removal", Duration.ofSeconds(5)).close();
    }
  }

  /** Locks for different purposes are independent. */
  @Test
  default void lock_isOneForEachPurpose() {
    try (JournalStore store = open();
        StoreLock removal = store.lock("removal", Duration.ZERO);
        StoreLock cleanup = store.lock("cleanup", Duration.ZERO)) {
      assertThat(List.of(removal, cleanup)).doesNotHaveDuplicates();
    }
  }

  /** Threads that update a plain counter while holding the lock lose no updates. */
  @Test
  default void lock_guardsACounter() throws Exception {
    int times = 40;
    int[] counter = new int[1];
    Parallel.run(4, member -> () -> count(counter, times));

    assertThat(counter[0]).isEqualTo(4 * times);
  }

  private boolean count(int[] counter, int times) {
    try (JournalStore store = open()) {
      for (int i = 0; i < times; i++) {
        try (StoreLock held = store.lock("counter", Duration.ofSeconds(30))) {
          int before = counter[0];
          LockSupport.parkNanos(1_000);
          counter[0] = before + 1;
        }
      }
    }
    return true;
  }

  private static Callable<Boolean> closing(StoreLock held) {
    return () -> {
      held.close();
      return true;
    };
  }

  private static void assertBusy(JournalStore store, String purpose, Duration maxWait) {
    assertThatThrownBy(() -> store.lock(purpose, maxWait).close())
        .isInstanceOf(StoreBusyException.class);
  }
}
