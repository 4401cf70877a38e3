package io.agentsync.cli.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the tool says about a barrier that its job or run has already completed. */
class ReplayedBarrierCommandsTest {

  @TempDir Path store;

  private Ran call(String command, String payload) {
    return Tool.on(store)
        .run(
            Tool.plus(
                command.split(" "), "p", "--agent=a", "--with=a", "--json", "--payload", payload));
  }

  @ParameterizedTest
  @CsvSource({
    "sync --job, new job ID",
    "sync --run, new run name",
    "sync --round=1 --job, new job ID",
    "arrive --after=0 --job, new job ID",
    "arrive --round=1 --run, new run name"
  })
  void theAdviceOfAReplayDeliversTheNewPayload(String command, String advice) {
    call(command + "=first", "1");

    assertThat(call(command + "=first", "2").err())
        .containsIgnoringWhitespaces("already completed", advice);
    assertThat(call(command + "=second", "2").json().at("/payloads/a").asInt()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"sync", "arrive --after=0"})
  void collectingAnArrivalIsSilent(String command) {
    call("arrive --job=j", "{\"x\":19.90,\"y\":null}");

    assertThat(call(command + " --job=j", "{\"y\":null,\"x\":19.90}").err()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"sync", "arrive --after=0"})
  void job17_aFinishedAgentIsRefusedAnotherPayload(String command) {
    List<Integer> codes = new ArrayList<>();
    for (String payload : List.of("{\"x\":1,\"y\":2}", "{\"y\":2.0,\"x\":1}", "3", "3")) {
      Tool.on(store).run("register", "a", "--job=j");
      codes.add(call(command + " --job=j", payload).code());
      Tool.on(store).run("deregister", "a", "--job=j");
    }

    assertThat(codes).containsExactly(0, 0, 2, 2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"redo", "reopen"})
  void aNewAttemptNeedsANewJob(String command) {
    call("sync --job=j", "1");

    assertThat(Tool.on(store).run(command, "p", "--job=j").err())
        .containsIgnoringWhitespaces("run all agents with a new job ID");
  }
}
