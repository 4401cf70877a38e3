package io.agentsync.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Checkout;
import io.agentsync.testing.NeedsProc;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What a command under {@code exec} gets of its caller's file descriptors above 2. */
@DisabledOnOs(OS.WINDOWS)
@Timeout(60)
@Tag("needs-time")
class ExecDescriptorsTest {

  @TempDir Path directory;

  /** Runs a script in which {@code agent} stands for {@code sync-diag exec a --}. */
  private String run(String script) throws Exception {
    Checkout.in(directory).putJarInPlace();
    Path output = directory.resolve("output");
    String agent = "agent() { scripts/sync-diag --store \"$PWD/store\" exec a -- \"$@\"; }; ";
    ProcessBuilder builder = new ProcessBuilder("bash", "-c", agent + script);
    builder.directory(directory.toFile()).redirectErrorStream(true).redirectOutput(output.toFile());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Process shell = builder.start();
    try {
      shell.waitFor();
    } finally {
      shell.descendants().forEach(ProcessHandle::destroyForcibly);
    }
    return Files.readString(output);
  }

  @NeedsProc
  @Test
  void aCommandReadsProcessSubstitutions() throws Exception {
    assertThat(run("agent cat <(echo a) <(echo b)")).isEqualTo("a\nb\n");
  }

  @NeedsProc
  @Test
  void theScriptOfAJobGetsThemToo() throws Exception {
    assertThat(run("scripts/sync-diag --store \"$PWD/store\" resume --job j -- cat <(echo a)"))
        .isEqualTo("a\n");
  }

  @NeedsProc
  @Test
  void theCallerAndTheCommandShareALogWithoutOverwritingEachOther() throws Exception {
    assertThat(run("{ echo a >&3; agent sh -c 'echo b >&3'; echo c >&3; } 3>log; cat log"))
        .isEqualTo("a\nb\nc\n");
  }

  @NeedsProc
  @Test
  void aCommandReadsAFileFromTheCallersPosition() throws Exception {
    assertThat(run("printf 'a\\nb\\n' >list; { read -u 3; agent sh -c 'cat <&3'; } 3<list"))
        .isEqualTo("b\n");
  }

  @NeedsProc
  @Test
  void aNamedPipeCanBeReadAfterItsWriterHasEnded() throws Exception {
    assertThat(run("mkfifo f; echo a >f & exec 3<f; wait; agent sh -c 'cat <&3'")).isEqualTo("a\n");
  }

  @NeedsProc
  @Test
  void aSocketIsReportedBeforeTheCommandRuns() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertThat(run("agent echo ran 4<>/dev/tcp/127.0.0.1/" + server.getLocalPort()))
          .contains("will not get file descriptor 4", "socket")
          .endsWith("\nran\n");
    }
  }

  @Test
  void withoutProcADescriptorIsReportedBeforeTheCommandRuns() throws Exception {
    assertThat(run("AGENT_SYNC_TEST_PLATFORM=portable agent echo ran 3>log"))
        .containsOnlyOnce("will not get file descriptor")
        .contains("3>&-")
        .endsWith("\nran\n");
  }
}
