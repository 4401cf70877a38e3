package io.agentsync.spring;

import io.agentsync.WaitObserver;
import io.agentsync.model.SyncFailedException;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records each wait as a Micrometer observation, which becomes a span and a timer. Its parent is
 * the caller's current observation. It opens no scope, because it may end on another thread.
 */
final class WaitObservations implements WaitObserver {

  private static final String OUTCOME = "outcome";

  private final Supplier<ObservationRegistry> registry;

  WaitObservations(Supplier<ObservationRegistry> registry) {
    this.registry = registry;
  }

  @Override
  public Ending begin(String syncId, Optional<String> agent, Optional<String> run) {
    Observation wait =
        Observation.createNotStarted("agent.sync.wait", registry.get())
            .contextualName("agent-sync wait")
            .lowCardinalityKeyValue(OUTCOME, "none")
            .highCardinalityKeyValue("sync.point", syncId);
    agent.ifPresent(name -> wait.highCardinalityKeyValue("agent", name));
    run.ifPresent(name -> wait.highCardinalityKeyValue("run", name));
    wait.start();
    return (result, failure) -> end(wait, result, failure);
  }

  /** A caller that gives up its own wait has not run into an error. */
  private static void end(
      Observation wait, @Nullable SyncResult result, @Nullable Throwable failure) {
    if (result != null) {
      wait.lowCardinalityKeyValue(OUTCOME, label(result.outcome()))
          .highCardinalityKeyValue("generation", Long.toString(result.generation()));
      if (!result.success() && result.outcome() != SyncOutcome.WITHDRAWN) {
        wait.error(new SyncFailedException(result, ""));
      }
    } else if (failure != null && isGivingUp(failure)) {
      wait.lowCardinalityKeyValue(OUTCOME, label(SyncOutcome.WITHDRAWN));
    } else if (failure != null) {
      wait.error(failure);
    }
    wait.stop();
  }

  private static String label(SyncOutcome outcome) {
    return outcome.name().toLowerCase(Locale.ROOT);
  }

  /** A blocking call reports a cancellation as the cause of its exception. */
  private static boolean isGivingUp(Throwable failure) {
    return failure instanceof InterruptedException
        || failure instanceof CancellationException
        || failure.getCause() instanceof CancellationException;
  }
}
