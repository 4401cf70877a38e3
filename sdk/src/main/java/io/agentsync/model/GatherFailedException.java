package io.agentsync.model;

import io.agentsync.model.text.FreeText;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Thrown when a gather ends without enough results. The delivered results are not lost: {@link
 * #gathered} has them, and says why the other workers have none.
 */
public class GatherFailedException extends SyncFailedException {

  private static final long serialVersionUID = 1L;

  // These keep the message readable when hundreds of workers fail.
  private static final int MOST_WORKERS = 10;
  private static final int LONGEST_REASON = 500;

  private final transient Gathered<?> gathered;

  /**
   * Creates an exception for an unsuccessful gather.
   *
   * @param advice the text with which the message ends
   */
  public GatherFailedException(Gathered<?> gathered, String advice) {
    this(gathered, advice, UnaryOperator.identity());
  }

  /** Creates an exception whose message is reworded, as it is for the workers of a fan-out. */
  public GatherFailedException(Gathered<?> gathered, String advice, UnaryOperator<String> reword) {
    super(
        reword.apply(message(gathered) + (advice.isBlank() ? "" : "\n" + advice.strip())),
        gathered.result());
    this.gathered = gathered;
  }

  /** Returns the results and the failures. */
  public Gathered<?> gathered() {
    return gathered;
  }

  /** Returns the results and the failures, with the results converted to the given type. */
  public <T> Gathered<T> gathered(Class<T> type) {
    return gathered.as(ResultType.of(type));
  }

  private static String message(Gathered<?> gathered) {
    SyncResult result = gathered.result();
    if (gathered.canceled()) {
      return "The gather \"%s\" ended with ABORTED: %s."
          .formatted(result.syncId(), result.cause().orElseThrow().message());
    }
    GatherStatus status = gathered.status();
    StringBuilder text =
        new StringBuilder("The gather \"%s\" ".formatted(result.syncId()))
            .append(
                result.success()
                    ? "has results that cannot be read"
                    : "ended with " + result.outcome())
            .append(result.reason().map(reason -> ": " + reason).orElse(""))
            .append('.');
    Map<String, WorkerFailure> failures = WorkerFailure.worstFirst(gathered.failures());
    failures.entrySet().stream()
        .limit(MOST_WORKERS)
        .forEach(
            each ->
                text.append("\n  %s: ".formatted(each.getKey()))
                    .append(oneLine(each.getValue().message()))
                    .append(place(gathered, each.getKey())));
    if (failures.size() > MOST_WORKERS) {
      text.append("\n  and %d more".formatted(failures.size() - MOST_WORKERS));
    }
    if (!status.unexpected().isEmpty()) {
      text.append("\nDelivered, but not asked for: ")
          .append(FreeText.truncate(String.join(", ", status.unexpected()), LONGEST_REASON));
    }
    gathered.warnings().forEach(warning -> text.append('\n').append(warning));
    return text.toString();
  }

  private static String oneLine(String message) {
    return FreeText.truncate(message.replaceAll("\\R\\s*", " "), LONGEST_REASON);
  }

  private static String place(Gathered<?> gathered, String worker) {
    List<String> frames = gathered.errorDetails().getOrDefault(worker, ErrorDetail.NONE).frames();
    return frames.isEmpty() ? "" : "\n    at " + frames.get(0);
  }
}
