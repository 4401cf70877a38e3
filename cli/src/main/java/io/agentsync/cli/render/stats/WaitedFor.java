package io.agentsync.cli.render.stats;

import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.Table;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.TimeText;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.WaitCosts;
import io.agentsync.model.report.WaitCosts.AtSyncPoint;
import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.Phrases;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** The time that agents have waited: for whom, and where. */
record WaitedFor(WaitCosts costs) {

  private static final int ROWS = 10;

  /** Keeps the names and the total on one line. */
  private static final int MOST_COSTLIEST = 3;

  private record Row(String name, Duration time) {}

  /** Returns the rows, the costliest first. */
  private List<Row> rows(Function<ScopedName, String> labels) {
    Map<String, Duration> totals = new TreeMap<>();
    costs.byAgent().forEach((agent, it) -> totals.merge(labels.apply(agent), it, Duration::plus));
    return totals.entrySet().stream()
        .sorted(Map.Entry.<String, Duration>comparingByValue().reversed())
        .map(it -> new Row(it.getKey(), it.getValue()))
        .toList();
  }

  /**
   * Names the costliest agent, with all that are within a tenth of it.
   *
   * @param uncounted names no one if that much time, which is not among the costs, would be more
   */
  List<String> costliest(AgentLabels labels, Duration uncounted, TextStyle style) {
    // A role says more than a name only if the name is not used again.
    Function<ScopedName, String> oneOffs =
        labels.byRole(costs.byAgent().keySet().stream().filter(labels::isOneOff).toList());
    List<Row> rows = rows(it -> labels.isOneOff(it) ? oneOffs.apply(it) : labels.of(it));
    if (rows.isEmpty() || rows.get(0).time.compareTo(uncounted) < 0) {
      return List.of();
    }
    Duration most = rows.get(0).time;
    Duration least = most.minus(most.dividedBy(10));
    List<String> names =
        rows.stream()
            .filter(it -> it.time.compareTo(least) >= 0)
            .map(Row::name)
            .sorted(NameOrder.BY_VALUE)
            .toList();
    String total =
        names.size() == 1
            ? TimeText.exact(most) + " in total"
            : "about %s each in total".formatted(TimeText.exact(most));
    return style.wrap(
        style.plain("Costliest agent: ")
            + style.paint(
                Tone.STRONG,
                names.size() > MOST_COSTLIEST
                    ? Phrases.first(names, MOST_COSTLIEST - 1)
                    : Phrases.and(names))
            + style.plain(" cost the others " + total));
  }

  /** Names the sync points that cost most, unless there is only one. */
  List<String> syncPoints(TextStyle style) {
    if (costs.syncPoints() < 2) {
      return List.of();
    }
    long more = costs.syncPoints() - costs.costliest().size();
    return style.wrap(
        style.plain(
            "Total by sync point: "
                + Phrases.each(costs.costliest(), WaitedFor::atSyncPoint)
                + (more > 0 ? "; and %d more".formatted(more) : "")),
        2);
  }

  private static String atSyncPoint(AtSyncPoint point) {
    return point.id()
        + " "
        + TimeText.exact(point.total())
        + point.usual().map(it -> " (usually " + TimeText.exact(it) + ")").orElse("");
  }

  List<String> table(AgentLabels labels, TextStyle style) {
    List<Row> rows =
        NameOrder.within(rows(labels.byRole(costs.byAgent().keySet())), Row::time, Row::name);
    if (rows.isEmpty()) {
      return List.of();
    }
    Table table = new Table("WAITED FOR", "TOTAL WAIT (summed over all waiting agents)");
    for (Row row : rows.stream().limit(ROWS).toList()) {
      table.row(Table.shortened(Tone.STRONG, row.name), Table.cell(TimeText.exact(row.time)));
    }
    List<String> lines = new ArrayList<>(List.of(""));
    lines.addAll(table.lines(style));
    if (rows.size() > ROWS) {
      lines.add(style.paint(Tone.MUTED, "and %d more".formatted(rows.size() - ROWS)));
    }
    return lines;
  }

  JsonFields json() {
    return new JsonFields()
        .put(
            "waitedFor",
            rows(ScopedName::id).stream()
                .filter(it -> it.time.toMillis() > 0)
                .map(it -> new JsonFields().put("agent", it.name).seconds("seconds", it.time))
                .toList());
  }
}
