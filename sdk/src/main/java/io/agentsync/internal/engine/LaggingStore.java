package io.agentsync.internal.engine;

/** A store whose reads can briefly miss what other clients have written. */
public interface LaggingStore {

  /**
   * Makes the next read see every write that any client has completed before this call. It changes
   * nothing in the store, but costs as much as a write, so polls must not call it.
   */
  void catchUp();
}
