package io.agentsync.cli.monitor;

import io.agentsync.cli.render.TextStyle;
import io.agentsync.cli.render.TextWrapper;
import io.agentsync.cli.render.Tone;
import java.util.List;

/** The help for keys: the last row of each page, and the help page. */
record KeyHelp(ViewControls controls, ScreenSize size, TextStyle style) {

  private record Hint(String key, String does) {}

  private static final List<Hint> LIST =
      List.of(
          new Hint("q", "quit"),
          new Hint("?", "help"),
          new Hint("Enter", "details"),
          new Hint("f", "filter"),
          new Hint("c", "copy remedy"),
          new Hint("s", "sort"),
          new Hint("p", "pause"),
          new Hint("arrows", "select"));
  private static final List<Hint> TYPING =
      List.of(new Hint("Enter", "keep"), new Hint("Esc", "clear"), new Hint("arrows", "select"));
  private static final List<Hint> DETAILS =
      List.of(
          new Hint("q", "quit"),
          new Hint("Esc", "back"),
          new Hint("c", "copy remedy"),
          new Hint("arrows", "scroll"));
  private static final List<Hint> HELP = List.of(new Hint("q", "quit"), new Hint("Esc", "back"));

  private static final List<String> PAGE =
      List.of(
          "q         quit (or Ctrl-C)",
          "p         pause the display, and resume it",
          "c         copy the command that helps the selected sync point",
          "s         sort by urgency, id, age or deadline",
          "f  /      filter by id; Enter keeps the filter, Esc clears it",
          "up down   select a sync point (or j k, Page, Home, End)",
          "Enter     show details and findings; Esc goes back",
          "?         show this page",
          "",
          "ARRIVED   arrived and required agents",
          "SINCE     time since the start, or since the end",
          "LEFT      time until the deadline",
          "",
          "The monitor never changes the store.");

  /** Returns the last row, with the most useful keys first. */
  String row() {
    ScreenRow row = new ScreenRow(size, style);
    if (controls.copied().isPresent()) {
      return row.put(Tone.GOOD, "copied: ").put(Tone.PLAIN, controls.copied().get()).text();
    }
    for (Hint hint : hints()) {
      if (row.room() >= hint.key().length() + hint.does().length() + 1) {
        row.put(Tone.STRONG, hint.key()).gap(1).put(Tone.MUTED, hint.does()).gap(ScreenRow.GAP);
      }
    }
    return row.text();
  }

  /** Returns the help page. */
  List<String> page() {
    return PAGE.stream().flatMap(line -> TextWrapper.of(line, size.columns()).stream()).toList();
  }

  private List<Hint> hints() {
    if (controls.typing()) {
      return TYPING;
    }
    return switch (controls.page()) {
      case LIST -> LIST;
      case DETAILS -> DETAILS;
      case HELP -> HELP;
    };
  }
}
