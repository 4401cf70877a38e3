package io.agentsync.cli.render.diagnose;

import io.agentsync.cli.render.BusyStore;
import io.agentsync.cli.render.CauseLines;
import io.agentsync.cli.render.ErrorDetails;
import io.agentsync.cli.render.GatherNotes;
import io.agentsync.cli.render.GatherPhrases;
import io.agentsync.cli.render.LivenessMark;
import io.agentsync.cli.render.ModelFields;
import io.agentsync.cli.render.ProgressMark;
import io.agentsync.cli.render.ShortScopes;
import io.agentsync.cli.render.StackLines;
import io.agentsync.cli.render.SyncPointMark;
import io.agentsync.cli.render.WaitingFor;
import io.agentsync.cli.text.AdviceLines;
import io.agentsync.cli.text.Table;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.TimeText;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.Liveness;
import io.agentsync.model.Participant;
import io.agentsync.model.Severity;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.Desertion;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** One diagnosis for people: state, participants and findings. */
public final class DiagnosisText {

  private static final String INDENT = "  ";

  /** The findings that only repeat the rows of a gather's workers, unless they are warnings. */
  private static final Set<String> IN_WORKER_ROWS =
      Set.of(
          "failed-workers",
          "unexpected-workers",
          "late-deliveries",
          "uncollected-results",
          "forced-through");

  /** A gather may have a cause for each of a thousand workers. */
  private static final int MOST_CAUSES_OF_GATHER = 5;

  private final String store;
  private final Optional<GatherStatus> gather;
  private final boolean verbose;
  private final WaitDiagnosis diagnosis;
  private final WaitStatus wait;
  private final SyncStatus point;
  private final ProgressMark progress;
  private final StackLines stacks;
  private final Instant now;
  private final TextStyle style;

  private DiagnosisText(DiagnosisReport report, TextStyle style) {
    this.store = report.store();
    this.diagnosis = report.report().diagnosis();
    this.wait = diagnosis.point();
    this.point = diagnosis.status();
    this.gather = diagnosis.point().gather();
    this.verbose = report.verbose();
    this.progress = report.progress();
    this.stacks = new StackLines(progress, verbose);
    this.now = report.now();
    this.style = style.naming(ShownNames.of(List.of(wait)));
  }

  /** Returns the lines of one diagnosis, wrapped if the style has a width. */
  public static List<String> lines(DiagnosisReport report, TextStyle style) {
    return new DiagnosisText(report, style).lines();
  }

  private List<String> heading() {
    String attempt = wait.scope().isJob() ? ", attempt " + point.generation() : "";
    List<String> lines = new ArrayList<>();
    lines.add(
        style.paint(Tone.STRONG, point.syncId())
            + style.plain(point.run().map(run -> "  " + wait.scope().noun() + " " + run).orElse(""))
            + (gather.isPresent() ? "  gather" + attempt : "  " + wait.number())
            + "  "
            + SyncPointMark.of(wait, new WaitingFor(List.of(wait), diagnosis.explanations()), now)
                .painted(point, style));
    wait.ownDesertion().ifPresent(it -> lines.add(style.plain(it.words().in(wait.scope()))));
    lines.add(style.plain(facts().in(wait.scope())));
    point
        .reason()
        .filter(reason -> diagnosis.explanations().isEmpty() && wait.ownDesertion().isEmpty())
        .ifPresent(reason -> lines.add(style.plain(Text.of("Reason: ", wait.reason(reason)))));
    return style.wrap(lines);
  }

