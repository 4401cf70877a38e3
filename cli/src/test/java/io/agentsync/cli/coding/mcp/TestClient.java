package io.agentsync.cli.coding.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.model.Moment;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A client with a server of its own in this process. */
final class TestClient implements AutoCloseable {

  private static final String MODERN =
      "{\"io.modelcontextprotocol/protocolVersion\":\"2026-07-28\",\"io.modelcontextprotocol/clientCapabilities\":{}}";

  private final AgentSynchronizer synchronizer;
  private final PipedOutputStream input = new PipedOutputStream();
  private final BlockingQueue<JsonNode> messages = new LinkedBlockingQueue<>();
  private final CompletableFuture<Void> served;
  private volatile Duration ahead = Duration.ZERO;
  private int lastId;

  TestClient(Path store) {
    this(store, Duration.ofSeconds(10));
  }

  TestClient(Path store, Duration progressInterval) {
    this(AgentSynchronizer.open(store), progressInterval);
  }

  TestClient(AgentSynchronizer opened, Duration progressInterval) {
    synchronizer = opened;
    ToolRouter tools =
        new ToolRouter(
            synchronizer,
            () -> new Moment(Instant.now().plus(ahead), Optional.empty(), System.nanoTime()),
            text -> text,
            progressInterval);
    McpServer server =
        new McpServer(tools, "1", line -> messages.add(JsonMapper.shared().readTree(line)));
    try {
      PipedInputStream read = new PipedInputStream(input);
      served =
          CompletableFuture.runAsync(
              () -> {
                try {
                  server.serve(read);
                } catch (IOException e) {
                  throw new UncheckedIOException(e);
                }
              },
              task -> new Thread(task, "server").start());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  AgentSynchronizer synchronizer() {
    return synchronizer;
  }

  /** Advances the tools' clock, but not the store's clock. */
  void skip(Duration time) {
    ahead = ahead.plus(time);
  }

  void send(String line) {
    try {
      input.write((line + "\n").getBytes(StandardCharsets.UTF_8));
      input.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the next message of the server. */
  JsonNode next() {
    try {
      JsonNode message = messages.poll(60, TimeUnit.SECONDS);
      assertThat(message).as("no message").isNotNull();
      return message;
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  Optional<JsonNode> nothingMore() {
    return Optional.ofNullable(messages.peek());
  }

  /** Sends a request of a legacy client, and returns its id. */
  int begin(String method, String parameters) {
    lastId++;
    send(
        "{\"jsonrpc\":\"2.0\",\"id\":%d,\"method\":\"%s\",\"params\":%s}"
            .formatted(lastId, method, parameters));
    return lastId;
  }

  JsonNode request(String method, String parameters) {
    begin(method, parameters);
    return next();
  }

  JsonNode modernRequest(String method) {
    return request(method, "{\"_meta\":%s}".formatted(MODERN));
  }

  int beginCall(String tool, Map<String, ?> arguments) {
    return beginCall(tool, arguments, Map.of());
  }

  int beginCall(String tool, Map<String, ?> arguments, Map<String, ?> more) {
    Map<String, Object> parameters = new HashMap<>(more);
    parameters.putAll(Map.of("name", tool, "arguments", arguments));
    return begin("tools/call", JsonMapper.shared().writeValueAsString(parameters));
  }

  /** Calls a tool, and returns the result. */
  JsonNode call(String tool, Map<String, ?> arguments) {
    beginCall(tool, arguments);
    return next().get("result");
  }

  /** Calls a tool with further parameters, such as {@code _meta}. */
  JsonNode call(String tool, Map<String, ?> arguments, Map<String, ?> more) {
    beginCall(tool, arguments, more);
    return next().get("result");
  }

  /** Calls a tool, and returns the text of its answer. */
  String ask(String tool, Map<String, ?> arguments) {
    return text(call(tool, arguments));
  }

  static String text(JsonNode result) {
    return result.get("content").get(0).get("text").asString();
  }

  /** Ends the messages to the server, and waits until it has ended. */
  void end() {
    try {
      input.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    served.join();
  }

  @Override
  public void close() {
    end();
    synchronizer.close();
  }
}
