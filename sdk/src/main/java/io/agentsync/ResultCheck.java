package io.agentsync;

import io.agentsync.internal.codec.ResultWriter;
import io.agentsync.internal.codec.UnusableValueException;
import io.agentsync.internal.syncpoint.ResultLimits.Limit;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.ResultType;
import io.agentsync.model.text.StoredPayload;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the results of a fan-out's workers, and checks that its lead can read them. As a success,
 * an unusable result would count toward a quorum, and could never be repeated. This class also
 * notices a type that cannot work, so that the fan-out does not pay for all of its calls.
 *
 * <p>This class is thread-safe.
 */
final class ResultCheck {

  private static final Logger LOG = LoggerFactory.getLogger(FanOut.class);

  /** One or two unusable results may be due to their inputs. */
  private static final int ENOUGH_TO_GIVE_UP = 3;

  private static final String WHAT = "The worker's result";

  private final String gather;
  private final ResultType<?> type;
  private final ResultWriter writer;
  private volatile boolean full;
  private boolean typeWorks;
  private int unusable;
  private Optional<String> reason = Optional.empty();

  /**
   * Creates the check for one attempt.
   *
   * @param gather the gather, as a log names it
   */
  ResultCheck(String gather, ResultType<?> type, ResultWriter writer) {
    this.gather = gather;
    this.type = type;
    this.writer = writer;
  }

  /**
   * Returns a result as it is to be delivered.
   *
   * @throws AgentSyncException if the result is unusable
   */
  @Nullable StoredPayload stored(String worker, @Nullable Object result) {
    StoredPayload stored;
    try {
      stored = writer.write(worker, result).orElse(null);
    } catch (UnusableValueException e) {
      throw counted(e.ofResult(WHAT));
    } catch (InvalidRequestException tooLarge) {
      throw counted(tooLarge);
    }
    if (!type.allowsNoResult()) {
      readBack(stored);
    }
    if (stored != null) {
      noteUsable();
    }
    return stored;
  }

  private void readBack(@Nullable StoredPayload stored) {
    if (stored == null) {
      throw new InvalidRequestException(
          "The worker returned null instead of a result of the type %s. For workers without results, use Void.class."
              .formatted(type));
    }
    try {
      type.read(stored, WHAT);
    } catch (AgentSyncException e) {
      throw counted(
          writer.mapper().isPresent()
              ? e
              : new AgentSyncException(e.getMessage() + " " + ResultWriter.USE_OWN_MAPPER));
    }
  }

  /** Notes that the type can work, whatever happens to other results. */
  synchronized void noteUsable() {
    typeWorks = true;
  }

  private synchronized AgentSyncException counted(AgentSyncException refusal) {
    if (!typeWorks && ++unusable == ENOUGH_TO_GIVE_UP) {
      reason =
          Optional.of(
              "the first %d results were unusable. %s".formatted(unusable, refusal.getMessage()));
      LOG.warn(
          "The fan-out {} starts no more workers, because its first {} results were unusable.",
          gather,
          unusable);
    }
    return refusal;
  }

  /** Notes that the gather has refused a result for lack of room (G-10). */
  void noteFull() {
    full = true;
  }

  /** Returns why no further result can be stored, if that is so. */
  Optional<String> noRoom() {
    if (!full) {
      return Optional.empty();
    }
    return Optional.of(
        Limit.ofAll(writer.large()).words()
            + ". Split the inputs among several fan-outs"
            + (writer.large() ? "" : ", or use a directory or PostgreSQL"));
  }

  /** Returns why a queued worker is not to start, if that is so. */
  synchronized Optional<String> reasonNotToStart() {
    return typeWorks ? Optional.empty() : reason;
  }
}
