package io.agentsync.postgresql;

import org.junit.jupiter.api.Tag;

@Tag("full-size-only")
@Tag("needs-idle-machine")
class LargeServiceTest extends PostgresServiceTest {

  @Override
  public int jobs() {
    return 200;
  }
}
