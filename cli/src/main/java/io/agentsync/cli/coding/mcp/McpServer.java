package io.agentsync.cli.coding.mcp;

import io.agentsync.AgentSynchronizer;
import io.agentsync.admin.SurvivedErrors;
import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.JsonText;
import io.agentsync.model.TimeSource;
import io.agentsync.model.text.Text;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Serves one MCP client. The server reads one JSON-RPC message per line and runs each tool call on
 * its own thread, so that a waiting {@code meet} does not block other calls. Each request gets
 * exactly one response, unless the client cancels it.
 */
public final class McpServer {

  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(10);

  /** Clients kill a server that does not exit soon after its input ends. */
  private static final long LAST_ANSWERS_MILLIS = 300;

  private final McpProtocol protocol;
  private final ToolRouter tools;
  private final Consumer<String> output;
  private final Map<Object, Call> calls = new ConcurrentHashMap<>();
  private final Map<Object, BlockingQueue<Map<?, ?>>> forms = new ConcurrentHashMap<>();
  private final AtomicLong formsShown = new AtomicLong();
  private final ExecutorService threads = Executors.newCachedThreadPool(McpServer::thread);
  private volatile Optional<String> client = Optional.empty();
  private volatile boolean showsForms;

  /** A request that is being worked on. */
  private record Call(Future<?> work, CompletableFuture<Optional<JsonFields>> response) {
    void cancel() {
      response.complete(Optional.empty());
      work.cancel(true);
    }
  }

  /**
   * Creates a server.
   *
   * @param commands adds the store to the commands in a text
   * @param version the version of this tool
   * @param output receives one message at a time, without a line terminator
   */
  public McpServer(
      AgentSynchronizer synchronizer,
      TimeSource time,
      UnaryOperator<Text> commands,
      String version,
      Consumer<String> output) {
    this(new ToolRouter(synchronizer, time, commands, PROGRESS_INTERVAL), version, output);
  }

  McpServer(ToolRouter tools, String version, Consumer<String> output) {
    this.protocol = McpProtocol.ofVersion(version);
    this.tools = tools;
    this.output = output;
  }

