package io.agentsync.cli.hooks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.agentsync.cli.testing.Page;
import io.agentsync.cli.testing.Tool;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The hook as it runs on macOS: with ps, and with the awk that BSD systems have. */
@Tag("needs-time")
class PortableHookTest {

  private static final Path SCRIPT =
      Page.ROOT.resolve("cli/src/main/resources/io/agentsync/cli/setup/agent-sync-hook.sh");
  private static final String PROMPT = "sh \"$HOOK\" PermissionRequest <event";
  private static final String NEEDS = "\"needs\":\"permission to run npm test\"";

  @TempDir Path directory;

  @BeforeEach
  void prepare() throws IOException {
    Optional<Path> awk =
        Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
            .map(folder -> new File(folder, "original-awk"))
            .filter(File::canExecute)
            .map(File::toPath)
            .findFirst();
    assumeTrue(awk.isPresent(), "original-awk is not installed");
    Files.createSymbolicLink(directory.resolve("awk"), awk.orElseThrow());
    Files.createSymbolicLink(directory.resolve("client"), Path.of("/bin/sh"));
    Files.writeString(
        directory.resolve("event"),
        "{\"tool_name\":\"Bash\",\"tool_input\":{\"command\":\"npm test\"}}");
  }

  @Test
  void aPromptIsRecordedForAClientWithoutAConversationId() throws Exception {
    assertThat(journalAfter(PROMPT)).contains(NEEDS);
  }

  @Test
  void anotherProcessWithTheSameIdIsNotTheClient() throws Exception {
    String older =
        "sed 's/\"started\":[0-9]*/\"started\":1600000000000/' $JOURNAL >copy; cp copy $JOURNAL";

    assertThat(journalAfter(older + "; " + PROMPT)).doesNotContain(NEEDS);
  }

  @Test
  void aClientInAScriptReportsForThatScript() throws Exception {
    assertThat(journalAfter("./client -c '%s; :'".formatted(PROMPT))).contains(NEEDS);
  }

  @Test
  void aSharedServerDoesNotReportForTheAgentThatStartedIt() throws Exception {
    assertThat(journalAfter("./client -c '%s; :' app-server".formatted(PROMPT)))
        .doesNotContain(NEEDS);
  }

  @Test
  void aShellBetweenTheClientAndTheHookIsNotTheClient() throws Exception {
    assertThat(journalAfter("sh -c 'sh \"$HOOK\" Stop </dev/null; :'"))
        .contains("idle since its turn ended");
  }

  /** Has a client under exec run a command, once it is registered with its own process. */
  private String journalAfter(String command) throws Exception {
    Path store = directory.resolve("store");
    Path journal = store.resolve("agents/c.jsonl");
    Path output = directory.resolve("output");
    String script =
        "until grep -q '\"pid\":'$$, $JOURNAL; do sleep 0.1; done; %s; :".formatted(command);
    ProcessBuilder builder =
        new ProcessBuilder(Tool.command(store, "exec", "c", "--", "./client", "-c", script))
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    Map<String, String> environment = builder.environment();
    environment.put("AGENT_SYNC_TEST_PLATFORM", "portable");
    environment.put("PATH", directory + File.pathSeparator + System.getenv("PATH"));
    environment.put("TZ", "Asia/Kathmandu");
    environment.put("CLAUDE_CONFIG_DIR", directory.toString());
    environment.put("HOOK", SCRIPT.toString());
    environment.put("JOURNAL", "store/agents/c.jsonl");
    Process exec = builder.start();
    try {
      assertThat(exec.waitFor(60, TimeUnit.SECONDS)).isTrue();
      assertThat(exec.exitValue()).as(Files.readString(output)).isZero();
    } finally {
      exec.descendants().forEach(ProcessHandle::destroyForcibly);
      exec.destroyForcibly();
    }
    return Files.readString(journal);
  }
}
