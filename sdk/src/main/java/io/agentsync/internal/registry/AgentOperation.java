package io.agentsync.internal.registry;

import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Moment;
import java.util.function.Function;

/**
 * A change to the registration of an agent, which may take several steps. The caller reads the
 * agent's journal, asks for the next step, takes it, and reads again. In between, other processes
 * may append any records.
 *
 * <p>Operations are immutable: each step holds the operation that continues.
 *
 * @param <T> the result
 */
public interface AgentOperation<T> {

  /**
   * Returns the next step.
   *
   * @param agent the state after all records that have been read
   * @param now the time for new records
   * @param freshOp an operation ID that has never been used, for a new record
   * @throws AgentSyncException if the change is refused
   */
  Step<T> next(AgentState agent, Moment now, String freshOp);

  /** Returns the operation that continues in the next journal after this one was archived. */
  AgentOperation<T> restarted();

  /**
   * What to do next for an operation.
   *
   * @param <T> the result of the operation
   */
  sealed interface Step<T> {

    /** Append the record, read the journal at least up to it, and continue. */
    record Append<T>(AgentRecord record, AgentOperation<T> then) implements Step<T> {}

    /** Check whether the session that holds the registration is alive, and continue. */
    record CheckLiveness<T>(Registration held, Function<SignsOfLife, AgentOperation<T>> then)
        implements Step<T> {}

    /** Return the result. */
    record Done<T>(T result) implements Step<T> {}
  }
}
