package io.agentsync.cli.html;

import io.agentsync.cli.text.TimeText;
import io.agentsync.model.Cause;
import io.agentsync.model.GenerationTimes;
import io.agentsync.model.text.Phrases;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One generation on the page: a line that opens to its causes and the waits of its agents.
 *
 * @param index its place among all entries, by which links find it
 */
record TimelineEntry(int index, GenerationTimes times, List<Cause> causes, Instant now) {

  /** Keeps the page of a large team small enough to email. */
  private static final int FIRST_AND_LAST = 6;

  /** The styles of marks. Where marks overlap, the later style wins: the present over the past. */
  enum Style {
    GOOD,
    LAST,
    OPEN,
    ABSENT,
    FAILED,
    /** An agent that was missing from a generation that failed. */
    MISSED,
    STUCK,
    /** An agent that is missing from a generation that needs attention now. */
    MISSING
  }

  Style style() {
    return times
        .outcome()
        .map(outcome -> outcome.success() ? Style.GOOD : Style.FAILED)
        .orElse(causes.stream().anyMatch(Cause::urgent) ? Style.STUCK : Style.OPEN);
  }

  Instant from() {
    return Collections.min(times.arrivals().values());
  }

  Instant to() {
    // The clocks of two machines may put an end before the first arrival.
    return Collections.max(List.of(from(), times.waitedUntil(now)));
  }

  String name() {
    return name(times.syncId(), times.number(), times.run());
  }

  static String name(String syncId, long number, Optional<String> run) {
    return syncId + "#" + number + run.map(name -> " (run " + name + ")").orElse("");
  }

  Html link() {
    return Html.of("<a href='#g%d'>%s</a>", index, name());
  }

  /** Returns how the generation ended, and why. */
  String result() {
    return times
            .outcome()
            .map(outcome -> outcome + " after ")
            .orElse(to().isBefore(now) ? "overdue after " : "waiting for ")
        + waitedSince(from())
        + causes.stream()
            .findFirst()
            .map(Cause::message)
            .or(() -> times.last().map(agent -> agent + " arrived last"))
            .map(why -> "; " + why)
            .orElse("");
  }

  String waitedSince(Instant arrival) {
    return TimeText.exact(Duration.between(arrival, to()));
  }

  Html html() {
    return Html.of(
        "<details class='generation %s'><summary><b>%s</b> %s <time>%s</time></summary><div id='g%d'>%s<p><b>Wait times at %s</b></p><div class='waits'>%s</div>%s</div></details>",
        style(),
        name("", times.number(), times.run()),
        result(),
        TimeText.date(from()),
        index,
        Html.each(causes, this::note),
        times.syncId(),
        waits(),
        times.missing().isEmpty()
            ? Html.NONE
            : Html.of("<p><b>Missing:</b> %s</p>", Phrases.list(times.missing())));
  }

  /** The heading names only the first cause, so the evidence for any other has to name its own. */
  private Html note(Cause cause) {
    String subject = cause.equals(causes.get(0)) ? "" : cause.message() + ": ";
    return Html.of("<p class='note'>%s%s</p>", subject, cause.evidence());
  }

  private Html waits() {
    List<Map.Entry<String, Instant>> all = List.copyOf(times.arrivals().entrySet());
    int between = all.size() - 2 * FIRST_AND_LAST;
    return between < 2
        ? Html.each(all, this::bar)
        : Html.of(
            "%s<p class='note'>%d more agents arrived in between</p>%s",
            Html.each(all.subList(0, FIRST_AND_LAST), this::bar),
            between,
            Html.each(all.subList(FIRST_AND_LAST + between, all.size()), this::bar));
  }

  private Html bar(Map.Entry<String, Instant> arrival) {
    long waited = Math.max(0, Duration.between(arrival.getValue(), to()).toMillis());
    long whole = Math.max(1, Duration.between(from(), to()).toMillis());
    return Html.of(
        "<span>%s</span><i style='width:%d%%'></i><span>%s</span>",
        arrival.getKey(), 100 * waited / whole, waitedSince(arrival.getValue()));
  }
}
