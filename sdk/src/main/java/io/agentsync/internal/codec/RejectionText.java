package io.agentsync.internal.codec;

import io.agentsync.model.UnknownSyncPointException;
import io.agentsync.model.WhichGenerationException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Says why an arrival was rejected, in words that may be stored. The messages of {@link
 * PayloadErrors} and {@link PayloadWriter} can quote the payload, so they are never passed on.
 */
public final class RejectionText {

  private static final Pattern TOO_LARGE =
      Pattern.compile("The payload of agent \\S+ is too large: it is (\\d+) bytes");

  private RejectionText() {}

  /** Returns the reason as a lowercase clause without a period. */
  public static String of(Throwable failure) {
    if (failure instanceof UnknownSyncPointException) {
      return "the sync point did not exist, and the call named no other agents";
    }
    if (failure instanceof WhichGenerationException) {
      return "a generation had already completed, and the call did not say which generation it meant";
    }
    String message = String.valueOf(failure.getMessage());
    Matcher tooLarge = TOO_LARGE.matcher(message);
    if (tooLarge.lookingAt()) {
      return "its payload is too large (%s bytes as JSON; the whole arrival must fit in %d KiB)"
          .formatted(tooLarge.group(1), Json.LONGEST / 1024);
    }
    return message.startsWith("The payload of agent ")
        ? "its payload cannot be written as JSON"
        : clause(message);
  }

  /** Returns the first sentence of a message that has nothing to do with the payload. */
  public static String clause(String message) {
    String sentence = message.replaceFirst("(?s)\\.(\\s.*)?$", "");
    return sentence.matches("(?s)[A-Z][a-z ].*")
        ? Character.toLowerCase(sentence.charAt(0)) + sentence.substring(1)
        : sentence;
  }
}
