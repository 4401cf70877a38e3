package io.agentsync.cli.render;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Places times in the columns of one clock. Pauses, in which no agent waited, are shortened. */
final class TimeAxis {

  static final int COLUMNS = 100;

  private static final int LABELS = 4;
  private static final DateTimeFormatter LABEL =
      DateTimeFormatter.ofPattern("d\u00a0MMM HH:mm:ss", Locale.ENGLISH).withZone(ZoneOffset.UTC);

  /** A pause is marked if it takes more than this share of the whole time. */
  private static final double LONG_PAUSE = 0.025;

  private final List<Span> spans = new ArrayList<>();
  private final List<Double> longPauses = new ArrayList<>();
  private final double length;

  /** A time in which agents waited, and where it begins on the shortened clock; in milliseconds. */
  private record Span(long from, long to, double at) {
    double end() {
      return at + (to - from);
    }
  }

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

  static String label(Instant time) {
    return LABEL.format(time);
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

  /** Returns labels at equal distances, so that they cannot overlap. */
  Html labels() {
    return Html.each(
        IntStream.range(0, LABELS).mapToObj(i -> timeAt(length * i / LABELS)).toList(),
        time -> Html.of("<time>%s</time>", label(time)));
  }

  Html pauses() {
    return Html.each(
        longPauses, place -> Html.of("<u style='left:%.1f%%'></u>", 100 * place / length));
  }

  /** Returns the time at a place; in a pause, its end. */
  private Instant timeAt(double place) {
    Span in = spans.stream().filter(span -> span.end() > place).findFirst().orElseThrow();
    return Instant.ofEpochMilli(in.from() + (long) Math.max(0, place - in.at()));
  }
}
