package io.agentsync.internal.command;

/**
 * An agent that follows its own way into a team, on its own thread (SP-27). A restarted guest waits
 * at a phase before it gets its {@code Phases}, and {@code phases --guest} has to be able to leave
 * there too.
 */
public interface GuestListener {

  /** Called before each application, which it prevents by throwing. */
  default void applying() throws InterruptedException {}

  /**
   * Called once the agent is a member.
   *
   * @param leave does what {@code Phases.leave} does
   */
  default void admitted(Runnable leave) {}
}
