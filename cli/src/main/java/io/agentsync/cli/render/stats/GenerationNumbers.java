package io.agentsync.cli.render.stats;

import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.PlainLine;
import io.agentsync.cli.text.Table;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.TimeText;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.Straggler;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatistics;
import io.agentsync.model.WaitTimes;
import io.agentsync.model.report.AgentFigures;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.WaitHistory;
import io.agentsync.model.text.Phrases;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Statistics of generations: counts, wait times, and the agents that arrived last. */
record GenerationNumbers(WaitHistory history, SyncStatistics numbers, Map<String, Long> calledOff) {

  private static final int STRAGGLERS_SHOWN = 10;

  static GenerationNumbers of(WaitHistory history) {
    Map<String, Long> calledOff = new LinkedHashMap<>();
    calledOff.put("canceled", history.canceled());
    calledOff.put("abandoned", history.abandoned());
    calledOff.values().removeIf(number -> number == 0);
    return new GenerationNumbers(history, history.statistics(), calledOff);
  }

  /**
   * Returns the figures for people.
   *
   * @param openCost the most that a wait which is still open can have cost
   */
  List<String> lines(
      TextStyle style,
      Instant now,
      AgentRoles roles,
      Optional<Instant> waitingSince,
      Duration openCost,
      boolean verbose) {
    List<String> lines = new ArrayList<>(counts().lines(style, "READY"));
    if (!calledOff.isEmpty()) {
      lines.add(
          style.plain(
              "Not counted: "
                  + Phrases.each(calledOff.entrySet(), it -> it.getValue() + " " + it.getKey())));
    }
    numbers
        .waits()
        .ifPresent(
            waits ->
                lines.add(
                    style.plain(
                        "Wait time: median %s, p95 %s, max %s"
                            .formatted(
                                TimeText.exact(waits.median()),
                                TimeText.exact(waits.p95()),
                                TimeText.exact(waits.longest())))));
    history
        .since()
        .ifPresent(
            since ->
                lines.add(
                    style.plain(
                        "Period: since the oldest recorded wait, " + TimeText.ago(since, now))));
    waitingSince.ifPresent(
        since -> lines.add(style.plain("Longest current wait: " + TimeText.since(since, now))));
    AgentLabels labels = AgentLabels.of(history, roles);
    lines.addAll(CostliestAgent.lines(history, labels, openCost, style));
    lines.addAll(workers().lines(style, labels));
    List<ScopedName> charged = FailureCosts.charged(history.failures());
    lines.addAll(
        new FailureCosts(history.failures(), labels.byRole(charged)).lines(style, verbose));
    lines.addAll(withoutCause(style));
    List<AgentFigures.Delay> delays = history.agents().delays();
    List<Straggler> stragglers = labels.stragglers(delays);
    if (!stragglers.isEmpty()) {
      lines.add("");
      lines.addAll(stragglers(stragglers).lines(style));
      int more = stragglers.size() - STRAGGLERS_SHOWN;
      if (more > 0) {
        lines.add(style.paint(Tone.MUTED, "and %d more".formatted(more)));
      }
    }
    if (!stragglers.isEmpty() || !history.failures().isEmpty()) {
      String note =
          "Totals are summed over all waiting agents, so they can exceed the elapsed time";
      lines.addAll(style.wrap(style.paint(Tone.MUTED, note)));
    }
    if (labels.groupsByRole(charged)
        || labels.groupsByRole(delays.stream().map(AgentFigures.Delay::agent).toList())) {
      String note = "Agents are grouped by role (use -o plain to see each agent)";
      lines.addAll(style.wrap(style.paint(Tone.MUTED, note)));
    }
    return lines;
  }

  /** Accounts for the difference between the number of errors and the table of causes. */
  private List<String> withoutCause(TextStyle style) {
    long number = numbers.in(SyncState.ERROR) - history.failures().size();
    if (number <= 0) {
      return List.of();
    }
    String note =
        "No failure is listed for %s, as when all agents give up a wait"
            .formatted(Phrases.count(number, "error"));
    List<String> lines = new ArrayList<>(List.of(""));
    lines.addAll(style.wrap(style.plain(note)));
    return lines;
  }

