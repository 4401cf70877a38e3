package io.agentsync.cli.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code resume} in the job j, with the workers a and b at the gather g. */
class ResumeCommandTest {

  private static final Ran SILENT = new Ran(0, "", "");

  @TempDir Path directory;

  private Ran run(String call) {
    String store = directory.resolve("store").toString();
    return Tool.in(Map.of("AGENT_SYNC_STORE", store, "AGENT_SYNC_JOB", "j"))
        .run(call.split(" ", -1));
  }

  private void oneOfTwoFails() {
    run("deliver g --agent a --payload 1");
    run("deliver g --agent b --fail broken");
    run("gather g --agent lead --from a,b");
  }

  @Test
  void job10_theFirstRunPrintsAndCreatesNothing() {
    assertThat(run("resume")).isEqualTo(SILENT);
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void job10_aCompleteJobIsNotMentioned() {
    run("deliver g --agent a");
    run("gather g --agent lead --from a");
    assertThat(run("resume")).isEqualTo(SILENT);
  }

  @Test
  void job10_aFailedGatherIsReopened_andOnlyStderrSaysSo() {
    oneOfTwoFails();
    Ran ran = run("resume");
    assertThat(ran.err()).contains("Reopened g as attempt 2");
    assertThat(ran.out()).isEmpty();
    assertThat(ran.code()).isZero();
  }

  @Test
  void quietOmitsAChange() {
    oneOfTwoFails();
    assertThat(run("resume -q")).isEqualTo(SILENT);
  }

  @Test
  void job10_aGatherThatAnOperatorHasEndedIsNamed_evenIfQuiet() {
    run("deliver g --agent a");
    run("abort g");
    assertThat(run("resume -q").err()).contains("An operator has ended g", "reopen g --job j");
  }

  @Test
  void plainOutputIsTheReport() {
    oneOfTwoFails();
    assertThat(run("resume -o plain").out()).startsWith("g\tREOPENED\t2\ta\tb");
  }

  @Test
  void aCommandNeedsTheSeparator() {
    Ran ran = run("resume true");

    assertThat(ran.err()).contains("sync-diag resume -- true");
    assertThat(ran.code()).isEqualTo(2);
  }

  @Test
  void job05_aCanceledJobExitsWith1() {
    oneOfTwoFails();
    run("cancel");
    Ran ran = run("resume");
    assertThat(ran.err()).contains("cannot be resumed");
    assertThat(ran.code()).isEqualTo(1);
  }
}
