package io.agentsync.cli.render.stats;

import io.agentsync.cli.render.Metrics;
import io.agentsync.cli.render.ModelFields;
import io.agentsync.cli.render.ProgressMark;
import io.agentsync.cli.render.Report;
import io.agentsync.cli.render.ShownAgents;
import io.agentsync.cli.render.WaitingFor;
import io.agentsync.cli.render.jobs.JobsReport;
import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.Durations;
import io.agentsync.model.Problem;
import io.agentsync.model.report.Crashes;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.JobSummary;
import io.agentsync.model.report.Roster;
import io.agentsync.model.report.StoreReport;
import io.agentsync.model.report.WaitHistory;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Statistics of the whole store.
 *
 * @param period how far back the figures go, if the user has limited that
 * @param roles the roles by which the tables group agents
 * @param progress the progress of the agents, which only the metrics show
 * @param causes why agents are waiting, or why their waits failed
 * @param problems what could not be read
 * @param report has the verdict if people, the check or the metrics need it
 * @param checked whether the user has asked for the check
 * @param points the sync points and gathers that have not been cleaned up
 * @param jobs all jobs, which only the table shows
 * @param crashes the crashes of the members of teams, which fail no wait
 * @param verbose whether the table has all figures even if there are jobs, and the technical ones
 */
