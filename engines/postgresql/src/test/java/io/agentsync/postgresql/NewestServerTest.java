package io.agentsync.postgresql;

import io.agentsync.journal.JournalStore;
import io.agentsync.testkit.JournalStoreContract;
import io.agentsync.testkit.MultiProcessContract;
import io.agentsync.testkit.SynchronizerContract;
import org.junit.jupiter.api.Tag;

@Tag("needs-special-program")
class NewestServerTest implements JournalStoreContract, SynchronizerContract, MultiProcessContract {

  private final String location = TestServer.shared(TestServer.Version.NEWEST).newLocation();

  @Override
  public String location() {
    return location;
  }

  @Override
  public JournalStore open() {
    return TestServer.open(TestServer.apart(location));
  }
}
