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
import io.agentsync.cli.render.SyncPointMark;
import io.agentsync.cli.render.TeamLines;
import io.agentsync.cli.render.list.RoutineWaits;
import io.agentsync.cli.text.AdviceLines;
import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.TextWidth;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.report.AgentTrouble;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.Grouping;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.report.StoreReport;
import io.agentsync.model.report.Troubles;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.report.WaitReport;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The diagnoses of all sync points. The last line is the verdict.
 *
 * @param shown the causes to show, and the agents in trouble that none of them names
 * @param most how many causes the text shows in full
 * @param diagnoses the diagnoses of the report, in the order of the screen
 * @param verbose whether to show whole stacks
 */
public record DiagnosesReport(
    String store,
    Instant now,
    StoreReport report,
    Troubles shown,
    int most,
    List<WaitDiagnosis> diagnoses,
    ProgressMark progress,
    boolean verbose)
    implements Report {

  private static final int USUAL_WIDTH = 80;
  private static final int LEAST_FOR_NAMES = 12;

  @Override
  public List<String> table(TextStyle ofTerminal) {
    if (isEmpty()) {
      return List.of();
    }
    List<Explanation> causes = shown.causes();
    List<AgentTrouble> unhealthyAgents = shown.agents(AgentTrouble.Concern.UNHEALTHY);
    StandstillLines quiet = standstills();
    List<WaitStatus> points = diagnoses.stream().map(WaitDiagnosis::point).toList();
    TextStyle style = ofTerminal.naming(ShownNames.of(points));
    List<String> lines = style.pageOf(store);
    lines.addAll(StandstillLines.ofStore(report.unwritable(), style));
    lines.addAll(
        new TeamLines(
                points.stream().map(it -> it.withFailures(shown.agents())).toList(),
                report.cleanedUp(),
                // A quiet team has a paragraph of its own, with the advice.
                List.of(),
                causes,
                now)
            .paragraph(style));
    RoutineWaits routine = new RoutineWaits(points, causes);
    Map<Boolean, List<Explanation>> summedUp =
        causes.stream()
            .collect(
                Collectors.partitioningBy(
                    it -> most == 1 && !verbose && routine.needsOnlyWaiting(it)));
    CauseSections sections =
        new CauseSections(summedUp.getOrDefault(false, List.of()), points, now, style);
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
    lines.addAll(routineLine(summedUp.getOrDefault(true, List.of()), style));
    lines.addAll(agents().table(Math.max(most, BusyStore.EXAMPLES), now, style));
    UnhealthyAgentLines unhealthy = new UnhealthyAgentLines(store, unhealthyAgents);
    lines.addAll(unhealthy.table(Math.max(most, BusyStore.EXAMPLES), now, style));
    lines.addAll(DeadTeams.lines(shown.agents(), points, style));
    for (WaitDiagnosis diagnosis : diagnoses) {
      if (diagnosis.hasFurtherWarning()) {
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
    LastLine verdict = LastLine.of(report.tally(), causes, points);
    Text remark = running.orElseGet(() -> Text.of(alreadyOver(manyRuns)));
    String last = verdict.sentence() + style.names().show(remark);
    Tone tone = verdict.tone();
    boolean healthy = verdict.tally().healthy();
    if (!healthy && report.waitsAreHealthy()) {
      last += unhealthyAgents.isEmpty() ? quiet.onPrograms() : ". " + unhealthy.verdict();
    } else if (healthy && !quiet.isEmpty()) {
      last = verdict.waiting() ? last : quiet.note();
      tone = Tone.WAITING;
    }
    lines.addAll(style.wrap(style.paint(tone, last)));
    return lines;
  }

  @Override
  public List<String> plain() {
    List<String> lines = new ArrayList<>(CauseLines.plain(shown.causes()));
    lines.addAll(agents().plain());
    each().forEach(it -> lines.addAll(it.plain()));
    return lines;
  }

  @Override
  public JsonFields json() {
    return JsonFields.ofStore(store)
        .put("diagnoses", each().stream().map(DiagnosisReport::content).toList())
        .put("blockers", CauseLines.blockersJson(shown.causes()))
        .put("causes", CauseLines.json(shown.causes(), progress))
        .put("failedAgents", agents().json())
        .put("problems", ModelFields.json(report.unreadable()));
  }

  public boolean isEmpty() {
    return diagnoses.isEmpty()
        && report.cleanedUp().isEmpty()
        && report.counting().isEmpty()
        && standstills().isEmpty();
  }

  /** Returns one line for the routine waits, followed by an empty line. */
  private static List<String> routineLine(List<Explanation> causes, TextStyle style) {
    if (causes.isEmpty()) {
      return List.of();
    }
    long waits = causes.stream().map(Explanation::place).distinct().count();
    Set<String> agents = new TreeSet<>(NameOrder.BY_VALUE);
    causes.forEach(it -> it.agents().forEach(id -> agents.add(style.names().name(it.scope(), id))));
    String start =
        "%s %s for "
            .formatted(SyncPointMark.SYNCING.symbol(style), Phrases.count(waits, "routine wait"));
    String end = " (--all shows more)";
    int room =
        Math.max(
            LEAST_FOR_NAMES, style.width().orElse(USUAL_WIDTH) - start.length() - end.length());
    List<String> lines =
        new ArrayList<>(
            style.wrap(style.plain(start + TextWidth.fitting(List.copyOf(agents), room) + end)));
    lines.add("");
    return lines;
  }

  private StandstillLines standstills() {
    return new StandstillLines(Grouping.standstills(report, shown.causes()));
  }

  private Map<String, ErrorDetail> detailsOf(Explanation found) {
    Map<String, ErrorDetail> details = new TreeMap<>();
    diagnoses.stream()
        .filter(it -> found.concerns(it.point()))
        .forEach(it -> details.putAll(it.errorDetails()));
    // Only an open wait has a cause for each of its failed agents.
    if (!found.over()) {
      details.keySet().retainAll(found.agents());
    }
    return details;
  }

  /** Old failures count until they are cleaned up, although a health check may ignore them. */
  private String alreadyOver(boolean manyRuns) {
    long over =
        report.counting().stream()
            .filter(it -> it.fails().isPresent() || it.failedAt().isPresent())
            .count();
    if (over == 0) {
      return "";
    }
    if (over == report.tally().problems()) {
      return standstills().isEmpty()
          ? " (already over; nothing is known to be stuck now)"
          : " (already over)";
    }
    return manyRuns ? " (" + over + " already over)" : "";
  }

  private FailedAgentLines agents() {
    return new FailedAgentLines(store, shown.agents(AgentTrouble.Concern.FAILS_ITS_JOB));
  }

  private List<DiagnosisReport> each() {
    return diagnoses.stream()
        .map(it ->
            new DiagnosisReport(
                store, now, WaitReport.of(it, report.unwritable()), progress, verbose, List.of()))
        .toList();
  }
}