  private List<String> lines() {
    List<String> lines = new ArrayList<>(heading());
    List<Explanation> causes = diagnosis.explanations();
    int full =
        gather.isEmpty() || verbose
            ? causes.size()
            : Math.min(causes.size(), MOST_CAUSES_OF_GATHER);
    for (Explanation cause : causes.subList(0, full)) {
      lines.add("");
      lines.addAll(CauseLines.full(cause, ShortScopes.NONE, stacks, now, style));
    }
    if (full < causes.size()) {
      lines.add("");
      lines.addAll(
          CauseLines.headlines(
              causes.subList(full, causes.size()),
              BusyStore.EXAMPLES,
              ShortScopes.NONE,
              now,
              style));
    }
    if (wait.desertion().isPresent() && wait.ownDesertion().isEmpty()) {
      Desertion later = wait.desertion().get();
      lines.add("");
      lines.addAll(
          style.wrap(
              style.plain(
                  Text.format(
                      "Later, in generation %s, %s.",
                      later.generation(), later.words().in(wait.scope())))));
    }
    lines.add("");
    lines.addAll(gather.isPresent() ? workers() : participants());
    lines.addAll(ErrorDetails.lines(diagnosis.errorDetails(), wait.scope(), verbose, style));
    // A cause has this in its advice.
    if (causes.isEmpty()
        && diagnosis.errorDetails().values().stream().anyMatch(ErrorDetail::stderrNotKept)) {
      lines.add("");
      lines.addAll(
          style.wrap(
              style.paint(Tone.MUTED, "To see a command's error here, use `exec --keep-stderr`.")));
    }
    List<String> notes =
        diagnosis.unexplained().stream()
            .filter(finding ->
                gather.isEmpty()
                    || finding.severity() != Severity.INFO
                    || !IN_WORKER_ROWS.contains(finding.code()))
            .flatMap(finding -> note(finding, style).stream())
            .toList();
    if (!notes.isEmpty()) {
      lines.add("");
      lines.addAll(notes);
    }
    return lines;
  }

  private Text facts() {
    List<CharSequence> facts = new ArrayList<>();
    if (gather.isPresent()) {
      facts.add(GatherPhrases.summary(wait));
    } else if (wait.ownDesertion().isEmpty()) {
      facts.add(ModelFields.arrivals(point) + " arrived");
    } else if (point.open()) {
      facts.add("given up " + TimeText.ago(wait.ownDesertion().get().endedAt(), now));
    }
    gather
        .flatMap(GatherStatus::atLeast)
        .ifPresent(least -> facts.add("at least " + least + " needed"));
    point.startedAt().ifPresent(start -> facts.add("started " + TimeText.ago(start, now)));
    Text by = point.actor().map(actor -> Text.of(" by ", Text.agent(actor))).orElse(Text.EMPTY);
    point.endedAt().ifPresent(end -> facts.add(Text.of("ended ", TimeText.ago(end, now), by)));
    if (point.open() && point.deadline().isPresent()) {
      Instant deadline = point.deadline().get();
      facts.add(
          deadline.isBefore(now)
              ? "deadline passed " + TimeText.ago(deadline, now)
              : "deadline " + TimeText.until(deadline, now));
    }
    if (gather.map(it -> it.expected().isPresent()).orElse(true)) {
      facts.add(
          "timeout "
              + TimeText.length(point.timeout())
              + (isCutShort() ? " (an agent set a shorter one)" : ""));
    }
    return Text.join(", ", facts);
  }

  /** Returns whether a barrier's deadline comes well before its timeout is over (SP-10). */
  private boolean isCutShort() {
    boolean timedOut = point.outcome().equals(Optional.of(SyncOutcome.TIMED_OUT));
    Instant due = (timedOut ? point.endedAt() : point.deadline()).orElse(null);
    return gather.isEmpty()
        && due != null
        && due.plusSeconds(1).isBefore(point.startedAt().orElseThrow().plus(point.timeout()));
  }

  private List<String> workers() {
    Map<String, Participant> byName = new HashMap<>();
    diagnosis.participants().forEach(each -> byName.put(each.agent(), each));
    Function<String, Table.Cell> awaited =
        worker ->
            Optional.ofNullable(byName.get(worker)).map(this::registration).orElse(Table.cell("-"));
    List<String> lines = new ArrayList<>(new WorkerRows(wait, awaited, verbose).lines(style));
    if (hasFinding("uncollected-results") && wait.uncollected()) {
      lines.add("");
      lines.add(style.plain("No lead has collected these deliveries."));
      lines.addAll(
          new GatherNotes(store, List.of(wait), now, style, ShortScopes.NONE)
              .advice(List.of(wait)));
    }
    return lines;
  }

