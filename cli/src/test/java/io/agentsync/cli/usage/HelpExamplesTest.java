package io.agentsync.cli.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Modes;
import io.agentsync.cli.testing.ReadersShell;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Pastes the examples of each help into a shell, with stand-ins for programs and other agents. */
@Tag("needs-time")
class HelpExamplesTest {

  private static final String STAND_INS =
      """
      mkdir project && cd project && PATH=$PWD:$PATH
      for program in plan work summarize make mail; do
        printf '#!/bin/sh\\necho 42 | tee w2.json\\n' >$program && chmod +x $program
      done
      echo 42 >w1.json
      echo https://example.com/a >urls.txt\
      """;

  /** The other member of the team in the example of {@code phases}. */
  private static final String EDITOR =
      """
      sync-diag phases draft,review --job j1 --agent editor --with writer \\
        --until 'test $AGENT_SYNC_ROUND -gt 5' -- true >/dev/null 2>&1 &\
      """;

  @TempDir Path directory;

  static Stream<String> helps() {
    return Stream.concat(
        Stream.of("--help", "help help"), Modes.all().keySet().stream().map("help "::concat));
  }

  @ParameterizedTest
  @MethodSource("helps")
  void theExamplesWorkTwiceInARow(String help) throws IOException {
    try (ReadersShell shell = new ReadersShell(directory)) {
      shell.run(STAND_INS + "\nexport AGENT_SYNC_STORE='" + directory.resolve("store") + "'");
      for (int pass = 0; pass < 2; pass++) {
        prepare(help.replace("help ", ""), pass);
        if (help.equals("help phases")) {
          shell.run(EDITOR);
        }
        for (String example : examples(help)) {
          // The monitor would run until someone quits it.
          String command = example.replace("sync-diag monitor", "sync-diag monitor --count 1");
          assertThat(shell.run(command + "\necho exit code $?"))
              .as("pass %d of: %s", pass + 1, example)
              .endsWith("exit code 0\n");
        }
        assertThat(shell.run("wait $!; echo $?")).as("the background command").isEqualTo("0\n");
      }
    }
  }

  @ParameterizedTest
  @MethodSource("helps")
  void everyExampleThatWaitsHasATimeout(String help) {
    assertThat(examples(help))
        .filteredOn(example -> example.matches("sync-diag (sync|arrive|wait|gather|step) (?s).*"))
        .allMatch(example -> example.contains(" --timeout "));
  }

  /** Does what the other agents would have done before the examples of a subcommand are used. */
  private void prepare(String subcommand, int pass) {
    switch (subcommand) {
      // Each of these ends a state, so the agents have to get into that state again.
      case "force", "abort", "excuse" -> arrive("build", "a", "b", pass);
      case "withdraw" -> {
        arrive("build", "b", "a,c", 0);
        arrive("build", "a", "b,c", 0);
      }
      case "--help" -> tool("arrive build --agent b --with a --after " + pass);
      case "deregister" -> inJob("register a");
      default -> {
        if (pass == 0) {
          prepareOnce(subcommand);
        }
      }
    }
  }

  private void prepareOnce(String subcommand) {
    switch (subcommand) {
      case "arrive" -> arrive("build", "b", "a", 0);
      case "extend" -> arrive("build", "a", "b", 0);
      case "heartbeat", "status" -> inJob("register a");
      case "sync" -> {
        for (String syncPoint : List.of("build", "review")) {
          String rule = syncPoint.equals("review") ? " --at-least 2" : "";
          arrive(syncPoint + rule, "b", "a,c", 0);
          arrive(syncPoint + rule, "c", "a,b", 0);
        }
      }
      case "gather" -> {
        deliver("findings", "w1", "w2");
        deliver("reviews", "w1", "w2", "w3");
        deliver("answers", "w1");
      }
      case "redo" -> {
        deliver("findings", "solar", "wind");
        inJob("gather findings --agent lead --from solar,wind");
      }
      case "reopen" -> {
        deliver("findings", "w1");
        inJob("deliver findings --agent w2 --fail broken");
        inJob("gather findings --agent lead --from w1,w2 --at-least 1");
        inJob("deliver reviews --agent w1 --fail broken");
        tool("gather reviews --job j1 --agent lead --from w1");
      }
      case "deliver", "exec", "phases", "step", "fanout", "resume", "register" -> {}
      default -> {
        arrive("build", "a", "b", 0);
        arrive("build", "b", "a", 0);
        deliver("findings", "w1");
        inJob("gather findings --agent lead --from w1");
        tool("deliver findings --job 92dc41f0 --agent w1");
        tool("gather findings --job 92dc41f0 --agent lead --from w1");
      }
    }
  }

  private void arrive(String syncPoint, String agent, String others, int after) {
    inJob("arrive %s --agent %s --with %s --after %d".formatted(syncPoint, agent, others, after));
  }

  private void deliver(String gather, String... workers) {
    for (String worker : workers) {
      inJob("deliver %s --agent %s --payload 42".formatted(gather, worker));
    }
  }

  private void inJob(String call) {
    Ran ran = tool(call + " --job j1");
    assertThat(ran.code()).as("%s: %s", call, ran).isZero();
  }

  private Ran tool(String call) {
    return Tool.on(directory.resolve("store")).run(call.split(" ", -1));
  }

  /** Returns the commands as the help prints them, without their descriptions. */
  private static List<String> examples(String help) {
    String text = Tool.in(Map.of()).run(help.split(" ", -1)).out();
    String block = text.split("\nExamples?:\n", -1)[1].split("\n\n", -1)[0];
    List<String> examples =
        Stream.of(block.split("(?<!\\\\)\n", -1))
            .map(line -> line.strip().replaceFirst("(?<=\\S) {2,}.*", ""))
            .filter(line -> !line.startsWith("#"))
            .toList();
    assertThat(examples).isNotEmpty();
    return examples;
  }
}
