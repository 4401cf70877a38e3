package io.agentsync.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.journal.JournalStore;
import io.agentsync.journal.StoreCheckup;
import io.agentsync.model.Check;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The room for more processes leaves out the connections that are reserved for other roles. */
class ReservedConnectionsTest {

  @ParameterizedTest
  @Tag("needs-special-program")
  @CsvSource({
    "'', WARNING",
    "IN ROLE pg_use_reserved_connections, OK",
    "NOINHERIT IN ROLE pg_use_reserved_connections, WARNING"
  })
  void onlyARoleThatMayUseReservedConnectionsHasRoomInThem(String options, Check.Grade grade) {
    try (TestServer server =
        TestServer.configured(
            TestServer.Version.NEWEST,
            Map.of("max_connections", "100", "reserved_connections", "90"))) {
      server.sql("CREATE ROLE worker LOGIN " + options);

      assertThat(connections(server.location("worker", "store")).grade()).isEqualTo(grade);
    }
  }

  @Test
  void aServerWithoutTheSettingHasRoom() {
    assertThat(connections(TestServer.shared().newLocation()).grade()).isEqualTo(Check.Grade.OK);
  }

  private static Check connections(String location) {
    try (JournalStore store = TestServer.open(location)) {
      return ((StoreCheckup) store)
          .checkUp().stream()
              .filter(it -> it.name().equals("connections"))
              .findFirst()
              .orElseThrow();
    }
  }
}
