package io.agentsync.cli.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.QuickStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The exit code of {@code exec} for a worker whose command is not run. */
@DisabledOnOs(OS.WINDOWS)
class SkippedWorkersTest {
  @TempDir Path store;

  @BeforeEach
  void createStore() throws IOException {
    QuickStore.create(store);
  }

  private Ran run(String call) {
    return Tool.in(Map.of("AGENT_SYNC_STORE", store.toString(), "AGENT_SYNC_JOB", "j"))
        .run(call.split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "w --fail no | --from w | 1",
        "other | --from w,other | 1",
        "other | --expect 2 | 1",
        "w | --from w,other | 0",
        "other --fail no | --from other | 0",
        "other | --from w,other --at-least 1 | 0"
      })
  void job06_onlyAWorkerThatAFailedGatherLacksFails(String delivery, String team, int code) {
    run("deliver g --agent " + delivery);
    run("gather g --agent lead --timeout 1ms " + team);

    Ran skipped = run("exec w --deliver-to g no-such-program");

    assertThat(skipped.err()).contains("was not run");
    assertThat(skipped.code()).isEqualTo(code);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "exec w --deliver-to g true | exec w --deliver-to g true | 0",
        "exec w --deliver-to g true | exec w --deliver-to g true x | 2",
        "exec w --run r --deliver-to g true | exec w --run r --deliver-to g true x | 2",
        "exec w --deliver-to g false | exec w --deliver-to g true | 0",
        "deliver g --agent w | exec w --deliver-to g false | 0"
      })
  void g12_outsideAJobOnlyTheResultOfAnotherCommandIsAnError(
      String first, String second, int code) {
    Tool.on(store).run(first.split(" ", -1));

    assertThat(Tool.on(store).run(second.split(" ", -1)).code()).isEqualTo(code);
    assertThat(Tool.on(store).run(second.split(" ", -1)).code()).as("retry").isEqualTo(code);
  }

  @Test
  void theAdviceLetsTheWorkerRunAgain() {
    run("deliver g --agent w --fail no");
    run("gather g --agent lead --from w");

    run(run("exec w --deliver-to g true").err().replaceFirst("(?s).*run: sync-diag ", "").strip());

    assertThat(run("exec w --deliver-to g true").code()).isZero();
    assertThat(run("gather g --agent lead --from w").code()).isZero();
  }
}
