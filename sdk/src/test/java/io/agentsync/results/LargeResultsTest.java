package io.agentsync.results;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.FanOut;
import io.agentsync.SyncJob;
import io.agentsync.model.Durability;
import io.agentsync.model.GatherFailedException;
import io.agentsync.model.Gathered;
import io.agentsync.model.ResultType;
import io.agentsync.model.WorkerFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Results that do not fit into a record, or into their gather's journal (G-17). */
@Timeout(120)
@Tag("needs-time")
class LargeResultsTest {

  private static final int MIB = 1024 * 1024;
  private static final Duration LIMIT = Duration.ofMinutes(10);

  @TempDir Path store;

  private final List<Integer> calls = new CopyOnWriteArrayList<>();
  private AgentSynchronizer sync;

  @BeforeEach
  void open() {
    sync =
        AgentSynchronizer.builder().store(store.toString()).durability(Durability.PROCESS).build();
  }

  @AfterEach
  void close() {
    sync.close();
  }

  private FanOut<Integer, String> fanOut(SyncJob job, int inputs, IntFunction<String> answer) {
    return job.fanOut(
            "g",
            IntStream.range(0, inputs).boxed().toList(),
            String.class,
            (me, input) -> {
              calls.add(input);
              return answer.apply(input);
            })
        .within(LIMIT);
  }

  private List<String> run(int inputs, IntFunction<String> answer) throws InterruptedException {
    calls.clear();
    try (SyncJob job = sync.job("j")) {
      return job.resume(lead -> fanOut(job, inputs, answer).await()).list();
    }
  }

  private static String book(int number) {
    return "book %d: \"é\uD83D\uDE00\n".formatted(number).repeat(30_000);
  }

  @Test
  void g17_aLargeTextIsReplayedUnchanged() throws Exception {
    run(1, LargeResultsTest::book);

    assertThat(run(1, input -> "other").equals(List.of(book(0)))).isTrue();
    assertThat(calls).isEmpty();
  }

  @Test
  void g17_aLargeStructureKeepsItsType() throws Exception {
    List<Long> numbers = Collections.nCopies(100_000, 1234L);
    ResultType<List<Long>> type = new ResultType<>() {};
    try (SyncJob job = sync.job("j")) {
      assertThat(job.step("s", 1, type, LIMIT, (me, in) -> numbers).equals(numbers)).isTrue();
    }
  }

  @Test
  void g17_smallResultsMayExceedTheJournalTogether() throws Exception {
    IntFunction<String> answer = input -> input + "x".repeat(200_000);

    List<String> results = run(100, answer);

    assertThat(results.equals(IntStream.range(0, 100).mapToObj(answer).toList())).isTrue();
    assertThat(calls).hasSize(100);
  }

  @Test
  void g17_aTextOfSixteenMebibytesFits_howeverManyLinesItHas() throws Exception {
    assertThat(run(1, input -> "1234567\n".repeat(2 * MIB)).get(0).length()).isEqualTo(16 * MIB);
  }

  @Test
  void g17_aLargerResultIsAFailureThatNamesTheLimit() {
    assertThatThrownBy(() -> run(1, input -> "x".repeat(16 * MIB + 1)))
        .isInstanceOf(GatherFailedException.class)
        .hasMessageContaining("limited to 16 MiB");
  }

  @Test
  void g17_aWorkerThatHasNotStartedCanDeliverALargeResult() throws Exception {
    try (SyncJob job = sync.job("j")) {
      job.synchronizer().gathers().deliver("g", "w", book(1));

      Gathered<String> found =
          job.agent("lead").call(me -> me.gather("g", String.class).from("w").await());

      assertThat(found.list().equals(List.of(book(1)))).isTrue();
    }
  }

  enum Damage {
    DELETED,
    TRUNCATED,
    CHANGED,
    OVERWRITTEN;

    void doTo(Path file) throws IOException {
      String text = Files.readString(file);
      switch (this) {
        case DELETED -> Files.delete(file);
        case TRUNCATED -> Files.writeString(file, text.substring(0, text.lastIndexOf("book")));
        case CHANGED -> Files.writeString(file, text.replaceFirst("book", "look"));
        case OVERWRITTEN -> Files.writeString(file, "my notes\n");
      }
    }
  }

  private void damageSecondBook(Damage damage) throws Exception {
    run(3, LargeResultsTest::book);
    try (Stream<Path> files = Files.walk(store)) {
      for (Path file : files.filter(it -> it.getParent().endsWith("jobresults")).toList()) {
        if (Files.readString(file).contains("book 1")) {
          damage.doTo(file);
        }
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void g17_aDamagedResultIsAFailureThatNamesItsWorker(Damage damage) throws Exception {
    damageSecondBook(damage);

    try (SyncJob job = sync.job("j")) {
      Gathered<String> found = job.synchronizer().gathers().result("g", String.class).orElseThrow();

      assertThat(found.success()).isFalse();
      WorkerFailure failure = found.failure(1).orElseThrow();
      assertThat(failure.kind()).isEqualTo(WorkerFailure.Kind.UNREADABLE);
      assertThat(failure.message()).contains(found.workers().get(1));
    }
  }

  @ParameterizedTest
  @EnumSource
  void job10_resumeRepeatsOnlyTheWorkerWhoseResultIsDamaged(Damage damage) throws Exception {
    damageSecondBook(damage);

    List<String> results = run(3, LargeResultsTest::book);

    assertThat(calls).containsExactly(1);
    assertThat(results.equals(List.of(book(0), book(1), book(2)))).isTrue();
  }

  @Test
  void g17_theOutcomeCanBeLogged_evenIfAResultIsLost() throws Exception {
    damageSecondBook(Damage.DELETED);

    try (SyncJob job = sync.job("j")) {
      Gathered<String> found = job.synchronizer().gathers().result("g", String.class).orElseThrow();

      assertThat(found.result() + " " + found.result().payloads())
          .contains(" KiB)")
          .hasSizeLessThan(2_000);
      assertThat(found.result().payloads().values().size()).isEqualTo(2);
    }
  }
}
