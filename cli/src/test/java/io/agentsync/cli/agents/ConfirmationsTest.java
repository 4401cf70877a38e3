package io.agentsync.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import io.agentsync.model.text.Text;
import io.agentsync.testing.NeedsProc;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A command whose standard output is stored changes a registration. */
@NeedsProc
@Tag("needs-time")
@Timeout(120)
class ConfirmationsTest {

  @TempDir Path store;

  private Ran run(String subcommand, String script) {
    String tool = "tool() { " + Text.command(Tool.command(store)) + " \"$@\"; }; ";
    return Tool.on(store)
        .answering(
            subcommand.equals("fanout") ? "input\n" : "",
            subcommand,
            "s",
            "--job=j",
            "--",
            "sh",
            "-c",
            tool + script,
            "sh",
            "{}");
  }

  /** {@code exec} captures like {@code step}, and {@code phases} like {@code fanout}. */
  @ParameterizedTest
  @ValueSource(strings = {"step", "fanout"})
  void theConfirmationGoesToStderr(String subcommand) {
    Ran ran = run(subcommand, "tool register b; echo approved");

    assertThat(ran.out()).isEqualTo("approved\n");
    assertThat(ran.err()).contains("Registered b");
  }

  @Test
  void thereIsNoConfirmationIfStderrIsStoredToo() {
    assertThat(run("step", "tool register b 2>&1; echo approved").out()).isEqualTo("approved\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"-o table", "| cat"})
  void outputThatWasAskedForStays(String rest) {
    assertThat(run("step", "tool register b " + rest).out()).contains("Registered b");
  }

  @Test
  void aConfirmationIsNotTheErrorOfAFailedCommand() {
    run("step", "echo no key >&2; tool register ERROR; exit 3");

    assertThat(Tool.on(store).run("diagnose", "s", "--job=j").out())
        .contains("no key")
        .doesNotContain("Registered");
  }
}
