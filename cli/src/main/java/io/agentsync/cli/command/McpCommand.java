package io.agentsync.cli.command;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.coding.mcp.McpServer;
import io.agentsync.cli.help.ToolVersion;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.Subcommand;
import io.agentsync.cli.live.SignalHandlers;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;

/** Runs the MCP server for the coding agent that started this process. */
@Command(
    name = "mcp",
    aliases = "--mcp",
    description = "Run a Model Context Protocol (MCP) server for coding agents.",
    footer =
        """
        You do not normally run this yourself. After `setup`, a client such as Claude Code, Codex
        or Gemini CLI starts the server when it needs it. The server communicates over stdin and
        stdout, and exits when stdin is closed.

        A tool call without a `job` argument uses the job of --job or $$AGENT_SYNC_JOB, if any.
        """)
final class McpCommand extends Subcommand<ExitCode> {

  McpCommand(Invocation call) {
    super(call);
  }

  @Override
  public ExitCode call() throws Exception {
    call.answers().requireReader();
    try (AgentSynchronizer synchronizer = call.store().openForClient()) {
      call.messages().printProgress("Waiting for MCP messages on stdin. Press Ctrl-D to exit.");
      return serve(
          new McpServer(
              synchronizer,
              call.time(),
              call::withStore,
              ToolVersion.number(),
              message -> call.answers().write(message + "\n")));
    }
  }

  /**
   * Serves until stdin is closed or a signal arrives; clients stop their servers in both ways. A
   * shutdown hook would not work here, because the store would already be closed.
   */
  private ExitCode serve(McpServer server) throws Exception {
    CompletableFuture<ExitCode> end = new CompletableFuture<>();
    Thread reader =
        Thread.ofPlatform()
            .daemon()
            .name("sync-diag-mcp-input")
            .unstarted(() -> {
              try {
                server.serve(call.input());
                end.complete(ExitCode.DONE);
              } catch (IOException e) {
                end.completeExceptionally(e);
              }
            });
    reader.setUncaughtExceptionHandler((thread, failure) -> end.completeExceptionally(failure));
    try (var _ =
        new SignalHandlers(
            List.of("TERM", "INT"),
            name ->
                end.complete(name.equals("INT") ? ExitCode.INTERRUPTED : ExitCode.TERMINATED))) {
      reader.start();
      ExitCode code = end.get();
      server.disconnect();
      return code;
    } catch (ExecutionException e) {
      throw e.getCause() instanceof Exception failure ? failure : e;
    }
  }
}
