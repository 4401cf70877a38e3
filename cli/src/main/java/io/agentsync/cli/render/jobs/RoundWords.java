package io.agentsync.cli.render.jobs;

import io.agentsync.cli.text.JsonText;
import io.agentsync.cli.text.TextWidth;
import io.agentsync.model.Severity;
import io.agentsync.model.report.JobStory;
import io.agentsync.model.report.JobStory.Fault;
import io.agentsync.model.report.JobStory.Span;
import io.agentsync.model.report.JobStory.Wait;
import io.agentsync.model.report.MemberChange;
import io.agentsync.model.report.Round;
import io.agentsync.model.report.Round.Phase;
import io.agentsync.model.report.Round.State;
import io.agentsync.model.report.Round.Turn;
import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Secrets;
import io.agentsync.model.text.StoredPayload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The rounds of a job's teams, as its text and its web page tell them. Nothing is escaped. */
public final class RoundWords {
  /** Some member is always last, so a shorter delay is no news. */
  private static final Duration HOLDS_UP = Duration.ofSeconds(1);

  /** Masking needs to see the whole of a secret that begins in the part that is shown. */
  private static final int MASKED_LENGTH = 4096;

  private static final int LARGE = 1024;
  private static final int MOST_RANKED = 3;

  /**
   * A member's row.
   *
   * @param remark what there is to say besides the payload; may be empty
   * @param setback its failures or its stop
   */
  public record Row(
      Turn turn, String member, String time, String remark, Optional<String> setback) {
    /**
     * Returns the remark and the beginning of the payload, in about so many columns once they are
     * escaped.
     */
    public String said(int columns, UnaryOperator<String> escape) {
      if (turn.payload().isEmpty()) {
        return remark;
      }
      String start = remark.isEmpty() ? "" : remark + ": ";
      return start + beginning(turn.payload().get(), columns - start.length(), escape);
    }
  }

  private final StoryWords words;
  private final JobStory story;
  private final boolean oneTeam;
  private final Set<Object> told = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Map<String, Duration> worked = new TreeMap<>();

  public RoundWords(StoryWords words) {
    this.words = words;
    this.story = words.story();
    this.oneTeam = story.hasOneTeam();
    for (Round round : story.rounds()) {
      for (Phase phase : round.phases()) {
        told.addAll(phase.attempts());
        for (Turn turn : phase.turns()) {
          told.addAll(turn.faults());
          // The work for a subset's meeting is part of the phase around it.
          if (round.team().contains(phase.id())) {
            worked.merge(turn.member(), turn.worked().orElse(Duration.ZERO), Duration::plus);
          }
        }
      }
    }
  }

  /** Returns the waits that are not attempts at a phase. */
  public List<Wait> otherWaits() {
    return story.waits().stream().filter(it -> !told.contains(it)).toList();
  }

  boolean tells(Fault fault) {
    return told.contains(fault);
  }

  /** Says where the time went: to which members, and to a stall or to work outside the team. */
  public List<String> slowest() {
    List<String> lines = new ArrayList<>();
    List<String> ranked =
        worked.entrySet().stream()
            .filter(it -> !it.getValue().isZero())
            .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
            .limit(MOST_RANKED)
            .map(it -> words.name(it.getKey()) + " " + StoryWords.time(it.getValue()))
            .toList();
    if (!ranked.isEmpty()) {
      lines.add("Time in all phases, slowest first: " + String.join(", ", ranked));
    }
    Span longest = story.slowest().orElse(null);
    if (longest != null
        && (!worked.containsKey(longest.agent()) || story.stallOf(longest).isPresent())) {
      words.slowest().ifPresent(lines::add);
    }
    return lines;
  }

  /** Says so if the store has lost the first rounds. */
  public Optional<String> deleted() {
    long first = story.rounds().isEmpty() ? 1 : story.rounds().get(0).number();
    return first > 1
        ? Optional.of("The store no longer has the rounds before round " + first + ".")
        : Optional.empty();
  }

  private String heading(Round round) {
    return "Round "
        + round.number()
        + (oneTeam ? "" : " of " + String.join(", ", NameOrder.sorted(round.team())));
  }

  /** Returns the heading, followed by who has joined or left in that round. */
  public String headingWithChanges(Round round) {
    return heading(round)
        + (round.changes().isEmpty() ? "" : ": " + MemberChange.inWords(round.changes()));
  }

  public String name(Round round, Phase phase) {
    return words.name(phase.id())
        + (phase.round() == round.number() ? "" : " (round " + phase.round() + ")");
  }

