package io.agentsync.journal;

import io.agentsync.model.Durability;
import io.agentsync.model.StoreException;

/**
 * Opens stores of one kind. Found by {@link java.util.ServiceLoader}.
 *
 * <p>An engine implements this, {@link JournalStore} with its sessions and locks, {@link Journal}
 * and {@link Notifier}. {@link StoreCheckup} is optional.
 */
public interface JournalEngine {

  /** Returns the URI scheme of its locations, such as {@code file}. */
  String scheme();

  /**
   * Opens a store, and creates nothing: the first session, lock or journal creates it.
   *
   * @param location the URI as given by the user; an absolute path if the scheme is {@code file}
   * @param durability the durability if the store has to be created; an existing one keeps its own
   * @throws StoreException if the location cannot be a store
   */
  JournalStore open(String location, Durability durability);
}
