package io.agentsync.cli.render.stats;

import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.TimeText;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.WaitHistory;
import io.agentsync.model.text.Phrases;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** The agent for which others have waited longest, in successful and failed waits together. */
final class CostliestAgent {

  private record Cost(ScopedName agent, String where, Duration time) {}

  private CostliestAgent() {}

  /** Names no one if a wait that is still open may have cost more, which is {@code openCost}. */
  static List<String> lines(
      WaitHistory history, AgentLabels labels, Duration openCost, TextStyle style) {
    List<Cost> costs = costs(history);
    if (costs.isEmpty()) {
      return List.of();
    }
    List<ScopedName> agents = costs.stream().map(Cost::agent).toList();
    // A role says more than a name only if the name is not used again.
    Function<ScopedName, String> oneOffs =
        labels.byRole(agents.stream().filter(labels::isOneOff).toList());
    Map<String, List<Cost>> rows = new TreeMap<>();
    for (Cost cost : costs) {
      ScopedName agent = cost.agent();
      String label = labels.isOneOff(agent) ? oneOffs.apply(agent) : labels.of(agent);
      rows.computeIfAbsent(label, any -> new ArrayList<>()).add(cost);
    }
    Map<String, Duration> totals = new TreeMap<>();
    rows.forEach((label, own) -> own.forEach(it -> totals.merge(label, it.time(), Duration::plus)));
    Map.Entry<String, Duration> worst =
        Collections.max(totals.entrySet(), Map.Entry.comparingByValue());
    if (worst.getValue().compareTo(openCost) < 0) {
      return List.of();
    }
    Map<String, Duration> parts = new TreeMap<>();
    rows.getOrDefault(worst.getKey(), List.of())
        .forEach(it -> parts.merge(it.where(), it.time(), Duration::plus));
    String where =
        parts.size() == 1
            ? Phrases.list(parts.keySet())
            : "("
                + Phrases.each(
                    parts.entrySet(), it -> TimeText.exact(it.getValue()) + " " + it.getKey())
                + ")";
    return style.wrap(
        style.plain("Costliest agent: ")
            + style.paint(Tone.STRONG, worst.getKey())
            + style.plain(
                " cost the others %s in total %s"
                    .formatted(TimeText.exact(worst.getValue()), where)));
  }

  private static List<Cost> costs(WaitHistory history) {
    List<Cost> costs = new ArrayList<>();
    history
        .agents()
        .delays()
        .forEach(it -> costs.add(new Cost(it.agent(), "by arriving last", it.cost())));
    history
        .agents()
        .tasks()
        .forEach(it -> costs.add(new Cost(it.worker(), "in partial gathers", it.delay())));
    for (WaitHistory.Failed failure : history.failures()) {
      // The workers that have kept a gather open need not be those that have failed.
      for (String agent :
          failure.keptOpen().isEmpty() ? failure.charged() : failure.keptOpen().keySet()) {
        costs.add(
            new Cost(
                new ScopedName(agent, failure.scope()), "in failed waits", failure.costOf(agent)));
      }
    }
    costs.removeIf(it -> it.time().isZero());
    return costs;
  }
}
