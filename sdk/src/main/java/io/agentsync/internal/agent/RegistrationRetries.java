package io.agentsync.internal.agent;

import io.agentsync.internal.session.StoreErrors;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.StoreException;
import java.util.function.Consumer;

/**
 * An argument for {@code SynchronizedAgent.waitForName} that also makes the agent wait for its
 * store. With any other argument, a store error ends the execution, as the API promises.
 *
 * <p>A caller cannot get the same effect by executing the agent again: that would repeat {@code
 * validateConfig} and {@code cleanup}, and a store error may just as well come from {@code run}.
 */
public interface RegistrationRetries extends Consumer<AgentConflictException> {

  /** Called after each attempt that failed with an error that {@link StoreErrors#mayPass}. */
  void storeFailed(StoreException failure);

  /** Called once the agent is registered, before its setup. */
  void registered();
}
