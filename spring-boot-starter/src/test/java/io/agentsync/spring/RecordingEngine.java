package io.agentsync.spring;

import io.agentsync.journal.Engines;
import io.agentsync.journal.JournalEngine;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Durability;
import java.util.function.Supplier;

/** Stands in for the PostgreSQL engine, and remembers what it was last asked to open. */
public final class RecordingEngine implements JournalEngine {

  static volatile String lastLocation = "";
  static volatile Supplier<String> lastPassword = () -> "";

  @Override
  public String scheme() {
    return "postgresql";
  }

  @Override
  public JournalStore open(String location, Durability durability) {
    return open(location, durability, () -> "");
  }

  @Override
  public JournalStore open(String location, Durability durability, Supplier<String> password) {
    lastLocation = location;
    lastPassword = password;
    return Engines.open("memory://recorded", durability);
  }
}
