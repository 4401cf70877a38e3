package io.agentsync.langchain4j;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.langchain4j.data.message.AiMessage;
import dev.langchain4j.model.chat.StreamingChatModel;
import dev.langchain4j.model.chat.request.ChatRequest;
import dev.langchain4j.model.chat.response.ChatResponse;
import dev.langchain4j.model.chat.response.PartialResponse;
import dev.langchain4j.model.chat.response.PartialResponseContext;
import dev.langchain4j.model.chat.response.StreamingChatResponseHandler;
import dev.langchain4j.model.chat.response.StreamingHandle;
import dev.langchain4j.service.AiServices;
import dev.langchain4j.service.TokenStream;
import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import io.agentsync.SynchronizedAgentRegistry;
import io.agentsync.model.Gathered;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class StreamedAnswerTest {

  interface Assistant {
    TokenStream answer(String question);
  }

  /** A model whose stream the test feeds. */
  private static final class ManualModel implements StreamingChatModel, StreamingHandle {
    private final CompletableFuture<StreamingChatResponseHandler> handler =
        new CompletableFuture<>();
    private volatile boolean canceled;

    @Override
    public void doChat(ChatRequest request, StreamingChatResponseHandler given) {
      handler.complete(given);
    }

    void sendToken() throws Exception {
      handler
          .get()
          .onPartialResponse(new PartialResponse("word"), new PartialResponseContext(this));
    }

    @Override
    public void cancel() {
      canceled = true;
    }

    @Override
    public boolean isCancelled() {
      return canceled;
    }
  }

  private final ManualModel model = new ManualModel();
  private final Assistant assistant = AiServices.create(Assistant.class, model);

  /** Sampling is off, so only a call to {@code progress()} records any progress. */
  private final AgentSynchronizer synchronizer =
      AgentSynchronizer.builder().store("memory://" + UUID.randomUUID()).sampling(false).build();

  private final SyncJob job = synchronizer.job();

  @AfterEach
  void close() {
    job.close();
    synchronizer.close();
  }

  @Test
  void theLeadGetsTheWholeAnswer() throws Exception {
    CompletableFuture<Gathered<String>> answers = ask(List.of("Why?"));
    model.sendToken();
    model
        .handler
        .get()
        .onCompleteResponse(ChatResponse.builder().aiMessage(AiMessage.from("Because.")).build());

    assertThat(answers.get().value(0)).contains("Because.");
  }

  @Test
  void theLeadGetsTheErrorOfTheStream() throws Exception {
    CompletableFuture<Gathered<String>> answers = ask(List.of("Why?"));
    model.handler.get().onError(new IOException("rate limit reached"));

    assertThat(answers.get().failure(0).orElseThrow().message()).contains("rate limit reached");
  }

  @Test
  void aTokenOnAnotherThreadCountsAsProgress() throws Exception {
    CompletableFuture<Gathered<String>> answers = ask(List.of("Why?"));
    model.sendToken();
    Instant started = lastProgress();
    while (!lastProgress().isAfter(started)) {
      assertThat(answers).isNotDone();
      model.sendToken();
      Thread.sleep(20);
    }
  }

  @Test
  void anInterruptedWorkerClosesItsStreamAtTheNextToken() throws Exception {
    try (Agent agent = job.agent("writer").join()) {
      TokenStream stream = assistant.answer("Why?");
      Thread.currentThread().interrupt();
      assertThatThrownBy(() -> StreamedAnswer.read(agent, stream))
          .isInstanceOf(InterruptedException.class);
      model.sendToken();

      assertThat(model.isCancelled()).isTrue();
    }
  }

  private Instant lastProgress() {
    SynchronizedAgentRegistry registry = job.synchronizer().registry();
    return registry.activity(registry.agents().get(0).agentId()).orElseThrow().lastProgress();
  }

  private CompletableFuture<Gathered<String>> ask(List<String> questions) {
    return job.fanOut(
            "answers",
            questions,
            String.class,
            (me, question) -> StreamedAnswer.read(me, assistant.answer(question)))
        .atATime(4)
        .eachWithin(Duration.ofMinutes(10))
        .awaitAsync();
  }
}
