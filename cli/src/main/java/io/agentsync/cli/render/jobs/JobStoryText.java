package io.agentsync.cli.render.jobs;

import io.agentsync.cli.render.ShortNames;
import io.agentsync.cli.render.SyncPointMark;
import io.agentsync.cli.text.ResultText;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.TextWidth;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.JobStory;
import io.agentsync.model.report.JobStory.Fault;
import io.agentsync.model.report.JobStory.Span;
import io.agentsync.model.report.JobStory.Wait;
import io.agentsync.model.report.JobStory.Work;
import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Text;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The story of a job for people. Unless it is verbose, it leaves out the least important workers
 * and waits until it fits on one screen.
 */
final class JobStoryText {
  /** With the store and a prompt, this fills a screen of 24 lines. */
  private static final int MOST_LINES = 20;

  /** Four rounds of three members need the whole screen. */
  private static final int MOST_LINES_OF_TEAM = 22;

  private static final int MOST_ROWS = 8;
  private static final int WIDTH_OF_PIPES = 100;
  private static final int LONGEST_NAME = 24;
  private static final String INDENT = " ".repeat(10);
  private static final Comparator<Work> WORST_FIRST =
      Comparator.comparing(Work::state)
          .thenComparing(Work::retried)
          .thenComparing(Work::took, Comparator.reverseOrder());

  private final JobStory story;
  private final StoryWords words;
  private final RoundWords rounds;
  private final List<Wait> otherWaits;
  private final TextStyle style;
  private final boolean verbose;
  private final int width;
  private final Map<String, List<Span>> spans = new HashMap<>();

  JobStoryText(JobStory story, TextStyle style, boolean verbose) {
    this.story = story;
    this.words = new StoryWords(story);
    this.rounds = new RoundWords(words);
    this.otherWaits = rounds.otherWaits();
    this.style = style;
    this.verbose = verbose;
    this.width = Math.max(2 * INDENT.length(), style.width().orElse(WIDTH_OF_PIPES));
    story.agents().forEach(it -> spans.put(it.name(), it.spans()));
  }

  List<String> heading() {
    SyncPointMark mark =
        switch (story.outcome()) {
          case RUNNING -> SyncPointMark.SYNCING;
          case GOOD, PARTIAL -> SyncPointMark.COMPLETED;
          case FAILED -> SyncPointMark.BLOCKED;
          case CANCELED, ABANDONED -> SyncPointMark.CANCELED;
        };
    return style.wrap(
        style.paint(Tone.STRONG, words.title())
            + "  "
            + style.paint(mark.tone(), mark.symbol(style) + " " + words.verdict()));
  }

  List<String> lines() {
    RoundsText text = new RoundsText(words, rounds, style, width, verbose);
    if (verbose) {
      return lines(text.within(Integer.MAX_VALUE), otherWaits, Integer.MAX_VALUE);
    }
    List<Wait> ranked =
        otherWaits.stream()
            .sorted(
                Comparator.comparing((Wait it) -> !it.point().status().open())
                    .thenComparing(it -> !isEventful(it))
                    .thenComparing(
                        it -> isEventful(it) ? story.offset(it.to()) : it.took(),
                        Comparator.reverseOrder()))
            .toList();
    int waits = Math.min(ranked.size(), MOST_LINES);
    int rows = MOST_ROWS;
    List<String> hint =
        style.wrap(
            style.paint(
                Tone.MUTED,
                hasTeam()
                    ? "Add --agent NAME for a member's whole payloads, or -v for more detail."
                    : "Add --agent NAME for a whole result and its steps, or -v for every row."));
    int most = hasTeam() ? MOST_LINES_OF_TEAM : MOST_LINES - hint.size();
    List<String> told =
        hasTeam()
            ? text.within(most - lines(List.of(), ranked.subList(0, Math.min(1, waits)), 0).size())
            : List.of();
    List<String> lines = lines(told, ranked.subList(0, waits), rows);
    while (lines.size() > most && (rows > 0 || waits > 1)) {
      if (rows > 0) {
        rows--;
      } else {
        waits--;
      }
      lines = lines(told, ranked.subList(0, waits), rows);
    }
    if (!hasTeam() || lines.size() + hint.size() <= most) {
      lines.addAll(hint);
    }
    return lines;
  }

