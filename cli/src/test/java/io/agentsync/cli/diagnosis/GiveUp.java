package io.agentsync.cli.diagnosis;

import static io.agentsync.cli.diagnosis.RandomProgram.pick;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * How the user or the agents of a {@link RandomProgram} end its waits before their deadlines.
 *
 * @param afterSteps the starts and arrivals before that, unless the program is stuck earlier
 * @param patience the time for which the agents then keep waiting
 * @param lateStep whether an agent takes one more step just before the first agents give up
 * @param othersAfter when the other waiting agents give up too; empty if they continue
 */
record GiveUp(
    Way way,
    First first,
    int afterSteps,
    Duration patience,
    boolean lateStep,
    Optional<Duration> othersAfter) {

  enum Way {
    /** The process runs its shutdown hook. A script gives up only in this way. */
    SIGNAL,
    INTERRUPT,
    CLOSE,
    /** The agent cancels its future, and returns. */
    CANCEL,
    OR_TIMEOUT,
    /** The agent does not catch the timeout of {@code get}. */
    GET_TIMEOUT;

    boolean endsTheProcess() {
      return this == SIGNAL || this == CLOSE;
    }

    boolean isTimeout() {
      return this == OR_TIMEOUT || this == GET_TIMEOUT;
    }

    boolean needsAFuture() {
      return this == CANCEL || isTimeout();
    }
  }

  /** The agents that give up first. */
  enum First {
    ALL,
    ALL_WAITING,
    ONE_WAITING,
    ONE_MISSING
  }

  static GiveUp of(Way way, int steps, Random random) {
    return new GiveUp(
        way,
        pick(List.of(First.values()), random),
        random.nextBoolean() ? Integer.MAX_VALUE : 1 + random.nextInt(steps),
        Duration.ofSeconds(pick(List.of(0, 5, 5, 5, 35, 35), random)),
        random.nextInt(6) == 0,
        random.nextInt(5) == 0
            ? Optional.empty()
            : Optional.of(Duration.ofSeconds(pick(List.of(0, 2, 5, 15), random))));
  }
}
