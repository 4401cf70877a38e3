package io.agentsync.cli.render.diagnose;

import io.agentsync.cli.render.SyncPointMark;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.Severity;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.UnwritableStore;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Shows what makes no progress although nobody is waiting for it. */
record StandstillLines(List<HealthProblem> problems) {

  private static final int MOST = 3;

  /** Returns a paragraph if agents cannot write to the store. */
  static List<String> ofStore(Optional<String> obstacle, TextStyle style) {
    if (obstacle.isEmpty()) {
      return List.of();
    }
    String headline = "! " + new UnwritableStore(obstacle.get()).sentence();
    List<String> lines = new ArrayList<>(style.wrap(style.paint(Tone.BAD, headline), 2));
    lines.addAll(style.wrap(style.plain("  " + UnwritableStore.CAVEAT), 2));
    lines.add("");
    return lines;
  }

  boolean isEmpty() {
    return problems.isEmpty();
  }

  /** Shows the programs last. Otherwise, the problems come before what is merely quiet. */
  List<String> lines(boolean all, TextStyle style) {
    Comparator<HealthProblem> worstFirst =
        Comparator.comparing(HealthProblem::severity)
            .reversed()
            .thenComparing(it -> it.type() != HealthProblem.Type.APPLICANT)
            .thenComparing(it ->
                it.type() == HealthProblem.Type.OVERDUE ? it.since().orElseThrow() : Instant.MIN);
    List<String> lines = new ArrayList<>();
    for (boolean programs : List.of(false, true)) {
      List<HealthProblem> shown =
          problems.stream()
              .filter(it -> (it.type() == HealthProblem.Type.QUIET_PROGRAM) == programs)
              .sorted(worstFirst)
              .toList();
      shown.stream()
          .limit(all ? Long.MAX_VALUE : MOST)
          .forEach(it -> lines.addAll(paragraph(it, style)));
      if (!all && shown.size() > MOST) {
        lines.addAll(List.of("and %d more, which --all shows".formatted(shown.size() - MOST), ""));
      }
    }
    return lines;
  }

  private static List<String> paragraph(HealthProblem problem, TextStyle style) {
    Text words =
        problem.type() == HealthProblem.Type.QUIET_PROGRAM
            ? Text.format(" job %s: its program %s", problem.scope().id(), problem.message())
            : Text.format(" %s: %s", problem.name(), problem.message());
    String headline =
        problem.severity() == Severity.INFO
            ? style.plain(Text.of(SyncPointMark.SYNCING.symbol(style), words))
            : style.paint(
                problem.isOfGuest() && problem.severity() != Severity.ERROR
                    ? Tone.WAITING
                    : Tone.BAD,
                Text.of("!", words));
    List<String> lines = new ArrayList<>(style.wrap(headline, 2));
    Stream.of(problem.evidence(), problem.remedy())
        .filter(it -> !it.isEmpty())
        .forEach(it -> lines.addAll(style.wrap(style.plain(Text.of("  ", it)), 2)));
    lines.add("");
    return lines;
  }

  /**
   * Returns the end of the last line for a store whose waits have no problem, if a program has one.
   */
  String onPrograms() {
    long count =
        ofType(HealthProblem.Type.QUIET_PROGRAM)
            .filter(it -> it.severity() != Severity.INFO)
            .count();
    return count == 0
        ? ""
        : ". No wait has a problem, but %s %s attention"
            .formatted(Phrases.count(count, "job"), count == 1 ? "needs" : "need");
  }

  /** Returns the last line for a store that has nothing else to report. */
  String note() {
    if (ofType(HealthProblem.Type.QUIET_PROGRAM).findAny().isPresent()) {
      return "Still waiting, with no errors or warnings";
    }
    if (problems.stream().allMatch(it -> it.type() == HealthProblem.Type.APPLICANT)) {
      return "No errors or warnings, but %s waiting for a team"
          .formatted(problems.size() == 1 ? "a guest is" : problems.size() + " guests are");
    }
    return "No errors or warnings, but "
        + (ofType(HealthProblem.Type.QUIET_TEAM).findAny().isEmpty()
            ? "a step is overdue"
            : "a team is quiet");
  }

  private Stream<HealthProblem> ofType(HealthProblem.Type type) {
    return problems.stream().filter(it -> it.type() == type);
  }
}
