package io.agentsync.internal.codec;

import io.agentsync.model.AgentSyncException;
import io.agentsync.model.StoreException;
import io.agentsync.model.text.Payloads;
import io.agentsync.model.text.StoredPayload;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.exc.MismatchedInputException;

/**
 * Reads the JSON object or array that a string holds, because a command can only print text. Its
 * errors have no cause, in which the JSON library would quote the text with its secrets.
 */
final class PrintedJson {

  private static final int LONGEST_QUOTE = 80;
  private static final int LONGEST_REASON = 500;

  private PrintedJson() {}

  static <T> T read(Type type, Object payload, String what, Function<Object, T> conversion) {
    try {
      return conversion.apply(payload);
    } catch (StoreException e) {
      throw e;
    } catch (AgentSyncException e) {
      if (!(payload instanceof StoredPayload stored
          ? stored.isText()
          : payload instanceof String)) {
        throw e;
      }
      String text = (String) Payloads.parse(payload);
      if (!hasParts(type)) {
        throw e.getCause() instanceof MismatchedInputException
            ? new AgentSyncException(reason(e))
            : quoting(text, e);
      }
      try {
        return readWithin(text, conversion);
      } catch (DamagedRecordException notJson) {
        // Any other failure may have a reason of its own, such as a constructor's objection.
        String start =
            e.getCause() instanceof MismatchedInputException
                ? "%s cannot be read as %s.".formatted(what, type.getTypeName())
                : reason(e);
        throw new AgentSyncException(
            "%s It is the text \"%s\", which %s. Make sure that the agent sends one JSON object or array and nothing else, or read it as a String."
                .formatted(
                    start,
                    PayloadErrors.shown(text, LONGEST_QUOTE),
                    PayloadErrors.shown(notJson.reason(), LONGEST_REASON)));
      }
    }
  }

  private static <T> T readWithin(String text, Function<Object, T> conversion)
      throws DamagedRecordException {
    Object value = Json.readValue(text.startsWith("\uFEFF") ? text.substring(1) : text);
    if (!(value instanceof Map || value instanceof List)) {
      throw new DamagedRecordException("is not a JSON object or array");
    }
    try {
      // Writing it applies the checks that the sender of an object would have had to pass.
      return conversion.apply(PayloadWriter.withoutLimit(value).orElseThrow());
    } catch (UnusableValueException e) {
      throw new DamagedRecordException("cannot be used: " + e.getMessage());
    } catch (AgentSyncException e) {
      throw quoting(text, e);
    }
  }

  /** The mapper would also turn an array into a single value, such as [2024, 1, 2] into a date. */
  private static boolean hasParts(Type type) {
    Type raw = type instanceof ParameterizedType generic ? generic.getRawType() : type;
    return !(raw instanceof Class<?> simple)
        || simple.isArray()
        || simple == Optional.class
        || Iterable.class.isAssignableFrom(simple)
        || Map.class.isAssignableFrom(simple)
        || !(simple.isEnum() || LostFields.isOfJdk(simple));
  }

  private static AgentSyncException quoting(String text, AgentSyncException failure) {
    return new AgentSyncException(
        "%s It is the text \"%s\"."
            .formatted(reason(failure), PayloadErrors.shown(text, LONGEST_QUOTE)));
  }

  private static String reason(AgentSyncException failure) {
    return PayloadErrors.shown(String.valueOf(failure.getMessage()), LONGEST_REASON);
  }
}
