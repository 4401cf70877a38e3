package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.SyncRecord.Head;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Collects the generations in the archived journals of a sync point: {@link OldOutcomes#recall}.
 */
public final class RemovedGenerations {

  private final Map<String, EndedGeneration> byNonce = new LinkedHashMap<>();
  private @Nullable Head oldest;

  /** Adds the next journal; the oldest comes first. */
  public void add(SyncPoint journal) {
    if (!journal.closed()) {
      // It was archived without being closed: it began beside a newer journal and never counted.
      return;
    }
    Head head = journal.head().orElse(Head.FIRST);
    if (oldest == null || head.after() == 0) {
      // If the numbering restarted, no session is left that could ask for the generations before.
      byNonce.clear();
      oldest = head;
    }
    journal.generations().stream()
        .filter(generation -> !generation.open())
        .map(EndedGeneration::of)
        .forEach(ended -> byNonce.putIfAbsent(ended.nonce(), ended));
  }

  /** Returns the head of the first journal that counts; empty if none does. */
  public Optional<Head> oldest() {
    return Optional.ofNullable(oldest);
  }

  /** Returns the generations that have ended, in order, each of them once. */
  public List<EndedGeneration> generations() {
    return List.copyOf(byNonce.values());
  }
}
