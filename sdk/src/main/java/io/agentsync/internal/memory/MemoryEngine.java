package io.agentsync.internal.memory;

import io.agentsync.journal.JournalEngine;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Durability;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.text.Passwords;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Opens stores in memory. All callers in this JVM that use the same name share a store. */
public final class MemoryEngine implements JournalEngine {

  private static final Map<String, MemoryStore> STORES = new ConcurrentHashMap<>();

  /** For {@link java.util.ServiceLoader}. */
  public MemoryEngine() {}

  @Override
  public String scheme() {
    return "memory";
  }

  @Override
  public JournalStore open(String location, Durability durability) {
    if (Passwords.areIn(location)) {
      throw new InvalidRequestException(
          "An in-memory store does not take a password. Use a location such as memory://test.");
    }
    return STORES.computeIfAbsent(location, name -> new MemoryStore(name, durability));
  }
}
