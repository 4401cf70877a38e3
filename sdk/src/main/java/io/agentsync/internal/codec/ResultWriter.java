package io.agentsync.internal.codec;

import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.ResultMapper;
import io.agentsync.model.text.Payloads;
import io.agentsync.model.text.SentSubclass;
import io.agentsync.model.text.StoredPayload;
import io.agentsync.model.text.Throwables;
import java.lang.reflect.Field;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Turns a worker's result into JSON, with the application's mapper if there is one.
 *
 * @param large whether the result may be too large for a record (G-17)
 */
public record ResultWriter(Optional<ResultMapper> mapper, boolean large) {

  public ResultWriter(Optional<ResultMapper> mapper) {
    this(mapper, false);
  }

  /** Writes results in the same way as payloads. */
  public static final ResultWriter BUILT_IN = new ResultWriter(Optional.empty());

  /** The way out for a type that the built-in mapper cannot handle. */
  public static final String USE_OWN_MAPPER =
      "To convert results with your own JSON mapper, call SynchronizerBuilder.resultMapper, or in Spring Boot set agent-sync.result-mapper=application.";

  private static final String CONFIGURE =
      "Configure the mapper for that class, for example with a mix-in, or copy its data into a record";

  public ResultWriter allowingLarge(boolean allowed) {
    return new ResultWriter(mapper, allowed);
  }

  /**
   * Returns a result as it will be read from the journal.
   *
   * @return empty for null or an empty optional, which stand for a success without a result
   * @throws UnusableValueException if it cannot be written, or would be read as another value
   * @throws InvalidRequestException if it is too large
   */
  public Optional<StoredPayload> write(String worker, @Nullable Object result) {
    return write(worker, result, LossCheck::ofSent);
  }

  /**
   * Like the other form, for a result that will be read as a type. It records no subclasses, so a
   * finished stage still replays after its type has changed.
   */
  public Optional<StoredPayload> write(String worker, @Nullable Object result, Type type) {
    return write(
        worker,
        result,
        value -> {
          LossCheck.ofValue(value, type);
          return List.of();
        });
  }

  /**
   * Checks a type before any work is done for it.
   *
   * @throws UnusableValueException if its results would not arrive whole
   */
  public void requireUsable(Type type) {
    if (mapper.isEmpty()) {
      LossCheck.ofType(type);
    }
  }

  private Optional<StoredPayload> write(
      String worker, @Nullable Object result, Function<Object, List<SentSubclass>> lossCheck) {
    if (result == null || Optional.empty().equals(result)) {
      return Optional.empty();
    }
    if (result instanceof StoredPayload written) {
      return normalized(worker, written);
    }
    // An untyped NaN would be refused, but a lead's typed read converts its name back.
    Object value = Payloads.isNonFinite(result) ? String.valueOf(result) : result;
    if (mapper.isPresent()) {
      return normalized(worker, mapped(worker, mapper.get(), value))
          .map(it -> it instanceof PayloadBytes bytes ? bytes.writtenFrom(value) : it);
    }
    Optional<StoredPayload> written = normalized(worker, value);
    return written.isEmpty() ? written : SubclassCodec.attach(written, lossCheck.apply(value));
  }

  private Optional<StoredPayload> normalized(String worker, Object value) {
    return large ? PayloadWriter.ofAnySize(worker, value) : PayloadWriter.normalized(worker, value);
  }

  /** Returns the JDK values that the mapper's JSON stands for. */
  private Object mapped(String worker, ResultMapper own, Object result) {
    DeferredValue.refuse(result.getClass());
    String text = textOf(own, result);
    if (leastBytesOf(text) > PayloadWriter.mostWritten(large)) {
      // Parsing would take ten times the memory.
      throw PayloadWriter.tooLarge(worker, large);
    }
    Object value = parse(text);
    if (value == null) {
      throw new UnusableValueException("the result mapper wrote null");
    }
    if (Map.of().equals(value)) {
      refuseLostData(result);
    }
    return value;
  }

  /** A mapper may indent its JSON, and write six characters for one. Neither is stored. */
  private static long leastBytesOf(String json) {
    return json.chars().mapToLong(it -> it <= ' ' ? 0 : it == '\\' ? -4 : 1).sum();
  }

  private static String textOf(ResultMapper mapper, Object result) {
    try {
      return String.valueOf(mapper.write(result));
    } catch (Exception | LinkageError e) {
      throw new UnusableValueException(
          "the result mapper threw %s. %s".formatted(Throwables.inOneLine(e), CONFIGURE));
    }
  }

  private static @Nullable Object parse(String text) {
    try {
      return Json.readValue(text);
    } catch (DamagedRecordException e) {
      throw new UnusableValueException("the text that the result mapper wrote " + e.reason());
    }
  }

  /** By default, Jackson 3 silently writes an empty object for a class without getters. */
  private static void refuseLostData(Object result) {
    Optional<Field> lost =
        LostFields.fieldsOf(result.getClass())
            .filter(field -> !LostFields.isOfJdk(field.getDeclaringClass()))
            .filter(field -> holdsData(field, result))
            .findFirst();
    if (lost.isPresent()) {
      throw new UnusableValueException(
              "the result mapper wrote {} for a %s, so this field would be lost. %s"
                  .formatted(result.getClass().getName(), CONFIGURE))
          .within(lost.get().getName());
    }
  }

  private static boolean holdsData(Field field, Object owner) {
    try {
      Object value = field.trySetAccessible() ? field.get(owner) : null;
      return (value instanceof CharSequence text && !text.isEmpty())
          || (value instanceof Number number && number.doubleValue() != 0)
          || (value instanceof Collection<?> elements && !elements.isEmpty());
    } catch (IllegalAccessException e) {
      return false;
    }
  }
}
