package io.agentsync.internal.codec;

import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.UnknownSyncPointException;
import io.agentsync.model.WhichGenerationException;
import io.agentsync.model.text.Secrets;

/**
 * Says why an arrival was rejected, in words that may be stored. The messages of {@link
 * PayloadErrors} and {@link PayloadWriter} can quote the payload, so they are never passed on.
 */
public final class RejectionText {

  private RejectionText() {}

  /** Returns the reason as a lowercase clause without a period. */
  public static String of(Throwable failure) {
    if (failure instanceof UnknownSyncPointException) {
      return "the sync point did not exist, and the call named no other agents";
    }
    if (failure instanceof WhichGenerationException) {
      return "a generation had already completed, and the call did not say which generation it meant";
    }
    if (failure instanceof InvalidRequestException invalid
        && invalid.payloadProblem().isPresent()) {
      return invalid.payloadProblem().get();
    }
    return clause(Secrets.mask(String.valueOf(failure.getMessage())));
  }

  /** Returns the first sentence of a message that has nothing to do with the payload. */
  public static String clause(String message) {
    int end = (message.replace('\n', ' ') + " ").indexOf(". ");
    String sentence = end < 0 ? message : message.substring(0, end);
    // An acronym keeps its first letter.
    return sentence.length() > 1
            && (Character.isLowerCase(sentence.charAt(1)) || sentence.charAt(1) == ' ')
        ? Character.toLowerCase(sentence.charAt(0)) + sentence.substring(1)
        : sentence;
  }
}