  /**
   * Returns a row for each member that has brought a payload, has failed or has held up the phase.
   */
  public List<Row> rows(Phase phase) {
    List<Turn> arrivals =
        phase.turns().stream()
            .filter(it -> it.arrived().isPresent())
            .sorted(Comparator.comparing(it -> it.arrived().orElseThrow()))
            .toList();
    List<Turn> notable = phase.turns().stream().filter(RoundWords::isNotable).toList();
    List<Row> rows = new ArrayList<>();
    notable.forEach(it -> rows.add(row(it, remark(it))));
    if (!arrivals.isEmpty() && arrivals.size() == phase.turns().size()) {
      Turn last = arrivals.getLast();
      if (notable.stream()
          .allMatch(it ->
              !it.arrived().orElseThrow().plus(HOLDS_UP).isAfter(last.arrived().orElseThrow()))) {
        rows.add(row(last, "arrived last"));
      }
    }
    return rows;
  }

  static boolean isNotable(Turn turn) {
    return turn.payload().isPresent() || hasTrouble(turn);
  }

  static boolean hasTrouble(Turn turn) {
    return turn.state() != State.ARRIVED || !turn.faults().isEmpty();
  }

  private static String remark(Turn turn) {
    return switch (turn.state()) {
      case ARRIVED -> "";
      case WORKING -> turn.payload().isPresent() ? "working again, after" : "working";
      case ELSEWHERE -> "waiting elsewhere";
      case EXCUSED -> turn.payload().isPresent() ? "excused, arrival undone" : "excused";
      case UNDONE -> "arrival undone";
      case MISSING -> turn.faults().isEmpty() ? "missing" : "";
    };
  }

  private Row row(Turn turn, String remark) {
    return new Row(
        turn,
        words.name(turn.member()),
        turn.worked().map(StoryWords::time).orElse("-"),
        remark,
        setback(turn));
  }

  private static Optional<String> setback(Turn turn) {
    if (turn.faults().isEmpty()) {
      return Optional.empty();
    }
    Fault last = turn.faults().getLast();
    List<String> errors = turn.faults().stream().flatMap(it -> it.error().stream()).toList();
    if (errors.isEmpty()) {
      return Optional.of("stopped");
    }
    String failures =
        Phrases.count(errors.size(), "failure") + ": " + StoryWords.onOneLine(errors.getLast());
    if (last.error().isEmpty()) {
      return Optional.of("stopped after " + failures);
    }
    if (turn.arrived().isPresent()) {
      return Optional.of(
          (last.at().isBefore(turn.arrived().get()) ? "after " : "then ") + failures);
    }
    return Optional.of((turn.state() == State.WORKING ? "after " : "") + failures);
  }

  /** Returns what operators have done. An excuse is stored again in every attempt. */
  public List<String> repairs(Phase phase) {
    Set<List<Object>> seen = new HashSet<>();
    return phase.attempts().stream()
        .flatMap(it -> it.repairs().stream())
        .filter(it -> seen.add(List.of(it.actor(), it.action().toString(), it.reason())))
        .map(words::repair)
        .toList();
  }

  /** Sums up the attempts of a phase that has needed several. */
  public Optional<String> attempts(Phase phase) {
    List<Wait> all = phase.attempts();
    if (all.size() < 2) {
      return Optional.empty();
    }
    List<String> endings =
        all.subList(0, all.size() - 1).stream().map(words::state).distinct().toList();
    return Optional.of(
        "%s in %s (%s)"
            .formatted(
                Phrases.count(all.size(), "attempt"),
                StoryWords.time(phase.waited()),
                String.join(", ", endings)));
  }

  /**
   * Returns the attempt whose cause says why the phase has not completed or, on request, why it was
   * late.
   */
  public Optional<Wait> explained(Phase phase, boolean evenIfCompleted) {
    if (!phase.completed()) {
      return phase
          .lastAttempt()
          .filter(it ->
              it.cause()
                  .filter(cause -> cause.severity() != Severity.INFO || evenIfCompleted)
                  .isPresent());
    }
    return phase.attempts().reversed().stream()
        .filter(it -> evenIfCompleted && it.cause().isPresent())
        .findFirst();
  }

  private static String beginning(
      StoredPayload payload, int columns, UnaryOperator<String> escape) {
    String whole = payload.isText() ? ((String) payload.parse()).strip() : payload.json();
    String start = Secrets.mask(TextWidth.head(whole, MASKED_LENGTH));
    // A command's payload is always text, and escaping the quotes of its JSON would waste the row.
    boolean quoted = payload.isText() && !(whole.startsWith("{") && whole.endsWith("}"));
    String shown = escape.apply(quoted ? JsonText.write(start) : start.replaceAll("\\R\\s*", " "));
    if (TextWidth.of(shown) <= columns && whole.length() <= MASKED_LENGTH) {
      return shown;
    }
    String end =
        (quoted ? "\"" : "")
            + (payload.size() < LARGE ? "" : " (" + Phrases.size(payload.size()) + ")");
    return TextWidth.withoutEnd(shown, columns - end.length()) + end;
  }
}
