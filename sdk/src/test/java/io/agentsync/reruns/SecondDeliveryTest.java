package io.agentsync.reruns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.Gathers;
import io.agentsync.SyncJob;
import io.agentsync.model.Delivery;
import io.agentsync.model.Delivery.Status;
import io.agentsync.model.Durability;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.ManualTime;
import io.agentsync.model.WorkerFailure;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Which deliveries are refused after a worker's first result (G-12). */
class SecondDeliveryTest {

  private static final String LARGE = "x".repeat(300_000);

  @TempDir Path store;

  private final ManualTime time = new ManualTime();
  private AgentSynchronizer sync;
  private SyncJob job;
  private Gathers gathers;

  record Tagged(Set<String> tags) {}

  record Ranking(int round, List<String> best) {}

  @BeforeEach
  void open() {
    sync = process();
    job = sync.job("j");
    gathers = job.synchronizer().gathers();
  }

  private AgentSynchronizer process() {
    return AgentSynchronizer.builder()
        .store(store)
        .durability(Durability.PROCESS)
        .time(time)
        .build();
  }

  @AfterEach
  void close() {
    sync.close();
  }

  private static Map<String, Object> inOrder(String first, String second, Object value) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put(first, value);
    fields.put(second, value);
    return fields;
  }

  /** These strings have the same hash code, so a set keeps them in the order of their addition. */
  static Stream<Arguments> sameValues() {
    Set<String> one = new HashSet<>(List.of("Aa", "BB"));
    Set<String> other = new HashSet<>(List.of("BB", "Aa"));
    return Stream.of(
        Arguments.argumentSet("fields", inOrder("a", "b", 1), inOrder("b", "a", 1)),
        Arguments.argumentSet("large fields", inOrder("a", "b", LARGE), inOrder("b", "a", LARGE)),
        Arguments.argumentSet("large text", LARGE, LARGE),
        Arguments.argumentSet("number", 100, 100.0),
        Arguments.argumentSet("set", Map.of("tags", one), Map.of("tags", other)),
        Arguments.argumentSet("set in a record", new Tagged(one), new Tagged(other)));
  }

  @ParameterizedTest
  @MethodSource("sameValues")
  void g12_theSameValueMayBeWrittenInAnotherWay(Object first, Object second) {
    gathers.deliver("g", "a", first);

    assertThat(gathers.deliver("g", "a", second).status()).isEqualTo(Status.ALREADY_DELIVERED);
  }

  static Stream<Arguments> otherValues() {
    return Stream.of(
        Arguments.argumentSet("order of a list", List.of(1, 2), List.of(2, 1)),
        Arguments.argumentSet(
            "order in a record",
            new Ranking(1, List.of("a", "b")),
            new Ranking(1, List.of("b", "a"))),
        Arguments.argumentSet("set", new Tagged(Set.of("a")), new Tagged(Set.of("b"))),
        Arguments.argumentSet("type", 1, "1"),
        Arguments.argumentSet("large text", LARGE + "a", LARGE + "b"),
        Arguments.argumentSet("large fields", inOrder("a", "b", LARGE), inOrder("a", "c", LARGE)));
  }

  @ParameterizedTest
  @MethodSource("otherValues")
  void g12_anotherValueIsRefused(Object first, Object second) {
    gathers.deliver("g", "a", first);

    assertThatThrownBy(() -> job.agent("a").run(me -> me.deliver("g", second)))
        .isInstanceOf(InvalidRequestException.class)
        .hasMessageContaining("different result");
  }

  @Test
  void g12_anErrorHandlerKeepsItsOwnException() {
    gathers.deliver("g", "a", 1);

    assertThat(gathers.fail("g", "a", WorkerFailure.threw(new IllegalStateException())).counts())
        .isTrue();
  }

  @Test
  void g12_aBlockThatHasDeliveredMayReturnSomethingElse() throws Exception {
    assertThat(job.agent("a").deliver("g", me -> me.deliver("g", 1).message()).counts()).isTrue();
  }

  @Test
  void g12_aResultOfAnEarlierAttemptIsNoConflict() throws Exception {
    gathers.deliver("g", "a", 1);
    gathers.fail("g", "b", WorkerFailure.reported("no quota"));
    gathers.gather("g", "lead", Integer.class).from("a", "b").awaitOutcome();
    job.reopen();

    assertThat(gathers.deliver("g", "a", 2).counts()).isTrue();
  }

  @Test
  void g12_anyThreadOfAResumedProgramMayDeliverAgain() throws Exception {
    Delivery second =
        job.resume(lead -> {
          gathers.deliver("g", "a", 1);
          return CompletableFuture.supplyAsync(() -> gathers.deliver("g", "a", 2)).join();
        });

    assertThat(second.counts()).isTrue();
  }

  @Test
  void g12_anotherProcessMayOnlyRepeatWhatItHasDeliveredBeforeTheRun() throws Exception {
    gathers.deliver("g", "a", 1);
    time.advance(Duration.ofSeconds(1));
    try (AgentSynchronizer child = process()) {
      Gathers remote = child.job("j").synchronizer().gathers();

      job.resume(lead ->
          CompletableFuture.runAsync(
                  () -> {
                    assertThat(remote.deliver("g", "a", 2).counts()).isTrue();
                    remote.deliver("g", "b", 1);
                    assertThatThrownBy(() -> remote.deliver("g", "b", 2))
                        .isInstanceOf(InvalidRequestException.class);
                  })
              .join());
    }
  }
}
