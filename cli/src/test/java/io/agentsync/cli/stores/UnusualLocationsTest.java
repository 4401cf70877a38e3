package io.agentsync.cli.stores;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Locations that are not ordinary paths, and stores that another user will use. */
@Tag("needs-time")
class UnusualLocationsTest {

  private static final String WITH_PASSWORD = "host=127.0.0.1 password=hunter2";

  @TempDir Path directory;

  @Test
  void anExistingStoreOfAnUnusualNameOpens() throws Exception {
    String name = "127.0.0.1:5432/db";
    Tool.on(directory.resolve(name)).run("arrive", "review", "--agent", "a", "--with", "b");

    // A relative location needs a process with that working directory.
    Process list =
        new ProcessBuilder(Tool.command(Path.of(name), "list"))
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();

    assertThat(new String(list.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .contains("review");
    assertThat(list.waitFor()).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-v list --json",
        "diagnose p",
        "diagnose p --json",
        "diagnose unknown",
        "explain p --json",
        "doctor",
        "stats --check --changes",
        "sync p --agent a --with b --timeout 1ms"
      })
  void aPasswordInTheNameOfAnExistingStoreIsMasked(String call) throws IOException {
    Path store = Files.createDirectory(directory.resolve(WITH_PASSWORD));
    Tool.on(store).run("arrive", "p", "--agent", "a", "--with", "b");
    Files.writeString(store.resolve("syncpoints/damaged.jsonl"), "\nnot JSON\n");

    Ran ran =
        Tool.in(Map.of("XDG_STATE_HOME", directory.toString()))
            .run(Tool.plus(new String[] {"--store", store.toString()}, call.split(" ", -1)));

    assertThat(ran.out() + ran.err()).contains("password=***").doesNotContain("hunter2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--store host=127.0.0.1 password=hunter2 list",
        "list --store host=127.0.0.1 password=hunter2",
        "list postgresql://me:hunter2@127.0.0.1:1/db"
      })
  void aPasswordInAMisplacedArgumentIsMasked(String call) {
    Ran ran = Tool.on(directory).run(call.split(" ", -1));

    assertThat(ran.code()).isEqualTo(2);
    assertThat(ran.err()).doesNotContain("hunter2");
  }

  @Test
  void setupRefusesALocationThatTheClientCouldNotUse() {
    Ran ran =
        Tool.in(Map.of("AGENT_SYNC_STORE", "%S/agents"))
            .inDirectory(directory)
            .run("setup", "claude");

    assertThat(ran.code()).isEqualTo(2);
    assertThat(ran.err()).contains("%S/agents");
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void theStoreThatRootSetsUpBelongsToTheOwnerOfTheRepository() throws IOException {
    assumeTrue(System.getProperty("user.name").equals("root"), "only root can give files away");
    Path git = Files.createDirectory(directory.resolve(".git"));
    Files.writeString(git.resolve("HEAD"), "ref: refs/heads/main\n");
    Files.setAttribute(git, "unix:uid", 47_101);

    Tool.in(Map.of()).inDirectory(directory).run("setup", "claude");

    assertThat(Files.getAttribute(git.resolve("agent-sync"), "unix:uid")).isEqualTo(47_101);
  }
}
