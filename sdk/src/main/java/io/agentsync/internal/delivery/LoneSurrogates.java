package io.agentsync.internal.delivery;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the half of a character that is left when text is cut in the middle of an emoji. */
final class LoneSurrogates {

  private LoneSurrogates() {}

  /** Returns the first lone surrogate in the strings and keys of a JSON value. */
  static Optional<Integer> firstIn(@Nullable Object value) {
    if (value instanceof String text) {
      return text.codePoints()
          .filter(c -> Character.getType(c) == Character.SURROGATE)
          .boxed()
          .findFirst();
    }
    if (value instanceof Map<?, ?> fields) {
      return firstIn(fields.keySet()).or(() -> firstIn(fields.values()));
    }
    return value instanceof Collection<?> elements
        ? elements.stream().flatMap(each -> firstIn(each).stream()).findFirst()
        : Optional.empty();
  }
}
