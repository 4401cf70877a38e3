package io.agentsync.cli.html;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Maps times to positions on the timeline. Pauses, in which no agent was waiting, are compressed.
 */
final class TimeAxis {

  static final int COLUMNS = 100;

  /** The axis uses the roundest times that give it at least this many labels. */
  private static final int LABELS = 3;

  /** The share of the axis that a label needs in order to be readable on a phone. */
  private static final double LABEL_WIDTH = 0.2;

  /** The round intervals, in seconds, from a day down to a second. */
  private static final List<Integer> STEPS =
      List.of(
          86_400, 43_200, 21_600, 10_800, 3_600, 1_800, 900, 600, 300, 120, 60, 30, 15, 10, 5, 2,
          1);

  /** A pause is marked if it takes more than this share of the whole time. */
  private static final double LONG_PAUSE = 0.025;

  private final List<Span> spans = new ArrayList<>();
  private final List<Double> longPauses = new ArrayList<>();
  private final double length;

  /** A time in which agents waited, and where it begins on the compressed axis; in milliseconds. */
  private record Span(long from, long to, double at) {
    double end() {
      return at + (to - from);
    }
  }

  /** A labeled time, and its place on the compressed axis. */
  private record Tick(Instant time, double at) {}

  /** Lays out one entry or more. */
  TimeAxis(List<TimelineEntry> entries) {
    TreeMap<Long, Long> busy = new TreeMap<>();
    for (TimelineEntry entry :
        entries.stream().sorted(Comparator.comparing(TimelineEntry::from)).toList()) {
      long from = entry.from().toEpochMilli();
      boolean joins = !busy.isEmpty() && from <= busy.lastEntry().getValue();
      busy.merge(joins ? busy.lastKey() : from, entry.to().toEpochMilli() + 1, Math::max);
    }
    double waited = busy.entrySet().stream().mapToDouble(it -> it.getValue() - it.getKey()).sum();
    double longestPause = waited / Math.max(10, busy.size());
    long whole = busy.lastEntry().getValue() - busy.firstKey();
    Span last = new Span(busy.firstKey(), busy.firstKey(), 0);
    for (Map.Entry<Long, Long> next : busy.entrySet()) {
      double pause = next.getKey() - last.to();
      if (pause > Math.max(longestPause, whole * LONG_PAUSE)) {
        longPauses.add(last.end() + longestPause / 2);
      }
      last = new Span(next.getKey(), next.getValue(), last.end() + Math.min(pause, longestPause));
      spans.add(last);
    }
    this.length = last.end();
  }

  int column(Instant time) {
    long millis = time.toEpochMilli();
    Span in = spans.get(0);
    for (Span span : spans) {
      in = span.from() > millis ? in : span;
    }
    double place = Math.min(in.end(), in.at() + (millis - in.from()));
    return (int) Math.max(0, Math.min(COLUMNS - 1, COLUMNS * place / length));
  }

  /** Returns labels at round times. Each one extends to the next, so that they cannot overlap. */
  Html labels() {
    List<Tick> ticks = List.of();
    for (int i = 0; i < STEPS.size() && ticks.size() < LABELS; i++) {
      List<Tick> finer = ticks(STEPS.get(i) * 1000L);
      ticks = finer.size() > ticks.size() ? finer : ticks;
    }
    if (ticks.isEmpty()) {
      ticks = List.of(new Tick(Instant.ofEpochMilli(spans.get(0).from()), 0));
    }
    boolean seconds = ticks.stream().anyMatch(tick -> tick.time().getEpochSecond() % 60 != 0);
    List<Html> labels = new ArrayList<>();
    for (int i = 0; i < ticks.size(); i++) {
      Tick tick = ticks.get(i);
      boolean newDay = i == 0 || !day(tick).equals(day(ticks.get(i - 1)));
      String pattern = (newDay ? "MMM\u00a0d " : "") + (seconds ? "HH:mm:ss" : "HH:mm");
      double next = i + 1 < ticks.size() ? ticks.get(i + 1).at() : length;
      labels.add(
          Html.of(
              "<time style='margin-left:%.1f%%;width:%.1f%%'>%s</time>",
              i == 0 ? percent(tick.at()) : 0,
              percent(next - tick.at()),
              DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH)
                  .format(tick.time().atOffset(ZoneOffset.UTC))));
    }
    return Html.each(labels, label -> label);
  }

  /** Returns the multiples of a step, in milliseconds, that have room for a label. */
  private List<Tick> ticks(long step) {
    List<Tick> ticks = new ArrayList<>();
    double room = length * LABEL_WIDTH;
    for (double free = 0; free <= length - room; ) {
      long round = Math.floorDiv(timeAt(free) + step - 1, step) * step;
      round = Math.max(round, Math.floorDiv(endOfPause(round), step) * step);
      double at = placeOf(round);
      if (at <= length - room) {
        ticks.add(new Tick(Instant.ofEpochMilli(round), at));
      }
      free = at + room;
    }
    return ticks;
  }

  /** Returns the end of the compressed pause around a time, or else that time itself. */
  private long endOfPause(long millis) {
    for (int i = 1; i < spans.size(); i++) {
      Span before = spans.get(i - 1);
      Span next = spans.get(i);
      boolean compressed = next.from() - before.to() > next.at() - before.end() + 1;
      if (compressed && before.to() < millis && millis < next.from()) {
        return next.from();
      }
    }
    return millis;
  }

  private static Instant day(Tick tick) {
    return tick.time().truncatedTo(ChronoUnit.DAYS);
  }

  /** Rounds down, so that the widths of all labels never add up to more than the axis. */
  private double percent(double part) {
    return Math.floor(1000 * part / length) / 10;
  }

  Html pauses() {
    return Html.each(
        longPauses, place -> Html.of("<u style='left:%.1f%%'></u>", 100 * place / length));
  }

  /** Returns the first millisecond at or after a place. Time runs evenly through a pause. */
  private long timeAt(double place) {
    Span before = spans.get(0);
    for (Span span : spans) {
      if (place < span.at()) {
        double share = (place - before.end()) / (span.at() - before.end());
        return before.to() + (long) Math.ceil(share * (span.from() - before.to()));
      }
      if (place <= span.end()) {
        return span.from() + (long) Math.ceil(place - span.at());
      }
      before = span;
    }
    return before.to();
  }

  /** Returns the place of a time; the inverse of {@link #timeAt}. */
  private double placeOf(long millis) {
    Span before = spans.get(0);
    for (Span span : spans) {
      if (millis < span.from()) {
        double share = (double) (millis - before.to()) / (span.from() - before.to());
        return before.end() + share * (span.at() - before.end());
      }
      if (millis <= span.to()) {
        return span.at() + (millis - span.from());
      }
      before = span;
    }
    return length;
  }
}
