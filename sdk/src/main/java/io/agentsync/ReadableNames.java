package io.agentsync;

import io.agentsync.internal.naming.WorkerNames;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.ResultType;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.StoredPayload;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the workers whose stored results no longer fit the type, for example after a deployment.
 * A success is final (G-5), so such a worker repeats its work under the name of a successor.
 *
 * @param gather the gather, as a log names it
 */
record ReadableNames(
    String gather, ResultType<?> type, Map<String, Optional<StoredPayload>> stored) {

  private static final Logger LOG = LoggerFactory.getLogger(FanOut.class);

  /**
   * Returns, for each worker, the first of it and its successors whose result is not unreadable.
   */
  List<String> of(List<String> workers) {
    List<String> names = new ArrayList<>();
    List<String> repeated = new ArrayList<>();
    for (String worker : workers) {
      String name = worker;
      while (whyUnreadable(name).isPresent()) {
        name = WorkerNames.successorOf(name);
      }
      names.add(name);
      if (!name.equals(worker) && !stored.containsKey(name)) {
        repeated.add(worker);
      }
    }
    if (!repeated.isEmpty()) {
      LOG.warn(
          "Repeating the work for {} of {} that cannot be read. {}",
          Phrases.count(repeated.size(), "stored result"),
          gather,
          whyUnreadable(repeated.get(0)).orElseThrow());
    }
    return names;
  }

  private Optional<String> whyUnreadable(String worker) {
    if (!stored.containsKey(worker) || type.allowsNoResult()) {
      return Optional.empty();
    }
    StoredPayload result = stored.getOrDefault(worker, Optional.empty()).orElse(null);
    if (result == null) {
      return Optional.of("%s delivered no %s.".formatted(worker, type));
    }
    try {
      type.read(result, "The result of " + worker);
      return Optional.empty();
    } catch (AgentSyncException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }
}
