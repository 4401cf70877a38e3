package io.agentsync.journal;

import io.agentsync.model.StoreException;
import java.time.Instant;
import java.util.Optional;

/**
 * The wall clock of a store's server, which is the one clock that all machines share. See {@link
 * JournalStore#serverClock}.
 */
public interface ServerClock {

  /**
   * Asks the server for its time. This does not create the store.
   *
   * @return empty if the server does not reveal its time to this client
   * @throws StoreException if the store cannot be reached
   */
  Optional<Reading> read();

  /**
   * Returns the most recent reading without contacting the server. An engine that learns the time
   * from other responses returns it here, which saves calls to {@link #read}.
   */
  default Optional<Reading> latest() {
    return Optional.empty();
  }

  /**
   * The time that the server's clock showed at some point between a request and its response.
   *
   * @param time the server's time, to the millisecond or better
   * @param sentNanos when the request was sent, by {@link System#nanoTime}
   * @param receivedNanos when the response was received, by {@link System#nanoTime}
   */
  record Reading(Instant time, long sentNanos, long receivedNanos) {}
}
