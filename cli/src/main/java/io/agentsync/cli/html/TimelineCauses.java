package io.agentsync.cli.html;

import io.agentsync.cli.html.TimelineEntry.Style;
import io.agentsync.cli.render.AgentRoles;
import io.agentsync.cli.text.TimeText;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.FailedGeneration;
import io.agentsync.model.Remedy;
import io.agentsync.model.SyncStatistics;
import io.agentsync.model.text.Phrases;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The causes on the page, each with the waiting time that it has cost.
 *
 * @param open the causes of open waits, the worst first
 */
record TimelineCauses(
    List<Cause> open, SyncStatistics statistics, AgentRoles roles, List<TimelineEntry> entries) {

  private static final int SHOWN = 4;
  private static final int MOST_PLACES = 3;

  /** A cause, and the generations that it concerns. */
  private record Card(Style style, Cause cause, Duration cost, List<Html> places) {}

  Html html() {
    return Html.of(
        "%s%s%s",
        Html.section(
            "Needs attention now",
            "Wait times are totals for all waiting agents. A wait with two causes counts toward both.",
            cards(open.stream().filter(Cause::urgent).map(this::ofOpenWaits).toList())),
        Html.section(
            "Past failures",
            "Sorted by time lost: the total that all agents spent waiting, up to the deadline.",
            cards(ofFailures())),
        Html.section(
            "Normal waits",
            "These are not failures: faster agents wait for slower ones.",
            Html.of(
                "%s%s",
                cards(
                    open.stream().filter(cause -> !cause.urgent()).map(this::ofOpenWaits).toList()),
                stragglers())));
  }

  private Card ofOpenWaits(Cause cause) {
    List<TimelineEntry> waits = entriesOf(cause).toList();
    return new Card(
        cause.urgent() ? Style.STUCK : Style.OPEN,
        cause,
        waits.stream()
            .map(wait -> wait.times().cost(wait.now()))
            .reduce(Duration.ZERO, Duration::plus),
        waits.stream().map(TimelineEntry::link).toList());
  }

  private List<Card> ofFailures() {
    Map<Object, List<FailedGeneration>> alike = new LinkedHashMap<>();
    Comparator<FailedGeneration> byEnd =
        Comparator.comparing(failure -> failure.cause().since().orElse(Instant.MIN));
    for (FailedGeneration failure :
        statistics.failures().stream().sorted(byEnd.reversed()).toList()) {
      Cause cause = failure.cause();
      // The reason of an abort is in its evidence.
      String reason = cause.kind() == CauseKind.ABORTED ? cause.evidence() : "";
      alike
          .computeIfAbsent(
              List.of(cause.agents(), cause.message(), reason), any -> new ArrayList<>())
          .add(failure);
    }
    return alike.values().stream()
        .map(this::ofAlike)
        .sorted(Comparator.comparing(Card::cost).reversed())
        .toList();
  }

  private Card ofAlike(List<FailedGeneration> failures) {
    return new Card(
        Style.FAILED,
        failures.get(0).cause(),
        failures.stream().map(FailedGeneration::cost).reduce(Duration.ZERO, Duration::plus),
        failures.stream().map(this::place).toList());
  }

  private Html place(FailedGeneration failure) {
    Cause cause = failure.cause();
    return entriesOf(cause)
        .filter(entry -> entry.times().number() == failure.number())
        .findFirst()
        .map(TimelineEntry::link)
        .orElseGet(
            () ->
                Html.of(
                    "<span>%s</span>",
                    TimelineEntry.name(cause.syncId(), failure.number(), cause.run())));
  }

  private Stream<TimelineEntry> entriesOf(Cause cause) {
    return entries.stream().filter(entry -> entry.causes().contains(cause));
  }

  private static Html cards(List<Card> cards) {
    return Html.folded(cards, SHOWN, "cause", TimelineCauses::card);
  }

  private static Html card(Card card) {
    Cause cause = card.cause();
    String times =
        card.places().size() > 1 ? times(card.places().size()) + ", most recently on " : "";
    return Html.of(
        """
        <article class='%s'><h3>%s</h3><p class='cost'><b>%s</b> %s</p>
        <dl><dt>Evidence</dt><dd>%s%s</dd>%s
        <dt>When</dt><dd>%s</dd><dt>Where</dt><dd class='places'>%s</dd></dl></article>""",
        card.style(),
        cause.message(),
        TimeText.exact(card.cost()),
        cause.over() ? "lost" : "spent waiting so far",
        cause.evidence(),
        cause.waits().size() < 2
            ? Html.NONE
            : Html.folded(cause.waits(), MOST_PLACES, "wait", wait -> Html.of("<p>%s</p>", wait)),
        whatToDo(cause.remedies()),
        cause
            .since()
            .map(time -> (cause.over() ? times : "since ") + TimeText.date(time))
            .orElse("now"),
        card.places().isEmpty()
            ? Phrases.first(cause.syncIds(), MOST_PLACES)
            : Html.folded(card.places(), MOST_PLACES, "generation", place -> place));
  }

  private static Html whatToDo(List<Remedy> remedies) {
    return remedies.isEmpty()
        ? Html.NONE
        : Html.of(
            "<dt>What to do</dt><dd class='next'>%s</dd>",
            Html.each(remedies, TimelineCauses::remedy));
  }

  private static Html remedy(Remedy remedy) {
    return Html.of(
        "<p>%s</p>%s",
        remedy.advice(),
        remedy.command().isEmpty() ? Html.NONE : Html.of("<code>%s</code>", remedy.line()));
  }

  private Html stragglers() {
    return Html.folded(
        roles.group(statistics.stragglers()),
        SHOWN,
        "agent",
        last ->
            Html.of(
                "<p class='slow'><span><b>%s</b> was last to arrive %s</span> <span>others waited <b>%s</b></span></p>",
                last.agent(), times(last.timesLast()), TimeText.exact(last.cost())));
  }

  static String times(long number) {
    return number == 1 ? "once" : number == 2 ? "twice" : number + " times";
  }
}
