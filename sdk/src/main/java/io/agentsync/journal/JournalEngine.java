package io.agentsync.journal;

import io.agentsync.model.Durability;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.StoreException;
import java.util.function.Supplier;

/**
 * The entry point of a storage engine, which opens the stores of one URI scheme. Engines are
 * discovered with {@link java.util.ServiceLoader}.
 *
 * <p>An engine implements this interface, {@link JournalStore} with its sessions and locks, {@link
 * Journal} and {@link Notifier}. It may also implement {@link StoreCheckup}. An engine for several
 * machines also needs a {@link ServerClock}.
 */
public interface JournalEngine {

  /** Returns the URI scheme that selects this engine, such as {@code file}. */
  String scheme();

  /**
   * Opens a store without creating anything. A store that does not exist yet is created along with
   * its first session, lock or journal.
   *
   * @param location the URI as the user gave it, or an absolute path if the scheme is {@code file}
   * @param durability the durability to use if the store has to be created. An existing store keeps
   *     its own.
   * @throws StoreException if the location cannot hold a store
   */
  JournalStore open(String location, Durability durability);

  /**
   * Opens a store like {@link #open(String, Durability)}, with a password that takes precedence
   * over any that the engine would find by itself.
   *
   * @param password is called for each new connection, so it can return a rotating token
   * @throws InvalidRequestException if the engine does not use passwords
   */
  default JournalStore open(String location, Durability durability, Supplier<String> password) {
    throw new InvalidRequestException(
        "A password was given, but %s:// stores do not take one. Remove the password."
            .formatted(scheme()));
  }
}
