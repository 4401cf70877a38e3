package io.agentsync.cli.coding.setup;

import static io.agentsync.testing.Installed.assumeInstalled;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands of hooks find their script, and disturb no client without it. */
class HookCommandTest {

  @TempDir private Path root;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rm .[ac]*/skills/*/*.sh",
        "for script in .[ac]*/skills/*/*.sh; do echo 'if (' >$script; done",
        "export AGENT_SYNC_STORE=/nowhere",
        "ulimit -f 0",
        "ln -sf /bin/sh sh; PATH=$PWD",
      })
  void everyCommandOfEveryClientSucceedsSilently_whateverIsGone(String trouble) throws Exception {
    assumeInstalled("git");
    for (Client client : Client.values()) {
      ClientFiles files = ClientFiles.ofProject(client, root);
      try (InputStream script =
          HookCommand.class.getResourceAsStream(SkillFile.RESOURCES + HookCommand.SCRIPT)) {
        TestProject.write(
            files.script(), new String(script.readAllBytes(), StandardCharsets.UTF_8));
      }
      TestProject.write(
          root.resolve(".git/agent-sync/agents/a.jsonl"),
          "{\"kind\":\"register\",\"op\":\"1\",\"metadata\":{\"agent-sync.conversation\":\"s\"}}\n");
      String commands =
          client.events().stream()
              .map(new HookCommand(client, files, true)::of)
              .map(command -> "{ %s; } <event || exit".formatted(command))
              .collect(Collectors.joining("\n"));
      TestProject.write(root.resolve("event"), "{\"session_id\":\"s\"}");
      String project = "git init -q; export CLAUDE_PROJECT_DIR=$PWD GEMINI_PROJECT_DIR=$PWD";

      assertThat(run(String.join("\n", project, trouble, commands))).isEmpty();
    }
  }

  @Test
  void theScriptAnswersOnStdout_fromAnyPath() throws Exception {
    ClientFiles files = ClientFiles.ofProject(Client.CLAUDE, root.resolve("it's a project"));
    TestProject.write(files.script(), "echo $1; echo noise >&2; exit 2");

    assertThat(run(new HookCommand(Client.CLAUDE, files, false).of("Stop"))).isEqualTo("Stop\n");
  }

  @Test
  void aWorktreeOfCodexFindsTheScriptOfTheMainCheckout() throws Exception {
    assumeInstalled("git");
    ClientFiles files = ClientFiles.ofProject(Client.CODEX, root.resolve("the main"));
    TestProject.write(files.script(), "echo $1");
    String worktree =
        """
        cd 'the main' && git init -q || exit
        git -c user.name=a -c user.email=a@b commit -q --allow-empty -m start
        git worktree add -q ../other && cd ../other
        """;

    assertThat(run(worktree + new HookCommand(Client.CODEX, files, true).of("Stop")))
        .isEqualTo("Stop\n");
  }

  @Test
  void aCommandIsOursAfterItsProjectHasMoved() {
    ClientFiles old = ClientFiles.ofProject(Client.CLAUDE, Path.of("/it's old"));
    HookCommand now =
        new HookCommand(Client.CLAUDE, ClientFiles.ofProject(Client.CLAUDE, root), false);

    assertThat(now.isOurs(new HookCommand(Client.CLAUDE, old, false).of("Stop"), "Stop")).isTrue();
  }

  private String run(String command) throws Exception {
    ProcessBuilder builder = new ProcessBuilder("sh", "-c", command).directory(root.toFile());
    builder.environment().keySet().retainAll(Set.of("PATH", "XDG_STATE_HOME"));
    Process shell = builder.redirectErrorStream(true).start();
    String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(shell.waitFor()).as(output).isZero();
    return output;
  }
}
