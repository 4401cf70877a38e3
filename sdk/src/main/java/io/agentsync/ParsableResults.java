package io.agentsync;

import io.agentsync.model.AgentSyncException;
import io.agentsync.model.ResultType;
import io.agentsync.model.StoreException;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.StoredPayload;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which stored results of a fan-out still fit its type, which a deployment may have
 * changed.
 *
 * @param gather the gather, as a log names it
 */
record ParsableResults(
    String gather, ResultType<?> type, Map<String, Optional<StoredPayload>> stored) {

  private static final Logger LOG = LoggerFactory.getLogger(FanOut.class);

  /** Returns whether the result of a worker that has succeeded can be parsed. */
  boolean contains(String worker) {
    return whyNot(worker) == null;
  }

  /** Returns the result of a worker that has succeeded, or null if it has delivered no value. */
  @Nullable StoredPayload of(String worker) {
    return stored.getOrDefault(worker, Optional.empty()).orElse(null);
  }

  void warnOfRepeating(List<String> workers) {
    if (!workers.isEmpty()) {
      LOG.warn(
          "Repeating the work for {} of {} that cannot be read. {}",
          Phrases.count(workers.size(), "stored result"),
          gather,
          whyNot(workers.get(0)));
    }
  }

  private @Nullable String whyNot(String worker) {
    if (type.allowsNoResult()) {
      return null;
    }
    StoredPayload result = of(worker);
    if (result == null) {
      return "%s delivered no %s.".formatted(worker, type);
    }
    try {
      type.read(result, "The result of " + worker);
      return null;
    } catch (StoreException e) {
      // A large result could not be fetched, which says nothing about its type.
      throw e;
    } catch (AgentSyncException e) {
      return String.valueOf(e.getMessage());
    }
  }
}
