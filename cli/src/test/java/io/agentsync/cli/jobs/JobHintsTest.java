package io.agentsync.cli.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.testing.PastedCommand;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncResult;
import java.nio.file.Files;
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
  void theHeartbeatThatRegisterSuggestsReachesTheAgent() throws Exception {
    String next = Tool.on(store).onTerminal().run("register", "a", "--job", "x").err().strip();
    assertThat(PastedCommand.run(next, Tool.on(store)).code()).isZero();
  }

  @Test
  void anUnknownAgentIsReportedWithTheJobThatWasSearched() {
    run("register a");
    assertThat(run("heartbeat a --job x").err()).contains("is not registered in job x of " + store);
  }

  @Test
  void anAgentThatIsOnlyInAJobIsReportedWithThatJob() {
    run("register a --job x");
    assertThat(run("heartbeat a").err()).contains("it is registered in job x, so name the job");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--job", "--run"})
  void theArrivalThatWaitSuggestsCompletesTheSyncPoint(String option) throws Exception {
    run("arrive p --agent a --with b " + option + " x");
    Tool b = with("AGENT_SYNC_AGENT", "b");
    String warning = b.run("wait", "p", "--timeout", "0", option, "x").err();
    String arrive = warning.replaceFirst("(?s).*`(sync-diag arrive [^`]*)`.*", "$1");
    assertThat(PastedCommand.run(arrive, b).out()).contains("COMPLETED");
  }

  @Test
  void doctorNamesTheLinkThatMakesAJobUnreadable(@TempDir Path outside) throws Exception {
    run("register a --job x");
    Path job = store.resolve("runs/x");
    Files.createSymbolicLink(job, Files.move(job, outside.resolve("x")));
    Ran ran = run("doctor");
    assertThat(ran.code()).isEqualTo(1);
    assertThat(ran.out()).contains(job + ": is a symbolic link");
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
