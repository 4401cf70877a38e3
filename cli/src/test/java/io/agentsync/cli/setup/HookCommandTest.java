package io.agentsync.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The commands of hooks find their script, and disturb no client without it. */
class HookCommandTest {

  @TempDir private Path root;

  @ParameterizedTest
  @EnumSource(Client.class)
  void withoutScriptAndGitACommandSucceedsSilently(Client client) throws Exception {
    Files.createSymbolicLink(root.resolve("sh"), Path.of("/bin/sh"));
    HookCommand command = new HookCommand(client, ClientFiles.ofProject(client, root), true);

    assertThat(run("PATH=$PWD; " + command.of("Stop"))).isEmpty();
  }

  @Test
  void theScriptAnswersOnStdout_fromAnyPath() throws Exception {
    ClientFiles files = ClientFiles.ofProject(Client.CLAUDE, root.resolve("it's a project"));
    TestProject.write(files.script(), "echo $1; echo noise >&2; exit 2");

    assertThat(run(new HookCommand(Client.CLAUDE, files, false).of("Stop"))).isEqualTo("Stop\n");
  }

  @Test
  void aWorktreeOfCodexFindsTheScriptOfTheMainCheckout() throws Exception {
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
    builder.environment().keySet().retainAll(Set.of("PATH"));
    Process shell = builder.redirectErrorStream(true).start();
    String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(shell.waitFor()).as(output).isZero();
    return output;
  }
}
