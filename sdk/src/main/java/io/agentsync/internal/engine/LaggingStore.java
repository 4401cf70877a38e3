package io.agentsync.internal.engine;

/**
 * A store whose reads can briefly miss what other clients have written.
 *
 * <p>In ZooKeeper, two reads must not be stale, so they follow a {@code multi} that only checks the
 * store's root znode: the search for the token of an append that got no response, and the read of a
 * worker's receipt, which tells {@code exec} whether its command has already delivered. Polls use
 * only {@code sync}, because the next poll finds what they have missed.
 */
public interface LaggingStore {

  /**
   * Makes the next read see every write that any client has completed before this call. It changes
   * nothing in the store, but costs as much as a write, so polls must not call it.
   */
  void catchUp();
}
