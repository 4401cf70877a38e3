package io.agentsync.reruns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.Agent;
import io.agentsync.FanOut;
import io.agentsync.SyncJob;
import io.agentsync.jobs.SyncJobTestBase;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.Gathered;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.StoryLine;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What others know about a fan-out whose inputs, given as NAME=TEXT, change between its runs. */
@Timeout(60)
class CurrentInputsTest extends SyncJobTestBase {

  private FanOut<String, String> batch(String inputs) {
    return job.fanOut(
            "g", List.of(inputs.split(" ", -1)), String.class, (me, it) -> work(me, part(it, 1)))
        .keyedBy(it -> part(it, 1))
        .namedBy(it -> part(it, 0));
  }

  private String work(Agent me, String text) throws Exception {
    return text.equals("bad") ? broken() : echo(me, text);
  }

  private static String part(String input, int index) {
    return input.split("=", -1)[index];
  }

  private Gathered<String> run(String inputs) throws InterruptedException {
    ran.clear();
    return job.resume(lead -> batch(inputs).await());
  }

  private Gathered<String> read() {
    return job.synchronizer().gathers().result("g", String.class).orElseThrow();
  }

  private List<StoryLine> records() {
    return job.synchronizer().story("g").lines();
  }

  @ParameterizedTest
  @CsvSource({
    "renumbered, 1=A 2=B, 2=A 3=B, 2, A",
    "swapped, 1=A 2=B, 1=B 2=A, 1, B",
    "one removed, 1=A 2=B 3=C, 1=B 2=C, 1, B",
    "one added, 1=A 2=B, 1=C 2=A 3=B, 2, A",
    "first duplicate removed, 1=A 2=A 3=B, 2=A 1=B, 1, B",
    "only input, 1=A, 2=A, 2, A",
    "named later, =A =B, 1=A 2=B, 2, B"
  })
  void job14_redoRepeatsTheInputThatHasTheNameNow(
      String change, String before, String after, String name, String repeated) throws Exception {
    run(before);
    run(after);
    job.redo("g", name);

    run(after);

    assertThat(ran).as(change).containsExactly(repeated);
  }

  @ParameterizedTest
  @CsvSource({"3=A 2=B", "=A 2=B"})
  void job14_aNameThatNoInputHasAnymoreIsUnknown(String after) throws Exception {
    run("=A =B");
    run("1=A 2=B");
    run(after);

    assertThatThrownBy(() -> job.redo("g", "1")).isInstanceOf(InvalidRequestException.class);
  }

  @Test
  void job14_theLabelOfARenamedWorkerDoesNotSelectIt() throws Exception {
    run("intro=A end=B");
    run("preface=A end=B");

    assertThatThrownBy(() -> job.redo("g", "intro")).isInstanceOf(InvalidRequestException.class);
  }

  @Test
  void theLabelOfACurrentNameSelectsItsWorker() throws Exception {
    run("a.txt=A b.txt=B");
    job.redo("g", "b-txt");

    run("a.txt=A b.txt=B");

    assertThat(ran).containsExactly("B");
  }

  @Test
  void job14_aJobInTheHistoryGetsTheNewNamesToo() throws Exception {
    run("1=A 2=B");
    sync.cleanup(CleanupOptions.COMPLETED);
    run("1=B 2=A");
    sync.cleanup(CleanupOptions.COMPLETED);
    job.redo("g", "1");

    run("1=B 2=A");

    assertThat(ran).containsExactly("B");
  }

  @ParameterizedTest
  @CsvSource({
    "z=A y=B x=C, z=A y=B x=C",
    "z=A y=B x=C, y=B x=C z=A",
    "z=A y=B x=C, x=C y=B z=A",
    "z=A y=B x=C, z=A x=C",
    "z=A y=B, y=B z=A x=A w=C"
  })
  void job14_aReaderGetsTheOrderOfTheLatestRun(String before, String after) throws Exception {
    run(before);
    run(after);

    assertThat(read().list())
        .isEqualTo(Stream.of(after.split(" ", -1)).map(it -> part(it, 1)).toList());
  }

  @Test
  void job14_aReaderFindsAFailureAtThePositionOfItsInput() throws Exception {
    batch("z=bad y=B x=C").awaitOutcome();

    assertThat(read().failure(0)).isPresent();
  }

  @Test
  void job14_anOrdinaryLeadOfTheSameWorkersGetsTheirOrder() throws Exception {
    List<String> workers = run("z=A y=B").workers();

    assertThat(
            job.synchronizer()
                .gathers()
                .gather("g", "other", String.class)
                .from(workers)
                .await()
                .list())
        .containsExactly("A", "B");
  }

  @Test
  void aReplayPassesItsResultsToTheCallbackInTheOrderOfTheInputs() throws Exception {
    List<Integer> positions = new ArrayList<>();
    run("z=A y=B x=C");

    job.resume(lead -> batch("z=A y=B x=C").onResultAt((at, result) -> positions.add(at)).await());

    assertThat(positions).containsExactly(0, 1, 2);
  }

  @Test
  void job14_aRefusedLeadChangesNothing() throws Exception {
    run("z=A y=B");
    List<StoryLine> before = records();

    try (SyncJob again = sync.job("j")) {
      again
          .fanOut("g", List.of("B", "C"), String.class, this::echo)
          .namedBy(it -> it)
          .awaitOutcome();
    }

    assertThat(records()).isEqualTo(before);
  }

  @Test
  void job14_aReplayWithoutChangesWritesNothing() throws Exception {
    String inputs = "y=B https://me:hunter2@a.b=A\t %s=C =D".formatted("é".repeat(300));
    run("z=A\t y=B x=C w=D");
    run(inputs);
    List<StoryLine> before = records();

    run(inputs);

    assertThat(records()).isEqualTo(before);
  }

  @Test
  void theRecordsAreExplainedWithTheCurrentNames() throws Exception {
    run("old=A");
    run("new=A");

    assertThat(records()).extracting(StoryLine::meaning).contains("started its work on new");
  }
}
