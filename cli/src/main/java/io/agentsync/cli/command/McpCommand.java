package io.agentsync.cli.command;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.live.SignalHandlers;
import io.agentsync.cli.mcp.McpServer;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;

/** Serves a coding agent that has started this process. */
@Command(
    name = "mcp",
    aliases = "--mcp",
    description = "Serve coding agents over the Model Context Protocol.",
    footer = {
      "",
      "For clients such as Claude Code, Codex and Gemini CLI, which start it themselves.",
      "Reads messages from stdin, and ends with them."
    })
final class McpCommand extends Mode<ExitCode> {

  McpCommand(Invocation call) {
    super(call);
  }

  @Override
  public ExitCode call() throws Exception {
    call.requireReader();
    try (AgentSynchronizer synchronizer = call.openForClient()) {
      call.printProgress("Reading messages of an MCP client from stdin. Ctrl-D ends it.");
      return serve(
          new McpServer(
              synchronizer,
              call.time(),
              call::inCommands,
              OverviewCommand.version(),
              message -> call.write(message + "\n")));
    }
  }

  /**
   * Serves until the input ends or a signal comes. Clients end their servers in both ways, and a
   * shutdown hook would find the store closed.
   */
  private ExitCode serve(McpServer server) throws Exception {
    CompletableFuture<ExitCode> end = new CompletableFuture<>();
    Thread reader =
        new Thread(
            () -> {
              try {
                server.serve(call.input());
                end.complete(ExitCode.DONE);
              } catch (IOException e) {
                end.completeExceptionally(e);
              }
            },
            "sync-diag-mcp-input");
    reader.setDaemon(true);
    reader.setUncaughtExceptionHandler((thread, failure) -> end.completeExceptionally(failure));
    try (SignalHandlers unused =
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
