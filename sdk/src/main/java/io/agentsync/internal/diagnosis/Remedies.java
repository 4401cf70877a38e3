package io.agentsync.internal.diagnosis;

import static io.agentsync.internal.diagnosis.Phrases.some;

import io.agentsync.internal.deadlock.WaitAnalysis.WaitRoot;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Remedy;
import io.agentsync.model.SyncStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * Chooses what to do about a cause. Commands name the generation, so that they do nothing if they
 * are run too late.
 */
final class Remedies {

  private static final int MOST_COMMANDS = 3;

  private final Function<String, Facts> points;

  Remedies(Function<String, Facts> points) {
    this.points = points;
  }

  /** Returns the ways to end a wait, the best first. */
  List<Remedy> of(CauseText cause, WaitRoot where) {
    List<Remedy> remedies = new ArrayList<>();
    String advice = cause.advice();
    if (!advice.isEmpty()) {
      remedies.add(new Remedy(advice, List.of()));
    }
    remedies.addAll(commands(cause.cause().kind(), where));
    return remedies;
  }

  private List<Remedy> commands(CauseKind kind, WaitRoot where) {
    SyncStatus point = status(where.syncId());
    if (kind == CauseKind.DAMAGED) {
      return List.of(
          new Remedy("Find out what else writes there:", List.of("sync-diag", "doctor")));
    }
    if (kind == CauseKind.BUSY || kind == CauseKind.DIED_WAITING) {
      return List.of();
    }
    if (where.syncIds().stream().anyMatch(this::overdue)) {
      // Any other repair would find it timed out.
      return moreTime(where);
    }
    return switch (kind) {
      case DEADLOCK -> List.of(breakUp(where));
      case MISSPELT_SYNC_POINT -> {
        SyncStatus smallest = smaller(where);
        yield List.of(
            command(
                "To call %s back from %s:".formatted(some(smallest.arrived()), smallest.syncId()),
                "abort",
                smallest));
      }
      case DEADLINE_NEAR, TIMEOUT_TOO_SHORT -> {
        SyncStatus pressed =
            where.syncIds().stream()
                .map(points)
                .filter(Facts::nearDeadline)
                .map(Facts::status)
                .findFirst()
                .orElse(point);
        List<Remedy> remedies = new ArrayList<>(List.of(extend("Give it more time:", pressed)));
        remedies.addAll(without(where));
        yield remedies;
      }
      default -> without(where);
    };
  }

  private boolean overdue(String syncId) {
    return points.apply(syncId).overdue();
  }

  private List<Remedy> moreTime(WaitRoot where) {
    List<Remedy> found = new ArrayList<>();
    for (String syncId : where.syncIds()) {
      if (overdue(syncId) && found.size() < MOST_COMMANDS) {
        String words =
            found.isEmpty()
                ? "The deadline of %s has passed. Give it more time first:"
                : "The same for %s:";
        found.add(extend(words.formatted(syncId), status(syncId)));
      }
    }
    return found;
  }

  static Remedy cleanup(SyncStatus point) {
    return new Remedy(
        "To remove failed sync points from the list:",
        words(List.of("cleanup", "--state", "error"), point));
  }

  private SyncStatus status(String syncId) {
    return points.apply(syncId).status();
  }

  /** Returns the commands by which the others continue, at each sync point that waits. */
  private List<Remedy> without(WaitRoot where) {
    List<Remedy> found = new ArrayList<>();
    for (String syncId : where.syncIds()) {
      if (found.size() == MOST_COMMANDS) {
        break;
      }
      Facts facts = points.apply(syncId);
      List<String> missing =
          facts.status().missing().stream().filter(where.agents()::contains).toList();
      String words = found.isEmpty() ? "Or continue without %s:" : "And at %2$s:";
      if (missing.size() == 1 && !facts.quorum()) {
        found.add(
            command(
                words.formatted(missing.get(0), syncId), "excuse", facts.status(), missing.get(0)));
      } else if (!missing.isEmpty()
          && (facts.quorum() || missing.size() == facts.status().missing().size())) {
        found.add(command(words.formatted("them", syncId), "force", facts.status()));
      }
    }
    return found;
  }

  /** Returns how to let the agents of a deadlock go on: one wait has to do without the others. */
  private Remedy breakUp(WaitRoot where) {
    for (String syncId : where.syncIds()) {
      Facts facts = points.apply(syncId);
      SyncStatus point = facts.status();
      boolean inCircle =
          where.agents().containsAll(point.missing())
              && point.arrived().stream().anyMatch(where.agents()::contains);
      if (inCircle && point.missing().size() == 1 && !facts.quorum()) {
        String other = point.missing().iterator().next();
        return command(
            "Let %s continue without %s:".formatted(some(point.arrived()), other),
            "excuse",
            point,
            other);
      }
    }
    SyncStatus first = status(where.syncId());
    return command("Let %s continue:".formatted(some(first.arrived())), "force", first);
  }

  private static Remedy extend(String words, SyncStatus point) {
    return command(words, "extend", point, "30m");
  }

  /** Returns the sync point where fewer agents wait: they are called back. */
  private SyncStatus smaller(WaitRoot where) {
    return where.syncIds().stream()
        .map(this::status)
        .min(
            Comparator.<SyncStatus>comparingInt(point -> point.arrived().size())
                .thenComparing(SyncStatus::syncId, Comparator.reverseOrder()))
        .orElseThrow();
  }

  private static Remedy command(String words, String mode, SyncStatus point, String... more) {
    List<String> command = new ArrayList<>();
    command.add(mode);
    command.add(point.syncId() + "#" + point.generation());
    command.addAll(List.of(more));
    return new Remedy(words, words(command, point));
  }

  private static List<String> words(List<String> command, SyncStatus point) {
    List<String> words = new ArrayList<>();
    words.add("sync-diag");
    words.addAll(command);
    point.run().ifPresent(run -> words.addAll(List.of("--run", run)));
    return words;
  }
}
