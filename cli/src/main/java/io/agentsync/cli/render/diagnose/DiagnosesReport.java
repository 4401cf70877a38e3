package io.agentsync.cli.render.diagnose;

import io.agentsync.cli.render.BusyStore;
import io.agentsync.cli.render.CauseLines;
import io.agentsync.cli.render.CauseSections;
import io.agentsync.cli.render.ErrorDetails;
import io.agentsync.cli.render.GatherNotes;
import io.agentsync.cli.render.ModelFields;
import io.agentsync.cli.render.ProgressMark;
import io.agentsync.cli.render.Report;
import io.agentsync.cli.render.ShortScopes;
import io.agentsync.cli.render.StackLines;
import io.agentsync.cli.render.TeamLines;
import io.agentsync.cli.text.AdviceLines;
import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.Problem;
import io.agentsync.model.report.AgentTrouble;
import io.agentsync.model.report.DeadPrograms;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.Health;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.HealthProblem.Kind;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.report.Standstill;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The diagnoses of all sync points. The last line is the verdict.
 *
 * @param causes why agents are waiting, or why their waits failed, the worst first
 * @param failedAgents the agents that have failed their job or run, and that no cause names
 * @param unhealthyAgents the other agents that have died, failed or stopped responding, and that no
 *     cause names
 * @param most how many causes the text shows in full
 * @param problems what kept further sync points from being diagnosed
 * @param verbose whether to show whole stacks
 */
