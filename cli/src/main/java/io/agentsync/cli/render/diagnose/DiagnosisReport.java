package io.agentsync.cli.render.diagnose;

import io.agentsync.cli.render.CauseLines;
import io.agentsync.cli.render.ErrorDetails;
import io.agentsync.cli.render.ModelFields;
import io.agentsync.cli.render.ProgressMark;
import io.agentsync.cli.render.Report;
import io.agentsync.cli.render.TeamLines;
import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.PlainLine;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.model.Finding;
import io.agentsync.model.Participant;
import io.agentsync.model.SyncDiagnosis;
import io.agentsync.model.report.QuietTeam;
import io.agentsync.model.report.Tally;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.report.WaitReport;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The diagnosis of one sync point. The last line is the verdict.
 *
 * @param verbose whether to show whole stacks, and every worker of a gather
 * @param quiet the quiet teams, if the report has looked for them
 */
public record DiagnosisReport(
    String store,
    Instant now,
    WaitReport report,
    ProgressMark progress,
    boolean verbose,
    List<QuietTeam> quiet)
    implements Report {

  public DiagnosisReport {
    progress = progress.in(report.diagnosis().point().scope());
  }

  @Override
  public List<String> table(TextStyle style) {
    WaitDiagnosis diagnosis = report.diagnosis();
    List<String> lines = style.pageOf(store);
    lines.addAll(StandstillLines.ofStore(report.unwritable(), style));
    lines.addAll(
        new TeamLines(List.of(diagnosis.point()), List.of(), quiet, diagnosis.explanations(), now)
            .paragraph(style));
    lines.addAll(DiagnosisText.lines(this, style));
    lines.add("");
    LastLine verdict =
        LastLine.of(report.tally(), diagnosis.explanations(), List.of(diagnosis.point()));
    Text remark =
        StillRunningRemark.of(diagnosis.explanations(), List.of(diagnosis), progress)
            .orElse(Text.EMPTY);
    lines.addAll(
        style.wrap(style.paint(verdict.tone(), verdict.sentence() + style.names().show(remark))));
    return lines;
  }

  @Override
  public List<String> plain() {
    List<String> lines = new ArrayList<>();
    WaitDiagnosis diagnosis = report.diagnosis();
    String id = diagnosis.status().syncId();
    lines.add("point\t" + ModelFields.plain(diagnosis.point()));
    for (Finding finding : report.toSyncDiagnosis().findings()) {
      lines.add(
          PlainLine.of(
              "finding",
              id,
              finding.severity(),
              finding.code(),
              finding.message(),
              finding.evidence(),
              finding.remedy()));
    }
    Tally verdict = report.tally();
    lines.add(PlainLine.of("verdict", id, verdict.word(), verdict.errors(), verdict.warnings()));
    return lines;
  }

  @Override
  public JsonFields json() {
    return JsonFields.ofStore(store).all(content());
  }

  JsonFields content() {
    WaitDiagnosis diagnosis = report.diagnosis();
    SyncDiagnosis summary = report.toSyncDiagnosis();
    return new JsonFields()
        .put("syncPoint", ModelFields.json(diagnosis.point()))
        .put("healthy", report.tally().healthy())
        .put("findings", summary.findings().stream().map(DiagnosisReport::finding).toList())
        .put("issues", summary.issues())
        .put("recommendations", summary.recommendations())
        .put("participants", diagnosis.participants().stream().map(this::participant).toList())
        .put("problems", ModelFields.json(diagnosis.problems()))
        .put("causes", CauseLines.json(diagnosis.explanations(), progress))
        .all(ErrorDetails.json(diagnosis.errorDetails()));
  }

  private JsonFields participant(Participant each) {
    return new JsonFields()
        .put("id", each.agent())
        .put("arrived", each.arrived())
        .time("arrivedAt", each.arrivedAt())
        .put("neverRegistered", each.neverRegistered())
        .time("departedAt", each.departedAt())
        .put("agent", each.registered().map(agent -> ModelFields.json(agent, progress)));
  }

  private static JsonFields finding(Finding finding) {
    return new JsonFields()
        .put("code", finding.code())
        .put("severity", finding.severity().name())
        .put("message", finding.message())
        .put("evidence", finding.evidence())
        .put("remedy", finding.remedy())
        .names("agents", finding.agents());
  }
}
