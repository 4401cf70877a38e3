package io.agentsync.internal.codec;

import io.agentsync.model.text.ExactNumber;
import io.agentsync.model.text.Payloads;
import io.agentsync.model.text.StoredPayload;
import io.agentsync.model.text.Throwables;
import java.lang.reflect.Array;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.net.URI;
import java.net.URL;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.util.Collection;
import java.util.Currency;
import java.util.Date;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.exc.StreamConstraintsException;

/**
 * Writes JDK values and plain records as Jackson's mapper does, but without it, because it is slow
 * to start, and fails beside an older {@code jackson-annotations}. Leaves beans to the mapper.
 */
class ValueWriter {

  private final LimitedBytes bytes;
  final JsonGenerator out;

  ValueWriter() {
    this(Long.MAX_VALUE);
  }

  /** Creates a writer that throws {@link LimitedBytes.Full} beyond a number of bytes. */
  ValueWriter(long limit) {
    bytes = new LimitedBytes(limit);
    out = Json.generator(bytes);
  }

  /** Returns what has been written. Nothing can be added afterward. */
  byte[] toBytes() {
    out.close();
    return bytes.toByteArray();
  }

  final void write(@Nullable Object value) {
    try {
      writeByType(value);
    } catch (StreamConstraintsException e) {
      // This also ends the recursion for a value that contains itself.
      throw UnusableValueException.tooDeep();
    }
  }

  private void writeByType(@Nullable Object value) {
    if (value == null) {
      out.writeNull();
    } else if (value instanceof String text) {
      out.writeString(text);
    } else if (value instanceof Long number) {
      out.writeNumber(number);
    } else if (value instanceof Boolean truth) {
      out.writeBoolean(truth);
    } else if (value instanceof PayloadBytes payload) {
      copy(payload.json);
    } else if (value instanceof StoredPayload other) {
      write(other.parse());
    } else if (Payloads.isNonFinite(value)) {
      out.writeString(value.toString());
    } else if (value instanceof ExactNumber
        || value instanceof BigDecimal
        || (value instanceof Number && value.getClass().getClassLoader() == null)) {
      out.writeNumber(value.toString());
    } else if (value instanceof Map<?, ?> fields && isPlain(value)) {
      writeMap(fields);
    } else if (value instanceof Collection<?> values && isPlain(value)) {
      writeAll(values);
    } else if (value instanceof Stream<?> stream) {
      writeStream(stream);
    } else if (value instanceof Optional<?> content) {
      write(content.orElse(null));
    } else if (value.getClass().isArray()) {
      writeArray(value);
    } else if (value instanceof Record record && PlainTypes.contain(record.getClass())) {
      writeRecord(record);
    } else if (Jackson2Trees.isNode(value.getClass())) {
      write(Jackson2Trees.unwrap(value));
    } else if (isTooLongToCopy(value)) {
      throw new LimitedBytes.Full();
    } else {
      Object simplified = JdkValues.simplified(value);
      if (simplified == null) {
        writeByMapper(value);
      } else {
        write(simplified);
      }
    }
  }

  private boolean isTooLongToCopy(Object value) {
    return value instanceof CharSequence text
        && writesByToString(value.getClass())
        && text.length() > bytes.room();
  }

  private void writeByMapper(Object value) {
    LimitedBytes json = new LimitedBytes(bytes.room());
    try (JsonGenerator generator = Json.generator(json)) {
      PayloadMapper.write(generator, value);
    } catch (StreamConstraintsException e) {
      throw UnusableValueException.tooDeep();
    } catch (JacksonException e) {
      // The mapper wraps what its output throws.
      json.requireWithinLimit();
      throw PayloadErrors.ofWriting(e);
    }
    copy(json.toByteArray());
  }

  /** The generator takes raw JSON only as text, which would cost a large result another copy. */
  private void copy(byte[] json) {
    out.writeRawValue("");
    out.flush();
    bytes.write(json, 0, json.length);
  }

  /** A collection of the application may have annotations, such as a serializer that masks it. */
  private static boolean isPlain(Object container) {
    return LostFields.isOfJdk(container.getClass()) || PlainTypes.contain(container.getClass());
  }

  /** Returns whether every value of a type is written as its {@code toString}. */
  static boolean writesByToString(Class<?> type) {
    return type == String.class || JdkValues.BY_TO_STRING.contains(type);
  }

  private void writeAll(Collection<?> values) {
    out.writeStartArray();
    int index = 0;
    for (Object element : values) {
      writeElement(index++, element);
    }
    out.writeEndArray();
  }

  /** Writing uses up a stream, so its elements cannot be checked afterward like other values. */
  private void writeStream(Stream<?> stream) {
    AtomicInteger index = new AtomicInteger();
    out.writeStartArray();
    try (stream) {
      stream.forEachOrdered(element -> {
        writeElement(index.getAndIncrement(), element);
        if (element != null) {
          LossCheck.ofValue(element, Object.class);
        }
      });
    } catch (UnusableValueException | LimitedBytes.Full e) {
      throw e;
    } catch (RuntimeException e) {
      throw new UnusableValueException("the stream threw " + Throwables.inOneLine(e));
    }
    out.writeEndArray();
  }

