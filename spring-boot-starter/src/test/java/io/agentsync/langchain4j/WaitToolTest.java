package io.agentsync.langchain4j;

import static org.assertj.core.api.Assertions.assertThat;

import dev.langchain4j.agent.tool.ToolExecutionRequest;
import dev.langchain4j.data.message.AiMessage;
import dev.langchain4j.data.message.ChatMessage;
import dev.langchain4j.data.message.ToolExecutionResultMessage;
import dev.langchain4j.model.chat.ChatModel;
import dev.langchain4j.model.chat.request.ChatRequest;
import dev.langchain4j.model.chat.response.ChatResponse;
import dev.langchain4j.service.AiServices;
import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class WaitToolTest {

  private static final Duration MAX_WAIT = Duration.ofMinutes(1);

  /** An agent of LangChain4j. */
  interface Assistant {
    String answer(String task);
  }

  /** Calls the tool with a result, and answers with what the tool returned. */
  record ToolCallingModel(String result) implements ChatModel {
    @Override
    public ChatResponse doChat(ChatRequest request) {
      ChatMessage last = request.messages().get(request.messages().size() - 1);
      AiMessage next =
          last instanceof ToolExecutionResultMessage returned
              ? AiMessage.from(returned.text())
              : AiMessage.from(
                  ToolExecutionRequest.builder()
                      .id("1")
                      .name(request.toolSpecifications().get(0).name())
                      .arguments("{\"result\": \"%s\"}".formatted(result))
                      .build());
      return ChatResponse.builder().aiMessage(next).build();
    }
  }

  @Test
  void theModelsOfTwoAgentsWaitForEachOther() {
    try (AgentSynchronizer synchronizer = AgentSynchronizer.open("memory://together")) {
      CompletableFuture<String> writer =
          CompletableFuture.supplyAsync(() -> answer(synchronizer, "writer", "critic", MAX_WAIT));
      assertThat(answer(synchronizer, "critic", "writer", MAX_WAIT))
          .isEqualTo("{\"critic\":\"done by critic\",\"writer\":\"done by writer\"}")
          .isEqualTo(writer.join());
    }
  }

  @Test
  void theModelLearnsWhichAgentIsMissing() {
    try (AgentSynchronizer synchronizer = AgentSynchronizer.open("memory://alone")) {
      assertThat(answer(synchronizer, "writer", "critic", Duration.ofMillis(10)))
          .contains("TIMED_OUT before critic arrived");
    }
  }

  private static String answer(
      AgentSynchronizer synchronizer, String name, String other, Duration timeout) {
    ChatModel model = new ToolCallingModel("done by " + name);
    try (SyncJob job = synchronizer.job("article-7");
        Agent agent = job.agent(name).with(other).join()) {
      Assistant assistant =
          AiServices.builder(Assistant.class)
              .chatModel(model)
              .tools(new WaitTool(agent, "drafted", timeout))
              .build();
      return assistant.answer("Write about sync points.");
    }
  }
}
