package io.agentsync.internal.rerun;

import io.agentsync.internal.codec.RenamedField;
import io.agentsync.internal.codec.ResultWriter;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.InternalModel;
import io.agentsync.model.ResultType;
import io.agentsync.model.StoreException;
import io.agentsync.model.text.LoggerNames;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.StoredPayload;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which stored results of a fan-out still fit its type, which a deployment may have
 * changed. This class is not thread-safe.
 */
public final class ReusableResults {

  private static final Logger LOG = LoggerFactory.getLogger(LoggerNames.FAN_OUT);

  private final String gather;
  private final ResultType<?> type;
  private final ResultWriter writer;
  private final Map<String, Optional<StoredPayload>> stored;
  private final Map<String, Boolean> fits = new HashMap<>();

  /**
   * Takes the results of a gather.
   *
   * @param gather the gather, as a log names it
   */
  public ReusableResults(
      String gather,
      ResultType<?> type,
      ResultWriter writer,
      Map<String, Optional<StoredPayload>> stored) {
    this.gather = gather;
    this.type = type;
    this.writer = writer;
    this.stored = stored;
  }

  /** Returns whether the stored result of a worker still fits the type. */
  public boolean contains(String worker) {
    return type.allowsNoResult() || fits.computeIfAbsent(worker, it -> whyUnfit(it, it).isEmpty());
  }

  /** Returns the result of a worker that has succeeded, or null if it has delivered no value. */
  public @Nullable StoredPayload of(String worker) {
    return stored.getOrDefault(worker, Optional.empty()).orElse(null);
  }

  /**
   * Warns that results are replaced.
   *
   * @param worker the worker of one such result
   * @param shown what people call that worker
   */
  public void warnOfRepeating(int count, String worker, String shown) {
    LOG.warn(
        "Repeating the work for {} of {} that cannot be read. {}",
        Phrases.count(count, "stored result"),
        gather,
        whyUnfit(worker, shown).orElse(""));
  }

  private Optional<String> whyUnfit(String worker, String shown) {
    StoredPayload result = of(worker);
    if (result == null) {
      return Optional.of("%s delivered no %s.".formatted(shown, type));
    }
    String what = "The result of " + shown;
    Object value;
    try {
      // A string does not fit even if it holds JSON: the code that returned it has changed.
      value = InternalModel.read(type, result, what);
    } catch (StoreException e) {
      // A large result could not be fetched, which says nothing about its type.
      throw e;
    } catch (AgentSyncException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
    return RenamedField.find(result, value, writer.mapper().map(it -> it::write))
        .filter(RenamedField::certain)
        .map(it -> what + " " + it.words(type.toString()));
  }
}
