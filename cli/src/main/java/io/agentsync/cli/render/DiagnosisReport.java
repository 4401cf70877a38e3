package io.agentsync.cli.render;

import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.PlainLine;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.model.Finding;
import io.agentsync.model.Participant;
import io.agentsync.model.SyncDiagnosis;
import io.agentsync.model.report.WaitDiagnosis;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The diagnosis of one sync point. The last line is the verdict.
 *
 * @param verbose whether to show whole stacks, and every worker of a gather
 * @param unwritable why agents cannot write to the store
 */
public record DiagnosisReport(
    String store,
    Instant now,
    WaitDiagnosis diagnosis,
    ProgressMark progress,
    boolean verbose,
    Optional<String> unwritable)
    implements Report {

  public DiagnosisReport {
    progress = progress.in(diagnosis.point().scope());
  }

  /** No sync point is healthy in a store that agents cannot write to. */
  public boolean healthy() {
    return diagnosis.healthy() && unwritable.isEmpty();
  }

  /** An unwritable store is the only error, because a late agent may just be unable to arrive. */
  private Verdict unlessUnwritable(Verdict ofWait) {
    return unwritable.isPresent() ? new Verdict(1, 0, false) : ofWait;
  }

  @Override
  public List<String> table(TextStyle style) {
    List<String> lines = style.pageOf(store);
    lines.addAll(StandstillLines.ofStore(unwritable, style));
    lines.addAll(
        new TeamLines(List.of(diagnosis.point()), diagnosis.explanations(), now).paragraph(style));
    lines.addAll(DiagnosisText.lines(this, style));
    lines.add("");
    Verdict verdict = unlessUnwritable(Verdict.of(diagnosis.causes(), List.of(diagnosis)));
    lines.addAll(style.wrap(style.paint(verdict.tone(), verdict.sentence())));
    return lines;
  }

  @Override
  public List<String> plain() {
    List<String> lines = new ArrayList<>();
    String id = diagnosis.status().syncId();
    lines.add("point\t" + ModelFields.plain(diagnosis.point()));
    for (Finding finding : diagnosis.findings()) {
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
    Verdict verdict = unlessUnwritable(Verdict.of(diagnosis.findings()));
    lines.add(PlainLine.of("verdict", id, verdict.word(), verdict.errors(), verdict.warnings()));
    return lines;
  }

  @Override
  public JsonFields json() {
    return JsonFields.ofStore(store).all(content());
  }

  JsonFields content() {
    SyncDiagnosis summary = diagnosis.toSyncDiagnosis();
    List<String> issues = new ArrayList<>(summary.issues());
    unwritable.ifPresent(obstacle -> issues.add(0, StandstillLines.cannotBeWritten(obstacle)));
    return new JsonFields()
        .put("syncPoint", ModelFields.json(diagnosis.point()))
        .put("healthy", healthy())
        .put("findings", diagnosis.findings().stream().map(DiagnosisReport::finding).toList())
        .put("issues", issues)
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
