package io.agentsync.postgresql;

import io.agentsync.journal.JournalEngine;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Durability;
import io.agentsync.model.InvalidRequestException;
import java.util.function.Supplier;

/**
 * The engine for stores in PostgreSQL, which agents on several machines can share.
 *
 * <p>Applications do not call this class. Put the module on the class path, where {@link
 * java.util.ServiceLoader} finds it, and open a location such as {@code
 * postgresql://user@db.example.org/agents?schema=team}. The first agent creates the tables. The
 * engine needs PostgreSQL 14 or later, and two connections for each process. A pooler must be in
 * session mode.
 *
 * <p>The password is given by the application, or read from the service file, {@code PGPASSWORD} or
 * {@code ~/.pgpass}. {@link io.agentsync.journal.Engines} removes a password from a location and
 * passes it separately, so the engine itself rejects a location that contains one.
 */
public final class PostgresEngine implements JournalEngine {

  /** Creates the engine. {@link java.util.ServiceLoader} calls this constructor. */
  public PostgresEngine() {}

  @Override
  public String scheme() {
    return "postgresql";
  }

  /**
   * Opens the store at a PostgreSQL location. The connection is made on first use.
   *
   * <p>The {@code durability} argument is ignored. Every append is committed, so the store always
   * provides {@link Durability#POWER}.
   *
   * @throws InvalidRequestException if the location is not valid or contains a password, or if the
   *     module {@code java.sql} is missing
   */
  @Override
  public JournalStore open(String location, Durability durability) {
    requireJdbc();
    return PostgresStore.open(DatabaseLocation.parse(location, System.getenv()));
  }

  /**
   * Opens the store like {@link #open(String, Durability)}, with a password that takes precedence
   * over the service file, {@code PGPASSWORD} and {@code ~/.pgpass}.
   *
   * <p>The supplier is called for each attempt to connect, on the engine's threads, so it should
   * cache a token that is expensive to get. If it throws, the attempt is retried as in an outage.
   * Stores at one location share their connections only if their suppliers are equal.
   */
  @Override
  public JournalStore open(String location, Durability durability, Supplier<String> password) {
    requireJdbc();
    return PostgresStore.open(
        DatabaseLocation.parse(location, System.getenv()).withPassword(password));
  }

  /** Neither this engine nor the driver has a module descriptor that could require java.sql. */
  private static void requireJdbc() {
    if (ModuleLayer.boot().findModule("java.sql").isEmpty()) {
      throw new InvalidRequestException(
          "The store is in PostgreSQL, which needs the module java.sql, but this JVM has not loaded it. Add the line `requires java.sql;` to your module-info.java, or pass --add-modules java.sql to java or jlink.");
    }
  }
}
