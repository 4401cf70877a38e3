package io.agentsync.benchmark;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** The median of several readings, with their range. */
record Spread(double median, double min, double max) {

  private static final int DIGITS = 3;

  static Spread of(List<Double> readings) {
    List<Double> sorted = readings.stream().sorted().toList();
    int last = sorted.size() - 1;
    double median = (sorted.get(last / 2) + sorted.get((last + 1) / 2)) / 2;
    return new Spread(median, sorted.get(0), sorted.get(last));
  }

  /** Returns the spread of the ratios of readings that were taken in the same turn. */
  static Spread ofRatios(List<Double> readings, List<Double> others) {
    return of(
        IntStream.range(0, Math.min(readings.size(), others.size()))
            .mapToObj(turn -> readings.get(turn) / others.get(turn))
            .toList());
  }

  @Override
  public String toString() {
    return "%s (%s to %s)".formatted(round(median), round(min), round(max));
  }

  /** Returns three digits: the readings do not agree on more. */
  static String round(double value) {
    int digitsBefore = value == 0 ? DIGITS : (int) Math.floor(Math.log10(Math.abs(value))) + 1;
    return String.format(Locale.ROOT, "%,." + Math.max(0, DIGITS - digitsBefore) + "f", value);
  }
}
