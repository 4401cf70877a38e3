package io.agentsync.model;

import io.agentsync.model.text.GatherWords;
import java.util.function.UnaryOperator;

/**
 * Thrown when a gather ends without enough results. The delivered results are not lost: {@link
 * #gathered} has them, and says why the other workers have none.
 */
public class GatherFailedException extends SyncFailedException {

  private static final long serialVersionUID = 1L;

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
        reword.apply(
            GatherWords.NONE.describe(gathered).toString()
                + (advice.isBlank() ? "" : "\n" + advice.strip())),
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
}