public record StatsReport(
    String store,
    Instant now,
    Optional<Duration> period,
    WaitHistory generations,
    Roster agents,
    AgentRoles roles,
    ProgressMark progress,
    List<Explanation> causes,
    List<Problem> problems,
    StoreReport report,
    boolean checked,
    List<WaitStatus> points,
    List<JobSummary> jobs,
    List<Crashes> crashes,
    boolean verbose)
    implements Report {

  /** The note for a history whose waits did not all fit into the heap together. */
  public static final String CHAINS_CUT =
      "The heap was too small to follow every wait to its root, so an agent may be charged for time"
          + " in which it was itself waiting. Raise the limit with SYNC_DIAG_JAVA_OPTS=-Xmx<size>.";

  /** Returns what is unhealthy; empty if the user has not asked for the check. */
  private Optional<List<HealthProblem>> unhealthy() {
    return verdict().map(StoreReport::counting);
  }

  private Optional<StoreReport> verdict() {
    return Optional.of(report).filter(any -> checked);
  }

  /** Leaves room on a screen of 24 lines for the next step, and for the prompt. */
  private static final int SCREEN = 22;

  /** How much the table shows, from the most to the least. */
  enum Detail {
    ALL,
    WITHOUT_LONG_WAITS,
    SUMMARY
  }

  /** Each guest adds rows, so on a terminal, a pool leaves out details until it fits. */
  @Override
  public List<String> table(TextStyle style) {
    boolean isPool =
        !generations.drops().isEmpty()
            || agents.agents().stream().anyMatch(it -> it.guest().isPresent());
    List<String> lines = List.of();
    for (Detail detail : Detail.values()) {
      lines = table(style, detail);
      if (lines.size() <= SCREEN || !isPool || style.width().isEmpty() || verbose || checked) {
        break;
      }
    }
    return lines;
  }

  private List<String> table(TextStyle ofTerminal, Detail detail) {
    // A current problem may be older than the period.
    TextStyle style = ofTerminal.naming(generations.agents().names().and(points));
    CurrentProblems current = current();
    List<String> opening =
        new ArrayList<>(checked ? current.all(style) : current.first(isOfJobs(), style));
    opening.addAll(current.normalWaits(style));
    List<String> lines = style.pageOf(store);
    lines.addAll(
        paragraphs(
            List.of(
                opening,
                figures(style, detail),
                checked ? List.of(current.verdict(style)) : List.of())));
    if (detail != Detail.ALL) {
      lines.addAll(style.wrap(style.paint(Tone.MUTED, "Use -v to see more about the waits.")));
    }
    return lines;
  }

  /** Returns the statistics that follow a list of the sync points and their causes. */
  List<String> afterList(TextStyle ofTerminal) {
    TextStyle style = ofTerminal.naming(generations.agents().names());
    return paragraphs(List.of(current().besidesWaits(style), figures(style, Detail.ALL)));
  }

  private CurrentProblems current() {
    return new CurrentProblems(report, causes, now);
  }

  private boolean isOfJobs() {
    return !jobs.isEmpty() && JobNumbers.appliesTo(generations);
  }

  private List<String> figures(TextStyle style, Detail detail) {
    List<String> dead =
        new ArrayList<>(
            DeadAgents.lines(new ShownAgents(agents.agents(), progress, gathers()), now, style));
    dead.addAll(GenerationNumbers.of(generations).drops(now, style));
    dead.addAll(new MemberCrashes(crashes).lines(now, style));
    List<String> lines = new ArrayList<>();
    period.ifPresent(it ->
        lines.addAll(
            style.wrap(
                style.plain("Period: the waits that ended in the last " + Durations.format(it)))));
    if (!jobs.isEmpty()) {
      lines.addAll(style.wrap(style.paint(Tone.STRONG, JobsReport.tally(jobs))));
    }
    boolean ofJobs = isOfJobs();
    if (ofJobs) {
      lines.addAll(dead);
      lines.addAll(new JobNumbers(generations, jobs, style).lines());
      if (!verbose && gathers().stream().anyMatch(WaitStatus::uncollected)) {
        lines.add("");
        lines.addAll(style.wrap(style.plain(gatherCounts())));
      }
    }
    return !ofJobs || verbose || !problems.isEmpty()
        ? paragraphs(List.of(lines, allFigures(ofJobs ? List.of() : dead, style, detail)))
        : lines;
  }

  private List<String> allFigures(List<String> dead, TextStyle style, Detail detail) {
    List<String> ofAgents = new ArrayList<>(new AgentNumbers(agents).lines(style));
    ofAgents.addAll(dead);
    return paragraphs(
        List.of(
            GenerationNumbers.of(generations)
                .lines(
                    style,
                    now,
                    roles,
                    waitingSince(),
                    current().highestCostAt(gathers()),
                    period.isEmpty(),
                    detail,
                    verbose),
            ofAgents,
            gathers().isEmpty() ? List.of() : style.wrap(style.plain(gatherCounts())),
            style.wrap(storeNumbers().lines(style, verbose))));
  }

  /** Joins the parts that are not empty, with an empty line between them. */
  private static List<String> paragraphs(List<List<String>> parts) {
    List<String> lines = new ArrayList<>();
    for (List<String> part : parts) {
      if (!lines.isEmpty() && !part.isEmpty()) {
        lines.add("");
      }
      lines.addAll(part);
    }
    return lines;
  }

  @Override
  public List<String> plain() {
    List<String> lines = new ArrayList<>(GenerationNumbers.of(generations).plain());
    lines.addAll(new AgentNumbers(agents).plain());
    lines.addAll(new MemberCrashes(crashes).plain());
    lines.addAll(storeNumbers().plain());
    unhealthy()
        .ifPresent(found -> found.forEach(each -> lines.add(HealthRow.of(each, now).plain())));
    return lines;
  }

  @Override
  public JsonFields json() {
    return JsonFields.ofStore(store).all(content());
  }

  @Override
  public Metrics metrics(Scope scope) {
    return new Metrics(store, scope)
        .ofStore(
            generations.statistics(),
            agents.stats(),
            causes,
            problems,
            unhealthy().map(List::size),
            now)
        .withVerdict(report.tally())
        .withAgents(generations.agents(), agents.agents(), progress)
        .withGathers(gathers());
  }

  JsonFields content() {
    return GenerationNumbers.of(generations)
        .json()
        .put("agents", new AgentNumbers(agents).json())
        .all(new MemberCrashes(crashes).json())
        .put("storeHealth", storeNumbers().json())
        .put("healthy", verdict().map(it -> it.tally().healthy()))
        .put(
            "unhealthy",
            unhealthy()
                .map(found -> found.stream().map(each -> HealthRow.of(each, now).json()).toList()))
        .put("problems", ModelFields.json(problems));
  }

  private List<WaitStatus> gathers() {
    return WaitStatus.gathers(points);
  }

  private Optional<Instant> waitingSince() {
    return points.stream()
        .filter(new WaitingFor(points, causes)::hasWaitingAgents)
        .flatMap(point -> point.countsFrom().stream())
        .min(Comparator.naturalOrder());
  }

  private String gatherCounts() {
    List<WaitStatus> gathers = gathers();
    long open =
        gathers.stream().filter(gather -> gather.status().open() && !gather.calledOff()).count();
    return "%s: %d open, %d with deliveries that no lead has collected"
        .formatted(
            Phrases.count(gathers.size(), "gather"),
            open,
            gathers.stream().filter(WaitStatus::uncollected).count());
  }

  private StoreNumbers storeNumbers() {
    return new StoreNumbers(generations.statistics().store(), problems);
  }
}
