package io.agentsync.cli.invocation;

import io.agentsync.AgentSynchronizer;
import io.agentsync.model.NearNames;
import io.agentsync.model.StoreSurvey;
import io.agentsync.model.SyncStatus;
import java.util.List;
import java.util.Optional;

/**
 * Builds the error message for a sync point that does not exist. The message suggests the same ID
 * in another run, or a similar ID.
 */
record UnknownSyncPoint(Invocation call, AgentSynchronizer synchronizer, String syncId) {

  private static final int MOST_RUNS = 3;

  String line() {
    List<SyncStatus> elsewhere = synchronizer.admin().findInAllRuns(syncId);
    if (!elsewhere.isEmpty()) {
      return "no sync point named \"%s\" %s%s"
          .formatted(syncId, here(), elsewhere(elsewhere.stream().map(SyncStatus::run).toList()));
    }
    StoreSurvey survey = synchronizer.admin().survey();
    call.printProblems(survey.problems());
    List<String> near =
        NearNames.of(
            syncId, survey.syncPoints().stream().map(SyncStatus::syncId).distinct().toList());
    String hint =
        near.isEmpty()
            ? call.inCommands("; run `sync-diag list` to see all sync points")
            : NearNames.question(near);
    return "no sync point named \"%s\" %s%s".formatted(syncId, here(), hint);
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
        .map(run -> "in run %s of %s".formatted(run, synchronizer.location()))
        .orElse("in " + synchronizer.location());
  }

  private String elsewhere(List<Optional<String>> runs) {
    List<String> named = runs.stream().flatMap(Optional::stream).sorted().toList();
    if (named.isEmpty()) {
      return "; it exists outside any run, so retry without " + call.runNamedBy();
    }
    String options =
        String.join(" or ", named.stream().limit(MOST_RUNS).map(run -> "--run " + run).toList());
    return named.size() == 1
        ? "; it exists in run %s, so use %s".formatted(named.get(0), options)
        : "; it exists in %d runs, so use %s".formatted(named.size(), options);
  }
}
