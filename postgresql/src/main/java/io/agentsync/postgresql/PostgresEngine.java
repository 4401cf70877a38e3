package io.agentsync.postgresql;

import io.agentsync.journal.JournalEngine;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Durability;

/** Opens stores in PostgreSQL; found by {@link java.util.ServiceLoader}. */
public final class PostgresEngine implements JournalEngine {

  /** For {@link java.util.ServiceLoader}. */
  public PostgresEngine() {}

  @Override
  public String scheme() {
    return "postgresql";
  }

  /** Ignores {@code durability}: each append is committed, which is {@link Durability#POWER}. */
  @Override
  public JournalStore open(String location, Durability durability) {
    return PostgresStore.open(DatabaseLocation.parse(location, System.getenv()));
  }
}
