package io.agentsync.cli.render;

import io.agentsync.cli.text.AdviceLines;
import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.TextWidth;
import io.agentsync.cli.text.TimeText;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.Blocker;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Remedy;
import io.agentsync.model.Severity;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.JobSummary;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.text.NextStep;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Formats the causes of waits, for people and for programs. */
public final class CauseLines {

  private static final String INDENT = "  ";
  private static final int MOST_AGENTS = 2;

  private CauseLines() {}

  /** Returns one line for each of the worst causes, and the number of the others. */
  public static List<String> headlines(
      List<Explanation> causes, int most, ShortScopes scopes, Instant now, TextStyle style) {
    List<String> lines = new ArrayList<>();
    for (Explanation found : causes.subList(0, Math.min(most, causes.size()))) {
      lines.addAll(style.wrap(headline(found, scopes, now, style), INDENT.length()));
    }
    lines.addAll(others(causes.size() - most, style));
    return lines;
  }

  /** Returns the messages of the first few problems of agents, and the number of the others. */
  public static List<String> ofAgents(List<HealthProblem> problems, TextStyle style) {
    List<String> lines = new ArrayList<>();
    for (HealthProblem each : problems.stream().limit(MOST_AGENTS).toList()) {
      // The message of a cause names its agents itself.
      Text name = each.cause().isPresent() ? Text.EMPTY : Text.of(each.name(), ": ");
      lines.addAll(
          style.wrap(style.paint(Tone.BAD, Text.of("! ", name, each.message())), INDENT.length()));
    }
    if (problems.size() > MOST_AGENTS) {
      lines.add(
          style.plain(
              INDENT + "and " + Phrases.count(problems.size() - MOST_AGENTS, "more agent")));
    }
    return lines;
  }

  static List<String> others(int number, TextStyle style) {
    return number > 0
        ? List.of(style.plain(INDENT + "and " + Phrases.count(number, "more cause")))
        : List.of();
  }

  static List<String> evidence(Explanation found, TextStyle style) {
    return style.wrap(
        style.paint(
            Tone.MUTED, Text.of(INDENT, withShortNames(found.evidence(), found, style.names()))));
  }

  /** Returns the cause, with the number of agents that it holds up and for how long. */
  public static String headline(
      Explanation found, ShortScopes scopes, Instant now, TextStyle style) {
    Scope scope = found.scope();
    Text shown = withShortNames(found.message(), found, style.names());
    String message = shown.toString();
    boolean named =
        scope.isJob() || scopes.hasSeveral() || !message.equals(found.message().toString());
    if (style.width().isPresent()
        && found.agents().size() > 1
        && found.agents().stream().allMatch(it -> style.names().isWorker(scope, it))) {
      List<String> workers =
          found.agents().stream().map(it -> style.names().name(scope, it)).toList();
      message = ShortNames.fitting(shown, workers, style.width().getAsInt());
    }
    return style.paint(
            tone(found), mark(found, style) + " " + (named ? place(found, scopes) : "") + message)
        + style.plain(effect(found, now, style.names()));
  }

  /** Returns the headline in so many columns. Its reason is the last part to be cut. */
  public static String brief(
      Explanation found, ShortScopes scopes, Instant now, TextStyle style, int columns) {
    String place = place(found, scopes);
    if (style.width().isPresent()) {
      place = place.replace(scopes.name(found.scope()), scopes.besideReason(found.scope()));
    }
    String start = mark(found, style) + " " + place;
    int room = columns - start.length();
    String text =
        BriefErrors.fitting(
            JobSummary.Why.of(found).shownAs(style.names(), found.scope()), found.scope(), room);
    String effect = effect(found, now, style.names());
    return style.paint(tone(found), start + text)
        + style.plain(TextWidth.of(text + effect) <= room ? effect : "");
  }

  /** Returns text such as {@code job 7: }. The message of a cancellation names its job itself. */
  static String place(Explanation found, ShortScopes scopes) {
    Scope scope = found.scope();
    return scope.run().isEmpty() || isCancellation(found)
        ? ""
        : scope.noun() + " " + scopes.name(scope) + ": ";
  }

  static Text withShortNames(Text text, Explanation found, ShownNames names) {
    // A typo is visible only in the whole name.
    return found.kind() == CauseKind.MISSPELT_AGENT
        ? names.show(text)
        : names.show(text, it -> found.agents().contains(it) || found.blocked().contains(it));
  }

  static Tone tone(Explanation cause) {
    return cause.over() && cause.urgent() ? Tone.PLAIN : Tone.of(cause.severity());
  }

  /** Recognizes the death of a program, for which no one is waiting any more. */
  private static boolean isDeath(Explanation cause) {
    return cause.kind() == CauseKind.DIED_WAITING
        && cause.severity() == Severity.ERROR
        && cause.waits().isEmpty();
  }

  static boolean isCancellation(Explanation cause) {
    return cause.kind() == CauseKind.ABORTED && !cause.urgent();
  }

