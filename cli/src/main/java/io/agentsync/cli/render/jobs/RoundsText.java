package io.agentsync.cli.render.jobs;

import io.agentsync.cli.render.jobs.RoundWords.Row;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.TextWidth;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.report.JobStory.Fault;
import io.agentsync.model.report.JobStory.Wait;
import io.agentsync.model.report.Round;
import io.agentsync.model.report.Round.Phase;
import io.agentsync.model.text.Phrases;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** The rounds in the story of a job, with a row for what each member said. */
final class RoundsText {
  private static final int LONGEST_NAME = 20;

  /** With less room beside the names, what a member said gets a line of its own. */
  private static final int NARROWEST = 30;

  private static final String INDENT = "    ";

  private final StoryWords words;
  private final RoundWords rounds;
  private final TextStyle style;
  private final int width;
  private final boolean verbose;
  private int phaseWidth;
  private int memberWidth;
  private int timeWidth;

  RoundsText(StoryWords words, RoundWords rounds, TextStyle style, int width, boolean verbose) {
    this.words = words;
    this.rounds = rounds;
    this.style = style;
    this.width = width;
    this.verbose = verbose;
    for (Round round : words.story().rounds()) {
      for (Phase phase : round.phases()) {
        phaseWidth = widened(phaseWidth, rounds.name(round, phase));
        for (Row row : rounds.rows(phase)) {
          memberWidth = widened(memberWidth, row.member());
          timeWidth = widened(timeWidth, row.time());
        }
      }
    }
  }

  private int widened(int column, String text) {
    return Math.max(
        column, Math.min(TextWidth.of(text), verbose ? Integer.MAX_VALUE : LONGEST_NAME));
  }

  /**
   * Returns the last rounds that fit, and in any case the changes of the members in earlier ones.
   * What the members said outranks the notes on past delays.
   */
  List<String> within(int room) {
    List<Round> all = words.story().rounds();
    List<List<String>> shown = lastRounds(room, false);
    if (shown.size() < all.size()) {
      List<List<String>> brief = lastRounds(room, true);
      shown = brief.size() == all.size() ? brief : lastRounds(room - 1, false);
    }
    for (int rows = Math.max(1, room); shown.isEmpty() && !all.isEmpty(); rows--) {
      List<String> last = lines(all.getLast(), true, rows);
      if (last.size() < room || rows == 1) {
        shown = List.of(last);
      }
    }
    List<String> lines = new ArrayList<>();
    if (shown.size() < all.size()) {
      lines.addAll(
          style.wrap(
              style.paint(
                  Tone.MUTED,
                  "Add -v for "
                      + Phrases.count(all.size() - shown.size(), "earlier round")
                      + ".")));
    }
    for (Round earlier : all.subList(0, all.size() - shown.size())) {
      if (!earlier.changes().isEmpty()) {
        lines.addAll(heading(earlier));
      }
    }
    shown.forEach(lines::addAll);
    return lines;
  }

  private List<String> heading(Round round) {
    return style.wrap(style.paint(Tone.STRONG, rounds.headingWithChanges(round)));
  }

  private int linesOfChanges(Round round) {
    return round.changes().isEmpty() ? 0 : heading(round).size();
  }

  private List<List<String>> lastRounds(int room, boolean brief) {
    List<Round> all = words.story().rounds();
    List<List<String>> shown = new ArrayList<>();
    int used = all.stream().mapToInt(this::linesOfChanges).sum();
    for (int i = all.size() - 1; i >= 0; i--) {
      List<String> lines = lines(all.get(i), brief, Integer.MAX_VALUE);
      used += lines.size() - linesOfChanges(all.get(i));
      if (used > room) {
        break;
      }
      shown.add(lines);
    }
    Collections.reverse(shown);
    return shown;
  }

