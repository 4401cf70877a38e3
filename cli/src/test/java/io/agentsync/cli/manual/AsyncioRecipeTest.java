package io.agentsync.cli.manual;

import static io.agentsync.testing.Installed.assumeInstalled;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import io.agentsync.cli.testing.Page;
import io.agentsync.cli.testing.ReadersShell;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks what the manual says about its asyncio code, beyond what the transcripts show. */
@Tag("needs-time")
class AsyncioRecipeTest {

  /** Runs a call until the file "cancel" appears, and then cancels it. */
  private static final String CANCELING =
      """
      import asyncio, os
      from agent_sync import meet
      from lead import research

      async def main():
          task = asyncio.create_task(%s)
          while not os.path.exists("cancel") and not task.done():
              await asyncio.sleep(0.02)
          task.cancel()
          try:
              await task
          except asyncio.CancelledError:
              print("canceled")

      asyncio.run(main())
      """;

  @TempDir Path directory;
  private ReadersShell shell;

  @BeforeAll
  static void needsPython() {
    assumeInstalled("python3");
  }

  @BeforeEach
  void saveTheRecipes() throws IOException {
    shell = new ReadersShell(directory);
    for (Page.Block block : Page.of("docs/python-node.md").blocks("python")) {
      shell.save(block.fileName().orElseThrow(), block.text());
    }
    shell.run("export AGENT_SYNC_STORE='%s'".formatted(store()));
  }

  @AfterEach
  void closeTheShell() {
    shell.close();
  }

  @Test
  void twoAgentsMeetOnOneEventLoop() throws IOException {
    shell.save(
        "main.py",
        """
        import asyncio
        from agent_sync import meet

        async def main():
            print(*await asyncio.gather(
                meet("j", "vote", "a", ["b"], "sí"), meet("j", "vote", "b", ["a"], 2)))

        asyncio.run(main())
        """);

    assertThat(shell.run("python3 main.py")).endsWith("{'a': 'sí', 'b': 2} {'a': 'sí', 'b': 2}\n");
  }

  @Test
  void cancelingAWaitWithdrawsTheArrival() throws Exception {
    shell.save("main.py", CANCELING.formatted("meet('j', 'vote', 'a', ['b'], 1)"));
    try (AgentSynchronizer sync = AgentSynchronizer.open(store());
        SyncJob job = sync.job("j")) {
      shell.run("python3 main.py >log 2>&1 &");
      while (!hasArrival(job)) {
        assertThat(shell.run("kill -0 $! || cat log")).isEmpty();
        Thread.sleep(50);
      }

      assertThat(shell.run("touch cancel; wait; cat log")).endsWith("canceled\n");
      assertThat(hasArrival(job)).isFalse();
    }
  }

  @Test
  void cancelingTheLeadLeavesNoWorker_andDoesNotCancelTheJob() throws IOException {
    shell.save("main.py", CANCELING.formatted("research('j', ['solar'])"));
    shell.save(
        "worker.py",
        """
        import os, pathlib, signal
        pathlib.Path("pid").write_text(str(os.getpid()))
        pathlib.Path("cancel").touch()
        signal.pause()
        """);

    assertThat(shell.run("python3 main.py")).endsWith("canceled\n");
    assertThat(shell.run("kill $(cat pid)")).contains("No such process");
    try (AgentSynchronizer sync = AgentSynchronizer.open(store());
        SyncJob job = sync.job("j")) {
      assertThat(job.isCanceled()).isFalse();
    }
  }

  private static boolean hasArrival(SyncJob job) {
    return job.synchronizer().listActiveSyncPoints().stream()
        .anyMatch(point -> !point.arrived().isEmpty());
  }

  private Path store() {
    return directory.resolve("store");
  }
}
