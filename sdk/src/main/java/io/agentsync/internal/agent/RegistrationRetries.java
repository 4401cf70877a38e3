package io.agentsync.internal.agent;

import io.agentsync.internal.session.StoreErrors;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.StoreException;
import java.util.function.Consumer;

/**
 * Decides which failures of an agent's registration are retried. Each callback returns to have the
 * registration retried, or throws to end the execution.
 *
 * <p>The API retries only while the name is in use. The Spring Boot starter also waits for the
 * store, by passing an implementation of this interface to {@code SynchronizedAgent.waitForName}.
 *
 * <p>The starter cannot get the same effect by executing the agent again: that would repeat {@code
 * validateConfig} and {@code cleanup}, and a store error may just as well come from {@code run}.
 */
public interface RegistrationRetries extends Consumer<AgentConflictException> {

  /** Retries nothing. */
  RegistrationRetries NONE =
      refusal -> {
        throw refusal;
      };

  /** Adapts the argument of {@code waitForName}. A plain consumer does not retry store errors. */
  static RegistrationRetries of(Consumer<AgentConflictException> refusals) {
    return refusals instanceof RegistrationRetries retries ? retries : refusals::accept;
  }

  /** Called after each attempt that found the name in use. */
  @Override
  void accept(AgentConflictException refusal);

  /** Called after each attempt that failed with an error that {@link StoreErrors#mayPass}. */
  default void storeFailed(StoreException failure) {
    throw failure;
  }

  /** Called once the agent is registered, before its setup. */
  default void registered() {}
}
