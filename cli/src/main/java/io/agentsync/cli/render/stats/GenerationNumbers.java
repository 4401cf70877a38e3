package io.agentsync.cli.render.stats;

import io.agentsync.cli.render.stats.StatsReport.Detail;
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
import io.agentsync.model.report.ChargedWait;
import io.agentsync.model.report.ChargedWait.Close;
import io.agentsync.model.report.WaitHistory;
import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.Phrases;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Statistics of generations: counts, wait times, and where the time has gone. */
record GenerationNumbers(WaitHistory history, SyncStatistics numbers, Map<String, Long> calledOff) {

  private static final int MOST_GUESTS = 5;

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
   * @param openCost the most that a gather which is still open can have cost
   * @param namesPeriod whether to say how far the figures go back
   */
  List<String> lines(
      TextStyle style,
      Instant now,
      AgentRoles roles,
      Optional<Instant> waitingSince,
      Duration openCost,
      boolean namesPeriod,
      Detail detail,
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
        .ifPresent(waits ->
            lines.add(
                style.plain(
                    "Wait time: median %s, p95 %s, max %s"
                        .formatted(
                            TimeText.exact(waits.median()),
                            TimeText.exact(waits.p95()),
                            TimeText.exact(waits.longest())))));
    AgentLabels labels = AgentLabels.of(history, roles);
    WaitedFor costs = new WaitedFor(history.costs());
    if (detail == Detail.SUMMARY) {
      lines.addAll(costs.costliest(labels, openCost, style));
      return lines;
    }
    if (namesPeriod && history.since().isPresent()) {
      String ago = TimeText.ago(history.since().get(), now);
      lines.add(style.plain("Period: since the oldest recorded wait, " + ago));
    }
    waitingSince.ifPresent(
        since -> lines.add(style.plain("Longest current wait: " + TimeText.since(since, now))));
    lines.addAll(costs.costliest(labels, openCost, style));
    lines.addAll(costs.syncPoints(style));
    lines.addAll(workers().lines(style, labels));
    lines.addAll(costs.table(labels, style));
    if (labels.groupsByRole(history.costs().byAgent().keySet())) {
      String note = "Agents are grouped by role (use -o json to see each agent)";
      lines.addAll(style.wrap(style.paint(Tone.MUTED, note)));
    }
    if (history.costs().chainsCut()) {
      lines.addAll(style.wrap(style.plain(StatsReport.CHAINS_CUT)));
    }
    if (detail == Detail.WITHOUT_LONG_WAITS) {
      return lines;
    }
    List<ChargedWait> longest = history.costs().longest();
    lines.addAll(new LongWaits(longest).lines(labels, now, style));
    long listed = longest.stream().filter(it -> it.heading().close() == Close.FAILED).count();
    // Otherwise, the long waits have already named every cause.
    if (verbose || listed < history.failures().size()) {
      lines.addAll(new FailureCosts(history.failures()).lines(style, verbose));
    }
    return lines;
  }

  /** Names the guests that have been dropped, the most frequent first. */
  List<String> drops(Instant now, TextStyle style) {
    Map<String, Integer> counts = new TreeMap<>(NameOrder.BY_VALUE);
    Instant latest = Instant.MIN;
    for (WaitHistory.Drop drop : history.drops()) {
      drop.guests().forEach(it -> counts.merge(it, 1, Integer::sum));
      latest = drop.at().isAfter(latest) ? drop.at() : latest;
    }
    if (counts.isEmpty()) {
      return List.of();
    }
    List<String> each =
        counts.entrySet().stream()
            .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
            .map(
                it -> it.getKey() + (it.getValue() == 1 ? " once" : " " + it.getValue() + " times"))
            .toList();
    String words =
        "%s (latest %s)".formatted(Phrases.first(each, MOST_GUESTS), TimeText.ago(latest, now));
    return style.wrap(style.paint(Tone.WAITING, "Dropped: ") + style.plain(words));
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
        .all(new WaitedFor(history.costs()).json())
        .all(new LongWaits(history.costs().longest()).json())
        .all(workers().json());
  }

  private WorkerNumbers workers() {
    return new WorkerNumbers(history.agents().tasks());
  }

  /** For people, a partial gather or a phase with a drop is neither completed nor a success. */
  private Table counts() {
    Table table =
        new Table("GENERATIONS", "READY", "SYNCING", "COMPLETED", "PARTIAL", "ERROR", "SUCCESS");
    long partial = history.partial() + history.drops().size();
    if (partial == 0) {
      table.hide("PARTIAL");
    }
    long whole = numbers.in(SyncState.COMPLETED) - partial;
    return table.row(
        Table.cell(Tone.STRONG, Long.toString(numbers.total())),
        number(numbers.in(SyncState.READY), Tone.PLAIN),
        number(numbers.in(SyncState.SYNCING), Tone.WAITING),
        number(whole, Tone.GOOD),
        number(partial, Tone.WAITING),
        number(numbers.in(SyncState.ERROR), Tone.BAD),
        Table.cell(shareOfEnded(whole).map(GenerationNumbers::percent).orElse("-")));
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
