package io.agentsync.internal.naming;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Names the workers of a fan-out, given the names that its gather already has. A name is found by
 * the ID at its end, and is kept, so a label never decides what is repeated.
 */
public final class StoredNames {

  /** The lead's record lists all names, and has to fit in 256 KiB. */
  private static final int MOST_BYTES = 260_000;

  /** New names get labels only within this size, which leaves room for more inputs. */
  private static final int LABELED_BYTES = 225_000;

  /** The quotes and the comma around a name in that record. */
  private static final int PUNCTUATION = 3;

  /** An input, with the label that its worker gets if it has no name yet. */
  public record Input(InputDigest digest, String label) {}

  /**
   * The worker for an input.
   *
   * @param copies the name of the input's stored result, if the lead's record has no room for that
   *     name. The worker then has to deliver that result again, instead of doing the work.
   * @param repeats the name of the unusable result that the worker has yet to replace
   */
  public record Worker(String name, @Nullable String copies, @Nullable String repeats) {}

  /** What has been decided about one worker so far. */
  private static final class Choice {
    String id;
    @Nullable String name;
    @Nullable String result;
    @Nullable String repeats;

    Choice(String id) {
      this.id = id;
    }

    int bytes() {
      return (name == null ? id : name).length() + PUNCTUATION;
    }
  }

  private final String gatherId;
  private final Set<String> succeeded;
  private final Predicate<String> usable;
  private final Map<String, String> planned = new HashMap<>();

  /** The names with each ID, the best first. There are several after a copy, for example. */
  private final Map<String, List<String>> known = new HashMap<>();

  /**
   * Takes note of a gather's names.
   *
   * @param planned the workers of its newest attempt
   * @param succeeded the workers that have a result, from any attempt
   * @param usable whether the result of such a worker can be used
   */
  public StoredNames(
      String gatherId, Set<String> planned, Set<String> succeeded, Predicate<String> usable) {
    this.gatherId = gatherId;
    this.succeeded = succeeded;
    this.usable = usable;
    planned.forEach(name -> this.planned.put(WorkerNames.idIn(name), name));
    Stream.concat(planned.stream(), succeeded.stream().filter(it -> !planned.contains(it)))
        .forEach(name ->
            known.computeIfAbsent(WorkerNames.idIn(name), any -> new ArrayList<>(1)).add(name));
    Comparator<String> bestFirst =
        Comparator.comparing((String name) -> name.length() <= ShortIds.LENGTH)
            .thenComparing(name -> !planned.contains(name))
            .thenComparingInt(name -> -name.length())
            .thenComparing(Comparator.naturalOrder());
    known.values().forEach(names -> names.sort(bestFirst));
  }

  /**
   * Returns a different worker for each input, even for duplicates.
   *
   * @param repeatUnusable whether an unusable result gets a successor, if it has none yet
   */
  public List<Worker> workersFor(List<Input> inputs, boolean repeatUnusable) {
    List<Choice> choices = withIds(inputs);
    choices.forEach(choice -> findResult(choice, repeatUnusable));
    // The same inputs need the same plan, or their lead would be refused (G-3).
    boolean samePlan =
        choices.size() == planned.size()
            && choices.stream().allMatch(it -> planned.containsKey(it.id));
    for (Choice choice : choices) {
      String inPlan = planned.get(choice.id);
      boolean keep = inPlan != null && (samePlan || choice.result == null);
      choice.name = keep && (!repeatUnusable || canTake(choice, inPlan)) ? inPlan : choice.result;
    }
    int room = roomForLabels(choices);
    shortenToFit(choices);

    List<Worker> workers = new ArrayList<>();
    for (Choice choice : choices) {
      String name =
          choice.name == null
              ? WorkerNames.name(inputs.get(workers.size()).label(), room, choice.id)
              : choice.name;
      boolean done = succeeded.contains(name);
      workers.add(
          new Worker(
              name, done ? null : choice.result, choice.result == null ? choice.repeats : null));
    }
    return workers;
  }

