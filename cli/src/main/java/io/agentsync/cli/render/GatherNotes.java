package io.agentsync.cli.render;

import io.agentsync.cli.text.AdviceLines;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.TimeText;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.report.WaitStatus.Standing;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * What a table of sync points cannot show about its gathers: deliveries that did not count, and
 * deliveries that no lead has collected. Each paragraph starts with an empty line.
 */
public record GatherNotes(
    String store, List<WaitStatus> gathers, Instant now, TextStyle style, ShortScopes scopes) {

  private static final String INDENT = "  ";
  private static final int MOST_NAMES = 4;

  /** Counts the gathers that {@link #lines} describes, for a screen that has no room for more. */
  public List<String> counts() {
    Map<String, Integer> numbers = new LinkedHashMap<>();
    numbers.put("uncollected", latestWaits(WaitStatus::uncollected).size());
    numbers.put("reopened", latestWaits(WaitStatus::reopened).size());
    numbers.put("with unexpected workers", latest(it -> !it.unexpected().isEmpty()).size());
    numbers.put("with late workers", late().size());
    List<String> parts =
        numbers.entrySet().stream()
            .filter(it -> it.getValue() > 0)
            .map(it -> it.getValue() + " " + it.getKey())
            .toList();
    return parts.isEmpty()
        ? List.of()
        : style.wrap(style.plain("Gathers: " + String.join(", ", parts) + " (see diagnose --all)"));
  }

  private List<WaitStatus> late() {
    return latest(it -> !it.late().isEmpty()).stream()
        .filter(it -> it.standing() == Standing.ORDINARY)
        .toList();
  }

  /** Returns all notes. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.addAll(
        paragraph(
            "Unexpected workers, whose deliveries do not count (check for a typo):",
            latest(it -> !it.unexpected().isEmpty()),
            it -> Text.firstAgents(gather(it).unexpected(), MOST_NAMES)));
    lines.addAll(
        paragraph(
            "Late workers, which delivered after the end:",
            late(),
            it -> Text.firstAgents(gather(it).late(), MOST_NAMES)));
    lines.addAll(
        paragraph(
            "Reopened gathers (start the lead and the workers again):",
            latestWaits(WaitStatus::reopened),
            it ->
                Text.format(
                    "attempt %s, %s", it.status().generation(), GatherPhrases.summary(it))));
    lines.addAll(uncollected());
    return lines;
  }

  /** Returns how far the gathers are that a lead is waiting for. */
  public List<String> inProgress() {
    return paragraph(
        "In progress (add its ID to see each worker):",
        latestWaits(it -> it.status().open() && !it.waiting().isEmpty() && it.death().isEmpty()),
        GatherPhrases::summary);
  }

  private List<String> uncollected() {
    List<WaitStatus> found = latestWaits(WaitStatus::uncollected);
    List<String> lines =
        paragraph(
            "Deliveries that no lead has collected:",
            found,
            it -> new GatherPhrases(gather(it)).tally() + "; " + age(gather(it)));
    lines.addAll(advice(found));
    return lines;
  }

  /** Returns how to get or remove the deliveries of the given gathers, which are uncollected. */
  public List<String> advice(List<WaitStatus> found) {
    List<Text> advice = new ArrayList<>();
    found.stream()
        .filter(point -> !point.status().open())
        .findFirst()
        .ifPresent(point ->
            advice.add(
                Text.of(
                    "To get the results: ",
                    Text.syncDiag(point.scope(), "wait", point.name().id()))));
    if (found.stream().anyMatch(it -> it.status().open())) {
      advice.add(Text.of("An open gather keeps its results until you start its lead."));
    }
    if (!found.isEmpty()) {
      advice.add(
          Text.of(
              "To remove old ones: ",
              Text.syncDiag(commonJob(found), "cleanup", "--uncollected-older-than", "7d")));
    }
    return advice.stream()
        .flatMap(line -> AdviceLines.of(INDENT, line.withStore(store), style).stream())
        .toList();
  }

  /** Returns the job that all of some waits are in, or else {@link Scope#NONE}. */
  public static Scope commonJob(List<WaitStatus> waits) {
    List<Scope> scopes = waits.stream().map(WaitStatus::scope).distinct().limit(2).toList();
    return scopes.size() == 1 && scopes.get(0).isJob() ? scopes.get(0) : Scope.NONE;
  }

  private static GatherStatus gather(WaitStatus wait) {
    return wait.gather().orElseThrow();
  }

  private String age(GatherStatus gather) {
    return gather
        .point()
        .endedAt()
        .map(end -> "ended " + TimeText.ago(end, now))
        .orElseGet(() -> "open, last changed " + TimeText.ago(gather.changedAt(), now));
  }

  private List<WaitStatus> latest(Predicate<GatherStatus> wanted) {
    return latestWaits(it -> it.gather().filter(wanted).isPresent());
  }

  private List<WaitStatus> latestWaits(Predicate<WaitStatus> wanted) {
    return gathers.stream()
        .filter(it -> it.standing() != Standing.CANCELED && wanted.test(it))
        .sorted(
            Comparator.comparing((WaitStatus it) -> it.gather().orElseThrow().changedAt())
                .reversed())
        .toList();
  }

  private List<String> paragraph(
      String heading, List<WaitStatus> found, Function<WaitStatus, CharSequence> text) {
    List<String> lines = new ArrayList<>();
    if (found.isEmpty()) {
      return lines;
    }
    lines.add("");
    lines.add(style.plain(heading));
    for (WaitStatus wait : found.subList(0, Math.min(found.size(), BusyStore.EXAMPLES))) {
      String name = scopes.label(wait.name());
      lines.add(
          INDENT
              + style.paint(Tone.STRONG, name)
              + style.plain(
                  Text.of(
                      ": ",
                      style
                          .names()
                          .show(
                              Text.of(text.apply(wait)).in(wait.scope()),
                              wait.waiting()::contains))));
    }
    if (found.size() > BusyStore.EXAMPLES) {
      String rest = Phrases.count(found.size() - BusyStore.EXAMPLES, "older gather");
      lines.add(INDENT + style.paint(Tone.MUTED, "and " + rest + " (list --json shows them all)"));
    }
    return new ArrayList<>(style.wrap(lines));
  }
}
