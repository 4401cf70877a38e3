package io.agentsync.cli.invocation;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.text.ScopeOption;
import io.agentsync.model.StoreSurvey;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.NearNames;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import java.util.List;
import java.util.stream.Stream;

/**
 * Builds the error message for a sync point that does not exist. The message suggests the same ID
 * in another run, or a similar ID.
 */
record UnknownSyncPoint(Invocation call, AgentSynchronizer synchronizer, String syncId) {

  private static final int MOST_RUNS = 3;
  private static final int MOST_COMPLETIONS = 3;

  /** Fewer characters occur in too many IDs by chance. */
  private static final int SHORTEST_PART = 3;

  String line() {
    List<WaitStatus> elsewhere = call.admin().reports().findInAllRuns(syncId);
    if (!elsewhere.isEmpty()) {
      return "no sync point named \"%s\" %s%s"
          .formatted(syncId, here(), elsewhere(elsewhere.stream().map(WaitStatus::scope).toList()));
    }
    if (call.scope().isJob() && !call.admin().reports().jobs().exists(call.scope())) {
      return new TypedRun(call, synchronizer, call.scope()).unknown();
    }
    StoreSurvey survey = call.admin().reports().survey().toStoreSurvey();
    call.messages().printProblems(survey.problems());
    List<String> near = near(survey.syncPoints().stream().map(SyncStatus::syncId));
    if (near.isEmpty()) {
      near = near(cleanedUp());
    }
    String hint =
        near.isEmpty()
            ? "; run `%s` to see all sync points"
                .formatted(
                    call.command(call.scope().isJob() ? call.scope() : Scope.NONE, "list")
                        .toString())
            : NearNames.question(near);
    return "no sync point named \"%s\" %s%s".formatted(syncId, here(), hint);
  }

  /** Returns the IDs with a few other characters, or else those that were typed only in part. */
  private List<String> near(Stream<String> known) {
    List<String> ids = known.filter(id -> !id.equals(syncId)).distinct().sorted().toList();
    List<String> similar = NearNames.of(syncId, ids);
    String typed = NearNames.spelling(syncId);
    if (!similar.isEmpty() || typed.length() < SHORTEST_PART) {
      return similar;
    }
    return ids.stream()
        .filter(id -> NearNames.spelling(id).contains(typed))
        .limit(MOST_COMPLETIONS)
        .toList();
  }

  /** Includes the IDs that only the history has. Reading that is slow, so it comes last. */
  private Stream<String> cleanedUp() {
    return call.admin().reports().statistics().byWait().keySet().stream()
        .filter(it -> it.scope().equals(call.scope()))
        .map(ScopedName::id);
  }

  CommandException forArrival() {
    if (synchronizer.gathers().status(syncId).isPresent()) {
      return CommandException.usage(
          "\"%s\" %s is the ID of a gather, so a sync point cannot use it. Choose another ID, or use deliver and gather."
              .formatted(syncId, here()));
    }
    String line = line();
    return new CommandException(
        ExitCode.UNKNOWN,
        line
            + (line.endsWith("?") ? "" : ".")
            + " To create it, name the other agents with --with.");
  }

  private String here() {
    return synchronizer
        .run()
        .map(run -> "in %s %s of %s".formatted(call.scope().noun(), run, synchronizer.location()))
        .orElse("in " + synchronizer.location());
  }

  private String elsewhere(List<Scope> scopes) {
    List<Scope> named = scopes.stream().filter(it -> it.run().isPresent()).toList();
    if (named.isEmpty()) {
      return "; it exists outside any %s, so retry without %s"
          .formatted(call.scope().noun(), call.runNamedBy());
    }
    String options =
        String.join(" or", named.stream().limit(MOST_RUNS).map(ScopeOption::of).toList());
    long jobs = named.stream().filter(Scope::isJob).count();
    String where =
        named.size() == 1
            ? named.get(0).noun() + " " + named.get(0).id()
            : Phrases.counts(jobs, "job", named.size() - jobs, "run");
    return "; it exists in %s, so use%s".formatted(where, options);
  }
}
