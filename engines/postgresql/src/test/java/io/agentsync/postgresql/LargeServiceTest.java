package io.agentsync.postgresql;

import org.junit.jupiter.api.Tag;

@Tag("slow")
@Tag("isolated")
class LargeServiceTest extends PostgresServiceTest {

  @Override
  public int jobs() {
    return 200;
  }
}
