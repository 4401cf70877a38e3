package io.agentsync.spring;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.module.SimpleModule;
import dev.langchain4j.agent.tool.ToolExecutionRequest;
import dev.langchain4j.data.message.AiMessage;
import dev.langchain4j.model.output.TokenUsage;
import org.springframework.stereotype.Component;

@Component
class LangChain4jJson extends SimpleModule {

  LangChain4jJson() {
    setMixInAnnotation(AiMessage.class, Built.class);
    setMixInAnnotation(AiMessage.Builder.class, Built.class);
    setMixInAnnotation(ToolExecutionRequest.class, Built.class);
    setMixInAnnotation(ToolExecutionRequest.Builder.class, Built.class);
    setMixInAnnotation(TokenUsage.class, Counts.class);
  }

  @JsonAutoDetect(fieldVisibility = JsonAutoDetect.Visibility.ANY)
  abstract static class Built {
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    Built(AiMessage.Builder builder) {}

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    Built(ToolExecutionRequest.Builder builder) {}
  }

  @JsonIncludeProperties({"inputTokenCount", "outputTokenCount", "totalTokenCount"})
  abstract static class Counts {
    @JsonProperty("inputTokenCount")
    Integer inputTokenCount;

    @JsonProperty("outputTokenCount")
    Integer outputTokenCount;

    @JsonProperty("totalTokenCount")
    Integer totalTokenCount;

    @JsonCreator
    Counts(
        @JsonProperty("inputTokenCount") Integer input,
        @JsonProperty("outputTokenCount") Integer output,
        @JsonProperty("totalTokenCount") Integer total) {}
  }
}