  private List<String> lines(Round round, boolean brief, int mostRows) {
    List<String> lines = new ArrayList<>(heading(round));
    for (Phase phase : round.phases()) {
      boolean terse = brief && phase.completed();
      List<Row> rows = new ArrayList<>(rounds.rows(phase));
      if (terse && rows.size() > 1) {
        rows.removeIf(it -> !RoundWords.isNotable(it.turn()));
      }
      if (rows.size() > mostRows) {
        rows.sort(
            Comparator.comparing((Row it) -> it.setback().isEmpty())
                .thenComparing(it -> !RoundWords.hasTrouble(it.turn()))
                .thenComparing(it -> it.turn().worked().orElse(Duration.ZERO).negated()));
      }
      for (int i = 0; i < Math.min(mostRows, rows.size()); i++) {
        lines.addAll(row(i == 0 ? rounds.name(round, phase) : "", rows.get(i), phase.completed()));
      }
      if (rows.size() > mostRows) {
        lines.addAll(
            note(Tone.MUTED, "and " + Phrases.count(rows.size() - mostRows, "more member"), 1));
      }
      if (!terse) {
        rounds.attempts(phase).ifPresent(it -> lines.addAll(note(Tone.MUTED, it, 1)));
        rounds.repairs(phase).stream()
            .limit(mostRows)
            .forEach(it -> lines.addAll(note(Tone.WAITING, it, 2)));
      }
      Wait explained = rounds.explained(phase, verbose).orElse(null);
      if (explained != null) {
        Tone tone = Tone.of(explained.cause().orElseThrow().severity());
        words.cause(explained).ifPresent(it -> lines.addAll(note(tone, it.toString(), 2)));
        words.evidence(explained).ifPresent(it -> lines.addAll(note(Tone.MUTED, it, 3)));
      }
    }
    return lines;
  }

  private List<String> row(String phase, Row row, boolean completed) {
    String start =
        "  %s  %s  %s  "
            .formatted(
                JobStoryText.column(phase, phaseWidth),
                JobStoryText.column(row.member(), memberWidth),
                " ".repeat(timeWidth - row.time().length()) + row.time());
    boolean beside = width - start.length() >= NARROWEST;
    String indent = beside ? " ".repeat(start.length()) : INDENT;
    int room = width - indent.length();
    List<String> lines = new ArrayList<>();
    String said = row.said(room, style::shown);
    if (!said.isEmpty()) {
      lines.add(indent + said);
    }
    row.setback().ifPresent(it -> lines.addAll(fit(indent, Tone.BAD, it, completed ? 1 : 3)));
    List<Fault> faults = row.turn().faults();
    for (int i = 0; i < faults.size(); i++) {
      Fault fault = faults.get(i);
      if (verbose && faults.size() > 1) {
        lines.addAll(
            fit(indent, Tone.PLAIN, words.offset(fault.at()) + " " + StoryWords.error(fault), 1));
      }
      if (verbose || (!completed && i == faults.size() - 1)) {
        fault.detail().frames().stream()
            .limit(verbose ? Long.MAX_VALUE : 1)
            .forEach(it ->
                lines.add(indent + "at " + TextWidth.withoutMiddle(style.shown(it), room - 3)));
      }
    }
    if (beside && !lines.isEmpty()) {
      lines.set(0, style.plain(start) + lines.get(0).stripLeading());
    } else {
      lines.addAll(0, style.wrap(style.plain(start.stripTrailing())));
    }
    return lines;
  }

  private List<String> note(Tone tone, String text, int lines) {
    return fit(
        width - phaseWidth > 2 * NARROWEST ? INDENT + " ".repeat(phaseWidth) : INDENT,
        tone,
        text,
        lines);
  }

  private List<String> fit(String indent, Tone tone, String text, int lines) {
    String kept =
        verbose
            ? text
            : TextWidth.withoutEnd(text, JobStoryText.capacity(width - indent.length(), lines));
    return style.wrap(indent + style.paint(tone, kept), indent.length() + 2);
  }
}
