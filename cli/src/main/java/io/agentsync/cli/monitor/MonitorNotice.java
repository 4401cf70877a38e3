package io.agentsync.cli.monitor;

import io.agentsync.cli.render.Report;
import io.agentsync.cli.render.list.StateCounts;
import io.agentsync.cli.render.stats.HealthRow;
import io.agentsync.cli.render.stats.ProblemLines;
import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.PlainLine;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.SyncState;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.report.Tally;
import io.agentsync.model.text.FreeText;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;

/**
 * A line that reports no change, but that the monitor has started or has read the store.
 *
 * @param event name of the line for programs
 * @param details further fields for programs
 */
public record MonitorNotice(Instant at, String event, String message, JsonFields details)
    implements Report {

  /** Returns the first line, which names the store. */
  public static MonitorNotice started(Instant at, String store) {
    return new MonitorNotice(
        at, "began", "watching " + store, new JsonFields().put("store", store));
  }

  /** Returns the lines that tell people where each team is. */
  public static List<MonitorNotice> teams(MonitorState state, Instant at) {
    TextStyle whole = new TextStyle(false, true, OptionalInt.empty());
    return state.teamLines(at).lines(whole).stream()
        .map(line -> new MonitorNotice(at, "team", line, new JsonFields()))
        .toList();
  }

  /**
   * Returns the line that tells people the verdict and its worst problem, if either has changed.
   */
  public static Optional<MonitorNotice> verdict(
      MonitorState before, MonitorState after, Instant at) {
    Tally tally = after.health().orElse(null);
    Optional<HealthProblem> worst = ProblemLines.worst(after.report().counting());
    Function<HealthProblem, Object> identity = it -> List.of(it.type(), it.scopedName());
    if (tally == null
        || (tally.equals(before.health().orElse(Tally.HEALTHY))
            && worst
                .map(identity)
                .equals(ProblemLines.worst(before.report().counting()).map(identity)))) {
      return Optional.empty();
    }
    String line = tally.summary();
    if (worst.isPresent()) {
      line +=
          " (%s)".formatted(ShownNames.of(after.points()).show(HealthRow.brief(worst.get(), at)));
    } else if (!tally.healthy()) {
      line += " (%s cannot be read)".formatted(after.report().hidden().getFirst().path());
    }
    return Optional.of(new MonitorNotice(at, "health", FreeText.inOneLine(line), new JsonFields()));
  }

  /** Returns the line after each read: all changes so far have been printed. */
  public static MonitorNotice polled(MonitorState state, Instant at) {
    Optional<StateCounts> counts =
        state.failed().isPresent()
            ? Optional.empty()
            : Optional.of(new StateCounts(state.points()));
    return new MonitorNotice(
        at,
        "tick",
        counts.map(StateCounts::sentence).orElse("cannot read the store"),
        new JsonFields()
            .put("byState", counts.map(all -> JsonFields.counts(SyncState.values(), all::of))));
  }

  @Override
  public List<String> table(TextStyle style) {
    return List.of(
        style.paint(Tone.MUTED, JsonFields.iso(at)) + "  " + style.paint(Tone.MUTED, message));
  }

  @Override
  public List<String> plain() {
    return List.of(
        PlainLine.of(
            JsonFields.iso(at),
            event,
            Optional.empty(),
            Optional.empty(),
            List.of(),
            message,
            Optional.empty()));
  }

  @Override
  public JsonFields json() {
    return JsonFields.versioned()
        .put("at", JsonFields.iso(at))
        .put("event", event)
        .put("id", Optional.empty())
        .put("run", Optional.empty())
        .put("generation", Optional.empty())
        .names("agents", List.of())
        .put("message", message)
        .all(details);
  }
}
