package io.agentsync.cli.monitor;

import io.agentsync.cli.monitor.StoreChange.Kind;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Scope;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Words changes for people, with one line for the death of a program and all its workers. */
final class ShownChanges {

  private ShownChanges() {}

  static List<StoreChange> of(List<StoreChange> changes, List<WaitStatus> waits) {
    if (changes.isEmpty()) {
      return changes;
    }
    ShownNames names = ShownNames.of(waits);
    Set<Scope> dead =
        changes.stream()
            .filter(it -> it.kind() == Kind.DIED && isOfProgram(it, names))
            .map(StoreChange::scope)
            .collect(Collectors.toSet());
    Set<Scope> said = new HashSet<>();
    List<StoreChange> shown = new ArrayList<>();
    for (StoreChange change : changes) {
      boolean leftOut;
      if (isOfProgram(change, names)) {
        leftOut =
            change.kind() == Kind.LED || (change.kind() == Kind.DIED && !said.add(change.scope()));
      } else {
        leftOut =
            change.kind() == Kind.DIED
                && dead.contains(change.scope())
                && change.agents().stream().allMatch(it -> names.isWorker(change.scope(), it));
      }
      if (!leftOut) {
        shown.add(change.shownAs(names));
      }
    }
    return shown;
  }

  private static boolean isOfProgram(StoreChange change, ShownNames names) {
    return !change.agents().isEmpty()
        && change.agents().stream().allMatch(it -> names.isProgram(change.scope(), it));
  }
}