  private boolean hasTeam() {
    return !story.rounds().isEmpty();
  }

  private static boolean isEventful(Wait wait) {
    return !wait.point().status().outcome().equals(Optional.of(SyncOutcome.COMPLETED))
        || !wait.repairs().isEmpty()
        || wait.work().stream().anyMatch(Work::retried);
  }

  private List<String> lines(List<String> ofRounds, List<Wait> waits, int rows) {
    List<String> lines = new ArrayList<>(heading());
    if (verbose || !hasTeam()) {
      lines.addAll(fit("", Tone.MUTED, words.began(), 1));
    }
    rounds.deleted().ifPresent(it -> lines.addAll(fit("", Tone.MUTED, it, 2)));
    words.cancellation().ifPresent(it -> lines.addAll(fit("", Tone.PLAIN, it, 2)));
    lines.addAll(faults(Math.max(1, rows / 2)));
    rounds.slowest().forEach(it -> lines.addAll(fit("", Tone.PLAIN, it, 3)));
    lines.addAll(stalls(Math.max(1, rows / 2)));
    lines.add("");
    lines.addAll(ofRounds);
    if (hasTeam() && !waits.isEmpty()) {
      lines.add("");
    }
    int names = widest(waits.stream().map(words::name));
    for (Wait wait :
        waits.stream()
            .sorted(
                Comparator.comparing(Wait::from)
                    .thenComparingLong(it -> it.point().status().generation()))
            .toList()) {
      lines.addAll(headline(wait, names));
      int most = isEventful(wait) ? Math.max(wait.equals(waits.get(0)) ? 2 : 1, rows) : rows;
      wait.repairs().stream()
          .limit(most)
          .forEach(it -> lines.addAll(fit(INDENT, Tone.WAITING, words.repair(it), 2)));
      lines.addAll(more(INDENT, wait.repairs().size() - most, "repair"));
      words
          .cause(wait)
          .map(it -> verbose ? it.toString() : withRoomForReason(it, wait))
          .ifPresent(it ->
              lines.addAll(fit(INDENT, Tone.of(wait.cause().orElseThrow().severity()), it, 2)));
      words.evidence(wait).ifPresent(it -> lines.addAll(fit(INDENT + "  ", Tone.MUTED, it, 4)));
      if (most > 0) {
        lines.addAll(workers(wait, most));
      }
    }
    lines.addAll(more("", otherWaits.size() - waits.size(), "wait"));
    return lines;
  }

  private String withRoomForReason(Text cause, Wait wait) {
    List<String> named = wait.cause().orElseThrow().agents().stream().map(words::name).toList();
    return ShortNames.fitting(cause, named, capacity(width - INDENT.length(), 2));
  }

  private List<String> faults(int most) {
    List<Map.Entry<String, Fault>> faults = new ArrayList<>();
    // The leads and workers of its stages have ended with the program.
    boolean hasProgram =
        story.agents().stream()
            .anyMatch(it -> Programs.standsForProgram(it.name()) && !it.faults().isEmpty());
    story.agents().stream()
        .filter(it ->
            !hasProgram
                || Programs.standsForProgram(it.name())
                || !words.names().isOfLibrary(story.scope(), it.name()))
        .forEach(agent -> agent.faults().forEach(it -> faults.add(Map.entry(agent.name(), it))));
    // A stop concerns the whole job, whichever round it came in.
    faults.removeIf(it -> it.getValue().error().isPresent() && rounds.tells(it.getValue()));
    faults.sort(Comparator.comparing(it -> it.getValue().at()));
    List<String> lines = new ArrayList<>();
    for (Map.Entry<String, Fault> it : faults.subList(0, Math.min(most, faults.size()))) {
      lines.addAll(
          fit(
              "",
              Tone.BAD,
              "At %s, %s %s"
                  .formatted(
                      words.offset(it.getValue().at()),
                      words.name(it.getKey()),
                      StoryWords.error(it.getValue())),
              2));
      lines.addAll(frame("  ", it.getValue()));
    }
    lines.addAll(more("", faults.size() - most, "error"));
    return lines;
  }

