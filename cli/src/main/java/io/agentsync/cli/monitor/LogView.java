package io.agentsync.cli.monitor;

import io.agentsync.cli.render.BriefErrors;
import io.agentsync.cli.render.ScopeLabels;
import io.agentsync.cli.render.ShortNames;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.TextWidth;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The latest changes, the newest at the bottom. Only newer failures push a failure out. */
record LogView(
    List<StoreChange> log, ScopeLabels labels, Instant now, ScreenSize size, TextStyle style) {

  private static final int LONGEST_ID = 32;

  List<String> lines(int height) {
    List<String> lines = new ArrayList<>();
    lines.add(rule("recent changes", size, style));
    int room = height - 1;
    List<StoreChange> shown = StoreChange.latest(log, room, Math.max(1, room - 1));
    if (shown.isEmpty() && room > 0) {
      lines.add(new ScreenRow(size, style).put(Tone.MUTED, "no changes yet").text());
    }
    int id =
        Math.min(
            Math.min(LONGEST_ID, size.columns() / 3),
            shown.stream().mapToInt(change -> label(change).length()).max().orElse(0));
    int number = shown.stream().mapToInt(change -> change.number().length()).max().orElse(0);
    shown.forEach(change -> lines.add(line(change, id, number)));
    return lines;
  }

  /** Returns a title that fills the row. */
  static String rule(String title, ScreenSize size, TextStyle style) {
    String dash = style.unicode() ? "╌" : "-";
    String begin = "%s %s ".formatted(dash.repeat(2), title);
    return new ScreenRow(size, style)
        .put(Tone.MUTED, begin + dash.repeat(Math.max(0, size.columns() - begin.length())))
        .text();
  }

  private String line(StoreChange change, int id, int number) {
    ScreenRow row = new ScreenRow(size, style);
    row.put(Tone.MUTED, time(change)).gap(ScreenRow.GAP);
    if (change.point().isPresent()) {
      row.cell(Tone.PLAIN, label(change), id).gap(ScreenRow.GAP);
      if (size.columns() >= 60) {
        row.cell(Tone.MUTED, change.number(), number).gap(ScreenRow.GAP);
      }
    }
    Text whole =
        change
            .about()
            .map(wait -> ScopeLabels.withShortNames(change.words(), wait, style.names()))
            .orElse(change.words());
    String words = style.named(whole);
    if (TextWidth.of(words) > row.room()
        && change.about().flatMap(WaitStatus::gather).isPresent()) {
      words = ShortNames.fitting(BriefErrors.withoutPackages(whole), change.agents(), row.room());
    }
    return row.cell(change.tone(), words, row.room()).text();
  }

  /** After a day, the time of day would be misleading. */
  private String time(StoreChange change) {
    long days = Duration.between(change.at(), now).toDays();
    return days > 0 ? "%-8s".formatted(days + "d ago") : HeaderView.clock(change.at());
  }

  private String label(StoreChange change) {
    return change.id().map(labels::label).orElse("-");
  }
}
