package io.agentsync.internal.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.agentsync.model.text.SentSubclass;
import io.agentsync.model.text.StoredPayload;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedCollection;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/** A payload as valid JSON in UTF-8, on one line. */
final class PayloadBytes implements StoredPayload {

  private static final int DEEPEST = 100;

  final byte[] json;
  private final List<SentSubclass> subclasses;
  private final boolean mayHaveSets;

  PayloadBytes(byte[] json) {
    this(json, List.of());
  }

  PayloadBytes(byte[] json, List<SentSubclass> subclasses) {
    this(json, subclasses, false);
  }

  PayloadBytes(byte[] json, List<SentSubclass> subclasses, boolean mayHaveSets) {
    this.json = json;
    this.subclasses = subclasses;
    this.mayHaveSets = mayHaveSets;
  }

  /** Returns the bytes of a value that {@link Json} has read. */
  static PayloadBytes of(Object value) {
    if (value instanceof PayloadBytes bytes) {
      return bytes;
    }
    ValueWriter out = new ValueWriter();
    out.write(value);
    return new PayloadBytes(out.toBytes());
  }

  /** Returns the same JSON, with what the value that it was written from shows of its order. */
  PayloadBytes writtenFrom(Object value) {
    return new PayloadBytes(json, subclasses, mayHaveSets(value, 0));
  }

  /** Only a mapper knows the contents of an application's object, or where a cycle ends. */
  private static boolean mayHaveSets(@Nullable Object value, int depth) {
    return switch (value) {
      case null -> false;
      case CharSequence _, Number _, Boolean _, Enum<?> _ -> false;
      case StoredPayload written -> written.mayHaveSets();
      case SequencedCollection<?> elements -> anyMayHaveSets(elements, depth);
      case Map<?, ?> fields -> anyMayHaveSets(fields.values(), depth);
      case Record fields -> typeMayHaveSets(fields.getClass(), new HashSet<>());
      default -> true;
    };
  }

  /** In a record, the declared types decide, because an accessor may be out of reach. */
  private static boolean typeMayHaveSets(Type type, Set<Type> seen) {
    return seen.add(type)
        && switch (type) {
          case ParameterizedType it
              when it.getRawType() instanceof Class<?> raw
                  && (SequencedCollection.class.isAssignableFrom(raw)
                      || Map.class.isAssignableFrom(raw)
                      || raw == Optional.class) ->
              Stream.of(it.getActualTypeArguments()).anyMatch(each -> typeMayHaveSets(each, seen));
          case Class<?> it when it.isRecord() ->
              Stream.of(it.getRecordComponents())
                  .anyMatch(each -> typeMayHaveSets(each.getGenericType(), seen));
          case Class<?> it when it.isArray() -> typeMayHaveSets(it.getComponentType(), seen);
          case Class<?> it ->
              !(it.isPrimitive()
                  || it.isEnum()
                  || (Comparable.class.isAssignableFrom(it) && it.getName().startsWith("java.")));
          default -> true;
        };
  }

  private static boolean anyMayHaveSets(Collection<?> values, int depth) {
    if (depth == DEEPEST) {
      return true;
    }
    for (Object value : values) {
      if (mayHaveSets(value, depth + 1)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public boolean mayHaveSets() {
    return mayHaveSets;
  }

  @Override
  public StoredPayload withRegionsAsIn(StoredPayload stored) {
    String own = json();
    return ZonedTimes.occurIn(own)
        ? new PayloadBytes(
            ZonedTimes.asIn(stored.json(), own).getBytes(UTF_8), subclasses, mayHaveSets)
        : this;
  }

  @Override
  public int size() {
    return json.length;
  }

  @Override
  public Object parse() {
    byte[] record = new FieldWriter().put(Json.PAYLOAD, this).toBytes();
    try {
      return Objects.requireNonNull(Json.readAnyLength(record).get(Json.PAYLOAD));
    } catch (DamagedRecordException e) {
      throw new IllegalStateException("A payload that was valid when it was read " + e.reason(), e);
    }
  }

  @Override
  public boolean isText() {
    return json[0] == '"';
  }

  @Override
  public List<SentSubclass> subclasses() {
    return subclasses;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof PayloadBytes bytes && Arrays.equals(json, bytes.json);
  }

  /** A gather tells results apart by this hash, so small edits must not cancel each other out. */
  @Override
  public int hashCode() {
    CRC32 checksum = new CRC32();
    checksum.update(json);
    return (int) checksum.getValue();
  }

  @Override
  public String json() {
    return new String(json, UTF_8);
  }

  @Override
  public String toString() {
    return json();
  }
}
