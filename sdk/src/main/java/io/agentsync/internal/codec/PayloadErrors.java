package io.agentsync.internal.codec;

import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.text.FreeText;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.SafeText;
import java.lang.invoke.MethodType;
import java.lang.reflect.InaccessibleObjectException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.InputCoercionException;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.ValueInstantiationException;
import tools.jackson.databind.json.JsonMapper;

/** Explains why a payload cannot be written or read, and what to change. */
final class PayloadErrors {

  private static final int LONGEST_QUOTE = 40;
  private static final int LONGEST_LIST = 120;

  /** Far more than any quote, so that no secret is cut, but a result can have megabytes. */
  private static final int LONGEST_MASKED = 16 * 1024;

  private PayloadErrors() {}

  /**
   * Returns the error for a payload that is too large, where bytes includes what travels with it.
   */
  static InvalidRequestException tooLarge(String agent, int payloadBytes, int bytes) {
    return new InvalidRequestException(
        String.format(
            Locale.ROOT,
            "The payload of agent %s is too large: it is %d bytes (%d KiB) as JSON, which puts the"
                + " arrival over its limit of %d KiB by at least %s. Store the data elsewhere"
                + " and pass a path or a URL.",
            agent,
            payloadBytes,
            Math.round(payloadBytes / 1024.0),
            Json.LONGEST / 1024,
            Phrases.count(bytes - Json.LONGEST, "byte")),
        "its payload is too large (%s as JSON; the whole arrival must fit in %s)"
            .formatted(Phrases.count(payloadBytes, "byte"), Phrases.size(Json.LONGEST)));
  }

  /** Returns the error for a payload that was only written up to a number of bytes. */
  static InvalidRequestException farTooLarge(String agent, int written) {
    String size = Phrases.size(written);
    String limit = Phrases.size(Json.LONGEST);
    return new InvalidRequestException(
        "The payload of agent %s is too large: it is more than %s as JSON, but the whole arrival must fit in %s. Store the data elsewhere and pass a path or a URL."
            .formatted(agent, size, limit),
        "its payload is too large (over %s; the whole arrival must fit in %s)"
            .formatted(size, limit));
  }

  /** Explains why the mapper could not write a value. */
  static UnusableValueException ofWriting(JacksonException failure) {
    return chain(failure)
        .filter(UnusableValueException.class::isInstance)
        .map(UnusableValueException.class::cast)
        .findFirst()
        .orElseGet(() -> UnusableValueException.ofType(ofDefinition(failure)))
        .within(path(failure));
  }

  /** Explains why the mapper cannot handle a class. */
  static String ofDefinition(JacksonException failure) {
    return closedPackage(failure).orElseGet(() -> rootMessage(failure));
  }

  /** Explains why a payload could not be converted to a type. */
  static String ofReading(RuntimeException failure, Object payload, Supplier<JsonMapper> mapper) {
    Optional<String> closed = closedPackage(failure);
    if (closed.isPresent() || !(failure instanceof JacksonException known)) {
      return closed.orElseGet(() -> String.valueOf(failure.getMessage()));
    }
    String path = path(known);
    Class<?> expected = expectedType(known);
    Object value = valueAt(known, payload);
    Class<?> target =
        known instanceof InvalidDefinitionException e && e.getType() != null
            ? e.getType().getRawClass()
            : expected;
    Optional<String> lack =
        target != null && value instanceof Map<?, ?> object
            ? UnreadableTypes.explain(target, object, mapper)
            : Optional.empty();
    if (lack.isPresent() || expected == null) {
      return (path.isEmpty() ? "" : subject(path) + ": ")
          + lack.orElseGet(() -> rootMessage(known));
    }
    if (value == null && expected.isPrimitive()) {
      return missingPrimitive(subject(path), expected);
    }
    return "%s is %s, which does not fit the type %s. Make sure that all agents use the same type"
        .formatted(subject(path), describe(value), expected.getSimpleName());
  }

  /** Explains that a field of a primitive type needs a value. */
  static String missingPrimitive(String subject, Class<?> type) {
    return "%s is missing or null, which does not fit the type %s. If the field is new or optional, declare it as %s. Otherwise, make sure that all agents use the same type"
        .formatted(subject, type.getName(), wrapperOf(type));
  }

  static String wrapperOf(Class<?> primitive) {
    return MethodType.methodType(primitive).wrap().returnType().getSimpleName();
  }