  /** Returns when a cause ended, or how many agents have been waiting for how long. */
  public static String effect(Explanation found, Instant now, ShownNames names) {
    if (found.over() || isDeath(found)) {
      return found.since().map(end -> ", " + TimeText.ago(end, now)).orElse("");
    }
    int waiting = found.waiting();
    if (waiting == 0 || found.since().isEmpty()) {
      return "";
    }
    boolean onlyProgram =
        !found.circular()
            && found.blocked().stream().allMatch(it -> names.isProgram(found.scope(), it));
    return ": %s for %s"
        .formatted(
            onlyProgram ? "program waiting" : Phrases.count(waiting, "agent") + " waiting",
            TimeText.length(Duration.between(found.countsFrom().orElseThrow(), now)));
  }

  /** Returns the cause with its evidence, the waits that it leads to, and what to do. */
  public static List<String> full(
      Explanation found, ShortScopes scopes, StackLines stacks, Instant now, TextStyle style) {
    List<String> lines = new ArrayList<>(style.wrap(headline(found, scopes, now, style)));
    lines.addAll(evidence(found, style));
    if (!isDeath(found)) {
      lines.addAll(stacks.of(found, style));
    }
    if (!found.waits().isEmpty()) {
      lines.add("");
      for (Text wait : found.waits()) {
        lines.addAll(
            style.wrap(
                style.plain(Text.of(INDENT, withShortNames(wait, found, style.names()))),
                2 * INDENT.length()));
      }
    }
    if (!isDeath(found)) {
      lines.add("");
    }
    for (NextStep remedy : found.steps()) {
      lines.addAll(AdviceLines.of(INDENT, remedy.sentence(), style));
      if (!remedy.command().isEmpty()) {
        lines.addAll(AdviceLines.command(INDENT + INDENT, remedy.command(), style));
      }
    }
    return lines;
  }

  static String mark(Explanation cause, TextStyle style) {
    if (cause.over()) {
      return (cause.urgent() ? SyncPointMark.ERROR : SyncPointMark.CANCELED).symbol(style);
    }
    if (cause.severity() == Severity.WARNING) {
      return "!";
    }
    return (cause.urgent() ? SyncPointMark.BLOCKED : SyncPointMark.SYNCING).symbol(style);
  }

  public static List<String> plain(List<Explanation> causes) {
    List<String> lines = new ArrayList<>();
    for (Explanation found : causes) {
      for (Blocker each : Blocker.among(List.of(found.toCause()))) {
        lines.add(
            ModelFields.plain(
                found.scope(),
                "blocker",
                each.deadlock() ? "deadlock" : "agent",
                each.agents(),
                each.blocked().size(),
                each.blocked(),
                each.syncIds(),
                each.syncId(),
                each.run()));
      }
    }
    for (Explanation found : causes) {
      lines.add(
          ModelFields.plain(
              found.scope(),
              "cause",
              found.kind(),
              found.severity(),
              found.agents(),
              found.blocked(),
              found.syncIds(),
              found.since().map(JsonFields::iso),
              found.message().toString(),
              found.evidence().toString(),
              found.scope().run()));
    }
    return lines;
  }

  public static List<JsonFields> blockersJson(List<Explanation> causes) {
    List<JsonFields> blockers = new ArrayList<>();
    for (Explanation found : causes) {
      for (Blocker each : Blocker.among(List.of(found.toCause()))) {
        blockers.add(
            new JsonFields()
                .names("agents", each.agents())
                .put("run", each.run())
                .put("deadlock", each.deadlock())
                .names("blocked", each.blocked())
                .names("syncPoints", each.syncIds())
                .put("lookFirstAt", each.syncId())
                .all(ModelFields.job(found.scope())));
      }
    }
    return blockers;
  }

  /** Returns the causes, each with the current activities of its agents. */
  public static List<JsonFields> json(List<Explanation> causes, ProgressMark progress) {
    return causes.stream()
        .map(it ->
            json(it.toCause())
                .all(ModelFields.job(it.scope()))
                .put("activities", activities(it, progress.in(it.scope()))))
        .toList();
  }

  private static List<JsonFields> activities(Explanation cause, ProgressMark progress) {
    return cause.agents().stream()
        .flatMap(agent -> progress.of(agent).stream())
        .map(ActivityFields::json)
        .toList();
  }

  public static JsonFields json(Cause each) {
    return new JsonFields()
        .put("kind", each.kind().name())
        .put("severity", each.severity().name())
        .put("run", each.run())
        .names("agents", each.agents())
        .names("blocked", each.blocked())
        .names("syncPoints", each.syncIds())
        .put("lookFirstAt", each.syncId())
        .time("since", each.since())
        .put("over", each.over())
        .put("message", each.message())
        .put("evidence", each.evidence())
        .put("waits", each.waits())
        .put("remedies", each.remedies().stream().map(CauseLines::json).toList());
  }

  private static JsonFields json(Remedy remedy) {
    return new JsonFields().put("advice", remedy.advice()).put("command", remedy.command());
  }
}
