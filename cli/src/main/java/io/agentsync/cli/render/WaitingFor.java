package io.agentsync.cli.render;

import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/** Says for which agents sync points wait, and why these are not there. */
public final class WaitingFor {

  private static final int MOST_NAMES = 6;

  private static final int MANY = Integer.MAX_VALUE;

  private final IdentityHashMap<Cause, Integer> order = new IdentityHashMap<>();
  private final Map<List<Object>, Cause> worst = new HashMap<>();
  private final Map<List<Object>, String> reasons = new HashMap<>();

  /**
   * Prepares the answers.
   *
   * @param causes the causes, the worst first
   */
  public WaitingFor(Collection<SyncStatus> points, List<Cause> causes) {
    for (Cause cause : causes) {
      order.put(cause, order.size());
      cause.syncIds().forEach(id -> worst.putIfAbsent(place(cause.run(), id), cause));
      String label = cause.over() ? "" : label(cause);
      if (!label.isEmpty()) {
        cause.agents().forEach(id -> reasons.putIfAbsent(place(cause.run(), id), label));
      }
    }
    for (SyncStatus point : points) {
      if (point.open()) {
        for (String agent : point.arrived()) {
          reasons.putIfAbsent(place(point.run(), agent), "at " + point.syncId());
        }
      }
    }
  }

  /** Returns whether a sync point waits for agents that wait for each other. */
  public boolean deadlocked(SyncStatus point) {
    return point.open()
        && urgent(point).filter(cause -> cause.kind() == CauseKind.DEADLOCK).isPresent();
  }

  /** Moves the sync points to the front at which agents wait in vain, the worst first. */
  public List<SyncStatus> urgentFirst(List<SyncStatus> points) {
    if (worst.isEmpty()) {
      return points;
    }
    IdentityHashMap<SyncStatus, Integer> ranks = new IdentityHashMap<>();
    for (SyncStatus point : points) {
      urgent(point).ifPresent(cause -> ranks.put(point, order.getOrDefault(cause, MANY)));
    }
    return points.stream()
        .sorted(Comparator.comparingInt(point -> ranks.getOrDefault(point, MANY)))
        .toList();
  }

  private Optional<Cause> urgent(SyncStatus point) {
    return Optional.ofNullable(worst.get(place(point.run(), point.syncId())))
        .filter(cause -> cause.urgent() && !cause.over());
  }

  Table.Cell cell(SyncStatus point) {
    return new Table.Cell(Tone.PLAIN, sentence(point), columns -> fitting(point, columns));
  }

  /** Returns the missing agents with the reasons, as far as the columns allow. */
  private String fitting(SyncStatus point, int columns) {
    String full = sentence(point);
    return TextWidth.of(full) <= columns
        ? full
        : SentenceParts.fitting(List.copyOf(point.missing()), columns);
  }

  /** Returns such as {@code b (not seen yet), c (at q)}. */
  String sentence(SyncStatus point) {
    if (point.missing().isEmpty()) {
      return "-";
    }
    Map<String, TreeSet<String>> byReason = new LinkedHashMap<>();
    for (String agent : point.missing()) {
      String reason =
          point.state() == SyncState.SYNCING
              ? reasons.getOrDefault(place(point.run(), agent), "")
              : "";
      byReason.computeIfAbsent(reason, its -> new TreeSet<>()).add(agent);
    }
    List<String> parts = new ArrayList<>();
    byReason.forEach(
        (reason, agents) ->
            parts.add(
                SentenceParts.list(agents, MOST_NAMES)
                    + (reason.isEmpty() ? "" : " (" + reason + ")")));
    return String.join(", ", parts);
  }

  /**
   * Returns a key for a sync point or an agent of a run. It is no record, as Java takes
   * milliseconds to link the first hash of one.
   */
  private static List<Object> place(Optional<String> run, String id) {
    return List.of(run, id);
  }

  private static String label(Cause cause) {
    return switch (cause.kind()) {
      case NEEDS_PERSON -> "needs a person";
      case DIED -> "died";
      case FAILED -> "failed";
      case LEFT -> "left";
      case NEVER_STARTED -> cause.urgent() ? "never started" : "not seen yet";
      case MISSPELT_AGENT, WAITS_FOR_ITSELF -> "misspelt?";
      case DIFFERENT_SETS -> "refused";
      case FAILS_REPEATEDLY -> "missing again";
      case SILENT -> "silent";
      case STOPPED -> "stopped";
      case GONE_ON -> "gone on";
      case OTHER_RUN -> "other run";
      default -> "";
    };
  }
}
