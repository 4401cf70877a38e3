package io.agentsync.cli.render;

import io.agentsync.cli.text.Table;
import io.agentsync.cli.text.TextWidth;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Severity;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.CauseTraits;
import io.agentsync.model.text.Phrases;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Describes which agents each sync point is waiting for, and why they are missing. */
public final class WaitingFor {

  private static final int MOST_NAMES = 6;

  private static final int MANY = Integer.MAX_VALUE;

  private final IdentityHashMap<Cause, Integer> order = new IdentityHashMap<>();
  private final Map<List<Object>, Cause> worst = new HashMap<>();
  private final Map<List<Object>, String> reasons = new HashMap<>();
  private final Set<List<Object>> blocked = new HashSet<>();
  private final Set<List<Object>> culprits = new HashSet<>();

  /**
   * Indexes the causes by sync point and by agent.
   *
   * @param causes the causes, the worst first
   */
  public WaitingFor(Collection<WaitStatus> points, List<Cause> causes) {
    for (Cause cause : causes) {
      order.put(cause, order.size());
      cause.syncIds().forEach(id -> worst.putIfAbsent(place(cause.run(), id), cause));
      if (cause.severity() == Severity.ERROR && !cause.over()) {
        cause.syncIds().forEach(id -> blocked.add(place(cause.run(), id)));
        cause.agents().forEach(id -> culprits.add(place(cause.run(), id)));
      }
      String label = cause.over() ? "" : CauseTraits.of(cause.kind()).label(cause.urgent());
      if (!label.isEmpty()) {
        cause.agents().forEach(id -> reasons.putIfAbsent(place(cause.run(), id), label));
      }
    }
    for (WaitStatus wait : points) {
      SyncStatus point = wait.status();
      if (point.open()) {
        for (String agent : wait.waiting()) {
          reasons.putIfAbsent(place(point.run(), agent), "at " + point.syncId());
        }
      }
    }
  }

  /** Returns whether a sync point is held up by a deadlock. */
  public boolean deadlocked(SyncStatus point) {
    return point.open()
        && urgent(point).filter(cause -> cause.kind() == CauseKind.DEADLOCK).isPresent();
  }

  /** Returns whether an error holds up a sync point, directly or through other waiting agents. */
  boolean blocked(SyncStatus point) {
    return blocked.contains(place(point.run(), point.syncId()));
  }

  /** Moves the sync points that need attention to the front, the worst first. */
  public List<WaitStatus> urgentFirst(List<WaitStatus> points) {
    if (worst.isEmpty()) {
      return points;
    }
    IdentityHashMap<WaitStatus, Integer> ranks = new IdentityHashMap<>();
    for (WaitStatus point : points) {
      urgent(point.status()).ifPresent(cause -> ranks.put(point, order.getOrDefault(cause, MANY)));
    }
    return points.stream()
        .sorted(Comparator.comparingInt(point -> ranks.getOrDefault(point, MANY)))
        .toList();
  }

  private Optional<Cause> urgent(SyncStatus point) {
    return Optional.ofNullable(worst.get(place(point.run(), point.syncId())))
        .filter(cause -> cause.urgent() && !cause.over());
  }

  Table.Cell cell(WaitStatus point) {
    return new Table.Cell(Tone.PLAIN, sentence(point), columns -> fitting(point, columns));
  }

  /** Returns the missing agents with the reasons, as far as the columns allow. */
  private String fitting(WaitStatus wait, int columns) {
    SyncStatus point = wait.status();
    String full = sentence(wait);
    if (TextWidth.of(full) <= columns) {
      return full;
    }
    int unnamed = wait.unnamed();
    if (unnamed > 0 || point.missing().isEmpty()) {
      String number = Phrases.count(unnamed + point.missing().size(), "worker");
      return TextWidth.withoutEnd(unnamed > 0 ? number : full, columns);
    }
    // The agent that is to blame matters more than the names of the others.
    String others = point.missing().size() > 1 ? ", +" + (point.missing().size() - 1) : "";
    return point.missing().stream()
        .filter(agent -> culprits.contains(place(point.run(), agent)))
        .filter(agent -> !reason(point, agent).isEmpty())
        .map(agent -> agent + " (" + reason(point, agent) + ")" + others)
        .filter(text -> TextWidth.of(text) <= columns)
        .findFirst()
        .orElseGet(() -> TextWidth.fitting(List.copyOf(point.missing()), columns));
  }

  private String reason(SyncStatus point, String agent) {
    return point.state() == SyncState.SYNCING
        ? reasons.getOrDefault(place(point.run(), agent), "")
        : "";
  }

  /** Returns text such as {@code b (not seen yet), c (at q)}. */
  String sentence(WaitStatus wait) {
    SyncStatus point = wait.status();
    Map<String, TreeSet<String>> byReason = new LinkedHashMap<>();
    for (String agent : point.missing()) {
      byReason.computeIfAbsent(reason(point, agent), its -> new TreeSet<>()).add(agent);
    }
    // Before another group, agents without a reason would seem to share the reason of that group.
    TreeSet<String> unexplained = byReason.remove("");
    if (unexplained != null) {
      byReason.put("", unexplained);
    }
    List<String> parts = new ArrayList<>();
    byReason.forEach(
        (reason, agents) ->
            parts.add(
                Phrases.first(agents, MOST_NAMES) + (reason.isEmpty() ? "" : " (" + reason + ")")));
    wait.gather()
        .map(GatherPhrases::new)
        .ifPresent(
            gather -> {
              gather.unnamed().ifPresent(parts::add);
              if (parts.isEmpty() && gather.uncollected()) {
                parts.add("a lead to collect");
              }
            });
    return parts.isEmpty() ? "-" : String.join(", ", parts);
  }

  /**
   * Returns a key for a sync point or an agent of a run. It is not a record, because the first call
   * to the hashCode of a record takes milliseconds.
   */
  private static List<Object> place(Optional<String> run, String id) {
    return List.of(run, id);
  }
}
