package io.agentsync.internal.rerun;

import io.agentsync.internal.naming.StoredNames;
import io.agentsync.internal.naming.WorkerNames;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.GatherPlan;
import io.agentsync.model.report.CommandWork;
import io.agentsync.model.report.Origin;
import io.agentsync.model.report.StageCall;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a gather has for the inputs of one call of a stage (JOB-16).
 *
 * @param attempt the newest attempt
 * @param workers the worker for each input
 * @param results the results, by the position of their input
 * @param stoppedBefore whether the caller's run has stopped the stage, and this call would hide
 *     that
 * @param works what the stage's commands have done
 */
public record StoredOrigins(
    long attempt,
    boolean open,
    List<String> workers,
    Map<Integer, Result> results,
    boolean stoppedBefore,
    List<CommandWork.By> works) {

  /**
   * One stored result.
   *
   * @param names the names that it is stored under. A fan-out may have copied it (JOB-10).
   * @param command the digest of its command line
   * @param received whether a lead in the caller's run has received it
   */
  public record Result(
      List<String> names,
      boolean held,
      Origin origin,
      Optional<StageCall.At> call,
      Optional<String> command,
      boolean received) {

    /** Returns whether it is known to be the result of another command line. */
    public boolean isOfOtherThan(Optional<String> present) {
      return present.isPresent() && command.isPresent() && !command.equals(present);
    }
  }

  /**
   * Finds the results for the inputs of a step or a batch.
   *
   * @param run the run of {@code resume} that the caller belongs to
   */
  public static StoredOrigins ofInputs(
      String id, Gather newest, List<StoredNames.Input> inputs, Optional<Long> run) {
    Set<String> stored = newest.results().storedWorkers();
    Set<String> planned = newest.plan().map(GatherPlan::workers).orElse(Set.of());
    List<StoredNames.Worker> workers =
        new StoredNames(id, planned, stored, any -> true).workersFor(inputs, true);
    return ofWorkers(newest, workers.stream().map(StoredNames.Worker::name).toList(), run);
  }

  /** Does the same for inputs whose workers are known. */
  public static StoredOrigins ofWorkers(Gather newest, List<String> workers, Optional<Long> run) {
    Map<String, List<String>> byId = new HashMap<>();
    for (String name : newest.results().storedWorkers()) {
      byId.computeIfAbsent(WorkerNames.idIn(name), any -> new ArrayList<>(1)).add(name);
    }
    Map<Integer, Result> results = new HashMap<>();
    for (int input = 0; input < workers.size(); input++) {
      List<String> names = byId.get(WorkerNames.idIn(workers.get(input)));
      if (names != null) {
        results.put(input, result(newest, workers.get(input), names, run, false));
      }
    }
    Set<String> stopped =
        new HashSet<>(
            run.map(Instant::ofEpochMilli).map(newest.origins()::heldSince).orElse(Set.of()));
    results.values().forEach(it -> it.names().forEach(stopped::remove));
    return new StoredOrigins(
        newest.number(),
        newest.open(),
        workers,
        results,
        !stopped.isEmpty(),
        List.copyOf(newest.origins().works()));
  }

  /** Finds the result of a worker whose name the user has chosen. */
  public static StoredOrigins ofWorker(Gather newest, String worker, Optional<Long> run) {
    List<String> only = List.of(worker);
    boolean stored =
        newest.results().hasResultOf(worker) || newest.origins().heldWorkers().contains(worker);
    boolean received =
        run.filter(it -> newest.queries().wasReceivedSince(worker, Instant.ofEpochMilli(it)))
            .isPresent();
    Result result = result(newest, worker, only, run, received);
    // The lead was first, and the script now falls back on the command of the old result.
    boolean stopped = received && result.held() && result.call().isEmpty();
    return new StoredOrigins(
        newest.number(),
        newest.open(),
        only,
        stored ? Map.of(0, result) : Map.of(),
        stopped,
        List.copyOf(newest.origins().works()));
  }

  private static Result result(
      Gather newest, String worker, List<String> names, Optional<Long> run, boolean received) {
    Origin origin = Origin.NONE;
    boolean held = false;
    for (String name : names) {
      origin = origin.isEmpty() ? newest.origins().of(name) : origin;
      held |= newest.origins().heldWorkers().contains(name);
    }
    return new Result(
        names,
        held,
        origin,
        run.isEmpty() ? Optional.empty() : newest.origins().callOf(run.get(), worker),
        newest.commandOfResult(worker),
        received);
  }
}
