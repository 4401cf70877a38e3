package io.agentsync.cli.invocation;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.text.ScopeOption;
import io.agentsync.model.text.NearNames;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import java.util.List;
import java.util.Optional;

/** A job or run as the user named it, which may be shortened, mistyped or of the other kind. */
record TypedRun(Invocation call, AgentSynchronizer synchronizer, Scope typed) {
  private static final int MOST_CANDIDATES = 5;

  /** Returns the one job or run that is meant, if there is any, and fails if there are several. */
  Optional<Scope> resolve() {
    List<Scope> found = matching();
    if (found.size() > 1) {
      throw new CommandException(
          ExitCode.UNKNOWN, "%s. Type more of the name.".formatted(candidates(found)));
    }
    return found.stream().findFirst();
  }

  private List<Scope> matching() {
    return call.admin().reports().jobs().matching(typed);
  }

  /** Says which job or run a report is about instead. */
  String replacedBy(Scope found) {
    return "Showing %s %s%s"
        .formatted(
            found.noun(),
            name(found),
            found.isJob() == typed.isJob() ? "" : ", which is not a " + typed.noun());
  }

  /** Says that nothing has exactly this name, and what the user may have meant. */
  String unknown() {
    String start =
        "There is no %s \"%s\" in %s".formatted(typed.noun(), name(typed), synchronizer.location());
    List<Scope> found = matching();
    if (found.size() > 1) {
      return "%s. %s.".formatted(start, candidates(found));
    }
    if (found.size() == 1) {
      Scope meant = found.get(0);
      return meant.isJob() == typed.isJob()
          ? "%s. The full name is required here; did you mean%s?"
              .formatted(start, ScopeOption.of(meant))
          : "%s, but there is a %s; did you mean%s?"
              .formatted(start, meant.noun(), ScopeOption.of(meant));
    }
    List<String> near = call.admin().reports().jobs().similarTo(typed);
    if (!near.isEmpty()) {
      return start + NearNames.question(near);
    }
    // While the variable is set, the list would show only this job or run.
    String first = call.hasScopeOption() ? "" : "unset %s and ".formatted(call.runNamedBy());
    return start
        + ". Check the name and the store, or %srun `%s`."
            .formatted(first, call.command(Scope.NONE, "jobs").toString());
  }

  private String candidates(List<Scope> found) {
    return "\"%s\" matches %s: %s"
        .formatted(
            name(typed),
            Phrases.count(found.size(), found.get(0).noun()),
            Phrases.first(found.stream().map(TypedRun::name).toList(), MOST_CANDIDATES));
  }

  private static String name(Scope scope) {
    return scope.id();
  }
}
