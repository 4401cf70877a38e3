package io.agentsync.results;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.FanOut;
import io.agentsync.jobs.SyncJobTestBase;
import io.agentsync.model.Gathered;
import io.agentsync.results.ResultMapperTest.Reply;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class UnusableResultsTest extends SyncJobTestBase {

  private static final int INPUTS = 10;

  /** Only a value shows whether it can be written. */
  record Finding(String topic, List<Object> replies) {}

  /** Can be written, but not read back. */
  public interface Shape {
    default int getCorners() {
      return 4;
    }
  }

  static final class Square implements Shape {}

  record Drawing(Shape shape) {}

  private static final Finding UNUSABLE = new Finding("wind", List.of(Reply.of("hello")));
  private static final Finding USABLE = new Finding("wind", List.of());

  private <T> FanOut<Integer, T> inTurn(Class<T> type, IntFunction<@Nullable T> result) {
    return job.fanOut(
            "g",
            IntStream.range(0, INPUTS).boxed().toList(),
            type,
            (me, input) -> {
              ran.add(input.toString());
              return result.apply(input);
            })
        .on(oneThread);
  }

  @Test
  void aValueThatCannotBeWrittenCostsThreeCalls() throws Exception {
    inTurn(Finding.class, input -> UNUSABLE).awaitOutcome();

    assertThat(ran).hasSize(3);
  }

  @Test
  void aTypeThatCannotBeReadCostsNoCall() throws Exception {
    inTurn(Shape.class, input -> new Square()).awaitOutcome();

    assertThat(ran).isEmpty();
  }

  @Test
  void aFieldThatCannotBeReadCostsThreeCalls() throws Exception {
    inTurn(Drawing.class, input -> new Drawing(new Square())).awaitOutcome();

    assertThat(ran).hasSize(3);
  }

  @Test
  void theErrorNamesTheFieldAndTheWayOut() {
    assertThatThrownBy(inTurn(Finding.class, input -> UNUSABLE)::await)
        .hasMessageContainingAll(
            "the field \"replies[0]\"", "resultMapper", "agent-sync.result-mapper=application");
  }

  @Test
  void aSkippedWorkerSaysWhy() throws Exception {
    Gathered<Shape> found = inTurn(Shape.class, input -> new Square()).awaitOutcome();

    assertThat(found.failure(INPUTS - 1).orElseThrow().message())
        .startsWith("was not started, because the first 3 results were unusable")
        .contains("resultMapper");
  }

  @Test
  void oneUsableResultKeepsTheFanOutGoing() throws Exception {
    inTurn(Finding.class, input -> input == 2 ? USABLE : UNUSABLE).awaitOutcome();

    assertThat(ran).hasSize(INPUTS);
  }

  @Test
  void aResultFromAnEarlierAttemptKeepsItGoingToo() throws Exception {
    inTurn(Finding.class, input -> input == 0 ? USABLE : UNUSABLE).awaitOutcome();
    ran.clear();

    job.resume(lead -> inTurn(Finding.class, input -> UNUSABLE).awaitOutcome());

    assertThat(ran).hasSize(INPUTS - 1);
  }

  @Test
  void missingAndOversizedResultsSayNothingAboutTheType() throws Exception {
    inTurn(String.class, input -> input % 2 == 0 ? null : "x".repeat(300_000)).awaitOutcome();

    assertThat(ran).hasSize(INPUTS);
  }

  @Test
  void theNextRunStartsTheSkippedWorkers() throws Exception {
    inTurn(Finding.class, input -> UNUSABLE).awaitOutcome();

    Gathered<Finding> found = job.resume(lead -> inTurn(Finding.class, input -> USABLE).await());

    assertThat(found.values()).hasSize(INPUTS);
  }
}
