package io.agentsync.internal.lead;

import io.agentsync.internal.syncpoint.Success;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Gathered;
import io.agentsync.model.InternalModel;
import io.agentsync.model.ResultType;
import io.agentsync.model.text.PayloadReader;
import io.agentsync.model.text.Payloads;
import io.agentsync.model.text.StoredPayload;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Passes each result of a gather to a lead's callback once, however many calls its wait takes
 * (G-13).
 */
final class ResultStream {

  private final Consumer<Success> callback;
  private final Set<String> passed = ConcurrentHashMap.newKeySet();

  ResultStream(Consumer<Success> callback) {
    this.callback = callback;
  }

  /** Returns a stream of the results that can be converted. The outcome reports the others. */
  static <T> ResultStream of(ResultType<T> type, BiConsumer<String, ? super T> callback) {
    return new ResultStream(success ->
        converted(success, type).ifPresent(value -> callback.accept(success.worker(), value)));
  }

  private static <T> Optional<T> converted(Success success, ResultType<T> type) {
    try {
      String what = success.worker();
      PayloadReader reader = PayloadReader.get();
      return success
          .result()
          .map(result ->
              reader.receive(type.type(), result, what, it -> InternalModel.read(type, it, what)));
    } catch (AgentSyncException unreadable) {
      return Optional.empty();
    }
  }

  void pass(Success success) {
    // The outcome reports a result that is lost.
    if (!passed.contains(success.worker())
        && success.result().flatMap(StoredPayload::damage).isEmpty()) {
      callback.accept(success);
      passed.add(success.worker());
    }
  }

  /** Passes the results that have come together with the end, in the order of their workers. */
  void finish(Gathered<?> outcome) {
    if (outcome.result().outcome().ofGeneration()) {
      Map<String, Object> stored = Payloads.exact(outcome.result().payloads());
      for (String worker : outcome.workers()) {
        if (outcome.status().succeeded().contains(worker)) {
          pass(new Success(worker, Optional.ofNullable((StoredPayload) stored.get(worker))));
        }
      }
    }
  }
}
