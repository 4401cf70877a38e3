package io.agentsync.cli.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A server in a process of its own, and its client. */
public final class McpProcess implements AutoCloseable {

  private final Process process;
  private final Writer input;
  private final BufferedReader output;

  public McpProcess(Path store) throws IOException {
    this(Tool.command(store, "mcp"));
  }

  public McpProcess(List<String> command) throws IOException {
    process = new ProcessBuilder(command).start();
    input = process.outputWriter();
    output = process.inputReader(StandardCharsets.UTF_8);
  }

  /** Starts a server whose client is a process of its own, so that {@link #close} kills both. */
  public static McpProcess withOwnClient(Path store) throws IOException {
    return withOwnClient(Tool.command(store, "mcp"));
  }

  public static McpProcess withOwnClient(List<String> server) throws IOException {
    List<String> command = new ArrayList<>(List.of("sh", "-c", "\"$@\"; :", "client"));
    command.addAll(server);
    return new McpProcess(command);
  }

  public void begin(String tool, Map<String, ?> arguments) throws IOException {
    Map<String, ?> request =
        Map.of(
            "jsonrpc",
            "2.0",
            "id",
            1,
            "method",
            "tools/call",
            "params",
            Map.of("name", tool, "arguments", arguments));
    input.write(JsonMapper.shared().writeValueAsString(request) + "\n");
    input.flush();
  }

  /** Returns the facts in the answer of a tool. */
  public JsonNode facts() throws IOException {
    return result().get("structuredContent");
  }

  /** Calls a tool, and returns the text of its answer. */
  public String ask(String tool, Map<String, ?> arguments) throws IOException {
    begin(tool, arguments);
    return result().at("/content/0/text").asString();
  }

  private JsonNode result() throws IOException {
    String line = output.readLine();
    assertThat(line).as("the server has ended").isNotNull();
    return JsonMapper.shared().readTree(line).get("result");
  }

  /** Ends the input, and returns all that the server has printed. */
  public String end() throws IOException, InterruptedException {
    input.close();
    assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
    assertThat(process.exitValue()).isZero();
    assertThat(process.errorReader().readLine()).isNull();
    return String.join("\n", output.lines().toList());
  }

  /** Sends SIGTERM, and returns the exit code. */
  public int terminate() throws InterruptedException {
    process.toHandle().destroy();
    return process.waitFor();
  }

  @Override
  public void close() {
    List<ProcessHandle> children = process.children().toList();
    process.destroyForcibly().onExit().join();
    children.forEach(ProcessHandle::destroyForcibly);
  }
}
