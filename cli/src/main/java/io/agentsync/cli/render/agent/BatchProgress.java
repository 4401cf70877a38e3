package io.agentsync.cli.render.agent;

import io.agentsync.cli.text.TextEscaper;
import io.agentsync.cli.text.TextWidth;
import io.agentsync.cli.text.TimeText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;

/** Counts the commands of a batch, and describes them in one line. This class is thread-safe. */
public final class BatchProgress {

  /** With less room than this, the slowest input is not named. */
  private static final int SHORTEST_NAME = 8;

  private record Running(IntFunction<String> label, long since) {}

  private final int total;
  private final LongSupplier nanos;

  /** By the position of the input, in the order of their starts. */
  private final Map<Integer, Running> running = new LinkedHashMap<>();

  private long began;
  private int stored;
  private int succeeded;
  private int failed;

  public BatchProgress(int total, LongSupplier nanos) {
    this.total = total;
    this.nanos = nanos;
  }

  /** Starts the clock, given the number of inputs that already have a result. */
  public synchronized void begin(int withResult) {
    stored = withResult;
    began = nanos.getAsLong();
  }

  /** Counts a command as running. The function returns its label for a number of columns. */
  public synchronized void started(int index, IntFunction<String> label) {
    running.put(index, new Running(label, nanos.getAsLong()));
  }

  public synchronized void ended(int index, boolean success) {
    running.remove(index);
    if (success) {
      succeeded++;
    } else {
      failed++;
    }
  }

  /** Returns how many inputs have a result. */
  public synchronized int done() {
    return stored + succeeded;
  }

  /** Returns a line that fits into a number of columns. */
  public synchronized String line(int columns) {
    long now = nanos.getAsLong();
    List<String> parts = new ArrayList<>();
    String done = done() + "/" + total + " done";
    parts.add(stored == 0 ? done : done + " (" + stored + " stored)");
    parts.add(running.size() + " running");
    if (failed > 0) {
      parts.add(failed + " failed");
    }
    int finished = succeeded + failed;
    int left = total - stored - finished;
    // Once the queue is empty, the slowest command decides, and the average says nothing.
    if (finished > 0 && left > running.size()) {
      parts.add("about " + rough(Duration.ofNanos((now - began) / finished * left)) + " left");
    }
    String counts = String.join(", ", parts);
    if (slowest(now, columns - counts.length()).isEmpty()) {
      // A hang matters more than the number of stored results, which does not change.
      parts.set(0, done);
      String fewer = String.join(", ", parts);
      counts = slowest(now, columns - fewer.length()).isEmpty() ? counts : fewer;
    }
    return TextWidth.head(counts + slowest(now, columns - counts.length()), columns);
  }

  private String slowest(long now, int columns) {
    if (running.isEmpty()) {
      return "";
    }
    Running first = running.values().iterator().next();
    long seconds = Duration.ofNanos(now - first.since()).toSeconds();
    String label = "; slowest: ";
    String time = " " + TimeText.length(Duration.ofSeconds(seconds));
    int room = columns - label.length() - time.length();
    String name = TextEscaper.text(first.label().apply(Math.max(SHORTEST_NAME, room)));
    if (seconds == 0 || room < Math.min(SHORTEST_NAME, TextWidth.of(name))) {
      return "";
    }
    return label
        + (TextWidth.of(name) <= room ? name : ".." + TextWidth.tail(name, room - 2))
        + time;
  }

  private static String rough(Duration time) {
    long seconds = Math.max(1, time.toSeconds());
    return TimeText.length(
        seconds < 60 ? Duration.ofSeconds(seconds) : Duration.ofMinutes((seconds + 30) / 60));
  }
}
