package io.agentsync.internal.agent;

import io.agentsync.internal.synchronizer.ScopeContext;

/** What an execution tells the agents that are executed together with it, on its own thread. */
interface Teammates {

  /** For an agent that is executed alone. */
  Teammates NONE = new Teammates() {};

  /** Waits until all agents are valid, and it is this agent's turn to register. */
  default void awaitTurnToRegister() throws InterruptedException {}

  /** Waits until all agents are registered. */
  default void awaitStart(ScopeContext context, AgentWaits gathers) throws InterruptedException {}

  /**
   * Reports an exception, and returns whether the agent counts as stopped instead of failed.
   *
   * @param stopped whether it would count as stopped if it were executed alone
   */
  default boolean threw(Throwable thrown, boolean stopped) {
    return stopped;
  }

  /** Lets the agent's pending waits record the failure. Call this before withdrawing them. */
  default void explainWithdrawals() {}

  /** Reports that only the cleanup is left, and returns whether to call it. */
  default boolean beginCleanup() {
    return true;
  }
}
