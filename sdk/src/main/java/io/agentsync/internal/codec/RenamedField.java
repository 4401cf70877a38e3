package io.agentsync.internal.codec;

import io.agentsync.model.AgentSyncException;
import io.agentsync.model.text.StoredPayload;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A field of a stored result that its type no longer knows, beside one that the type has and the
 * result lacks. It is found by writing the value again, so it works with any mapper and its names.
 *
 * @param certain false if the mapper leaves out null fields, so that the missing one may just as
 *     well have been null from the start
 */
public record RenamedField(String unknown, String missing, boolean certain) {

  /** Compares a stored result with the value that has been read from it. */
  public static Optional<RenamedField> find(
      StoredPayload stored, Object value, ResultWriter writer) {
    if (value instanceof CharSequence || value instanceof Number || value instanceof Boolean) {
      return Optional.empty();
    }
    StoredPayload again;
    try {
      again = writer.write("", value).orElse(stored);
    } catch (AgentSyncException | UnusableValueException e) {
      // The value can be read, which is all that a replay needs.
      return Optional.empty();
    }
    if (again.json().equals(stored.json())) {
      return Optional.empty();
    }
    Map<String, Fields> before = new TreeMap<>();
    Map<String, Fields> after = new TreeMap<>();
    collect(stored.parse(), "", before);
    collect(again.parse(), "", after);
    Optional<RenamedField> doubtful = Optional.empty();
    for (Map.Entry<String, Fields> object : before.entrySet()) {
      Fields now = after.get(object.getKey());
      String unknown = now == null ? null : object.getValue().firstNotIn(now);
      String missing = now == null ? null : now.firstNotIn(object.getValue());
      if (unknown != null && missing != null) {
        return Optional.of(
            new RenamedField(object.getKey() + unknown, object.getKey() + missing, true));
      }
      if (unknown != null && object.getKey().isEmpty() && writer.mapper().isPresent()) {
        doubtful = nullField(value).map(it -> new RenamedField(unknown, it, false));
      }
    }
    return doubtful;
  }

  /** The values of each field, in all objects at one place, such as the elements of a list. */
  private record Fields(Map<String, Set<@Nullable Object>> values) {

    /** A field that has been read through an alias has the same values under its other name. */
    @Nullable String firstNotIn(Fields other) {
      List<Set<@Nullable Object>> moved =
          other.values.entrySet().stream()
              .filter(it -> !values.containsKey(it.getKey()))
              .map(Map.Entry::getValue)
              .toList();
      return values.entrySet().stream()
          .filter(it -> !other.values.containsKey(it.getKey()) && !moved.contains(it.getValue()))
          .map(Map.Entry::getKey)
          .findFirst()
          .orElse(null);
    }
  }

  private static void collect(@Nullable Object json, String path, Map<String, Fields> found) {
    if (json instanceof List<?> elements) {
      elements.forEach(it -> collect(it, path, found));
    } else if (json instanceof Map<?, ?> object) {
      Fields fields = found.computeIfAbsent(path, any -> new Fields(new TreeMap<>()));
      object.forEach(
          (name, value) -> {
            fields.values().computeIfAbsent(name.toString(), any -> new HashSet<>()).add(value);
            collect(value, path + name + ".", found);
          });
    }
  }

  private static Optional<String> nullField(Object value) {
    for (Field field : value.getClass().getDeclaredFields()) {
      try {
        if (!Modifier.isStatic(field.getModifiers())
            && field.trySetAccessible()
            && field.get(value) == null) {
          return Optional.of(field.getName());
        }
      } catch (IllegalAccessException e) {
        return Optional.empty();
      }
    }
    return Optional.empty();
  }
}
