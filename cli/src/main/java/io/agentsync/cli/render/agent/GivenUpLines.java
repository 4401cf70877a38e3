package io.agentsync.cli.render.agent;

import io.agentsync.model.report.Desertion;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.text.Text;
import java.util.ArrayList;
import java.util.List;

/** Tells an agent that was stopped whom it had been waiting for, and why. */
public final class GivenUpLines {
  private GivenUpLines() {}

  public static List<Text> of(String agent, Desertion wait) {
    List<Text> lines = new ArrayList<>();
    if (!wait.neverArrived().isEmpty()) {
      lines.add(
          Text.format(
              "%s was waiting for %s.", Text.agent(agent), Text.agents(wait.neverArrived())));
    }
    wait.cause()
        .map(Explanation::summary)
        .ifPresent(it -> lines.addAll(List.of(Text.of("Cause: ", it.get(0)), it.get(1))));
    return lines;
  }
}
