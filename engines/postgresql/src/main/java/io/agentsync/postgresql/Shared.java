package io.agentsync.postgresql;

import io.agentsync.journal.JournalName;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The connections and the state that all stores of a process share for one location. */
final class Shared {

  final Database database;
  final Schema schema;
  final PostgresSessions sessions;
  final SessionObserver observer;
  final PostgresLocks locks;
  final Combiner<Exchange.Request, Piece> exchange;
  final Combiner<JournalName, Holdings> lookups;
  final Combiner<JournalName, Optional<Long>> creations;
  final Combiner<FirstJournals.Request, Boolean> firstJournals;

  /** The settings in use by a {@link LargeAppend}. Accessed only on the database thread. */
  final BitSet stagedParts = new BitSet();

  Shared(DatabaseLocation location) {
    database = new Database(location);
    schema = new Schema(location);
    observer = new SessionObserver(database);
    sessions = new PostgresSessions(database, observer);
    locks = new PostgresLocks(database);
    exchange = new Combiner<>(database, new Exchange(database, this::prepareToWrite));
    lookups = new Combiner<>(database, (connection, names) -> lookUp(connection, names, false));
    creations = new Combiner<>(database, new Creation(this::prepareToWrite));
    firstJournals = new Combiner<>(database, new FirstJournals(database, this::prepareToWrite));
  }

  /** Creates the tables and replaces expired sessions, if necessary. */
  boolean prepareToWrite(DatabaseConnection connection) throws SQLException {
    schema.create(connection);
    return sessions.renew(connection);
  }

  List<Holdings> lookUp(DatabaseConnection connection, List<JournalName> names, boolean withHistory)
      throws SQLException {
    return schema.exists(connection)
        ? Holdings.find(connection, names, withHistory)
        : Collections.nCopies(names.size(), Holdings.NONE);
  }

  void close() {
    database.close();
    sessions.liveness.close();
  }
}
