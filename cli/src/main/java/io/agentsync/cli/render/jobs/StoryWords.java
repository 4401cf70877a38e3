package io.agentsync.cli.render.jobs;

import io.agentsync.cli.render.SyncPointMark;
import io.agentsync.cli.text.TextWidth;
import io.agentsync.cli.text.TimeText;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Severity;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.JobStory;
import io.agentsync.model.report.JobStory.Fault;
import io.agentsync.model.report.JobStory.Repair;
import io.agentsync.model.report.JobStory.Span;
import io.agentsync.model.report.JobStory.Stall;
import io.agentsync.model.report.JobStory.Wait;
import io.agentsync.model.report.JobStory.Work;
import io.agentsync.model.report.Round;
import io.agentsync.model.report.Round.Phase;
import io.agentsync.model.report.SameReason;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The phrases that the text and the waterfall of a job have in common. None is escaped.
 *
 * @param phases the rounds of each phase, by their first arrivals
 */
public record StoryWords(
    JobStory story, ShownNames names, Map<String, NavigableMap<Instant, Phase>> phases) {
  private static final Pattern PACKAGE =
      Pattern.compile("\\b(?:[a-z][a-z0-9_]*+\\.){1,12}+(?=[A-Z][\\w$]*(?:Exception|Error)\\b)");

  private static final Set<CauseKind> LATE =
      Set.of(CauseKind.DEADLINE_PASSED, CauseKind.TIMEOUT_TOO_SHORT, CauseKind.SILENT);

  /** Leaves room for what a stalled agent is waiting for. */
  private static final int LONGEST_STEP = 40;

  public StoryWords(JobStory story) {
    this(story, ShownNames.of(story.waits().stream().map(Wait::point).toList()), new HashMap<>());
    for (Phase phase : story.phases()) {
      if (!phase.attempts().isEmpty()) {
        phases
            .computeIfAbsent(phase.id(), any -> new TreeMap<>())
            .put(phase.attempts().get(0).from(), phase);
      }
    }
  }

  /** Returns a time with tenths of a second below a minute, such as {@code 14.3s}. */
  public static String time(Duration time) {
    long tenths = time.toMillis() / 100;
    return tenths == 0 || time.toMinutes() > 0
        ? TimeText.length(time)
        : tenths / 10 + "." + tenths % 10 + "s";
  }

  public String offset(Instant at) {
    Duration offset = story.offset(at);
    return offset.toMillis() < 100 ? "+0.0s" : "+" + time(offset);
  }

  public String title() {
    return (story.scope().isJob() ? "Job " : "Run ") + story.scope().id();
  }

  public String verdict() {
    String preposition =
        switch (story.outcome()) {
          case RUNNING -> " for ";
          case GOOD -> " in ";
          case PARTIAL, FAILED, CANCELED, ABANDONED -> " after ";
        };
    return story.outcome() + preposition + time(story.latestTook()) + remark() + rounds();
  }

  private String rounds() {
    if (!story.hasOneTeam()) {
      return "";
    }
    Round last = story.rounds().getLast();
    return last.completed()
        ? ", after " + Phrases.count(last.number(), "round")
        : ", in round " + last.number();
  }

  /** A run that reuses results cannot be compared with the usual time. */
  private String remark() {
    return story.rerunAt().isPresent()
        ? " (latest run, from " + offset(story.rerunAt().get()) + ")"
        : story.usual().map(it -> " (usually " + time(it.took()) + ")").orElse("");
  }

  public String began() {
    List<String> agents =
        story.agents().stream()
            .map(JobStory.Member::name)
            .filter(it -> !names.isProgram(story.scope(), it))
            .toList();
    String noun = agents.stream().allMatch(this::isWorker) ? "worker" : "agent";
    return "Began %s UTC%s"
        .formatted(
            TimeText.date(story.from()),
            agents.isEmpty() ? "" : ", with " + Phrases.count(agents.size(), noun));
  }

  public Optional<String> cancellation() {
    return story
        .cancellation()
        .map(it ->
            "Canceled by %s at %s%s"
                .formatted(it.actor(), offset(it.at()), it.reason().map(": "::concat).orElse("")));
  }

  /** Names the longest part of the path, and says so if the rest took longer. */
  public Optional<String> slowest() {
    Span span = story.slowest().orElse(null);
    if (span == null) {
      return Optional.empty();
    }
    String rank =
        span.took().multipliedBy(2).compareTo(story.latestTook()) < 0
            ? "Longest of %s in a row".formatted(Phrases.count(story.latestPath().size(), "step"))
            : "Most time";
    return Optional.of(rank + ": " + withAgent(span));
  }

  /** Returns the spans in which agents have stalled, unless {@link #slowest} describes them. */
  public List<Span> otherStalls() {
    Optional<Span> slowest = story.slowest().filter(it -> story.stallOf(it).isPresent());
    return story.agents().stream()
        .flatMap(it -> it.spans().stream())
        .filter(span -> story.stallOf(span).isPresent())
        .filter(span ->
            slowest
                .filter(it -> it.agent().equals(span.agent()) && it.stall().equals(span.stall()))
                .isEmpty())
        .toList();
  }

  public String withAgent(Span span) {
    return name(span.agent()) + ", " + span(span);
  }

  /** Within one job, a failure stands out even though it is over. */
  public SyncPointMark mark(Wait wait) {
    SyncPointMark mark = SyncPointMark.of(wait.point(), story.to());
    return mark == SyncPointMark.ERROR
            || wait.cause().filter(it -> it.severity() == Severity.ERROR).isPresent()
        ? SyncPointMark.BLOCKED
        : mark;
  }

  public boolean isWorker(String agent) {
    return names.isWorker(story.scope(), agent);
  }

  public String name(String agent) {
    return names.inTable(story.scope(), agent);
  }

  /** Returns the name of a wait, with its number unless it is the first. */
  public String name(Wait wait) {
    long number = wait.point().status().generation();
    return name(wait.id()) + (number > 1 ? "#" + number : "");
  }

  public String name(Phase phase) {
    return name(phase.id()) + " in round " + phase.round();
  }

  /** Returns the phase that an agent was waiting at during a span. */
  private Optional<Phase> phaseOf(Span span) {
    NavigableMap<Instant, Phase> rounds = phases.get(span.label().orElse(""));
    if (span.kind() != Span.Kind.WAIT || rounds == null) {
      return Optional.empty();
    }
    return Optional.ofNullable(rounds.floorEntry(span.from())).map(Map.Entry::getValue);
  }

  /**
   * Returns an agent's spans, with one wait for all attempts at a phase and the pauses between
   * them.
   */
  public List<Span> spans(JobStory.Member agent) {
    List<Span> spans = new ArrayList<>();
    String waitingAt = "";
    int first = 0;
    for (Span span : agent.spans()) {
      spans.add(span);
      Phase phase = phaseOf(span).orElse(null);
      Instant arrived =
          phase == null
              ? null
              : phase.turnOf(agent.name()).flatMap(Round.Turn::arrived).orElse(null);
      if (phase != null && arrived != null && !span.from().isBefore(arrived)) {
        if (!waitingAt.equals(name(phase))) {
          waitingAt = name(phase);
          first = spans.size() - 1;
        }
        spans.set(first, span.during(spans.get(first).from(), span.to()));
        spans.subList(first + 1, spans.size()).clear();
      }
    }
    return spans;
  }

  /** Returns how many of a wait's agents have arrived or succeeded, such as {@code 2/3}. */
  public static String count(Wait wait) {
    SyncStatus status = wait.point().status();
    return wait.point()
        .gather()
        .map(it -> it.succeeded().size() + "/" + it.expected().map(String::valueOf).orElse("?"))
        .orElse(status.arrived().size() + "/" + status.required().size());
  }

  /** Returns the state of a wait, such as {@code timed out}. */
  public String state(Wait wait) {
    SyncPointMark mark = SyncPointMark.of(wait.point(), story.to());
    SyncStatus status = wait.point().status();
    if (!wait.point().calledOff()
        && wait.point().gather().filter(it -> it.expected().isEmpty()).isPresent()) {
      return "no lead has gathered";
    }
    return mark == SyncPointMark.SYNCING ? "open" : lower(mark.word(status));
  }

  static String lower(String constant) {
    return constant.toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  /** Returns what an agent did in a span, and for how long. */
  public String span(Span span) {
    return story.stallOf(span).map(it -> stalled(span, it)).orElseGet(() -> ordinary(span));
  }

  private static String stalled(Span span, Stall stall) {
    Duration quiet = span.during(stall.from(), span.to()).took();
    boolean nearlyAll = quiet.compareTo(span.took().minus(span.took().dividedBy(10))) >= 0;
    return "quiet for %s%s%s: %s"
        .formatted(
            time(quiet),
            nearlyAll ? "" : " of " + time(span.took()),
            span.label()
                .map(it -> " in \"" + TextWidth.withoutEnd(it, LONGEST_STEP) + '"')
                .orElse(""),
            stall.evidence());
  }

  private String ordinary(Span span) {
    String what =
        switch (span.kind()) {
          case WORK -> span.label().map(it -> '"' + it + '"').orElse("working");
          case WAIT ->
              "waiting at "
                  + phaseOf(span)
                      .map(it -> name(it) + " for")
                      .orElse(name(span.label().orElse("")));
          case GAP -> "nothing recorded for";
        };
    return what + " " + time(span.took()) + span.place().map(", in "::concat).orElse("");
  }

  public String repair(Repair repair) {
    return "%s %s at %s%s"
        .formatted(
            repair.actor(),
            names.show(repair.action().in(story.scope())).toString(),
            offset(repair.at()),
            repair.reason().map(": "::concat).orElse(""));
  }

  /** Returns an error on one line, without the packages of exceptions. */
  public static String error(Fault fault) {
    return onOneLine(fault.message() + fault.printed().map(": "::concat).orElse(""));
  }

  static String onOneLine(String error) {
    return PACKAGE.matcher(error.replaceAll("\\s+", " ")).replaceAll("");
  }

  /** Returns the cause of a wait, unless the errors of its workers say the same. */
  public Optional<Text> cause(Wait wait) {
    Set<String> failed =
        wait.work().stream()
            .filter(it -> it.state() == Work.State.FAILED && !it.retried())
            .map(Work::agent)
            .collect(Collectors.toSet());
    return wait.explanation()
        .filter(it -> it.agents().isEmpty() || !failed.containsAll(it.agents()))
        .map(it -> withShortNames(it.message(), it));
  }

  /**
   * Returns what the waiting agents were told about a late agent, unless its stall says the same. A
   * stall is missing if the agent has resumed since, or a cleanup has removed its samples.
   */
  public Optional<String> evidence(Wait wait) {
    Explanation cause =
        wait.explanation().filter(it -> it.over() && LATE.contains(it.kind())).orElse(null);
    if (cause == null) {
      return Optional.empty();
    }
    List<Span> spans =
        story.agents().stream()
            .filter(it -> cause.agents().contains(it.name()))
            .flatMap(it -> it.spans().stream())
            .toList();
    return spans.isEmpty() || spans.stream().anyMatch(it -> story.stallOf(it).isPresent())
        ? Optional.empty()
        : Optional.of(
            withShortNames(wait.explanation().orElseThrow().evidence(), cause).toString());
  }

  private Text withShortNames(Text whole, Explanation cause) {
    return names.show(whole, cause.agents()::contains);
  }

  /**
   * Returns what the errors with one reason have in common, whatever IDs their messages contain.
   */
  public String reasonKey(Fault fault) {
    return SameReason.ofError(error(fault), story.scope()) + fault.detail().brief().frames();
  }
}
