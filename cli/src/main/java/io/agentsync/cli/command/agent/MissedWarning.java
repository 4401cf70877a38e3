package io.agentsync.cli.command.agent;

import io.agentsync.admin.StoreAdmin;
import io.agentsync.cli.invocation.GenerationId;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.SyncResult;
import io.agentsync.model.report.MissedByScript;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Warns a registered script of the generations that have continued without it since its previous
 * arrival, and of a quorum that it has missed before its first one. The check follows the arrival,
 * so that it can neither delay it nor change an outcome.
 *
 * <p>{@code arrive} needs no warning: {@code --after} gives it the outcome of such a generation.
 */
final class MissedWarning implements AutoCloseable {

  /** A script that is behind may wait for its whole timeout, so a long wait is warned early. */
  private static final long LONG_WAIT_MILLIS = 1_000;

  /** A part of the 2 s that a wait may overrun (SP-12). */
  private static final Duration TIME_AFTER_WAIT = Duration.ofSeconds(1);

  private static final int MOST_LINES = 10;

  private static final String ADVICE =
      "  If this script is a loop, it may now be behind the other agents. To keep a loop in step,"
          + " use `sync-diag phases`, or give every agent the same new --run and pass the number of"
          + " each round with --round.";

  private static final String QUORUM_ADVICE =
      "Late scripts get the first outcome only in a shared job or run. If the agents meet only"
          + " once, give them all the same new --job or --run.";

  private final Invocation call;
  private final StoreAdmin admin;
  private final String syncId;
  private final String agent;

  /** Opens once the warning has been printed, or must no longer be. */
  private final CountDownLatch done = new CountDownLatch(1);

  private MissedWarning(Invocation call, StoreAdmin admin, String syncId, String agent) {
    this.call = call;
    this.admin = admin;
    this.syncId = syncId;
    this.agent = agent;
  }

  static MissedWarning start(Invocation call, StoreAdmin admin, String syncId, String agent) {
    MissedWarning warning = new MissedWarning(call, admin, syncId, agent);
    Thread.ofPlatform().daemon().name("sync-diag-missed").start(warning::checkDuringLongWait);
    return warning;
  }

  /** A call whose arrival did not count leaves the warning to the next call. */
  void checkAfter(SyncResult result) {
    if (done.getCount() > 0 && result.arrived().contains(agent)) {
      Supplier<MissedByScript> read = () -> missedBefore(result.generation());
      admin.readWithin(TIME_AFTER_WAIT, read).ifPresent(this::print);
    }
  }

  /** Nothing is printed after this returns. */
  @Override
  public synchronized void close() {
    done.countDown();
  }

  private void checkDuringLongWait() {
    try {
      // A slow start or a hold (SP-26) can delay the arrival beyond the first check.
      for (long pause = LONG_WAIT_MILLIS; !done.await(pause, TimeUnit.MILLISECONDS); pause *= 2) {
        print(missedBefore(0));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private MissedByScript missedBefore(long generation) {
    try {
      return admin.scriptWaits().missedBefore(syncId, generation, agent);
    } catch (AgentSyncException e) {
      // The outcome must not be lost for the sake of a warning.
      return MissedByScript.NONE;
    }
  }

  private synchronized void print(MissedByScript missed) {
    if (done.getCount() == 0) {
      return;
    }
    if (!missed.needed().isEmpty()) {
      done.countDown();
      printNeeded(missed.needed());
    }
    if (missed.quorum().isPresent() && !call.quiet()) {
      done.countDown();
      printQuorum(new GenerationId(syncId, missed.quorum().get()));
    }
  }

  private void printQuorum(GenerationId missed) {
    String warning = "warning: %s missed the quorum of %s, and is in the next generation.";
    call.messages().printTrouble(List.of(warning.formatted(agent, missed), QUORUM_ADVICE));
  }

  private void printNeeded(List<Long> missed) {
    int named = missed.size() > MOST_LINES ? MOST_LINES - 1 : missed.size();
    for (long generation : missed.subList(0, named)) {
      warn(new GenerationId(syncId, generation).toString());
    }
    if (named < missed.size()) {
      GenerationId last = new GenerationId(syncId, missed.getLast());
      warn("%d more generations up to %s".formatted(missed.size() - named, last));
    }
    call.messages().printWrapped(ADVICE);
  }

  private void warn(String what) {
    call.messages()
        .printTrouble(
            List.of("warning: %s missed %s, which continued without it.".formatted(agent, what)));
  }
}
