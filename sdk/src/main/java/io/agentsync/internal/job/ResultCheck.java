package io.agentsync.internal.job;

import io.agentsync.internal.codec.ResultWriter;
import io.agentsync.internal.codec.UnusableValueException;
import io.agentsync.internal.command.CommandFailure;
import io.agentsync.internal.syncpoint.ResultLimits.Limit;
import io.agentsync.internal.syncpoint.StoredFailure;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.InternalModel;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.ResultType;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.OversizedResult;
import io.agentsync.model.report.UnusableOutput;
import io.agentsync.model.text.LoggerNames;
import io.agentsync.model.text.StoredPayload;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the results of a fan-out's workers, and checks that its lead can read them. As a success,
 * an unusable result would count toward a quorum, and could never be repeated. This class also
 * decides when the fan-out gives up, so that it does not pay for calls that cannot help (JOB-6).
 *
 * <p>This class is thread-safe.
 */
final class ResultCheck {

  private static final Logger LOG = LoggerFactory.getLogger(LoggerNames.FAN_OUT);

  /** One or two unusable results may be due to their inputs. */
  private static final int ENOUGH_TO_GIVE_UP = 3;

  private static final String WHAT = "The worker's result";

  private final String gather;
  private final ResultType<?> type;
  private final ResultWriter writer;
  private final int spare;
  private final boolean failsFast;
  private volatile boolean full;
  private boolean anyUsable;
  private int failures;
  private int unusable;

  /** The unusable results that count only once the fan-out can no longer succeed. */
  private int tolerated;

  private String lastUnusable = "";
  private Optional<Limit> lastLimit = Optional.empty();
  private Optional<String> cannotRun = Optional.empty();

  /**
   * Creates the check for one attempt.
   *
   * @param gather the gather, as a log names it
   */
  ResultCheck(String gather, ResultType<?> type, ResultWriter writer, FanOutKind kind) {
    this.spare = kind.spare();
    this.failsFast = kind.failsFast();
    this.gather = gather;
    this.type = type;
    this.writer = writer;
  }

  /**
   * Keeps a worker from doing work whose result would be refused for its type.
   *
   * @throws AgentSyncException if the type is unusable
   */
  void beforeWork() {
    try {
      writer.requireUsable(type.type());
    } catch (UnusableValueException e) {
      throw counted(e.ofResult("The work was skipped, because its result"));
    }
  }

  /**
   * Returns a result as it is to be delivered.
   *
   * @throws AgentSyncException if the result is unusable
   */
  @Nullable StoredPayload stored(String worker, @Nullable Object result) {
    StoredPayload stored;
    try {
      stored = writer.write(worker, result, type.type()).orElse(null);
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
      InternalModel.read(type, stored, WHAT);
    } catch (AgentSyncException e) {
      throw counted(
          writer.mapper().isPresent()
              ? e
              : new AgentSyncException(e.getMessage() + " " + ResultWriter.USE_OWN_MAPPER));
    }
  }

  /** Notes that results can be usable, whatever happens to the others. */
  synchronized void noteUsable() {
    anyUsable = true;
  }

  private synchronized AgentSyncException counted(AgentSyncException refusal) {
    failures++;
    lastUnusable = ". " + refusal.getMessage();
    lastLimit = OversizedResult.isReasonFor(refusal) ? Optional.of(Limit.RESULT) : Optional.empty();
    if (++unusable == ENOUGH_TO_GIVE_UP && !anyUsable) {
      LOG.warn(
          "The fan-out {} starts no more workers, because its first {} results were unusable.",
          gather,
          unusable);
    }
    return refusal;
  }

  /** Notes that the command of a worker has failed. */
  synchronized void noteFailure(CommandFailure failure) {
    failures++;
    cannotRun = cannotRun.or(failure::reasonToGiveUp);
    UnusableOutput why = failure.unusable().orElse(null);
    if (why == null) {
      return;
    }
    unusable++;
    if (why != UnusableOutput.TOO_LARGE) {
      tolerated++;
    }
    lastLimit = failure.stored().limit();
    lastUnusable =
        switch (why) {
          case TOO_LARGE -> ": the output was too large";
          case NOT_TEXT -> ": the output was not UTF-8 text";
          case INPUT_EDITED -> ": a file was changed while its command was running";
        };
  }

  /** Notes that the gather has refused a result for lack of room (G-10). */
  void noteFull() {
    full = true;
  }

  /** Returns the failure of the queued workers, if they are not to start. */
  synchronized Optional<StoredFailure> reasonNotToStart() {
    if (full) {
      Limit limit = Limit.ofAll(writer.large());
      return notStarted(
          limit.words()
              + ". Split the inputs among several fan-outs"
              + (writer.large() ? "" : ", or use a directory or PostgreSQL"),
          Optional.of(limit));
    }
    if (cannotRun.isPresent()) {
      return notStarted(cannotRun.get(), Optional.empty());
    }
    boolean hopeless = failures > spare;
    if (!anyUsable && unusable - (hopeless ? 0 : tolerated) >= ENOUGH_TO_GIVE_UP) {
      return notStarted(
          "the first %d results were unusable%s".formatted(ENOUGH_TO_GIVE_UP, lastUnusable),
          lastLimit);
    }
    return failsFast && hopeless
        ? notStarted("the batch could no longer succeed", Optional.empty())
        : Optional.empty();
  }

  private static Optional<StoredFailure> notStarted(String reason, Optional<Limit> limit) {
    WorkerFailure failure = FanOutWorker.notStarted(reason);
    return Optional.of(new StoredFailure(failure, limit).withOwnWords(failure.message()));
  }
}
