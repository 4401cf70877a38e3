package io.agentsync.cli.origin;

import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.origin.FileReview.Finding;
import io.agentsync.cli.origin.FileReview.Verdict;
import io.agentsync.cli.origin.OnChange.Mode;
import io.agentsync.internal.command.ResultReview.Stop;
import io.agentsync.model.report.Origin.Place;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Text;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Words the stop of a stage: for its caller, and as the failure that the store keeps.
 *
 * @param line the stage's own command line
 * @param hasOwnMode whether that line overrides the option of {@code resume}
 * @param renewed the results that are outdated whatever the user chooses, and so are held back too
 */
record StopText(
    Invocation call, Stage stage, CallLine line, boolean hasOwnMode, Set<Integer> renewed) {

  private static final int MOST_NAMED = 3;
  private static final String NOT_RUN = "No command was run.";
  private static final String KEEP_OR_REPEAT =
      "Run it again with --changed keep or --changed repeat";

  Stop ofFiles(Set<Integer> results, List<Finding> doubts) {
    List<Finding> corrected =
        doubts.stream().filter(it -> it.verdict() == Verdict.ASK_WITHOUT_REPEAT).toList();
    if (corrected.isEmpty()) {
      return stop(results, changes(doubts), KEEP_OR_REPEAT, NOT_RUN, keepOrRepeat(results));
    }
    return stop(
        results,
        changes(corrected) + " again since it was rewritten during a command",
        "Run it again with --changed keep, or use redo",
        NOT_RUN + " Repeating the work could overwrite a correction.",
        Stream.concat(
                wayOut(toKeep(results) + " and the file", Mode.KEEP).stream(),
                Stream.of(Text.of("To repeat the work anyway, first run:"), indented(redo())))
            .toList());
  }

  Stop ofEditDuringBatch(List<Finding> doubts) {
    Set<Integer> results =
        doubts.stream().map(it -> it.use().result().input()).collect(Collectors.toSet());
    return stop(
        results,
        changes(doubts) + " while the batch was running",
        KEEP_OR_REPEAT,
        "All results are stored.",
        keepOrRepeat(results));
  }

  private static String changes(List<Finding> doubts) {
    SortedSet<String> pipes = new TreeSet<>();
    SortedSet<String> names = new TreeSet<>();
    for (Finding each : doubts) {
      Mention mention = each.use().mention();
      (each.use().then().found().equals(Versions.PIPE) ? pipes : names)
          .add(
              mention instanceof Mention.Function
                  ? "the function " + mention.name()
                  : mention.name());
    }
    return names.isEmpty()
        ? "its command reads the pipe %s, which cannot be compared".formatted(pipes.first())
        : "%s %s changed"
            .formatted(Phrases.first(names, MOST_NAMED), names.size() == 1 ? "has" : "have");
  }

  private List<Text> keepOrRepeat(Set<Integer> results) {
    List<Text> lines = new ArrayList<>(wayOut(toKeep(results), Mode.KEEP));
    lines.addAll(wayOut("To repeat the work", Mode.REPEAT));
    return lines;
  }

  private static String toKeep(Set<Integer> results) {
    return results.size() == 1 ? "To keep the result" : "To keep the results";
  }

  Stop ofPlace(Set<Integer> results, SortedSet<String> places, Place now) {
    String names = Phrases.first(places, MOST_NAMED);
    return now.worktree().isPresent()
        ? stop(
            results,
            "the job was run in another worktree, " + names,
            "Use another job ID, --changed keep or --changed repeat",
            NOT_RUN + " If each worktree needs its own results, give it its own job ID with --job.",
            keepOrRepeat(results))
        : stop(
            results,
            "the job was run in another directory, " + names,
            "Use another job ID, or --changed keep if the project has moved",
            NOT_RUN + " If this is another project, give it another job ID with --job.",
            wayOut("If the project has moved", Mode.KEEP));
  }

  Stop ofCallElsewhere(Set<Integer> results) {
    return ofOtherCall(results, "in another directory", "");
  }

  Stop ofEnvironment(Set<Integer> results, SortedSet<String> variables) {
    return ofOtherCall(
        results,
        "with another environment"
            + (variables.isEmpty() ? "" : " (%s)".formatted(Phrases.first(variables, MOST_NAMED))),
        ", or put what differs into its command: -- env %s=VALUE COMMAND"
            .formatted(variables.isEmpty() ? "NAME" : variables.first()));
  }

  private Stop ofOtherCall(Set<Integer> results, String how, String alternative) {
    return stop(
        results,
        "this run has already called it " + how,
        "Give each call its own stage ID, or use --changed keep",
        "%s For new results, give this call another stage ID, such as %s-2%s."
            .formatted(NOT_RUN, stage.id(), alternative),
        inOwnLine("If the difference does not matter", Mode.KEEP));
  }

  Stop ofEarlyLead(Set<Integer> results) {
    return stop(
        results,
        "its command has changed, and the lead of this run has already received that result",
        "Run the job again",
        NOT_RUN
            + " Run the job again, and the lead waits for the new result. To avoid this, start the lead after its workers have finished.",
        List.of());
  }

  /** Says that {@code repeat} leaves some results alone. */
  Text ofKept(int results) {
    return Text.format(
        "%s reuses %s that an earlier --changed keep has accepted. To replace all of its results, run `%s`.",
        stage.id(), Phrases.count(results, "result"), redo());
  }

  private Text redo() {
    return stage instanceof Stage.Worker worker
        ? call.command(call.scope(), "redo", stage.id(), worker.agent())
        : call.command(call.scope(), "redo", stage.id());
  }

  /** The user has typed the line of {@code resume}, if there is one, and not the stage's. */
  private List<Text> wayOut(String purpose, Mode mode) {
    CallLine ofRun = hasOwnMode ? null : ResumeRun.line(call).orElse(null);
    return ofRun == null
        ? inOwnLine(purpose, mode)
        : advice(purpose, "run", ofRun.with(mode), "resume", mode);
  }

  private List<Text> inOwnLine(String purpose, Mode mode) {
    String verb =
        ResumeRun.line(call).isPresent()
            ? "change this call to"
            : line.readsInput() ? "run this with the same standard input" : "run";
    return advice(purpose, verb, line.with(mode), "this call", mode);
  }

  private static List<Text> advice(
      String purpose, String verb, Optional<Text> command, String where, Mode mode) {
    return command
        .map(it -> List.of(Text.of("%s, %s:".formatted(purpose, verb)), indented(it)))
        .orElseGet(() ->
            List.of(
                Text.of(
                    "%s, give %s the option --changed %s, before its command."
                        .formatted(purpose, where, mode))));
  }

  private static Text indented(Text command) {
    return Text.of("  ", command);
  }

  private Stop stop(
      Set<Integer> results, String cause, String inBrief, String effect, List<Text> waysOut) {
    String whose =
        stage instanceof Stage.Worker worker ? worker.agent() + " in " + stage.id() : stage.id();
    Set<Integer> held = new HashSet<>(results);
    held.addAll(renewed);
    return new Stop(
        held,
        "has stopped instead of reusing its stored result, because %s. %s"
            .formatted(cause, inBrief),
        CommandException.usage(
            "cannot reuse %s of %s, because %s. %s"
                .formatted(Phrases.count(results.size(), "stored result"), whose, cause, effect),
            waysOut));
  }
}