  /** Serves the client until the end of the input. */
  public void serve(InputStream input) throws IOException {
    BufferedReader lines = new BufferedReader(new InputStreamReader(input, StandardCharsets.UTF_8));
    try (tools) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (!line.isBlank()) {
          receive(line);
        }
      }
      endCalls();
    }
  }

  /** Records in the registry that the client has shut down this server. */
  public void disconnect() {
    tools.close();
  }

  private void receive(String line) {
    try {
      Object json = McpMessage.json(line);
      if (json instanceof List<?> batch && !batch.isEmpty()) {
        receiveBatch(batch);
      } else {
        CompletableFuture<Optional<JsonFields>> response = respond(json);
        if (response.isDone()) {
          // Here, a closed output ends the server.
          response.join().ifPresent(this::send);
        } else {
          var _ = response.thenAccept(it -> it.ifPresent(this::send));
        }
      }
    } catch (McpException e) {
      send(e.response());
    }
  }

  /** Answers a list of messages with one list, as version 2025-03-26 requires. */
  private void receiveBatch(List<?> batch) {
    List<CompletableFuture<Optional<JsonFields>>> responses =
        batch.stream().map(this::respond).toList();
    var _ =
        CompletableFuture.allOf(responses.toArray(CompletableFuture<?>[]::new))
            .thenRun(() -> {
              List<JsonFields> all =
                  responses.stream().flatMap(each -> each.join().stream()).toList();
              if (!all.isEmpty()) {
                send(all);
              }
            });
  }

  /** Returns the response to a message, if it gets one. */
  private CompletableFuture<Optional<JsonFields>> respond(@Nullable Object json) {
    try {
      McpMessage message = McpMessage.of(json);
      boolean takesTime =
          message.method().equals("tools/call") || MeetTask.METHODS.contains(message.method());
      return message.id().isPresent() && takesTime
          ? begin(message)
          : CompletableFuture.completedFuture(respondImmediately(message));
    } catch (McpException e) {
      return CompletableFuture.completedFuture(Optional.of(e.response()));
    }
  }

  private Optional<JsonFields> respondImmediately(McpMessage message) throws McpException {
    switch (message.method()) {
      case "" -> {
        message.id().map(forms::get).ifPresent(answer -> answer.offer(message.params()));
        return Optional.empty();
      }
      case "subscriptions/listen" -> {
        if (message.id().isPresent()) {
          send(McpProtocol.acknowledge(message));
        }
        return Optional.empty();
      }
      case "notifications/cancelled" ->
          McpMessage.field(message.params(), "requestId")
              .map(calls::remove)
              .ifPresent(Call::cancel);
      case McpProtocol.RELEASE ->
          McpMessage.text(message.params(), "leaseId").ifPresent(tools::release);
      case "initialize" -> showsForms = message.showsForms();
      default -> {}
    }
    client = message.client().or(() -> client);
    return message.id().isEmpty()
        ? Optional.empty()
        : Optional.of(message.response(protocol.answer(message)));
  }

  private CompletableFuture<Optional<JsonFields>> begin(McpMessage request) {
    Object id = request.id().orElseThrow();
    CompletableFuture<Optional<JsonFields>> response = new CompletableFuture<>();
    FutureTask<Boolean> work =
        new FutureTask<>(() -> {
          JsonFields result = call(request);
          calls.remove(id);
          return response.complete(Optional.of(result));
        });
    calls.put(id, new Call(work, response));
    threads.execute(work);
    return response;
  }

  private JsonFields call(McpMessage request) {
    try {
      boolean modern = request.modern();
      ToolAnswer answer =
          request.method().equals("tools/call")
              ? tools.call(toolCall(request))
              : new ToolAnswer("complete", tools.answerAboutTask(request));
      if (modern) {
        return request.response(protocol.modern(answer.type(), answer.json()));
      }
      return answer
          .question()
          .map(question -> call(request.withInputResponse(question.key(), ask(question))))
          .orElseGet(() -> request.response(answer.json()));
    } catch (McpException e) {
      return e.response();
    } catch (RuntimeException e) {
      SurvivedErrors.report(e);
      return McpException.internal(request, e).response();
    } catch (OutOfMemoryError e) {
      // The task would swallow it, and the client would never get an answer.
      SurvivedErrors.report(e);
      throw e;
    }
  }

  /** Shows a form in a client that began with {@code initialize}, and waits for the answer. */
  private Map<?, ?> ask(ToolAnswer.Question question) {
    String id = "form-" + formsShown.incrementAndGet();
    BlockingQueue<Map<?, ?>> answer = new LinkedBlockingQueue<>();
    forms.put(id, answer);
    try {
      send(question.request().put("jsonrpc", "2.0").put("id", id));
      return answer.take();
    } catch (InterruptedException e) {
      // The client has cancelled the call, or is shutting down this process.
      send(
          McpProtocol.notification(
              "notifications/cancelled", new JsonFields().put("requestId", id)));
      return Map.of();
    } finally {
      forms.remove(id);
    }
  }

  private ToolCall toolCall(McpMessage request) {
    return new ToolCall(
        request,
        new ToolArguments(
            McpMessage.object(request.params(), "arguments"), protocol.argumentsOf(request.tool())),
        request.client().or(() -> client),
        showsForms || request.showsForms(),
        (waited, message) -> sendProgress(request, waited, message));
  }

  private void sendProgress(McpMessage request, Duration waited, String message) {
    Optional<Object> token = request.progressToken();
    if (token.isPresent() && calls.containsKey(request.id().orElseThrow())) {
      send(
          McpProtocol.notification(
              "notifications/progress",
              new JsonFields()
                  .put("progressToken", token.get())
                  .put("progress", waited.toSeconds())
                  .put("message", message)));
    }
  }

  private synchronized void send(Object message) {
    try {
      output.accept(JsonText.write(message));
    } catch (OutOfMemoryError e) {
      SurvivedErrors.report(e);
      throw e;
    }
  }

  /** Lets short calls finish, then interrupts the waiting calls, which still send a response. */
  private void endCalls() {
    threads.shutdown();
    try {
      if (!threads.awaitTermination(LAST_ANSWERS_MILLIS, TimeUnit.MILLISECONDS)) {
        threads.shutdownNow();
        var _ = threads.awaitTermination(2 * LAST_ANSWERS_MILLIS, TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static Thread thread(Runnable call) {
    return Thread.ofPlatform().daemon().name("sync-diag-mcp-call").unstarted(call);
  }
}
