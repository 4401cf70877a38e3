package io.agentsync.model.text;

import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The payloads of a result, by agent. The map exposes only JDK types, so {@code 19.90} is a {@link
 * Double}. {@link #exact} returns the same payloads with their numbers as written.
 */
public final class Payloads extends AbstractMap<String, Object> {

  private final Map<String, Object> exact;
  private final Map<String, Object> plain;

  private Payloads(Map<String, Object> payloads) {
    this.exact = Collections.unmodifiableMap(new LinkedHashMap<>(payloads));
    Map<String, Object> values = new LinkedHashMap<>(payloads);
    values.replaceAll((agent, payload) -> plain(payload));
    this.plain = Collections.unmodifiableMap(values);
  }

  /** Returns an unmodifiable copy of payloads that may contain {@link ExactNumber}s. */
  public static Map<String, Object> of(Map<String, Object> payloads) {
    if (payloads instanceof Payloads) {
      return payloads;
    }
    return payloads.isEmpty() ? Collections.emptyMap() : new Payloads(payloads);
  }

  /** Returns the payloads of a result with their {@link ExactNumber}s. */
  public static Map<String, Object> exact(Map<String, Object> payloads) {
    return payloads instanceof Payloads both ? both.exact : payloads;
  }

  /** Returns the payload with each {@link ExactNumber} replaced by a JDK number. */
  public static Object plain(Object payload) {
    if (payload instanceof ExactNumber number) {
      return number.value();
    }
    if (!hasExactNumber(payload)) {
      return payload;
    }
    if (payload instanceof Map<?, ?> fields) {
      Map<Object, @Nullable Object> copy = new LinkedHashMap<>();
      fields.forEach((name, value) -> copy.put(name, value == null ? null : plain(value)));
      return Collections.unmodifiableMap(copy);
    }
    List<@Nullable Object> copy = new ArrayList<>();
    ((List<?>) payload).forEach(value -> copy.add(value == null ? null : plain(value)));
    return Collections.unmodifiableList(copy);
  }

  private static boolean hasExactNumber(@Nullable Object value) {
    if (value instanceof Map<?, ?> fields) {
      return fields.values().stream().anyMatch(Payloads::hasExactNumber);
    }
    if (value instanceof List<?> elements) {
      return elements.stream().anyMatch(Payloads::hasExactNumber);
    }
    return value instanceof ExactNumber;
  }

  @Override
  public @Nullable Object get(@Nullable Object agent) {
    return plain.get(agent);
  }

  @Override
  public Set<Map.Entry<String, Object>> entrySet() {
    return plain.entrySet();
  }

  /**
   * Returns whether a value is NaN or infinity. JSON has no such numbers, so they are written as
   * strings, which a typed read converts back.
   */
  public static boolean isNonFinite(@Nullable Object value) {
    return (value instanceof Double || value instanceof Float)
        && !Double.isFinite(((Number) value).doubleValue());
  }
}
