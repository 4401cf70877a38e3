package io.agentsync.cli.invocation;

import io.agentsync.cli.text.TextWidth;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.text.Scope;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Lets people paste the ID of a sync point that a table has abbreviated. */
public final class AbbreviatedId {
  private AbbreviatedId() {}

  /** Returns the full ID, or the text unchanged if it abbreviates no ID. */
  public static String expand(Invocation call, String typed) {
    if (!typed.contains(TextWidth.GAP)) {
      return typed;
    }
    Set<String> ids =
        call.admin().reports().survey().toStoreSurvey().syncPoints().stream()
            .map(SyncStatus::syncId)
            .collect(Collectors.toSet());
    List<String> fitting = ids.stream().filter(id -> TextWidth.shortens(typed, id)).toList();
    if (ids.contains(typed) || fitting.isEmpty()) {
      return typed;
    }
    if (fitting.size() > 1) {
      throw new CommandException(
          ExitCode.UNKNOWN,
          "%s matches %d sync points; run `%s` to see their full IDs"
              .formatted(
                  typed,
                  fitting.size(),
                  call.command(Scope.NONE, "list", "-o", "plain").toString()));
    }
    return fitting.get(0);
  }
}
