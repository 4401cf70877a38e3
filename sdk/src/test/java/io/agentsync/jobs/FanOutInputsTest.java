package io.agentsync.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.FanOut;
import io.agentsync.SyncJob;
import io.agentsync.model.Gathered;
import io.agentsync.model.InvalidRequestException;
import java.util.AbstractList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How a fan-out finds the stored results of its inputs. */
class FanOutInputsTest extends SyncJobTestBase {

  record Task(Supplier<String> source) {}

  private final AtomicInteger calls = new AtomicInteger();

  private FanOut<String, String> pages(SyncJob own, int count) {
    List<String> urls =
        IntStream.range(0, count).mapToObj(i -> "https://example.org/documents/" + i).toList();
    return own.fanOut(
        "g",
        urls,
        String.class,
        (me, url) -> {
          calls.incrementAndGet();
          return url;
        });
  }

  @Test
  @Tag("full-size-only")
  void growingToTheLimitAndShrinkingRepeatsNothing() throws Exception {
    for (int count : List.of(5_625, 5_626, 15_000, 5_000)) {
      Gathered<String> found = job.resume(lead -> pages(job, count).await());

      assertThat(IntStream.range(0, count))
          .allMatch(i -> found.value(i).orElseThrow().endsWith("/" + i));
    }
    assertThat(calls).hasValue(15_000);
  }

  @Test
  @Tag("needs-time")
  void aResultWhoseNameHasNoRoomIsCopied() throws Exception {
    job.resume(lead -> pages(job, 5_625).await());
    job.resume(lead -> pages(job, 8_000).await());

    try (SyncJob again = sync.job("j")) {
      Gathered<String> found = pages(again, 8_000).await();

      assertThat(IntStream.range(0, 8_000))
          .allMatch(i -> found.value(i).orElseThrow().endsWith("/" + i));
    }
    assertThat(calls).hasValue(8_000);
  }

  @Test
  void theSuccessorOfAnUnreadableResultIsFoundOutsideResume() throws Exception {
    fanOut(this::echo).await();
    job.resume(lead -> job.fanOut("g", ABC, Integer.class, (me, it) -> 7).await());

    try (SyncJob again = sync.job("j")) {
      assertThat(again.fanOut("g", ABC, Integer.class, (me, it) -> 8).await().value(0)).contains(7);
    }
  }

  @Test
  void anInputIsReadOnce() throws Exception {
    // Only a static field is not a part of the input.
    Counting.READS.set(0);

    job.resume(
        lead -> job.fanOut("g", List.of(new Counting()), Void.class, (me, it) -> null).await());

    assertThat(Counting.READS).hasValue(1);
  }

  private static final class Counting extends AbstractList<String> {
    static final AtomicInteger READS = new AtomicInteger();

    @Override
    public String get(int index) {
      READS.incrementAndGet();
      return "a";
    }

    @Override
    public int size() {
      return 1;
    }
  }

  @Test
  void aRefusalNamesTheInputAndTheField() {
    List<Object> inputs = List.of("plain", new Task(() -> "a"));

    assertThatThrownBy(
            () -> job.resume(lead -> job.fanOut("g", inputs, Void.class, (me, it) -> null).await()))
        .isInstanceOf(InvalidRequestException.class)
        .hasMessageContainingAll("index 1", "\"source\"", "lambda", "keyedBy");
  }
}
