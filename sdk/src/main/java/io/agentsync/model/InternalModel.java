package io.agentsync.model;

import io.agentsync.model.text.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * <b>Not for applications:</b> this class may change in any version. It checks the arguments of
 * public methods, and gives the library's other packages the package-private members of the model,
 * whose comments say what they do.
 *
 * @hidden
 */
@SuppressWarnings({"exports", "InvalidBlockTag"}) // Error Prone does not know the tag.
public final class InternalModel {

  /** Keeps deadlines far from overflowing the monotonic clock's nanoseconds. */
  private static final Duration LONGEST_TIMEOUT = Duration.ofDays(3650);

  private InternalModel() {}

  /**
   * Returns {@code value} if it is not null.
   *
   * @param name the parameter name to show in the error message
   * @throws InvalidRequestException if the value is null
   */
  public static <T> T require(String name, @Nullable T value) {
    if (value == null) {
      throw new InvalidRequestException("The argument \"%s\" must not be null.".formatted(name));
    }
    return value;
  }

  /** Like {@link #require}, and also refuses a null element. */
  public static <T, C extends Collection<T>> C requireAll(String name, @Nullable C values) {
    C all = require(name, values);
    for (T value : all) {
      if (value == null) {
        throw new InvalidRequestException(
            "The argument \"%s\" must not contain null.".formatted(name));
      }
    }
    return all;
  }

  /**
   * Returns {@code timeout}, truncated to whole milliseconds.
   *
   * @throws InvalidRequestException if the timeout is null, shorter than 1 millisecond or longer
   *     than 10 years
   */
  public static Duration requireTimeout(@Nullable Duration timeout) {
    return requireTimeout("A timeout", timeout);
  }

  /** Like the other form, with the subject of the error message, such as "An extension". */
  public static Duration requireTimeout(String what, @Nullable Duration timeout) {
    if (timeout == null) {
      throw new InvalidRequestException(what + " must not be null.");
    }
    if (timeout.compareTo(Duration.ofMillis(1)) < 0 || timeout.compareTo(LONGEST_TIMEOUT) > 0) {
      throw new InvalidRequestException(
          "%s of %s is out of range. Use at least 1ms and at most 3650d (10 years)."
              .formatted(what, Durations.format(timeout)));
    }
    return Duration.ofMillis(timeout.toMillis());
  }

  public static AgentConflictException waitingAlready(
      String agentId, String syncId, String store, Optional<String> process, Instant since) {
    return AgentConflictException.waitingAlready(agentId, syncId, store, process, since);
  }

  public static AgentConflictException ofFanOut(
      AgentConflictException conflict, String gatherId, String job) {
    return conflict.ofFanOut(gatherId, job);
  }

  public static ErrorDetail errorDetail(
      String errorLine,
      String stderr,
      boolean stderrNotKept,
      String rootException,
      List<String> frames) {
    return new ErrorDetail(errorLine, stderr, stderrNotKept, rootException, frames);
  }

  public static <T> Gathered<T> gathered(
      SyncResult result,
      GatherStatus status,
      ResultType<T> type,
      List<String> warnings,
      List<String> order,
      Map<String, ErrorDetail> errorDetails) {
    return new Gathered<>(result, status, type, warnings, order, errorDetails);
  }

  public static GatherFailedException gatherFailed(
      Gathered<?> gathered,
      Text advice,
      Optional<Text> excuses,
      Map<String, Text> absences,
      UnaryOperator<Text> names) {
    return new GatherFailedException(gathered, advice, excuses, absences, names);
  }

  public static <T> ResultType<T> readBy(ResultType<T> type, Optional<ResultMapper> mapper) {
    return type.readBy(mapper);
  }

  public static <T> T read(ResultType<T> type, Object stored, String what) {
    return type.read(stored, what);
  }
}