public record DiagnosesReport(
    String store,
    Instant now,
    List<Explanation> causes,
    List<AgentTrouble> failedAgents,
    List<AgentTrouble> unhealthyAgents,
    Standstill standstill,
    Health health,
    int most,
    List<WaitDiagnosis> diagnoses,
    List<Problem> problems,
    ProgressMark progress,
    boolean verbose)
    implements Report {

  /** Leaves out a dead program if its death is among the causes. */
  public DiagnosesReport {
    DeadPrograms dead = new DeadPrograms(diagnoses.stream().map(WaitDiagnosis::point).toList());
    List<Explanation> shown = causes;
    standstill = standstill.besides(causes).reportedIn(health);
    failedAgents =
        failedAgents.stream()
            .filter(
                it ->
                    !(it.died()
                        && Programs.standsForProgram(it.id())
                        && dead.isAmong(it.worksIn(), shown)))
            .toList();
  }

  @Override
  public List<String> table(TextStyle ofTerminal) {
    if (isEmpty()) {
      return List.of();
    }
    StandstillLines quiet = new StandstillLines(standstill, now);
    List<WaitStatus> points = diagnoses.stream().map(WaitDiagnosis::point).toList();
    TextStyle style = ofTerminal.naming(ShownNames.of(points));
    List<String> lines = style.pageOf(store);
    lines.addAll(StandstillLines.ofStore(standstill.unwritable(), style));
    List<AgentTrouble> troubled =
        Stream.concat(failedAgents.stream(), unhealthyAgents.stream()).toList();
    lines.addAll(
        new TeamLines(
                points.stream().map(it -> it.withFailures(troubled)).toList(),
                standstill.cleanedUp(),
                // A quiet team has a paragraph of its own, with the advice.
                List.of(),
                causes,
                now)
            .paragraph(style));
    CauseSections sections = new CauseSections(causes, points, now, style);
    ShortScopes scopes = ShortScopes.of(points, style);
    boolean manyRuns = new BusyStore(points).hasManyRuns();
    List<Explanation> sorted = sections.sorted();
    Optional<Text> running = StillRunningRemark.of(sorted, diagnoses, progress);
    lines.addAll(
        quiet.isEmpty() && running.isEmpty() ? sections.allClear() : quiet.lines(most > 1, style));
    int full = Math.min(most, sorted.size());
    for (Explanation cause : sorted.subList(0, full)) {
      lines.addAll(CauseLines.full(cause, scopes, new StackLines(progress, verbose), now, style));
      lines.addAll(ErrorDetails.lines(detailsOf(cause), cause.scope(), verbose, style));
      lines.add("");
    }
    if (full < sorted.size()) {
      lines.addAll(sections.after(full));
      lines.add("");
      Text all = Text.syncDiag(GatherNotes.commonJob(points), "diagnose", "--all").withStore(store);
      lines.addAll(AdviceLines.of("", Text.of("To see every cause in full: ", all), style));
      lines.add("");
    }
    lines.addAll(agents().table(Math.max(most, BusyStore.EXAMPLES), now, style));
    UnhealthyAgentLines unhealthy = new UnhealthyAgentLines(store, unhealthyAgents);
    lines.addAll(unhealthy.table(Math.max(most, BusyStore.EXAMPLES), now, style));
    lines.addAll(
        DeadTeams.lines(
            Stream.concat(failedAgents.stream(), unhealthyAgents.stream()).toList(),
            points,
            style));
    for (WaitDiagnosis diagnosis : diagnoses) {
      if (!Verdict.of(List.of(), List.of(diagnosis)).healthy()) {
        lines.add(style.paint(Tone.STRONG, scopes.label(diagnosis.point().name())));
        lines.addAll(DiagnosisText.notes(diagnosis, style));
        lines.add("");
      }
    }
    GatherNotes notes = new GatherNotes(store, WaitStatus.gathers(points), now, style, scopes);
    List<String> paragraphs =
        manyRuns && most == 1 && style.width().isPresent()
            ? notes.counts()
            : Stream.concat(notes.inProgress().stream(), notes.lines().stream()).skip(1).toList();
    if (!paragraphs.isEmpty()) {
      lines.addAll(paragraphs);
      lines.add("");
    }
    Verdict verdict = Verdict.of(Explanation.causes(causes), diagnoses).counting(health);
    Text remark = running.orElseGet(() -> Text.of(alreadyOver(manyRuns)));
    String last = verdict.sentence() + style.names().show(remark);
    Tone tone = verdict.tone();
    boolean healthy = waitsAreHealthy();
    if (healthy && !unhealthyAgents.isEmpty() && !verdict.healthy()) {
      last += ". " + unhealthy.verdict();
    } else if (healthy && !verdict.healthy()) {
      last += quiet.programs().verdict().map(". "::concat).orElse("");
    } else if (verdict.healthy() && !quiet.isEmpty()) {
      last = verdict.waiting() ? last : quiet.note();
      tone = Tone.WAITING;
    }
    lines.addAll(style.wrap(style.paint(tone, last)));
    return lines;
  }

  @Override
  public List<String> plain() {
    List<String> lines = new ArrayList<>(CauseLines.plain(causes));
    lines.addAll(agents().plain());
    each().forEach(report -> lines.addAll(report.plain()));
    return lines;
  }

  @Override
  public JsonFields json() {
    return JsonFields.ofStore(store)
        .put("diagnoses", each().stream().map(DiagnosisReport::content).toList())
        .put("blockers", CauseLines.blockersJson(causes))
        .put("causes", CauseLines.json(causes, progress))
        .put("failedAgents", agents().json())
        .put("problems", ModelFields.json(problems));
  }

  public boolean isEmpty() {
    return diagnoses.isEmpty()
        && standstill.cleanedUp().isEmpty()
        && health.problems().isEmpty()
        && new StandstillLines(standstill, now).isEmpty();
  }

  /**
   * Returns whether the exit code is 0. For scripts that rely on it, that includes a store whose
   * only problems are agents that have ended without failing a wait or a job, and quiet programs.
   */
  public boolean passes() {
    return waitsAreHealthy()
        && health.problems().stream().noneMatch(HealthProblem::blocksWithoutWait);
  }

  private boolean waitsAreHealthy() {
    return health.problems().stream()
        .noneMatch(it -> it.kind() == Kind.SYNC_POINT || it.fails().isPresent());
  }

  private Map<String, ErrorDetail> detailsOf(Explanation found) {
    Map<String, ErrorDetail> details = new TreeMap<>();
    diagnoses.stream()
        .filter(it -> found.concerns(it.point()))
        .forEach(it -> details.putAll(it.errorDetails()));
    // Only an open wait has a cause for each of its failed agents.
    if (!found.cause().over()) {
      details.keySet().retainAll(found.cause().agents());
    }
    return details;
  }

  /** Old failures count until they are cleaned up, although a health check may ignore them. */
  private String alreadyOver(boolean manyRuns) {
    long over =
        health.problems().stream()
            .filter(it -> it.fails().isPresent() || it.failedAt().isPresent())
            .count();
    if (over == 0) {
      return "";
    }
    if (over == health.errors() + health.warnings()) {
      return new StandstillLines(standstill, now).isEmpty()
          ? " (already over; nothing is known to be stuck now)"
          : " (already over)";
    }
    return manyRuns ? " (" + over + " already over)" : "";
  }

  private FailedAgentLines agents() {
    return new FailedAgentLines(store, failedAgents);
  }

  private List<DiagnosisReport> each() {
    return diagnoses.stream()
        .map(
            it ->
                new DiagnosisReport(
                    store,
                    now,
                    it,
                    progress,
                    verbose,
                    standstill.unwritable(),
                    Optional.empty(),
                    List.of()))
        .toList();
  }
}
