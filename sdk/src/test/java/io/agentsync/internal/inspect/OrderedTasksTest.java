package io.agentsync.internal.inspect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class OrderedTasksTest {
  private final List<Object> results = new ArrayList<>();

  @Test
  void resultsComeInOrder_althoughALaterTaskEndsFirst() {
    CompletableFuture<String> first = new CompletableFuture<>();
    try (OrderedTasks tasks = new OrderedTasks(2, 100)) {
      tasks.add(1, first::join, results::add);
      tasks.add(1, () -> "second", results::add);
      tasks.add(1, () -> first.complete("first"), results::add);
      tasks.finish();
    }

    assertThat(results).containsExactly("first", "second", true);
  }

  @Test
  void theCallerWaitsOnlyForAsManyTasksAsItNeedsRoomFor() {
    CompletableFuture<String> first = new CompletableFuture<>();
    CompletableFuture<String> second = new CompletableFuture<>();
    try (OrderedTasks tasks = new OrderedTasks(2, 100)) {
      tasks.add(40, first::join, results::add);
      tasks.add(40, second::join, results::add);
      tasks.makeRoom(20);
      first.complete("first");
      tasks.makeRoom(21);

      assertThat(results).containsExactly("first");
      second.complete("second");
    }
  }

  @Test
  void withOneThread_theCallerRunsEachTask() {
    try (OrderedTasks tasks = new OrderedTasks(1, 100)) {
      tasks.add(1, Thread::currentThread, results::add);
    }

    assertThat(results).containsExactly(Thread.currentThread());
  }

  @Test
  void theCallerGetsTheErrorOfATaskUnchanged() {
    OutOfMemoryError error = new OutOfMemoryError("in a task");
    try (OrderedTasks tasks = new OrderedTasks(2, 100)) {
      assertThatThrownBy(
              () -> {
                tasks.add(
                    1,
                    () -> {
                      throw error;
                    },
                    results::add);
                tasks.finish();
              })
          .isSameAs(error);
    }
  }
}
