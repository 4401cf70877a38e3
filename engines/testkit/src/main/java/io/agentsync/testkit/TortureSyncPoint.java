package io.agentsync.testkit;

import io.agentsync.journal.JournalName;
import io.agentsync.journal.Space;
import io.agentsync.model.Names;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A sync point of {@link TortureContract}.
 *
 * @param inRun whether it is in a run; every half minute, all agents continue in a new run
 * @param agents the required agents, each of another process
 * @param quorum the number of agents that are enough
 * @param payload the longest payload, in characters
 */
record TortureSyncPoint(
    String id, boolean inRun, Set<String> agents, int quorum, int payload, Duration timeout) {

  static final int PROCESSES = 5;
  static final List<TortureSyncPoint> ALL =
      IntStream.range(0, 20).mapToObj(TortureSyncPoint::numbered).toList();

  private static final long RUN_NANOS = Duration.ofSeconds(30).toNanos();

  private static TortureSyncPoint numbered(int number) {
    int size = 2 + number % 4;
    return new TortureSyncPoint(
        "point-" + number,
        number % 5 == 4,
        Names.sorted(
            IntStream.range(number, number + size)
                .mapToObj(i -> agentsOf(i % PROCESSES).get(number % 3))
                .toList()),
        number % 7 == 3 ? size - 1 : size,
        number % 6 == 1 ? 100_000 : 100,
        Duration.ofSeconds(number % 2 == 0 ? 1 : 5));
  }

  static List<String> agentsOf(int process) {
    return IntStream.range(0, 3).mapToObj(i -> "agent-" + process + "-" + i).toList();
  }

  boolean hasQuorum() {
    return quorum < agents.size();
  }

  /** Returns its present run. */
  Optional<String> run() {
    return inRun ? Optional.of("run-" + System.nanoTime() / RUN_NANOS) : Optional.empty();
  }

  static JournalName journal(Optional<String> run, String id) {
    return new Space(Records.SPACE.kind(), run).journal(id);
  }
}
