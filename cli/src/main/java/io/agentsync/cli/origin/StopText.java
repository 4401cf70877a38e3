package io.agentsync.cli.origin;

import io.agentsync.cli.invocation.CommandException;
import io.agentsync.internal.command.ResultReview.Stop;
import io.agentsync.model.text.Phrases;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedSet;

/**
 * Words the stop of a stage: for its caller, and as the failure that the store keeps.
 *
 * @param inRun whether the stage runs under {@code resume}, which can pass an option on
 * @param renewed the results that are outdated whatever the user chooses, and so are held back too
 */
record StopText(Stage stage, boolean inRun, Set<Integer> renewed) {

  private static final int MOST_NAMED = 3;

  Stop ofFiles(Set<Integer> results, SortedSet<String> files) {
    String cause =
        "%s %s changed"
            .formatted(Phrases.first(files, MOST_NAMED), files.size() == 1 ? "has" : "have");
    return stop(
        results,
        cause,
        "Run it again with --changed keep or --changed repeat",
        "To keep %s, add --changed keep%s. To repeat the work, add --changed repeat."
            .formatted(results.size() == 1 ? "the result" : "the results", where()));
  }

  Stop ofDirectory(Set<Integer> results, SortedSet<String> directories) {
    String cause =
        "the job was run in another directory, " + Phrases.first(directories, MOST_NAMED);
    return stop(
        results,
        cause,
        "Use another job ID, or --changed keep if the project has moved",
        "If this is another project, give it another job ID with --job. If the project has moved, add --changed keep%s."
            .formatted(where()));
  }

  Stop ofEnvironment(Set<Integer> results, SortedSet<String> variables) {
    String cause =
        "this run has already called it with another environment"
            + (variables.isEmpty() ? "" : " (%s)".formatted(Phrases.first(variables, MOST_NAMED)));
    String variable = variables.isEmpty() ? "NAME" : variables.first();
    return stop(
        results,
        cause,
        "Give each call its own stage ID, or use --changed keep",
        "For new results, give this call another stage ID, such as %s-2, or put what differs into its command: -- env %2$s=VALUE COMMAND. If the difference does not matter, add --changed keep to this call."
            .formatted(stage.id(), variable));
  }

  Stop ofEarlyLead(Set<Integer> results) {
    return stop(
        results,
        "its command has changed, and the lead of this run has already received that result",
        "Run the job again",
        "Run the job again, and the lead waits for the new result. To avoid this, start the lead after its workers have finished.");
  }

  private Stop stop(Set<Integer> results, String cause, String inBrief, String waysOut) {
    String whose =
        stage instanceof Stage.Worker worker ? worker.agent() + " in " + stage.id() : stage.id();
    Set<Integer> held = new HashSet<>(results);
    held.addAll(renewed);
    return new Stop(
        held,
        "cannot reuse its stored result, because %s. %s".formatted(cause, inBrief),
        CommandException.usage(
            "cannot reuse %s of %s, because %s. No command was run. %s"
                .formatted(Phrases.count(results.size(), "stored result"), whose, cause, waysOut)));
  }

  private String where() {
    return inRun ? " to this stage or to resume" : "";
  }
}
