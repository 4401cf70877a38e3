package io.agentsync.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import io.agentsync.SynchronizerBuilder;
import io.agentsync.internal.job.FanOutLimits;
import io.agentsync.model.Gathered;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WorkerDecoratorTest {

  private static final ThreadLocal<String> USER = ThreadLocal.withInitial(() -> "nobody");
  private static final ScopedValue<String> TENANT = ScopedValue.newInstance();

  private final SynchronizerBuilder builder =
      AgentSynchronizer.builder().store("memory://" + UUID.randomUUID());

  @AfterEach
  void forgetUser() {
    USER.remove();
  }

  private static Runnable withUser(Runnable task) {
    String user = USER.get();
    return () -> {
      USER.set(user);
      try {
        task.run();
      } finally {
        USER.remove();
      }
    };
  }

  private Gathered<String> users(UnaryOperator<Runnable> decorator, int workers)
      throws InterruptedException {
    try (AgentSynchronizer sync = builder.workerDecorator(decorator).build();
        SyncJob job = sync.job()) {
      return job.fanOut(
              "g",
              IntStream.range(0, workers).boxed().toList(),
              String.class,
              (me, input) -> USER.get())
          .awaitOutcome();
    }
  }

  @Test
  void queuedWorkersGetTheContextOfTheLeadToo() throws Exception {
    USER.set("ada");

    assertThat(
            users(WorkerDecoratorTest::withUser, FanOutLimits.MOST_THREADS + 1).values().values())
        .hasSize(FanOutLimits.MOST_THREADS + 1)
        .containsOnly("ada");
  }

  private String tenantInStep() throws InterruptedException {
    try (AgentSynchronizer sync = builder.build();
        SyncJob job = sync.job()) {
      return ScopedValue.where(TENANT, "acme")
          .call(() ->
              job.step(
                  "s",
                  "a",
                  String.class,
                  Duration.ofMinutes(1),
                  (me, it) -> TENANT.orElse("unbound")));
    }
  }

  @Test
  void aScopedValueIsUnboundInAWorker() throws Exception {
    assertThat(tenantInStep()).isEqualTo("unbound");
  }

  @Test
  void aDecoratorCanBindAScopedValue() throws Exception {
    builder.workerDecorator(task -> {
      String tenant = TENANT.get();
      return () -> ScopedValue.where(TENANT, tenant).run(task);
    });

    assertThat(tenantInStep()).isEqualTo("acme");
  }

  @Test
  void aStepInsideAStepGetsTheContext() throws Exception {
    USER.set("ada");
    Duration limit = Duration.ofMinutes(1);
    try (AgentSynchronizer sync = builder.workerDecorator(WorkerDecoratorTest::withUser).build();
        SyncJob job = sync.job()) {
      String user =
          job.step(
              "outer",
              1,
              String.class,
              limit,
              (me, one) -> job.step("inner", 2, String.class, limit, (inner, two) -> USER.get()));

      assertThat(user).isEqualTo("ada");
    }
  }

  @Test
  void theFirstDecoratorIsTheOutermost() throws Exception {
    List<String> entered = new CopyOnWriteArrayList<>();
    for (String name : List.of("first", "second")) {
      builder.workerDecorator(task ->
          () -> {
            entered.add(name);
            task.run();
          });
    }

    users(task -> task, 1);

    assertThat(entered).containsExactly("first", "second");
  }

  @Test
  void aDecoratorThatThrowsOnTheWorkersThreadFailsTheWorker() throws Exception {
    Gathered<String> found =
        users(
            task ->
                () -> {
                  throw new IllegalStateException("no tenant");
                },
            1);

    assertThat(found.failure(0).orElseThrow().message()).contains("no tenant");
  }

  @Test
  void aDecoratorThatSkipsTheWorkerFailsIt() throws Exception {
    assertThat(users(task -> () -> {}, 1).failure(0).orElseThrow().message()).contains("decorator");
  }

  @Test
  void aDecoratorThatThrowsOnTheLeadsThreadEndsTheCall() {
    assertThatThrownBy(() ->
            users(
                task -> {
                  throw new IllegalStateException("no request");
                },
                1))
        .hasMessage("no request");
  }
}
