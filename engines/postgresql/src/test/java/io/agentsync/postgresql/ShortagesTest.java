package io.agentsync.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.agentsync.internal.session.StoreErrors;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

/** Which errors of a server are retried, when their words are not English. */
class ShortagesTest {

  @ParameterizedTest
  @CsvSource({
    "53100, mdextend,            true,  true",
    "53100, BufFileDumpBuffer,   true,  true",
    "XX000, mdextend,            true,  true",
    "XX000, mdzeroextend,        true,  true",
    "53000, mdopenfork,          true,  false",
    "XX000, heap_update,         false, false",
    "42501, mdcreate,            false, false",
    "28P01, auth_failed,         false, false",
    "3D000, InitPostgres,        false, false"
  })
  void sp12_theStateAndTheRoutineDecide(
      String state, String routine, boolean retried, boolean full) {
    String fields = "SFEHLER\0C%s\0Mging nicht\0R%s\0".formatted(state, routine);

    StoreException error = Failure.of(new PSQLException(new ServerErrorMessage(fields))).at("db");

    assertThat(StoreErrors.mayPass(error)).as("retried").isEqualTo(retried);
    assertThat(StoreErrors.isFull(error)).as("full").isEqualTo(full);
  }

  @Test
  void anInternalErrorThatEndsTheConnectionIsAnOutage() throws SQLException {
    try (Connection connection = TestServer.translated().connect();
        Statement statement = connection.createStatement()) {
      statement.execute("SET exit_on_error = on");
      SQLException error =
          catchThrowableOfType(
              SQLException.class,
              () -> statement.execute("DO $$BEGIN RAISE SQLSTATE 'XX000'; END$$"));

      assertThat(Failure.of(error).at("db")).isInstanceOf(StoreUnreachableException.class);
    }
  }
}