  private boolean hasFinding(String code) {
    return diagnosis.remarks().stream().anyMatch(it -> it.code().equals(code));
  }

  /** Returns one row per agent. The REGISTRY column is omitted if the registry is not in use. */
  private List<String> participants() {
    boolean registry =
        !wait.calledOff() && diagnosis.participants().stream().anyMatch(this::inRegistry);
    Table table =
        registry ? new Table("AGENT", "ARRIVAL", "REGISTRY") : new Table("AGENT", "ARRIVAL");
    for (Participant each :
        NameOrder.ifAlphabetical(diagnosis.participants(), Participant::agent)) {
      Table.Cell name = Table.cell(Text.agent(each.agent()).in(wait.scope()));
      if (registry) {
        table.row(name, arrival(each), registration(each));
      } else {
        table.row(name, arrival(each));
      }
    }
    return table.wrapped(style);
  }

  /** Having come, an agent need not be registered. */
  private boolean hasCome(Participant each) {
    return each.arrived()
        || wait.ownDesertion().filter(it -> it.waited().containsKey(each.agent())).isPresent();
  }

  private boolean inRegistry(Participant each) {
    return each.registered().isPresent()
        || each.departedAt().isPresent()
        || (each.neverRegistered() && !hasCome(each));
  }

  private Table.Cell arrival(Participant each) {
    if (each.arrived()) {
      return Table.cell(
          Tone.GOOD,
          "arrived" + each.arrivedAt().map(at -> " " + TimeText.ago(at, now)).orElse(""));
    }
    Duration waited = wait.ownDesertion().map(it -> it.waited().get(each.agent())).orElse(null);
    if (waited != null) {
      return Table.cell(Tone.MUTED, "gave up after " + TimeText.length(waited));
    }
    if (wait.calledOff()) {
      return Table.cell(Tone.MUTED, "canceled");
    }
    return point.excused().contains(each.agent())
        ? Table.cell(Tone.MUTED, "excused")
        : Table.cell(point.open() ? Tone.WAITING : Tone.BAD, "missing");
  }

  private Table.Cell registration(Participant each) {
    if (each.departedAt().isPresent()) {
      return Table.cell(Tone.WAITING, "deregistered " + TimeText.ago(each.departedAt().get(), now));
    }
    return each.registered()
        .map(this::liveness)
        .orElseGet(() ->
            each.neverRegistered() && !hasCome(each)
                ? Table.cell(Tone.WAITING, "never registered")
                : Table.cell(Tone.MUTED, "not registered"));
  }

  private Table.Cell liveness(AgentInfo agent) {
    Optional<String> doing =
        progress
            .waitingAt(agent)
            .map(where -> where.equals(point.syncId()) ? "waiting" : "waiting at " + where)
            .or(() -> progress.inPhase(agent));
    List<String> parts = new ArrayList<>(List.of(agent.liveness().name()));
    // The last heartbeat of an agent that is alive is always recent, so it says nothing new.
    if (agent.liveness() != Liveness.ALIVE || doing.isEmpty()) {
      parts.add("last seen " + TimeText.ago(agent.lastSeen(), now));
    }
    doing.ifPresent(parts::add);
    Tone tone = LivenessMark.of(agent.liveness()).tone();
    return Table.cell(
        tone != Tone.BAD && progress.stalled(agent) ? Tone.WAITING : tone,
        String.join(", ", parts));
  }

  static List<String> notes(WaitDiagnosis diagnosis, TextStyle style) {
    return diagnosis.unexplained().stream()
        .flatMap(finding -> note(finding, style).stream())
        .toList();
  }

  private static List<String> note(HealthProblem finding, TextStyle style) {
    List<String> lines =
        new ArrayList<>(
            style.wrap(
                List.of(
                    style.paint(Tone.of(finding.severity()), finding.severity().name())
                        + " "
                        + style.plain(Text.format("%s [%s]", finding.message(), finding.code())),
                    style.plain(Text.of(INDENT, finding.evidence())))));
    lines.addAll(AdviceLines.of(INDENT, finding.remedy(), style));
    return lines;
  }
}
