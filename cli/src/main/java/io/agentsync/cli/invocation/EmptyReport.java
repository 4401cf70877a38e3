package io.agentsync.cli.invocation;

import io.agentsync.AgentSynchronizer;
import io.agentsync.model.report.StoreReport;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Says why a report is empty, and where to look instead. */
public record EmptyReport(Invocation call, AgentSynchronizer synchronizer) {
  /** The name of the store in all examples. */
  private static final String USUAL_NAME = "shared-state";

  /** Returns a note if the user named a run that is neither in the store nor in its history. */
  public Optional<String> unknownRun() {
    Scope scope = call.scope();
    return scope.run().isPresent() && !call.admin().reports().jobs().exists(scope)
        ? Optional.of(new TypedRun(call, synchronizer, scope).unknown())
        : Optional.empty();
  }

  /** Returns whether no store was created, and no script has written journals by hand either. */
  public boolean hasNoStore(StoreReport found) {
    return isEmpty(found) && !synchronizer.registry().storeExists();
  }

  public void requireStore(StoreReport found) {
    if (hasNoStore(found)) {
      throw new CommandException(ExitCode.STORE, call.store().noStore(synchronizer));
    }
  }

  private static boolean isEmpty(StoreReport found) {
    return found.points().isEmpty()
        && found.unreadable().isEmpty()
        && found.roster().agents().isEmpty()
        && found.roster().problems().isEmpty();
  }

  public CharSequence noSyncPoints() {
    Scope scope = call.scope();
    if (scope.run().isPresent() && call.admin().reports().jobs().hasArchivedWaits(scope)) {
      return Text.format(
          "This %s has been cleaned up. To see its history, run `%s`",
          scope.noun(), call.command(scope, "explain"));
    }
    return unknownRun().orElse("No sync points in " + place() + storeInThisDirectory());
  }

  public String noAgents() {
    return unknownRun().orElse("No agents in " + place());
  }

  public String noMatchingAgents() {
    return "No matching agents in " + place();
  }

  private String place() {
    Scope scope = call.scope();
    return scope.run().map(name -> scope.noun() + " " + name + " of ").orElse("")
        + synchronizer.location();
  }

  private String storeInThisDirectory() {
    Path usual = call.directory().resolve(USUAL_NAME);
    return !call.storeLocation().given()
            && Stream.of("syncpoints", "gathers").map(usual::resolve).anyMatch(Files::isDirectory)
        ? ". To use the store in this directory, add --store " + USUAL_NAME
        : "";
  }
}