  /** Describes the stalled agents that have no row as a worker, and are not the slowest. */
  private List<String> stalls(int most) {
    Set<String> workers =
        story.waits().stream()
            .flatMap(it -> it.work().stream())
            .map(Work::agent)
            .collect(Collectors.toSet());
    List<Span> stalled =
        words.otherStalls().stream().filter(it -> !workers.contains(it.agent())).toList();
    List<String> lines = new ArrayList<>();
    stalled.stream()
        .limit(most)
        .forEach(it -> lines.addAll(fit("", Tone.PLAIN, words.withAgent(it), 3)));
    lines.addAll(more("", stalled.size() - most, "quiet agent"));
    return lines;
  }

  private List<String> headline(Wait wait, int names) {
    SyncPointMark mark = words.mark(wait);
    SyncStatus status = wait.point().status();
    boolean gather = wait.point().gather().isPresent();
    List<String> notes = new ArrayList<>();
    if (gather && status.generation() > 1) {
      notes.add("attempt " + status.generation());
    }
    if (!status.outcome().equals(Optional.of(SyncOutcome.COMPLETED))) {
      notes.add(words.state(wait));
    }
    if (!gather && !wait.point().missing().isEmpty()) {
      notes.add(
          "missing: "
              + Phrases.first(
                  NameOrder.shown(wait.point().missing()).stream().map(words::name).toList(), 2));
    } else if (status.state() == SyncState.COMPLETED && !isStep(wait)) {
      wait.last()
          .filter(status.arrived()::contains)
          .ifPresent(it -> notes.add("last: " + words.name(it)));
    }
    return style.wrap(
        (style.plain("%-7s ".formatted(words.offset(wait.from())))
                + style.paint(Tone.STRONG, column(words.name(wait), names))
                + "  "
                + style.paint(mark.tone(), mark.symbol(style) + " " + StoryWords.count(wait))
                + style.plain(
                    " %6s  %s".formatted(StoryWords.time(wait.took()), String.join(", ", notes))))
            .stripTrailing(),
        INDENT.length());
  }

  private static boolean isStep(Wait wait) {
    return wait.point().stage().filter(it -> it.workers().size() == 1).isPresent();
  }

  /** Shows the worst and the slowest workers. One worker stands for all with the same error. */
  private List<String> workers(Wait wait, int most) {
    Map<Object, List<Work>> groups = new LinkedHashMap<>();
    for (Work work : wait.work().stream().sorted(WORST_FIRST).toList()) {
      Object key =
          verbose || work.fault().isEmpty()
              ? groups.size()
              : work.retried() + words.reasonKey(work.fault().get());
      groups.computeIfAbsent(key, any -> new ArrayList<>()).add(work);
    }
    List<List<Work>> shown = groups.values().stream().limit(most).toList();
    int names = widest(shown.stream().map(it -> words.name(it.get(0).agent())));
    List<String> lines = new ArrayList<>();
    for (List<Work> group : shown) {
      lines.addAll(row(group.get(0), names));
      if (group.size() > 1) {
        List<String> others =
            group.stream()
                .skip(1)
                .map(it -> TextWidth.withoutMiddle(words.name(it.agent()), LONGEST_NAME))
                .distinct()
                .toList();
        lines.addAll(
            fit(
                INDENT + "  ",
                Tone.PLAIN,
                "the same error %s: %s"
                    .formatted(
                        Phrases.count(group.size() - 1L, "more time"), Phrases.first(others, 5)),
                1));
      }
    }
    Map<Work.State, Integer> hidden = new EnumMap<>(Work.State.class);
    groups.values().stream()
        .skip(most)
        .flatMap(List::stream)
        .forEach(it -> hidden.merge(it.state(), 1, Integer::sum));
    if (!hidden.isEmpty()) {
      lines.addAll(
          fit(
              INDENT,
              Tone.MUTED,
              "not shown: "
                  + Phrases.list(
                      hidden.entrySet().stream()
                          .map(it -> it.getValue() + " " + StoryWords.lower(it.getKey().name()))
                          .toList()),
              1));
    }
    return lines;
  }

