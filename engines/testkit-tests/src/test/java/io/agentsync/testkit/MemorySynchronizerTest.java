package io.agentsync.testkit;

import java.util.UUID;
import org.junit.jupiter.api.Tag;

@Tag("needs-time")
class MemorySynchronizerTest implements SynchronizerContract {

  private final String location = "memory://" + UUID.randomUUID();

  @Override
  public String location() {
    return location;
  }
}
