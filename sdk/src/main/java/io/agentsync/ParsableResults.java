package io.agentsync;

import io.agentsync.internal.codec.RenamedField;
import io.agentsync.internal.codec.ResultWriter;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.ResultType;
import io.agentsync.model.StoreException;
import io.agentsync.model.text.FanOutNames;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.StoredPayload;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which stored results of a fan-out still fit its type, which a deployment may have
 * changed. This class is not thread-safe.
 */
final class ParsableResults {

  private static final Logger LOG = LoggerFactory.getLogger(FanOut.class);

  /** Outside {@code resume}, each result that is checked would be read a second time. */
  private static final int MOST_SAMPLED = 10;

  private final String gather;
  private final ResultType<?> type;
  private final ResultWriter writer;
  private final Map<String, Optional<StoredPayload>> stored;
  private final Map<String, Fit> known = new HashMap<>();

  /**
   * How well a result fits.
   *
   * @param whyNot present if the result does not fit
   * @param doubt present if the result can be read, but may have lost a field
   */
  private record Fit(Optional<String> whyNot, Optional<String> doubt) {
    static final Fit WELL = new Fit(Optional.empty(), Optional.empty());

    static Fit not(String why) {
      return new Fit(Optional.of(why), Optional.empty());
    }
  }

  /**
   * Takes the results of a gather.
   *
   * @param gather the gather, as a log names it
   */
  ParsableResults(
      String gather,
      ResultType<?> type,
      ResultWriter writer,
      Map<String, Optional<StoredPayload>> stored) {
    this.gather = gather;
    this.type = type;
    this.writer = writer;
    this.stored = stored;
  }

  /** Returns whether the result of a worker that has succeeded can be parsed. */
  boolean contains(String worker) {
    return fit(worker).whyNot().isEmpty();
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
          fit(workers.get(0)).whyNot().orElseThrow());
    }
  }

  /** Warns about the first result that is used although a field may have been renamed. */
  void warnOfDoubts(Collection<String> workers) {
    workers.stream()
        .filter(stored::containsKey)
        .limit(MOST_SAMPLED)
        .flatMap(it -> fit(it).doubt().stream())
        .findFirst()
        .ifPresent(
            doubt ->
                LOG.warn(
                    "The gather {} replays results that may no longer fit their type. {} To replace them, use redo.",
                    gather,
                    doubt));
  }

  private Fit fit(String worker) {
    return type.allowsNoResult() ? Fit.WELL : known.computeIfAbsent(worker, this::read);
  }

  private Fit read(String worker) {
    StoredPayload result = of(worker);
    if (result == null) {
      return Fit.not("%s delivered no %s.".formatted(FanOutNames.withoutDigest(worker), type));
    }
    Object value;
    try {
      value = type.read(result, "The result of " + FanOutNames.withoutDigest(worker));
    } catch (StoreException e) {
      // A large result could not be fetched, which says nothing about its type.
      throw e;
    } catch (AgentSyncException e) {
      return Fit.not(String.valueOf(e.getMessage()));
    }
    RenamedField renamed = RenamedField.find(result, value, writer).orElse(null);
    if (renamed == null) {
      return Fit.WELL;
    }
    Optional<String> words =
        Optional.of(
            "The result of %s has the field \"%s\", which %s lacks, and no value for \"%s\"."
                .formatted(
                    FanOutNames.withoutDigest(worker), renamed.unknown(), type, renamed.missing()));
    return new Fit(renamed.certain() ? words : Optional.empty(), words);
  }
}
