package io.agentsync.postgresql;

import io.agentsync.journal.JournalStore;
import io.agentsync.testkit.JournalStoreContract;
import io.agentsync.testkit.SynchronizerContract;

class OldestServerTest implements JournalStoreContract, SynchronizerContract {

  private final String location = TestServer.shared(TestServer.Version.OLDEST).newLocation();

  @Override
  public String location() {
    return location;
  }

  @Override
  public JournalStore open() {
    return TestServer.open(TestServer.apart(location));
  }
}