  List<String> plain() {
    List<String> lines = new ArrayList<>();
    for (SyncState state : SyncState.values()) {
      lines.add(PlainLine.of("count", state, numbers.in(state)));
    }
    calledOff.forEach((word, number) -> lines.add(PlainLine.of(word, number)));
    if (history.partial() > 0) {
      lines.add(PlainLine.of("partial", history.partial()));
    }
    lines.add(PlainLine.of("successRate", successRate()));
    Optional<WaitTimes> waits = numbers.waits();
    lines.add(PlainLine.of("wait", "p50", waits.map(WaitTimes::median).map(JsonFields::decimal)));
    lines.add(PlainLine.of("wait", "p95", waits.map(WaitTimes::p95).map(JsonFields::decimal)));
    lines.add(PlainLine.of("wait", "max", waits.map(WaitTimes::longest).map(JsonFields::decimal)));
    lines.add(PlainLine.of("wait", "openSince", numbers.waitingSince().map(JsonFields::iso)));
    for (Straggler straggler : numbers.stragglers()) {
      lines.add(
          PlainLine.of(
              "straggler",
              straggler.agent(),
              straggler.timesLast(),
              JsonFields.decimal(straggler.cost())));
    }
    lines.addAll(new FailureCosts(history.failures()).plain());
    lines.addAll(workers().plain());
    return lines;
  }

  JsonFields json() {
    JsonFields byOutcome = new JsonFields();
    numbers.byOutcome().forEach((outcome, number) -> byOutcome.put(outcome.name(), number));
    JsonFields points =
        new JsonFields()
            .put("total", numbers.total())
            .put("byState", JsonFields.counts(SyncState.values(), numbers::in))
            .put("successRate", successRate())
            .put("byOutcome", byOutcome);
    calledOff.forEach(points::put);
    if (history.partial() > 0) {
      points.put("partial", history.partial());
    }
    Optional<WaitTimes> waits = numbers.waits();
    JsonFields wait =
        new JsonFields()
            .seconds("p50Seconds", waits.map(WaitTimes::median))
            .seconds("p95Seconds", waits.map(WaitTimes::p95))
            .seconds("maxSeconds", waits.map(WaitTimes::longest))
            .time("openSince", numbers.waitingSince());
    return new JsonFields()
        .put("syncPoints", points)
        .put("wait", wait)
        .put("stragglers", numbers.stragglers().stream().map(GenerationNumbers::straggler).toList())
        .all(new FailureCosts(history.failures()).json())
        .all(workers().json());
  }

  private WorkerNumbers workers() {
    return new WorkerNumbers(history.agents().tasks());
  }

  /** For people, a partial gather is neither completed nor a success. */
  private Table counts() {
    Table table =
        new Table("GENERATIONS", "READY", "SYNCING", "COMPLETED", "PARTIAL", "ERROR", "SUCCESS");
    if (history.partial() == 0) {
      table.hide("PARTIAL");
    }
    long whole = numbers.in(SyncState.COMPLETED) - history.partial();
    return table.row(
        Table.cell(Tone.STRONG, Long.toString(numbers.total())),
        number(numbers.in(SyncState.READY), Tone.PLAIN),
        number(numbers.in(SyncState.SYNCING), Tone.WAITING),
        number(whole, Tone.GOOD),
        number(history.partial(), Tone.WAITING),
        number(numbers.in(SyncState.ERROR), Tone.BAD),
        Table.cell(shareOfEnded(whole).map(GenerationNumbers::percent).orElse("-")));
  }

  private static Table stragglers(List<Straggler> stragglers) {
    Table table = new Table("LAST TO ARRIVE", "TIMES", "TOTAL WAIT");
    for (Straggler straggler : stragglers.stream().limit(STRAGGLERS_SHOWN).toList()) {
      table.row(
          Table.shortened(Tone.STRONG, straggler.agent()),
          Table.cell(Long.toString(straggler.timesLast())),
          Table.cell(TimeText.exact(straggler.cost())));
    }
    return table;
  }

  private static Table.Cell number(long number, Tone tone) {
    return Table.cell(number == 0 ? Tone.PLAIN : tone, Long.toString(number));
  }

  private Optional<BigDecimal> successRate() {
    return shareOfEnded(numbers.in(SyncState.COMPLETED));
  }

  private Optional<BigDecimal> shareOfEnded(long number) {
    long ended = numbers.in(SyncState.COMPLETED) + numbers.in(SyncState.ERROR);
    return ended == 0
        ? Optional.empty()
        : Optional.of(
            JsonFields.tidy(
                BigDecimal.valueOf(number)
                    .divide(BigDecimal.valueOf(ended), 4, RoundingMode.HALF_UP)));
  }

  private static JsonFields straggler(Straggler straggler) {
    return new JsonFields()
        .put("agent", straggler.agent())
        .put("timesLast", straggler.timesLast())
        .seconds("costSeconds", straggler.cost());
  }

  private static String percent(BigDecimal rate) {
    return JsonFields.tidy(rate.movePointRight(2)).toPlainString() + "%";
  }
}
