package io.agentsync.testkit;

import io.agentsync.journal.JournalStore;

/** Gives the contracts access to the store under test. An engine's test class implements it. */
public interface StoreOpener {

  /**
   * Opens the current test's store, which no other test may use. Each call within a test opens the
   * same store again, as a separate client would.
   */
  JournalStore open();
}
