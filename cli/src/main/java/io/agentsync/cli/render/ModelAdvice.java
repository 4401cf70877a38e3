package io.agentsync.cli.render;

import io.agentsync.model.Cause;
import io.agentsync.model.Durations;
import io.agentsync.model.text.CauseTraits;
import io.agentsync.model.text.Phrases;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Turns the remedies of causes into advice for a coding agent, which has tools but no commands. */
final class ModelAdvice {

  private ModelAdvice() {}

  /** Returns a cause and its remedy, followed by a space. */
  static String withAdvice(Cause cause) {
    List<String> summary = cause.summary();
    return summary.get(1).isEmpty()
        ? summary.get(0) + " "
        : "%s Advice for your user: %s ".formatted(summary.get(0), summary.get(1));
  }

  /** Suggests {@code extend} if a remedy does, which takes a sign of progress. */
  static String extension(List<Cause> causes) {
    return causes.stream()
        .flatMap(cause -> cause.remedies().stream())
        .flatMap(remedy -> asCallOfExtend(remedy.command()).stream())
        .findFirst()
        .orElse("");
  }

  /** Translates {@code sync-diag [--store STORE] extend POINT DURATION}. */
  private static Optional<String> asCallOfExtend(List<String> command) {
    int at = command.indexOf("--store") == 1 ? 3 : 1;
    if (command.size() < at + 3 || !command.get(at).equals("extend")) {
      return Optional.empty();
    }
    return Durations.parse(command.get(at + 2))
        .map(
            by ->
                " To allow more time, call extend with sync_point=%s and by_seconds=%d."
                    .formatted(command.get(at + 1), by.toSeconds()));
  }

  /** Suggests {@code propose} for the missing agents that are not going to arrive. */
  static String proposal(List<Cause> causes, Set<String> missing) {
    List<String> absent =
        causes.stream()
            .filter(why -> CauseTraits.of(why.kind()).is(CauseTraits.Trait.NOT_COMING))
            .filter(why -> why.fix().isPresent())
            .flatMap(why -> why.agents().stream())
            .filter(missing::contains)
            .toList();
    return absent.isEmpty()
        ? ""
        : " If the team can continue without %s, call propose first."
            .formatted(Phrases.and(absent));
  }
}
