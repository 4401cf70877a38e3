package io.agentsync.barriers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.model.Gathered;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.WorkerFailure;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.FutureTask;
import java.util.concurrent.SubmissionPublisher;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A future or a publisher never reaches a lead as an empty success. */
@Timeout(60)
class AsynchronousResultsTest {

  record Note(String text) {}

  record Holder(Object content) {}

  /** The extra getter leaves this record to the JSON library. */
  record Bean(Object content) {
    public int getSize() {
      return 1;
    }
  }

  record Source() implements Flow.Publisher<Note> {
    @Override
    public void subscribe(Flow.Subscriber<? super Note> subscriber) {}
  }

  private static final Note NOTE = new Note("answer");

  private final AgentSynchronizer sync = AgentSynchronizer.open("memory://" + UUID.randomUUID());

  @AfterEach
  void close() {
    sync.close();
  }

  private void deliver(Object result) throws InterruptedException {
    sync.agent("w").deliver("g", me -> result);
  }

  private Gathered<Note> gather() throws InterruptedException {
    return sync.gathers().gather("g", "lead", Note.class).from("w").awaitOutcome();
  }

  private WorkerFailure failure() throws InterruptedException {
    return gather().failures().values().iterator().next();
  }

  static Stream<Object> futures() {
    FutureTask<Note> task = new FutureTask<>(() -> NOTE);
    task.run();
    return Stream.of(
        task,
        CompletableFuture.completedStage(NOTE),
        CompletableFuture.completedFuture(CompletableFuture.completedStage(task)));
  }

  @ParameterizedTest
  @MethodSource("futures")
  void theValueOfAFutureIsDelivered(Object future) throws Exception {
    deliver(future);

    assertThat(gather().values()).containsEntry("w", NOTE);
  }

  @Test
  void anUnfinishedFutureIsAwaited() throws Exception {
    CompletableFuture<Note> future = new CompletableFuture<>();
    var worker = new FutureTask<>(() -> sync.agent("w").deliver("g", me -> future));
    new Thread(worker).start();
    while (future.getNumberOfDependents() == 0 && !worker.isDone()) {
      Thread.sleep(1);
    }
    future.complete(NOTE);
    worker.get();

    assertThat(gather().values()).containsEntry("w", NOTE);
  }

  @Test
  void aFailedFutureDeliversItsOwnException() throws Exception {
    IOException cause = new IOException("no disk");

    assertThatThrownBy(() -> deliver(CompletableFuture.failedFuture(cause).thenApply(it -> it)))
        .hasCause(cause);
    assertThat(failure().message()).isEqualTo("threw java.io.IOException: no disk");
  }

  @Test
  void aCanceledFutureIsAFailure() throws Exception {
    CompletableFuture<Note> future = new CompletableFuture<>();
    future.cancel(false);

    assertThatThrownBy(() -> deliver(future)).isInstanceOf(CancellationException.class);
    assertThat(failure().exception()).contains(CancellationException.class.getName());
  }

  @Test
  void anInterruptDeliversNothing() {
    Agent.Task<CompletableFuture<Note>, RuntimeException> block =
        me -> {
          Thread.currentThread().interrupt();
          return new CompletableFuture<Note>();
        };

    assertThatThrownBy(() -> sync.agent("w").deliver("g", block))
        .isInstanceOf(InterruptedException.class);
    assertThat(sync.gathers().receipt("g", "w")).isEmpty();
  }

  static Stream<Object> promises() {
    Object future = CompletableFuture.completedFuture(NOTE);
    return Stream.of(
        new SubmissionPublisher<Note>(),
        new Source(),
        (Callable<Note>) () -> NOTE,
        CompletableFuture.completedFuture(new Source()),
        List.of(future),
        Map.of("text", future),
        Optional.of(future),
        new Holder(future),
        new Bean(future),
        new Bean(List.of(new Source())));
  }

  @ParameterizedTest
  @MethodSource("promises")
  void anyOtherPromiseOfAValueIsAFailure(Object promise) throws Exception {
    assertThatThrownBy(() -> deliver(promise)).isInstanceOf(InvalidRequestException.class);
    assertThat(failure().message()).contains("not a value");
  }

  @ParameterizedTest
  @MethodSource({"futures", "promises"})
  void aBarrierRefusesThemAll(Object promise) {
    assertThatThrownBy(() -> sync.agent("a").with("a").run(me -> me.at("p").bring(promise).meet()))
        .isInstanceOf(InvalidRequestException.class)
        .hasMessageContaining("not a value");
  }

  @Test
  void aValueOfAnUnrelatedTypeIsUnreadable() throws Exception {
    deliver(CompletableFuture.completedFuture(new Holder(1)));

    assertThat(failure().kind()).isEqualTo(WorkerFailure.Kind.UNREADABLE);
  }
}
