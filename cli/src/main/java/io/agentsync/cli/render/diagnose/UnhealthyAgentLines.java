package io.agentsync.cli.render.diagnose;

import io.agentsync.cli.text.AdviceLines;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.TimeText;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.report.AgentTrouble;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Shows the agents that have died, failed or stopped responding while they hold up no wait. */
record UnhealthyAgentLines(String store, List<AgentTrouble> agents) {

  /** Returns a line for each of the first few agents, or nothing if there is none. */
  List<String> table(int most, Instant now, TextStyle style) {
    if (agents.isEmpty()) {
      return List.of();
    }
    List<AgentTrouble> worstFirst =
        new ArrayList<>(NameOrder.within(agents, it -> it.name().scope(), AgentTrouble::id));
    worstFirst.sort(Comparator.comparing(AgentTrouble::severity).reversed());
    List<String> lines = new ArrayList<>();
    for (AgentTrouble agent : worstFirst.subList(0, Math.min(most, agents.size()))) {
      String what = agent.died() ? " is dead" : ": " + agent.message();
      String when =
          agent.died()
              ? agent.endedAt().map(it -> ", last seen " + TimeText.ago(it, now)).orElse("")
              : "";
      lines.addAll(
          style.wrap(
              style.paint(Tone.BAD, Text.of("! ", agent.name().asAgent(), what))
                  + style.plain(when)));
      agent
          .clueBesidesMessage()
          .ifPresent(it -> lines.addAll(style.wrap(style.paint(Tone.MUTED, "  " + it))));
    }
    if (agents.size() > most) {
      lines.add("and %d more, which --all shows".formatted(agents.size() - most));
    }
    lines.add("");
    if (agents.stream().allMatch(it -> it.type() == HealthProblem.Type.FAILED_BLOCK)) {
      lines.addAll(
          style.wrap(
              "Fix the error, and run the agent again. The failure also stops counting once a cleanup with --stale-agents removes it."));
    } else {
      lines.addAll(
          AdviceLines.of(
              "",
              Text.of(
                  "To see the agents: ",
                  Text.syncDiag(agents.get(0).name().scope(), "registry").withStore(store)),
              style));
    }
    lines.add("");
    return lines;
  }

  /** Returns the last line for a store whose waits have no problem. */
  String verdict() {
    boolean one = agents.size() == 1;
    String state =
        agents.stream().allMatch(AgentTrouble::died)
            ? (one ? "is" : "are") + " dead"
            : (one ? "needs" : "need") + " attention";
    return "No wait has a problem, but %s %s"
        .formatted(Phrases.count(agents.size(), "agent"), state);
  }
}