  private void writeMap(Map<?, ?> fields) {
    for (Object name : fields.keySet()) {
      if (!(name instanceof String) && !JdkValues.isNamedByToString(name)) {
        writeByMapper(fields);
        return;
      }
    }
    out.writeStartObject();
    for (Map.Entry<?, ?> field : fields.entrySet()) {
      writeField(String.valueOf(field.getKey()), field.getValue());
    }
    out.writeEndObject();
  }

  private void writeField(String name, @Nullable Object value) {
    out.writeName(name);
    try {
      write(value);
    } catch (UnusableValueException e) {
      throw e.within(name);
    }
  }

  private void writeElement(int index, @Nullable Object value) {
    try {
      write(value);
    } catch (UnusableValueException e) {
      throw e.within("[" + index + "]");
    }
  }

  private void writeArray(Object array) {
    if (array instanceof byte[] binary) {
      out.writeBinary(binary);
    } else if (array instanceof char[] text) {
      out.writeString(text, 0, text.length);
    } else {
      out.writeStartArray();
      for (int i = 0; i < Array.getLength(array); i++) {
        writeElement(i, Array.get(array, i));
      }
      out.writeEndArray();
    }
  }

  private void writeRecord(Record record) {
    out.writeStartObject();
    for (RecordComponent component : record.getClass().getRecordComponents()) {
      writeField(component.getName(), read(component, record));
    }
    out.writeEndObject();
  }

  static @Nullable Object read(RecordComponent component, Record record) {
    try {
      component.getAccessor().setAccessible(true);
      return component.getAccessor().invoke(record);
    } catch (InvocationTargetException | IllegalAccessException e) {
      throw new UnusableValueException(
          "%s.%s() threw %s"
              .formatted(record.getClass().getName(), component.getName(), e.getCause()));
    }
  }

  /** Writes JDK values for which JSON has no type exactly as the JSON library's mapper does. */
  private static final class JdkValues {

    private static final Set<Class<?>> BY_TO_STRING =
        Set.of(
            Character.class,
            StringBuilder.class,
            StringBuffer.class,
            UUID.class,
            URI.class,
            URL.class,
            Pattern.class,
            Currency.class,
            Instant.class,
            LocalDate.class,
            OffsetTime.class,
            YearMonth.class,
            MonthDay.class,
            Duration.class,
            Period.class);

    private JdkValues() {}

    /** Returns whether a key of a map is written by its {@code toString}. */
    static boolean isNamedByToString(@Nullable Object key) {
      return key instanceof Integer
          || key instanceof Long
          || key instanceof Boolean
          || (key != null && isWrittenByToString(key));
    }

    /** Returns a simpler value with the same JSON; null if this class does not know the type. */
    static @Nullable Object simplified(Object value) {
      if (isWrittenByToString(value)) {
        return value.toString();
      } else if (value instanceof TemporalAccessor time) {
        return simplified(time);
      } else if (value instanceof OptionalInt number) {
        return number.isPresent() ? number.getAsInt() : Optional.empty();
      } else if (value instanceof OptionalLong number) {
        return number.isPresent() ? number.getAsLong() : Optional.empty();
      } else if (value instanceof OptionalDouble number) {
        return number.isPresent() ? number.getAsDouble() : Optional.empty();
      } else if (value instanceof AtomicBoolean truth) {
        return truth.get();
      } else if (value instanceof AtomicReference<?> reference) {
        return Optional.ofNullable(reference.get());
      } else if (value instanceof Path path) {
        return path.toUri().toString();
      } else if (value instanceof Locale locale) {
        return locale.toLanguageTag();
      } else if (value instanceof ZoneId || value instanceof Charset) {
        return value.toString();
      }
      return value.getClass() == Date.class ? Timestamps.write(((Date) value).toInstant()) : null;
    }

    @SuppressWarnings("IfChainToSwitch") // Linking a switch on types slows the start.
    private static @Nullable Object simplified(TemporalAccessor time) {
      if (time instanceof LocalTime) {
        return DateTimeFormatter.ISO_LOCAL_TIME.format(time);
      } else if (time instanceof LocalDateTime) {
        return DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time);
      } else if (time instanceof OffsetDateTime || time instanceof ZonedDateTime) {
        return DateTimeFormatter.ISO_ZONED_DATE_TIME.format(time);
      } else if (time instanceof Year year) {
        return year.getValue();
      } else if (time instanceof Month month) {
        return month.getValue();
      }
      return time instanceof ZoneOffset ? time.toString() : null;
    }

    private static boolean isWrittenByToString(Object value) {
      return value instanceof Enum<?> constant
          ? !(constant instanceof Month) && PlainTypes.contain(constant.getDeclaringClass())
          : BY_TO_STRING.contains(value.getClass());
    }
  }
}
