package io.agentsync.internal.barrier;

import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.AgentReader;
import io.agentsync.internal.follow.PhaseMarks;
import io.agentsync.internal.session.StoreErrors;
import io.agentsync.internal.session.StoreSession;
import io.agentsync.internal.session.context.Ticker;
import io.agentsync.internal.synchronizer.EnvironmentVariables;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.internal.syncpoint.PhaseCount;
import io.agentsync.internal.thread.Threads;
import io.agentsync.journal.JournalName;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Liveness;
import io.agentsync.model.StoreException;
import io.agentsync.model.SyncFailedException;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.model.text.LoggerNames;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The calls that {@code Phases} makes to the store, each retried for as long as that can help
 * (SP-23).
 *
 * @param requireOpen throws if the agent has ended
 * @param begun receives each wait with its sync point, so that the agent's end can withdraw it
 */
public record PhaseWaits(
    ScopeContext context,
    String agent,
    Set<String> team,
    Runnable requireOpen,
    BiConsumer<String, CompletableFuture<SyncResult>> begun) {

  private static final Logger LOG = LoggerFactory.getLogger(LoggerNames.PHASES);

  private static final Duration SHORTEST_PAUSE = Duration.ofMillis(100);

  /** Keeps waits that fail immediately from filling the journal. */
  private static final Duration LONGEST_INTERVAL = Duration.ofSeconds(5);

  public void mark(List<String> phases) throws InterruptedException {
    retrying(
        () -> {
          StoreSession unused = session();
          PhaseMarks.add(context.store(), phases.stream().map(this::point).toList());
          return true;
        });
  }

  public List<PhaseCount> count(List<String> phases) throws InterruptedException {
    return retrying(() -> phases.stream().map(this::count).toList());
  }

  private PhaseCount count(String phase) {
    return session().run(point(phase), new PhaseCount.Read(agent));
  }

  private <T> T retrying(Supplier<T> call) throws InterruptedException {
    for (Retries retries = new Retries("the phases"); ; ) {
      try {
        requireOpen.run();
        return call.get();
      } catch (StoreException e) {
        retries.after(e);
      }
    }
  }

  /** Waits until a round of a phase has completed. */
  public SyncResult meet(String phase, long round) throws InterruptedException {
    Retries retries = new Retries(phase + " in round " + round);
    Runnable unmute = () -> {};
    try {
      while (true) {
        try {
          SyncResult result = attempt(phase, round);
          if (result.success()) {
            retries.succeeded();
            return result;
          }
          if (result.outcome() != SyncOutcome.TIMED_OUT
              && result.outcome() != SyncOutcome.AGENT_LOST) {
            throw new SyncFailedException(result, context.adviceOn(phase));
          }
          // The session has logged this failure in full, and would do the same for every retry.
          Runnable earlier = unmute;
          unmute = session().causeListeners().mute(point(phase));
          earlier.run();
          if (result.outcome() == SyncOutcome.TIMED_OUT) {
            // Members that pause for longer than they wait could miss each other forever.
            retries.resetInterval();
          }
          retries.after(
              result.cause().map(it -> it.summary().get(0)).orElse(result.outcome().name()));
        } catch (StoreException e) {
          retries.after(e);
        }
      }
    } finally {
      unmute.run();
    }
  }

  private SyncResult attempt(String phase, long round) throws InterruptedException {
    requireOpen.run();
    requireOwnName();
    try {
      return new Barriers(context)
          .meetInRound(phase, agent, team, round, wait -> begun.accept(phase, wait));
    } catch (InvalidRequestException refused) {
      PhaseCount count = count(phase);
      if (count.completed() >= round) {
        return withoutHistory(phase, round, count);
      }
      throw count.completed() < round - 1 ? lostPosition(phase, round, count) : refused;
    }
  }

  /** While this process was suspended or cut off, its successor may have begun the same phase. */
  private void requireOwnName() {
    if (!session().agents().held().isHeld(AgentJournals.of(context.scope(), agent))
        && new AgentReader(context.store(), context.timeForReaders(), context.scope())
            .info(agent)
            .filter(it -> it.liveness() != Liveness.DEAD)
            .isPresent()) {
      throw new AgentSyncException(
          "Another process has taken over the agent \"%s\" in %s, so this one cannot continue. Stop it."
              .formatted(agent, context.location()));
    }
  }

  private SyncResult withoutHistory(String phase, long round, PhaseCount count) {
    return new SyncResult(
        phase,
        count.newestEnded(),
        SyncOutcome.COMPLETED,
        true,
        team,
        Set.of(),
        Set.of(),
        Set.of(),
        Map.of(),
        Optional.of("round %d has ended, and a cleanup has deleted its details".formatted(round)),
        Optional.empty(),
        Duration.ZERO);
  }

  /** Returns whether the team has waited for this agent, and so has not moved on without it. */
  public boolean wasPresentAt(SyncResult result) {
    return !result.late() && result.arrived().contains(agent);
  }

  public AgentSyncException misfit(List<String> phases, List<Long> completed) {
    return startAfresh(
        "Agent \"%s\" cannot tell where its team is, because the phases have completed different numbers of rounds: %s. The list of phases has changed, or their sync points were used for something else."
            .formatted(
                agent,
                IntStream.range(0, phases.size())
                    .mapToObj(i -> phases.get(i) + " " + completed.get(i))
                    .collect(Collectors.joining(", "))));
  }

  private AgentSyncException lostPosition(String phase, long round, PhaseCount count) {
    return startAfresh(
        "Agent \"%s\" is in round %d, but the store has only %d completed rounds of %s. It may have been deleted or restored."
            .formatted(agent, round, count.completed(), phase));
  }

  private AgentSyncException startAfresh(String problem) {
    return new AgentSyncException(
        "%s To start afresh at round 1, stop the whole team, and start it with other names for the phases, or %s. The store is %s."
            .formatted(
                problem,
                context.scope().isJob()
                    ? "in a new job"
                    : "in a new run (set %s for every member)".formatted(EnvironmentVariables.RUN),
                context.location()));
  }

  private StoreSession session() {
    return context.session();
  }

  private JournalName point(String phase) {
    return context.point(phase);
  }

  /** Paces the attempts of one call, and logs the 1st, 2nd, 4th, 8th failure, and so on. */
  private final class Retries {
    private final String place;
    private long failures;
    private long attemptBegan = Ticker.SYSTEM.nanos();
    private long interval = SHORTEST_PAUSE.toNanos();

    Retries(String place) {
      this.place = place;
    }

    void resetInterval() {
      interval = SHORTEST_PAUSE.toNanos();
    }

    void after(StoreException failure) throws InterruptedException {
      if (!StoreErrors.mayPass(failure)) {
        throw failure;
      }
      after(String.valueOf(failure.getMessage()));
    }

    void after(String reason) throws InterruptedException {
      if (Long.bitCount(++failures) == 1) {
        LOG.warn(
            "Agent {} keeps waiting at {}, after attempt {} failed: {}",
            agent,
            context.scope().inLog(place),
            failures,
            reason);
      }
      long left = attemptBegan + interval - Ticker.SYSTEM.nanos();
      Threads.pauseInterruptibly(Duration.ofNanos(Math.max(SHORTEST_PAUSE.toNanos(), left)));
      interval = Math.min(2 * interval, LONGEST_INTERVAL.toNanos());
      attemptBegan = Ticker.SYSTEM.nanos();
    }

    void succeeded() {
      if (failures > 0) {
        LOG.info("Agent {} has passed {}.", agent, context.scope().inLog(place));
      }
    }
  }
}
