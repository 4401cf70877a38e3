package io.agentsync.cli.render;

import io.agentsync.model.Finding;
import io.agentsync.model.Participant;
import io.agentsync.model.SyncDiagnosis;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The diagnosis of one sync point. The last line is the verdict.
 *
 * @param verbose whether to show whole stacks, and every worker of a gather
 * @param gathers says whether the sync point is a gather
 */
public record DiagnosisReport(
    String store,
    Instant now,
    SyncDiagnosis diagnosis,
    ProgressMark progress,
    boolean verbose,
    GatherIndex gathers)
    implements Report {

  /** Creates a report on a sync point that is not a gather. */
  public DiagnosisReport(
      String store, Instant now, SyncDiagnosis diagnosis, ProgressMark progress, boolean verbose) {
    this(store, now, diagnosis, progress, verbose, GatherIndex.NONE);
  }

  @Override
  public List<String> table(TextStyle style) {
    List<String> lines = style.pageOf(store);
    lines.addAll(DiagnosisText.lines(this, style));
    lines.add("");
    Verdict verdict = Verdict.of(diagnosis.causes(), List.of(diagnosis));
    lines.add(style.paint(verdict.tone(), verdict.sentence()));
    return lines;
  }

  @Override
  public List<String> plain() {
    List<String> lines = new ArrayList<>();
    String id = diagnosis.status().syncId();
    lines.add("point\t" + PlainLine.of(ModelFields.plain(diagnosis.status())));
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
    Verdict verdict = Verdict.of(diagnosis.findings());
    lines.add(PlainLine.of("verdict", id, verdict.word(), verdict.errors(), verdict.warnings()));
    return lines;
  }

  @Override
  public JsonFields json() {
    return JsonFields.ofStore(store).all(content());
  }

  JsonFields content() {
    return new JsonFields()
        .put("syncPoint", gathers.json(diagnosis.status()))
        .put("healthy", diagnosis.healthy())
        .put("findings", diagnosis.findings().stream().map(DiagnosisReport::finding).toList())
        .put("issues", diagnosis.issues())
        .put("recommendations", diagnosis.recommendations())
        .put("participants", diagnosis.participants().stream().map(this::participant).toList())
        .put("problems", ModelFields.json(diagnosis.problems()))
        .put("causes", CauseLines.json(diagnosis.causes(), progress));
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
