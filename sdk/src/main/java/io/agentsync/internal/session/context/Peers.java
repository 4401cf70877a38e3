package io.agentsync.internal.session.context;

import io.agentsync.journal.JournalName;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The other processes in the store, as far as notifications reach them. Listeners must not block.
 */
public interface Peers {

  /** Notifies other processes that a journal has changed, without waiting for them. */
  void notifySessions(Set<String> sessions, JournalName journal);

  /** Runs a listener for each notification with a name that no journal has. */
  void listenFor(JournalName signal, Runnable listener);

  /** Sets the listener that receives the name of each agent that another process has changed. */
  void listenForAgents(Consumer<JournalName> listener);
}
