package io.agentsync.cli.render.stats;

import io.agentsync.cli.render.CauseLines;
import io.agentsync.cli.render.ProgressMark;
import io.agentsync.cli.render.Report;
import io.agentsync.cli.render.list.ListReport;
import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The whole store: why agents are waiting, all sync points, and the statistics. */
public record OverviewReport(StatsReport stats, ListReport list, ProgressMark progress)
    implements Report {

  @Override
  public List<String> table(TextStyle style) {
    if (list.isEmpty()) {
      return stats.table(style);
    }
    List<String> lines = new ArrayList<>(list.table(style));
    if (list.isBrief(style)) {

      lines.addAll(
          style.wrap(
              style.paint(
                  Tone.MUTED,
                  "Use jobs for a summary by job or run, and stats for the statistics.")));
    } else {
      lines.add("");
      lines.addAll(stats.afterList(style));
    }
    return lines;
  }

  @Override
  public List<String> plain() {
    return Stream.of(
            stats.plain().stream(),
            CauseLines.plain(list.causes()).stream(),
            list.plain().stream().map(line -> "point\t" + line))
        .flatMap(lines -> lines)
        .toList();
  }

  @Override
  public JsonFields json() {
    return JsonFields.ofStore(list.store())
        .put("stats", stats.content())
        .put("list", list.addTo(new JsonFields()))
        .put("blockers", CauseLines.blockersJson(list.causes()))
        .put("causes", CauseLines.json(list.causes(), progress));
  }
}
