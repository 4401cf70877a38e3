package io.agentsync.testkit;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.SyncFailedException;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.testkit.AgentCall.Result;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * An agent that calls at one sync point again and again. It may be late, fail, give up or be
 * interrupted. Now and then it acts as an operator.
 */
final class TortureAgent implements Runnable {

  private final TortureProcessMain process;
  private final TortureSyncPoint point;
  private final String agent;
  private final Random random;

  TortureAgent(TortureProcessMain process, TortureSyncPoint point, String agent, long seed) {
    this.process = process;
    this.point = point;
    this.agent = agent;
    this.random = new Random(seed);
  }

  @Override
  public void run() {
    for (int number = 0; !process.isEnding(); number++) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(random.nextInt(200)));
      Optional<String> run = point.run();
      AgentSynchronizer synchronizer = process.synchronizer(run);
      if (oneIn(20)) {
        new TortureOperator(process, random, false).operate(synchronizer, point.id(), agent);
      }
      Duration timeout = point.timeout().dividedBy(1 + random.nextInt(2));
      String id = agent + "/" + point.id() + "/" + number;
      long now = System.nanoTime();
      process.log("call", id, now, now + timeout.toNanos(), run.orElse(""), point.id(), agent);
      process.log(call(synchronizer, timeout).line(), id);
      // An interrupt that came too late must not end the next call.
      Thread.interrupted();
    }
  }

  /** Returns the result of a call; WITHDRAWN if the agent gave up. */
  private Result call(AgentSynchronizer synchronizer, Duration timeout) {
    try {
      return Result.of(result(synchronizer, timeout));
    } catch (InterruptedException | CancellationException e) {
      // The agent has given up.
    } catch (ExecutionException | AgentSyncException e) {
      process.logFailedCall(e);
    }
    return new Result(System.nanoTime(), 0, SyncOutcome.WITHDRAWN, Set.of(), Set.of());
  }

  private SyncResult result(AgentSynchronizer synchronizer, Duration timeout)
      throws InterruptedException, ExecutionException {
    if (!point.inRun() && !point.hasQuorum() && oneIn(2)) {
      return meetAsAgent(timeout);
    }
    SyncOptions options = options(timeout);
    if (oneIn(4)) {
      return synchronizer.meet(point.id(), agent, point.agents(), options);
    }
    CompletableFuture<SyncResult> future =
        synchronizer.joinOrCreateSyncPoint(point.id(), agent, point.agents(), options);
    if (oneIn(20)) {
      future.orTimeout(random.nextInt(500), TimeUnit.MILLISECONDS);
    } else if (oneIn(20)) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(random.nextInt(500)));
      future.cancel(false);
    }
    return future.get();
  }

  private SyncResult meetAsAgent(Duration timeout) throws InterruptedException {
    Agent.Arrival arrival =
        process
            .agent(agent)
            .at(point.id())
            .only(point.agents().toArray(String[]::new))
            .within(timeout);
    try {
      return oneIn(40) ? arrival.fail(payload()) : arrival.bring(payload()).meet();
    } catch (SyncFailedException e) {
      return e.result();
    }
  }

  private String payload() {
    return "x".repeat(random.nextInt(point.payload()));
  }

  private SyncOptions options(Duration timeout) {
    SyncOptions.Builder options =
        SyncOptions.builder().timeout(timeout).lossGrace(Duration.ofSeconds(1)).payload(payload());
    if (point.hasQuorum()) {
      options.quorum(point.quorum());
    }
    if (oneIn(20)) {
      options.status(oneIn(2) ? ArrivalStatus.FAILED : ArrivalStatus.ABSTAIN);
    }
    return options.build();
  }

  private boolean oneIn(int chances) {
    return random.nextInt(chances) == 0;
  }
}
