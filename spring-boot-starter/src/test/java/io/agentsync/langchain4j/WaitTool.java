package io.agentsync.langchain4j;

import dev.langchain4j.agent.tool.P;
import dev.langchain4j.agent.tool.Tool;
import io.agentsync.Agent;
import java.time.Duration;
import java.util.Map;

/** Lets an agent's model wait for the other agents and exchange results with them. */
record WaitTool(Agent agent, String syncPoint, Duration timeout) {

  @Tool("Waits until all agents have finished, and returns each agent's result")
  Map<String, String> waitForAll(@P("your own result, in one sentence") String result)
      throws InterruptedException {
    return agent.at(syncPoint).within(timeout).exchange(result, String.class);
  }
}
