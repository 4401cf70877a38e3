package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.SyncRecord.Replay;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Each agent's latest {@link Replay} of each generation. This class is not thread-safe. */
public final class RecordedReplays {

  private final Map<Long, Map<String, Replay>> byGeneration = new HashMap<>();

  void add(Replay replay) {
    byGeneration
        .computeIfAbsent(replay.generation(), any -> new HashMap<>())
        .put(replay.agent(), replay);
  }

  public Optional<Replay> of(Generation generation, String agent) {
    return Optional.ofNullable(byGeneration.getOrDefault(generation.number(), Map.of()).get(agent));
  }

  public Collection<Replay> of(Generation generation) {
    return List.copyOf(byGeneration.getOrDefault(generation.number(), Map.of()).values());
  }
}
