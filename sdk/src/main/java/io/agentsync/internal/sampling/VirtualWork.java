package io.agentsync.internal.sampling;

import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Finds out whether one of the virtual threads that an agent has started is working. They have no
 * CPU time, so those that are alive are dumped again and again, while {@link FullDumps} allows it.
 * An instance serves the agent until its next wait begins.
 */
final class VirtualWork {

  enum State {
    /** The threads have ended or are idle. */
    NONE,
    /** Threads may be alive, and no recent dump shows them. */
    UNSEEN,
    WORKING
  }

  private static final int ROUNDS_PER_DUMP = 5;

  /** Allows for a dump that comes a round or two late. */
  private static final int VALID_ROUNDS = 7;

  private final Supplier<Optional<Set<Long>>> started;
  private final Set<Long> dumped = new HashSet<>();
  private Set<Long> ids = Set.of();
  private Set<Long> ofAgents = Set.of();
  private boolean countless;
  private boolean anyAlive;
  private boolean anyWorking;
  private int age = VALID_ROUNDS;

  /**
   * @param started returns the IDs of the threads that may be alive, unless there are too many
   */
  VirtualWork(Supplier<Optional<Set<Long>>> started) {
    this.started = started;
  }

  /** Begins a round, in which the threads of agents do not count. */
  void check(Set<Long> ofAgents) {
    this.ofAgents = ofAgents;
    age = Math.min(age + 1, VALID_ROUNDS);
    list();
  }

  private void list() {
    Optional<Set<Long>> listed = started.get();
    countless = listed.isEmpty();
    ids = new HashSet<>(listed.orElse(Set.of()));
    ids.removeIf(ofAgents::contains);
    anyAlive &= !ids.isEmpty();
  }

  Set<Long> ids() {
    return ids;
  }

  boolean needsDump() {
    return !dumped.containsAll(ids) || (anyAlive && age >= ROUNDS_PER_DUMP);
  }

  /** Takes a dump of the {@link #ids}, which lacks the threads that were not running. */
  void read(Map<Long, ThreadDump> dumps) {
    age = 0;
    dumped.clear();
    dumped.addAll(ids);
    anyAlive = ids.stream().anyMatch(dumps::containsKey);
    anyWorking =
        ids.stream().map(dumps::get).anyMatch(it -> it != null && StackReader.isBackgroundWork(it));
    // A thread may have handed its work to a new one during the dump.
    list();
  }

  /** A new thread counts as working until its first dump, if that is going to come. */
  State state() {
    boolean anyNew = !dumped.containsAll(ids);
    if (countless || ((anyNew || anyAlive) && age >= VALID_ROUNDS)) {
      return State.UNSEEN;
    }
    return anyNew || (anyAlive && anyWorking) ? State.WORKING : State.NONE;
  }
}
