package io.agentsync.internal.codec;

import io.agentsync.internal.syncpoint.ResultLimits;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.report.OversizedResult;
import io.agentsync.model.text.FreeText;
import io.agentsync.model.text.Payloads;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.StoredPayload;
import java.lang.reflect.Type;
import java.math.BigInteger;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Turns a payload into the value that every agent will read from the journal, or refuses it. */
final class PayloadWriter {

  /** The length of the record that {@link #throughJson} puts around a payload. */
  private static final int ENVELOPE = "{\"payload\":}".length();

  /** Leaves room in the record for the names of the agents. */
  private static final int LONGEST_OF_FAILURE = 224 * 1024;

  /** Writing stops a little beyond a limit, so that a near miss is refused with its exact size. */
  private static final int MARGIN = 768 * 1024;

  private PayloadWriter() {}

  /**
   * Writes a payload and reads it back.
   *
   * @return empty for an empty optional, which stands for no payload
   * @throws InvalidRequestException if it cannot be written, or would be read as another value
   */
  static Optional<StoredPayload> throughJson(String agent, Object payload) {
    try {
      Optional<StoredPayload> written = normalized(agent, payload);
      return SubclassCodec.attach(written, LossCheck.ofSent(payload));
    } catch (UnusableValueException e) {
      throw e.ofPayload(agent);
    }
  }

  /** Does the same for a payload that will be read as a type. */
  static Optional<StoredPayload> throughJson(String agent, Object payload, Type type) {
    try {
      Optional<StoredPayload> written = normalized(agent, payload);
      // The other agents may ask for another type.
      return SubclassCodec.attach(written, LossCheck.ofValue(payload, type));
    } catch (UnusableValueException e) {
      throw e.ofPayload(agent);
    }
  }

  /**
   * Writes a value and reads it back, but leaves it to the caller to apply the {@link LossCheck},
   * and to report an {@link UnusableValueException}.
   */
  static Optional<StoredPayload> normalized(String agent, Object payload) {
    byte[] record = write(payload, false);
    if (record == null) {
      throw tooLarge(agent, false);
    } else if (record.length > Json.LONGEST) {
      throw PayloadErrors.tooLarge(agent, record.length - ENVELOPE, record.length);
    }
    return readBack(payload, record);
  }

  /** Does the same for a result that may be stored by reference (G-17). */
  static Optional<StoredPayload> ofAnySize(String worker, Object result) {
    StoredPayload large = null;
    if (result instanceof StoredPayload written && written.size() > ResultLimits.IN_RECORD) {
      large = written;
    } else if (result instanceof String text && text.length() > ResultLimits.IN_RECORD) {
      large = new TextPayload(text);
    }
    if (large != null) {
      requireAtMostLargest(worker, large.size());
      return Optional.of(large);
    }
    byte[] record = write(result, true);
    if (record == null) {
      throw tooLarge(worker, true);
    }
    requireAtMostLargest(worker, record.length - ENVELOPE);
    return readBack(result, record);
  }

  /** Does the same for a value that will not be stored. */
  static Optional<StoredPayload> withoutLimit(Object value) {
    return readBack(value, new FieldWriter().put(Json.PAYLOAD, value).toBytes());
  }

  /** Returns the number of bytes beyond which a value is refused without its exact size. */
  static int mostWritten(boolean large) {
    return (large ? ResultLimits.ONE_RESULT : Json.LONGEST) + MARGIN;
  }

  /** Returns the error for a value beyond {@link #mostWritten}. */
  static InvalidRequestException tooLarge(String agent, boolean large) {
    return large
        ? resultTooLarge(agent, "more than " + Phrases.size(ResultLimits.ONE_RESULT))
        : PayloadErrors.farTooLarge(agent, mostWritten(false));
  }

  private static void requireAtMostLargest(String worker, int size) {
    if (size > ResultLimits.ONE_RESULT) {
      throw resultTooLarge(worker, Phrases.count(size, "byte"));
    }
  }

  private static InvalidRequestException resultTooLarge(String worker, String size) {
    return OversizedResult.mark(
        new InvalidRequestException(
            "The result of worker %s is too large: it has %s, but %s. Store the data elsewhere, and return a path or a URL."
                .formatted(worker, size, Phrases.resultLimit(ResultLimits.ONE_RESULT))));
  }

  private static Optional<StoredPayload> readBack(Object payload, byte[] record) {
    Object read;
    try {
      read = Json.readAnyLength(record).get(Json.PAYLOAD);
    } catch (DamagedRecordException e) {
      throw new UnusableValueException("it " + e.reason());
    }
    if (read == null && !isOptional(payload)) {
      throw new UnusableValueException(
          "it is null, which other agents cannot distinguish from no payload. Omit the payload instead");
    }
    // NaN would arrive as a string, unless it is in an object, which is read by its type.
    requireFinite("", payload);
    requireFinite("", read);
    return SubclassCodec.attach(
        read == null ? Optional.empty() : Optional.of(PayloadBytes.of(read).writtenFrom(payload)),
        payload instanceof StoredPayload copied ? copied.subclasses() : List.of());
  }

  static Optional<StoredPayload> ofFailure(String agent, Object payload) {
    String reason;
    try {
      if (payload instanceof String text) {
        // Masking would copy the whole text, of which only the beginning is kept.
        reason = FreeText.truncate(text, mostWritten(false));
      } else {
        byte[] record = write(payload, false);
        if (record != null && record.length - ENVELOPE <= LONGEST_OF_FAILURE) {
          // A failure is read by people, so it is enough that its JSON is complete.
          LossCheck.ofValue(payload, Object.class);
          return readBack(payload, record);
        }
        reason = "The payload of agent %s was omitted because it is too large.".formatted(agent);
      }
    } catch (UnusableValueException e) {
      reason = String.valueOf(e.ofPayload(agent).getMessage());
    }
    return Optional.of(PayloadBytes.of(FreeText.reason(reason)));
  }

  /** Returns null if the value is beyond {@link #mostWritten}. */
  private static byte @Nullable [] write(Object payload, boolean large) {
    try {
      return new FieldWriter((long) ENVELOPE + mostWritten(large))
          .put(Json.PAYLOAD, payload)
          .toBytes();
    } catch (LimitedBytes.Full e) {
      return null;
    }
  }

  private static boolean isOptional(Object value) {
    return value instanceof Optional
        || value instanceof OptionalInt
        || value instanceof OptionalLong
        || value instanceof OptionalDouble;
  }

  private static void requireFinite(String path, @Nullable Object value) {
    if (value instanceof Map<?, ?> fields) {
      fields.forEach((name, each) -> requireFinite(PayloadErrors.field(path, name), each));
    } else if (value instanceof Collection<?> elements) {
      int index = 0;
      for (Object each : elements) {
        requireFinite(path + "[" + index++ + "]", each);
      }
    } else if (value instanceof Number number
        && !(value instanceof BigInteger)
        && !Double.isFinite(number.doubleValue())) {
      throw new UnusableValueException(
          "%s is %s, which %s. Pass it as a string"
              .formatted(
                  PayloadErrors.subject(path),
                  number,
                  Payloads.isNonFinite(number)
                      ? "JSON cannot represent"
                      : "is too large for a double"));
    }
  }
}
