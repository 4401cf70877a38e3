package io.agentsync.internal.codec;

import io.agentsync.model.StoreException;
import io.agentsync.model.text.PayloadReader.OwnWriter;
import io.agentsync.model.text.SafeText;
import io.agentsync.model.text.StoredPayload;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A field of a stored result that its type no longer knows, beside one that the type has and the
 * result lacks. It is found by writing the value again, so it works with any mapper and its names.
 *
 * @param certain false if the mapper leaves out null fields, so that the missing one may just as
 *     well have been null from the start
 */
public record RenamedField(String unknown, String missing, boolean certain) {

  /** Returns the rest of a sentence about the result. */
  public String words(String type) {
    return "has the field \"%s\", which %s lacks, and no value for \"%s\"."
        .formatted(SafeText.of(unknown), type, SafeText.of(missing));
  }

  /** Compares a stored result with the value that has been read from it. */
  public static Optional<RenamedField> find(
      StoredPayload stored, Object value, Optional<OwnWriter> mapper) {
    if (value instanceof CharSequence || value instanceof Number || value instanceof Boolean) {
      return Optional.empty();
    }
    Object again;
    try {
      String json =
          mapper.isPresent()
              ? mapper.get().write(value)
              : PayloadWriter.ofAnySize("", value).orElse(stored).json();
      if (json.equals(stored.json())) {
        return Optional.empty();
      }
      again = Json.readValue(json);
    } catch (StoreException e) {
      throw e;
    } catch (Exception | LinkageError e) {
      // The value can be read, which is all that a replay needs.
      return Optional.empty();
    }
    // The built-in mapper has either read a field in another spelling, or refused the result.
    Comparator<String> names =
        mapper.isPresent()
            ? Comparator.naturalOrder()
            : Comparator.comparing(FieldSpellings::letters);
    SortedMap<String, Fields> before = new TreeMap<>(names);
    SortedMap<String, Fields> after = new TreeMap<>(names);
    collect(stored.parse(), "", before);
    collect(again, "", after);
    Optional<RenamedField> doubtful = Optional.empty();
    for (Map.Entry<String, Fields> object : before.entrySet()) {
      Fields now = after.get(object.getKey());
      String unknown = now == null ? null : object.getValue().firstNotIn(now);
      String missing = now == null ? null : now.firstNotIn(object.getValue());
      if (unknown != null && missing != null) {
        return Optional.of(
            new RenamedField(object.getKey() + unknown, object.getKey() + missing, true));
      }
      if (now != null && unknown != null && doubtful.isEmpty() && mapper.isPresent()) {
        String path = object.getKey();
        doubtful =
            objectsAt(value, List.of(path.split("\\.", -1)))
                .flatMap(it -> fieldsOf(it).entrySet().stream())
                .filter(it -> it.getValue() == null && !now.has(it.getKey()))
                .findFirst()
                .map(it -> new RenamedField(path + unknown, path + it.getKey(), false));
      }
    }
    return doubtful;
  }

  /** The values of each field, in all objects at one place, such as the elements of a list. */
  private record Fields(Map<String, Set<@Nullable Object>> values) {

    boolean has(String field) {
      return values.keySet().stream().anyMatch(it -> isSame(it, field));
    }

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

  private static void collect(@Nullable Object json, String path, SortedMap<String, Fields> found) {
    if (json instanceof List<?> elements) {
      elements.forEach(it -> collect(it, path, found));
    } else if (json instanceof Map<?, ?> object) {
      Fields fields =
          found.computeIfAbsent(path, any -> new Fields(new TreeMap<>(found.comparator())));
      object.forEach((name, value) -> {
        fields.values().computeIfAbsent(name.toString(), any -> new HashSet<>()).add(value);
        collect(value, path + name + ".", found);
      });
    }
  }

  /**
   * Returns the objects in a value that have been written at a path.
   *
   * @param path the names of the fields, followed by an empty one
   */
  private static Stream<Object> objectsAt(@Nullable Object value, List<String> path) {
    if (value == null) {
      return Stream.empty();
    } else if (value instanceof Optional<?> optional) {
      return objectsAt(optional.orElse(null), path);
    } else if (value instanceof Object[] array) {
      return objectsAt(Arrays.asList(array), path);
    } else if (value instanceof Collection<?> elements) {
      return elements.stream().flatMap(it -> objectsAt(it, path));
    } else if (path.size() == 1) {
      return Stream.of(value);
    }
    Map<?, ?> fields = value instanceof Map<?, ?> map ? map : fieldsOf(value);
    return fields.entrySet().stream()
        .filter(it -> isSame(String.valueOf(it.getKey()), path.get(0)))
        .flatMap(it -> objectsAt(it.getValue(), path.subList(1, path.size())));
  }

  /** A mapper may have another convention for names, such as snake case. */
  private static boolean isSame(String one, String other) {
    return LostFields.stem(one).equals(LostFields.stem(other));
  }

  /** Returns the fields of an application's object, as far as they can be read. */
  private static Map<String, @Nullable Object> fieldsOf(Object value) {
    Map<String, @Nullable Object> values = new LinkedHashMap<>();
    for (Field field : LostFields.fieldsOf(value.getClass()).toList()) {
      try {
        if (!LostFields.isOfJdk(field.getDeclaringClass()) && field.trySetAccessible()) {
          values.put(field.getName(), field.get(value));
        }
      } catch (IllegalAccessException e) {
        return Map.of();
      }
    }
    return values;
  }
}