  private List<String> row(Work work, int names) {
    String start =
        "%s %6s  "
            .formatted(
                column(words.name(work.agent()), names),
                work.started() ? StoryWords.time(work.took()) : "-");
    if (work.fault().isPresent()) {
      String note =
          (work.retried() ? "(retried) " : "") + (work.state() == Work.State.LOST ? "lost: " : "");
      List<String> lines =
          new ArrayList<>(
              fit(INDENT, Tone.BAD, start + note + StoryWords.error(work.fault().get()), 3));
      lines.addAll(frame(INDENT + "  ", work.fault().get()));
      return lines;
    }
    List<String> parts = new ArrayList<>();
    if (work.state() != Work.State.DELIVERED || work.result().isEmpty()) {
      parts.add(StoryWords.lower(work.state().name()));
    }
    work.result()
        .map(ResultText::inReport)
        .or(() -> lastStep(work).map(words::span))
        .ifPresent(parts::add);
    String line = start + String.join(": ", parts);
    return work.result().isPresent()
        ? List.of(INDENT + cut(line, width - INDENT.length()))
        : fit(INDENT, Tone.PLAIN, line, lastStep(work).flatMap(story::stallOf).isPresent() ? 4 : 2);
  }

  private Optional<Span> lastStep(Work work) {
    return spans.getOrDefault(work.agent(), List.of()).reversed().stream()
        .filter(it ->
            it.from().isBefore(work.to())
                && !it.to().isBefore(work.from())
                && (it.label().isPresent() || it.place().isPresent()))
        .findFirst();
  }

  private List<String> frame(String indent, Fault fault) {
    return fault.detail().frames().stream()
        .limit(verbose ? Long.MAX_VALUE : 1)
        .map(it ->
            indent + "at " + TextWidth.withoutMiddle(style.shown(it), width - indent.length() - 3))
        .toList();
  }

  private List<String> more(String indent, int count, String noun) {
    return count > 0
        ? fit(indent, Tone.MUTED, "and " + Phrases.count(count, "more " + noun), 1)
        : List.of();
  }

  /** Shortens a text to about so many lines, unless the report is verbose. */
  private List<String> fit(String indent, Tone tone, String text, int lines) {
    int room = width - indent.length();
    String kept = verbose ? text : TextWidth.withoutEnd(text, capacity(room, lines));
    return style.wrap(indent + style.paint(tone, kept), indent.length() + 2);
  }

  /** Returns how much text is likely to fit in some lines, after wrapping. */
  static int capacity(int room, int lines) {
    return room + (lines - 1) * room * 3 / 4;
  }

  private String cut(String text, int columns) {
    // The text may be huge. What is kept of it must still be too wide, or it would get no ellipsis.
    String start = TextWidth.head(text, columns + TextWidth.OF_ESCAPE);
    return TextWidth.withoutEnd(style.shown(start), columns);
  }

  private int widest(Stream<String> names) {
    int widest = names.mapToInt(String::length).max().orElse(0);
    return verbose ? widest : Math.min(LONGEST_NAME, widest);
  }

  static String column(String name, int width) {
    String shown = TextWidth.withoutMiddle(name, width);
    return shown + " ".repeat(Math.max(0, width - TextWidth.of(shown)));
  }
}