  /** Gives each input its ID, or the ID of its former digest if the gather knows only that one. */
  private List<Choice> withIds(List<Input> inputs) {
    List<Choice> choices = new ArrayList<>();
    Set<String> taken = new HashSet<>();
    Map<String, Integer> seen = new HashMap<>();
    for (Input input : inputs) {
      Choice choice = new Choice(nextId(input.digest().text(), seen));
      choices.add(choice);
      taken.add(choice.id);
    }
    long unclaimed = known.keySet().stream().filter(it -> !taken.contains(it)).count();
    seen.clear();
    for (int i = 0; i < inputs.size() && unclaimed > 0; i++) {
      String former = known.containsKey(choices.get(i).id) ? null : inputs.get(i).digest().former();
      if (former != null) {
        String id = nextId(former, seen);
        while (taken.contains(id)) {
          id = nextId(former, seen);
        }
        if (known.containsKey(id)) {
          choices.get(i).id = id;
          unclaimed--;
        }
      }
    }
    return choices;
  }

  private String nextId(String digest, Map<String, Integer> seen) {
    return WorkerNames.idOf(gatherId, digest, seen.merge(digest, 1, Integer::sum));
  }

  /** Moves on from each unusable result to its successor. */
  private void findResult(Choice choice, boolean repeatUnusable) {
    while (true) {
      List<String> results =
          known.getOrDefault(choice.id, List.of()).stream().filter(succeeded::contains).toList();
      if (results.isEmpty()) {
        return;
      }
      List<String> successors = results.stream().map(WorkerNames::successorId).toList();
      String successor = successors.stream().filter(known::containsKey).findFirst().orElse(null);
      choice.result =
          successor == null && !repeatUnusable
              ? results.get(0)
              : results.stream().filter(usable).findFirst().orElse(null);
      if (choice.result != null) {
        return;
      }
      choice.repeats = results.get(0);
      choice.id = successor == null ? successors.get(0) : successor;
    }
  }

  /**
   * Returns the results through which {@link #findResult} reaches some workers, who are their
   * successors. Without those results, it would not find the workers.
   */
  public static Set<String> predecessors(Set<String> workers, Set<String> results) {
    Map<String, String> bySuccessor = new HashMap<>();
    results.forEach(it -> bySuccessor.put(WorkerNames.successorId(it), it));
    Set<String> found = new HashSet<>();
    for (String worker : workers) {
      String earlier = bySuccessor.get(WorkerNames.idIn(worker));
      while (earlier != null && found.add(earlier)) {
        earlier = bySuccessor.get(WorkerNames.idIn(earlier));
      }
    }
    return found;
  }

  /** Returns whether the newest attempt was planned for the same inputs as these workers. */
  public boolean hasInputsOf(List<Worker> workers) {
    Map<String, String> predecessors = new HashMap<>();
    succeeded.forEach(it -> predecessors.put(WorkerNames.successorId(it), WorkerNames.idIn(it)));
    return firstIds(workers.stream().map(Worker::name).toList(), predecessors)
        .equals(firstIds(planned.values(), predecessors));
  }

  /** Returns the IDs that the inputs of some workers had before any result was replaced. */
  private static Set<String> firstIds(
      Collection<String> workers, Map<String, String> predecessors) {
    Set<String> ids = new HashSet<>();
    for (String worker : workers) {
      String id = WorkerNames.idIn(worker);
      while (predecessors.containsKey(id)) {
        id = predecessors.get(id);
      }
      ids.add(id);
    }
    return ids;
  }

  /** A name that has an unusable result can never get another. */
  private boolean canTake(Choice choice, @Nullable String name) {
    return name != null
        && (name.equals(choice.result) || !succeeded.contains(name) || usable.test(name));
  }

  private static int roomForLabels(List<Choice> choices) {
    int unnamed = (int) choices.stream().filter(it -> it.name == null).count();
    int free = LABELED_BYTES - choices.stream().mapToInt(Choice::bytes).sum();
    // One more character is for the hyphen.
    return free / Math.max(1, unnamed) - 1;
  }

  /** Drops the labels of stored names where necessary, with as few copies as possible. */
  private void shortenToFit(List<Choice> choices) {
    int excess = choices.stream().mapToInt(Choice::bytes).sum() - MOST_BYTES;
    if (excess <= 0) {
      return;
    }
    List<Choice> cheapestFirst = new ArrayList<>(choices);
    cheapestFirst.sort(
        Comparator.comparing((Choice it) -> it.result != null && !succeeded.contains(it.id))
            .thenComparingInt(it -> -it.bytes())
            .thenComparing(it -> it.id));
    for (Choice choice : cheapestFirst) {
      if (excess > 0 && canTake(choice, choice.id)) {
        excess -= choice.bytes();
        choice.name = choice.id;
        excess += choice.bytes();
      }
    }
  }
}
