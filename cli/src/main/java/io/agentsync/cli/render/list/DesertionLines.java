package io.agentsync.cli.render.list;

import io.agentsync.cli.render.BusyStore;
import io.agentsync.cli.render.ShortScopes;
import io.agentsync.cli.render.SyncPointMark;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.TimeText;
import io.agentsync.model.report.Desertion;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Says above the list who has given up at which sync point, and why. The latest come first. */
record DesertionLines(List<WaitStatus> points, ShortScopes scopes, Instant now) {
  private static final int MOST = 2;

  List<String> lines(TextStyle style) {
    // With many runs, every line is needed for what is going on now.
    if (new BusyStore(points).hasManyRuns()) {
      return List.of();
    }
    List<WaitStatus> deserted =
        points.stream()
            .filter(it -> it.desertion().isPresent())
            .sorted(
                Comparator.comparing((WaitStatus it) -> it.desertion().orElseThrow().endedAt())
                    .reversed())
            .toList();
    List<String> lines = new ArrayList<>();
    deserted.stream().limit(MOST).forEach(it -> lines.addAll(style.wrap(line(it, style), 2)));
    if (deserted.size() > MOST) {
      lines.add(style.plain("  and " + Phrases.count(deserted.size() - MOST, "earlier wait")));
    }
    return lines;
  }

  private String line(WaitStatus point, TextStyle style) {
    Desertion wait = point.desertion().orElseThrow();
    Scope scope = point.scope();
    return style.plain(
        Text.format(
            "%s at %s%s, %s, %s",
            SyncPointMark.ABANDONED.symbol(style),
            point.status().syncId(),
            scope.run().isEmpty() ? "" : " in " + scope.noun() + " " + scopes.name(scope),
            TimeText.ago(wait.endedAt(), now),
            wait.wordsWithCause().in(scope)));
  }
}
