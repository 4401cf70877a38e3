package io.agentsync.model.text;

import java.util.Map;
import java.util.Optional;

/**
 * The sentences of a {@code GatherStatus} that name agents, with their parts, for which that record
 * has no room. Its other sentences are quoted.
 *
 * @param excuses the reason for an end without excused workers
 * @param failures the messages that the diagnosis has written about lost and missing workers
 */
public record GatherWords(Optional<Text> excuses, Map<String, Text> failures) {

  public static final GatherWords NONE = new GatherWords(Optional.empty(), Map.of());

  /** Returns the reason for the end of the gather. */
  public Text reason(String stored) {
    return excuses.orElseGet(() -> Text.quote(stored));
  }

  /** Returns why a worker has no result, on one line. */
  public Text failure(String worker, String message) {
    Text explained = failures.get(worker);
    return explained == null ? Text.quote(message.replaceAll("\\R\\s*", " ")) : explained;
  }
}
