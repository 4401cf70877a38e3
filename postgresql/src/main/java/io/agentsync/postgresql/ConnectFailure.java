package io.agentsync.postgresql;

import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** A failure to connect that the engine has already put into words for users. */
final class ConnectFailure extends SQLException {

  private static final long serialVersionUID = 1;

  private final boolean temporary;

  /**
   * Creates the exception.
   *
   * @param reason what failed, followed by the remedy in a single sentence
   * @param temporary whether another attempt might succeed
   */
  ConnectFailure(String reason, boolean temporary, @Nullable Throwable cause) {
    super(reason, cause);
    this.temporary = temporary;
  }

  StoreException at(String location) {
    String reason = String.valueOf(getMessage());
    return temporary
        ? new StoreUnreachableException(location, reason, getCause())
        : new StoreException(location, reason, getCause());
  }
}
