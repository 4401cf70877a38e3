package io.agentsync.cli.render.diagnose;

import io.agentsync.cli.render.ModelFields;
import io.agentsync.cli.render.Report;
import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.PlainLine;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.Problem;
import io.agentsync.model.report.Tally;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The diagnosis of a sync point that has nothing but damaged records.
 *
 * @param problems its damaged records
 */
public record UnreadableReport(String store, String syncId, List<Problem> problems)
    implements Report {

  @Override
  public List<String> table(TextStyle style) {
    List<String> lines = style.pageOf(store);
    lines.add(style.paint(Tone.STRONG, syncId) + "  " + style.paint(Tone.BAD, "cannot be read"));
    lines.addAll(style.wrap("All of its records are damaged and have been ignored."));
    lines.add("");
    for (Problem problem : problems) {
      lines.addAll(
          style.wrap(style.plain("Evidence: " + problem.path() + ": " + problem.reason())));
    }
    lines.addAll(
        style.wrap(
            "Find and stop the program that is writing to this file. Then call createSyncPoint"
                + " again if you had declared the sync point, and have the agents retry."));
    lines.add("");
    lines.add(style.paint(Tone.BAD, verdict().summary()));
    return lines;
  }

  @Override
  public List<String> plain() {
    List<String> lines = new ArrayList<>();
    for (Problem problem : problems) {
      lines.add(PlainLine.of("problem", syncId, problem.path(), problem.reason()));
    }
    lines.add(
        PlainLine.of(
            "verdict", syncId, verdict().word(), verdict().errors(), verdict().warnings()));
    return lines;
  }

  @Override
  public JsonFields json() {
    return JsonFields.ofStore(store)
        .put("syncPoint", Optional.empty())
        .put("healthy", verdict().healthy())
        .put("findings", List.of())
        .put("issues", List.of())
        .put("recommendations", List.of())
        .put("participants", List.of())
        .put("problems", ModelFields.json(problems))
        .put("causes", List.of());
  }

  /** Counts each damaged record as an error: any of them may have defined the sync point. */
  private Tally verdict() {
    return Tally.of(List.of(), problems.size());
  }
}
