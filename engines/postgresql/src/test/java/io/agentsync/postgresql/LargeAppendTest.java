package io.agentsync.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.journal.JournalName;
import io.agentsync.journal.Space;
import io.agentsync.model.StoreUnreachableException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An append that is uploaded in pieces. */
@Timeout(60)
class LargeAppendTest {

  @Test
  void anUploadThatIsGivenUpLeavesTheNextConnectionOpen() {
    TestServer server = TestServer.shared();
    String schema = TestServer.newName();
    AtomicInteger logins = new AtomicInteger();
    Shared shared =
        new Shared(
            DatabaseLocation.parse(TestServer.apart(server.location("agents", schema)), Map.of())
                .withPassword(() -> "login " + logins.incrementAndGet()));
    try {
      Tables tables = new Tables(shared, false);
      JournalName name = Space.of("syncpoints").journal("p");
      long id = shared.creations.call(tables, name).orElseThrow();
      server.sql(
          """
          CREATE FUNCTION %1$s.disconnect() RETURNS trigger LANGUAGE plpgsql AS
            'BEGIN PERFORM pg_terminate_backend(pg_backend_pid()), pg_sleep(10); RETURN NULL; END';
          CREATE TRIGGER disconnect BEFORE INSERT ON %1$s.records EXECUTE FUNCTION %1$s.disconnect()
          """
              .formatted(schema));
      Append append = new Append(id, -1, 0, List.of(new byte[2 * PieceSize.FIRST]));

      assertThatThrownBy(new LargeAppend(tables, append)::run)
          .isInstanceOf(StoreUnreachableException.class)
          .hasMessageContaining("lost repeatedly");
      tables.call(connection -> connection.run("SELECT"));

      assertThat(logins).as("five uploads, and the connection after them").hasValue(6);
    } finally {
      shared.close();
    }
  }
}
