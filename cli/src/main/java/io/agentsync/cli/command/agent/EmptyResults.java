package io.agentsync.cli.command.agent;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.text.ResultText;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.StoredPayload;
import io.agentsync.model.text.Text;
import io.agentsync.model.text.WorkerLabels;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Warns of the empty results that this run of a stage has stored, which later runs replay. */
record EmptyResults(Invocation call, AgentSynchronizer synchronizer, String stage) {

  private static final int LONGEST_BLANK = 1_000;
  private static final int MOST_NAMED = 10;

  /** Returns whether a command has printed nothing, apart from a little white space. */
  static boolean isBlank(Object result) {
    return ResultText.size(result) <= LONGEST_BLANK && ResultText.of(result).joined().isBlank();
  }

  /** Returns whether a command has not even printed a line break. */
  static boolean isNothing(Object result) {
    return isBlank(result) && ResultText.of(result).joined().isEmpty();
  }

  /**
   * Returns whether the stage has at least so many results, and none has a single byte. Its command
   * is then run for its effect, like {@code cp}.
   */
  boolean neverPrints(int fewest) {
    Collection<Optional<StoredPayload>> results = call.admin().job().results(stage).values();
    return results.size() >= fewest
        && results.stream().flatMap(Optional::stream).allMatch(EmptyResults::isNothing);
  }

  void warnOfStep() {
    warn("the step %s printed nothing".formatted(stage), "it", List.of());
  }

  /** Warns of some inputs of a batch. */
  void warnOfInputs(List<String> workers, WorkerLabels labels) {
    warn(
        "%s printed nothing for %s: %s"
            .formatted(
                stage,
                Phrases.count(workers.size(), "input"),
                Phrases.first(workers.stream().map(labels::of).toList(), MOST_NAMED)),
        workers.size() == 1 ? "it" : "them",
        workers.stream().map(labels::inCommand).toList());
  }

  private void warn(String what, String them, List<String> workers) {
    // Name the store, because the reader of an email will paste this into another shell.
    String[] arguments =
        Stream.concat(Stream.of("redo", stage), workers.stream()).toArray(String[]::new);
    Text redo = Text.syncDiag(call.scope(), arguments).withStore(synchronizer.location());
    call.messages()
        .printTrouble(
            List.of(
                "warning: " + what,
                "Later runs reuse an empty result. To make the next run repeat %s:".formatted(them),
                redo));
  }
}
