package io.agentsync.internal.syncpoint;

import io.agentsync.model.Names;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A lead's progress in recording the inputs of its fan-out, as far as they differ from what the
 * journal says (JOB-14). The lead goes through them only once, so that two leads with different
 * names do not keep correcting each other.
 *
 * @param workers the workers, in the order of the inputs; empty for any other lead
 * @param names the display names, by worker
 * @param done the number of inputs that need no further record
 * @param records how many of the lead's records with changes are known to be in the journal
 */
public record InputUpdate(List<String> workers, Map<String, String> names, int done, int records) {

  /** For a lead that is not a fan-out's. */
  public static final InputUpdate NONE = of(List.of(), Map.of());

  /** Leaves room for the other fields within 256 KiB. The longest order takes 90,000 bytes. */
  private static final int MOST_BYTES = 200_000;

  private static final int BYTES_PER_POSITION = 6;

  /** The quotes, colon and comma around a worker and its name. */
  private static final int PUNCTUATION = 6;

  /**
   * The changes for one record.
   *
   * @param fitsIntoLead whether they are the last ones, and fit into a record beside the plan
   * @param rest what is left to do once that record is in the journal
   */
  record Part(InputChanges changes, boolean fitsIntoLead, InputUpdate rest) {}

  public static InputUpdate of(List<String> workers, Map<String, String> names) {
    return new InputUpdate(List.copyOf(workers), Map.copyOf(names), 0, 0);
  }

  /**
   * Returns the next changes, which are empty if the journal is up to date.
   *
   * @param attempt null if the gather has yet to be opened
   */
  Part next(@Nullable Gather attempt) {
    List<Integer> order = done == 0 ? changedOrder(attempt) : List.of();
    Map<String, String> known = attempt == null ? Map.of() : attempt.displayNames();
    Map<String, String> changed = new TreeMap<>();
    int bytes = order.size() * BYTES_PER_POSITION;
    int end = done;
    for (; end < workers.size() && bytes < MOST_BYTES; end++) {
      String worker = workers.get(end);
      String name = names.getOrDefault(worker, "");
      if (!name.equals(known.getOrDefault(worker, ""))) {
        changed.put(worker, name);
        bytes += worker.length() + name.chars().map(InputUpdate::mostBytes).sum() + PUNCTUATION;
      }
    }
    int plan = workers.stream().mapToInt(it -> it.length() + PUNCTUATION).sum();
    return new Part(
        new InputChanges(order, changed),
        bytes + plan < MOST_BYTES,
        new InputUpdate(workers, names, end, records + 1));
  }

  private List<Integer> changedOrder(@Nullable Gather attempt) {
    Set<String> plan = Names.sorted(workers);
    List<String> sorted = List.copyOf(plan);
    List<String> known = attempt == null ? List.of() : attempt.attempts.inputs.order(attempt, plan);
    return workers.equals(known.isEmpty() ? sorted : known)
        ? List.of()
        : workers.stream().map(it -> Collections.binarySearch(sorted, it)).toList();
  }

  /** Returns the size of a character in JSON, if it is escaped wherever it may be. */
  private static int mostBytes(int c) {
    return c < ' ' || c > '~' || c == '"' || c == '\\' ? 6 : 1;
  }
}