  static String listed(Collection<?> names) {
    return FreeText.truncate(List.copyOf(names).toString(), LONGEST_LIST);
  }

  /** Names a place in a payload, given as a path such as {@code items[2].price}. */
  static String subject(String path) {
    return path.isEmpty() ? "the value" : "the field \"%s\"".formatted(path);
  }

  /** Returns the path of a field in the object at a path. */
  static String field(String path, Object name) {
    return path.isEmpty() ? name.toString() : path + "." + name;
  }

  /** Returns the remedy if the mapper was denied access to a class in a named module. */
  private static Optional<String> closedPackage(Throwable failure) {
    boolean denied =
        chain(failure)
            .anyMatch(e ->
                e instanceof IllegalAccessException || e instanceof InaccessibleObjectException);
    if (!denied || !(failure instanceof JacksonException known)) {
      return Optional.empty();
    }
    Module mapper = DatabindException.class.getModule();
    return classesOf(known).reversed().stream()
        .filter(type -> !type.getModule().isOpen(type.getPackageName(), mapper))
        .findFirst()
        .map(PayloadErrors::howToOpen);
  }

  /** Returns the classes that the mapper was working on, the outermost first. */
  private static List<Class<?>> classesOf(JacksonException failure) {
    List<Class<?>> classes = new ArrayList<>();
    for (JacksonException.Reference step : failure.getPath()) {
      Object from = step.from();
      if (from != null) {
        classes.add(from instanceof Class<?> type ? type : from.getClass());
      }
    }
    if (failure instanceof ValueInstantiationException e && e.getType() != null) {
      classes.add(e.getType().getRawClass());
    } else if (failure instanceof InvalidDefinitionException e && e.getType() != null) {
      classes.add(e.getType().getRawClass());
    }
    return classes;
  }

  private static String howToOpen(Class<?> type) {
    String module = type.getModule().getName();
    if (module.startsWith("java.") || module.startsWith("jdk.")) {
      return "%s has no JSON form. Pass its data in a record".formatted(type.getName());
    }
    return "module %s does not open the package of %s. Add the line `opens %s to io.agentsync, tools.jackson.databind;` to its module-info.java"
        .formatted(module, type.getName(), type.getPackageName());
  }

  private static @Nullable Class<?> expectedType(JacksonException failure) {
    if (failure instanceof InputCoercionException outOfRange) {
      return outOfRange.getTargetType();
    }
    return failure instanceof MismatchedInputException mismatch ? mismatch.getTargetType() : null;
  }

  private static String path(JacksonException failure) {
    String path = "";
    for (JacksonException.Reference step : failure.getPath()) {
      String name = step.getPropertyName();
      path = name == null ? path + "[" + step.getIndex() + "]" : field(path, name);
    }
    return path;
  }

  private static @Nullable Object valueAt(JacksonException failure, Object payload) {
    Object value = payload;
    for (JacksonException.Reference step : failure.getPath()) {
      int index = step.getIndex();
      if (value instanceof Map<?, ?> fields) {
        value = fields.get(step.getPropertyName());
      } else if (value instanceof List<?> elements && index >= 0 && index < elements.size()) {
        value = elements.get(index);
      }
    }
    return value;
  }

  private static String describe(@Nullable Object value) {
    if (value == null) {
      return "missing or null";
    } else if (value instanceof Map) {
      return "an object";
    } else if (value instanceof List) {
      return "an array";
    }
    String shown = shown(value.toString(), LONGEST_QUOTE);
    return value instanceof String ? "the string \"" + shown + "\"" : shown;
  }

  /** Returns the start of a user's text, with its secrets masked, on one line. */
  static String shown(String text, int limit) {
    String start = FreeText.toStore(FreeText.truncate(text, LONGEST_MASKED), limit);
    return SafeText.of(start.replace("\r", "\\r").replace("\n", "\\n"));
  }

  /** Returns the first line of the innermost message, without a period at its end. */
  private static String rootMessage(Throwable failure) {
    Throwable root = chain(failure).toList().getLast();
    String message =
        root instanceof JacksonException known ? known.getOriginalMessage() : root.getMessage();
    return Objects.requireNonNullElse(message, root.toString())
        .replaceFirst("(?s)\\.?(\\R.*)?$", "");
  }

  private static Stream<Throwable> chain(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
  }
}
