package io.agentsync.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.Tool.Ran;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands that errors and notes suggest also work in a job. */
class JobHintsTest {

  @TempDir Path store;

  private Ran run(String command) {
    return Tool.on(store).run(command.split(" "));
  }

  private Tool with(String variable, String value) {
    return Tool.in(Map.of("AGENT_SYNC_STORE", store.toString(), variable, value));
  }

  @ParameterizedTest
  @ValueSource(strings = {"AGENT_SYNC_JOB", "AGENT_SYNC_RUN"})
  void anUnknownNameInAVariableHasToBeUnsetToListTheJobs(String variable) {
    run("register a --job nightly");
    assertThat(with(variable, "typo").run("list").err())
        .contains("unset the environment variable " + variable + " and run `sync-diag jobs`");
  }

  @Test
  void aWaitInAMistypedJobSuggestsTheJob() {
    run("register a --job nightly");
    Ran ran = run("wait p --job nigthly");
    assertThat(ran.code()).isEqualTo(3);
    assertThat(ran.err()).contains("There is no job \"nigthly\"", "did you mean \"nightly\"?");
  }

  @Test
  void theCommandInTheExceptionOfAResultDiagnosesTheWait() throws Exception {
    SyncOptions brief = SyncOptions.builder().timeout(Duration.ofMillis(1)).build();
    try (AgentSynchronizer sync = AgentSynchronizer.builder().store(store).job("x").build()) {
      SyncResult result = sync.joinOrCreateSyncPoint("p", "a", Set.of("b"), brief).get();
      String message = String.valueOf(catchThrowable(result::orThrow).getMessage());
      assertThat(PastedCommand.run(message, Tool.on(store)).out())
          .contains("job x: b was never seen");
    }
  }
}
