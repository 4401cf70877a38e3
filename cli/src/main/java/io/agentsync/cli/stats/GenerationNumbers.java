package io.agentsync.cli.stats;

import io.agentsync.cli.render.AgentRoles;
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
import io.agentsync.model.report.WaitHistory;
import io.agentsync.model.text.Phrases;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Statistics of generations: counts, wait times, and the agents that arrived last. */
record GenerationNumbers(SyncStatistics numbers, Map<String, Long> calledOff) {

  private static final int STRAGGLERS_SHOWN = 10;

  static GenerationNumbers of(WaitHistory history) {
    Map<String, Long> calledOff = new LinkedHashMap<>();
    calledOff.put("canceled", history.canceled());
    calledOff.put("abandoned", history.abandoned());
    calledOff.values().removeIf(number -> number == 0);
    return new GenerationNumbers(history.statistics(), calledOff);
  }

  List<String> lines(TextStyle style, Instant now, AgentRoles roles) {
    List<String> lines = new ArrayList<>(counts().lines(style));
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
    numbers
        .waitingSince()
        .ifPresent(
            since -> lines.add(style.plain("Longest current wait: " + TimeText.since(since, now))));
    FailureCosts costs = new FailureCosts(numbers.failures(), roles);
    lines.addAll(costs.lines(style));
    List<Straggler> stragglers = roles.group(numbers.stragglers());
    if (!stragglers.isEmpty()) {
      lines.add("");
      lines.addAll(stragglers(stragglers).lines(style));
      int more = stragglers.size() - STRAGGLERS_SHOWN;
      if (more > 0) {
        lines.add(style.paint(Tone.MUTED, "and %d more".formatted(more)));
      }
    }
    if (costs.grouped() || stragglers.size() < numbers.stragglers().size()) {
      String note = "Agents are grouped by role (use -o plain to see each agent)";
      lines.addAll(style.wrap(style.paint(Tone.MUTED, note)));
    }
    return lines;
  }

  List<String> plain() {
    List<String> lines = new ArrayList<>();
    for (SyncState state : SyncState.values()) {
      lines.add(PlainLine.of("count", state, numbers.in(state)));
    }
    calledOff.forEach((word, number) -> lines.add(PlainLine.of(word, number)));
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
    lines.addAll(new FailureCosts(numbers.failures(), AgentRoles.NONE).plain());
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
        .all(new FailureCosts(numbers.failures(), AgentRoles.NONE).json());
  }

  private Table counts() {
    Table table = new Table("GENERATIONS", "READY", "SYNCING", "COMPLETED", "ERROR", "SUCCESS");
    return table.row(
        Table.cell(Tone.STRONG, Long.toString(numbers.total())),
        number(SyncState.READY, Tone.PLAIN),
        number(SyncState.SYNCING, Tone.WAITING),
        number(SyncState.COMPLETED, Tone.GOOD),
        number(SyncState.ERROR, Tone.BAD),
        Table.cell(successRate().map(GenerationNumbers::percent).orElse("-")));
  }

  private static Table stragglers(List<Straggler> stragglers) {
    Table table = new Table("LAST TO ARRIVE", "TIMES", "OTHERS WAITED");
    for (Straggler straggler : stragglers.stream().limit(STRAGGLERS_SHOWN).toList()) {
      table.row(
          Table.shortened(Tone.STRONG, straggler.agent()),
          Table.cell(Long.toString(straggler.timesLast())),
          Table.cell(TimeText.exact(straggler.cost())));
    }
    return table;
  }

  private Table.Cell number(SyncState state, Tone tone) {
    long number = numbers.in(state);
    return Table.cell(number == 0 ? Tone.PLAIN : tone, Long.toString(number));
  }

  private Optional<BigDecimal> successRate() {
    return numbers.successRate().isEmpty()
        ? Optional.empty()
        : Optional.of(
            JsonFields.tidy(
                BigDecimal.valueOf(numbers.successRate().getAsDouble())
                    .setScale(4, RoundingMode.HALF_UP)));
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
