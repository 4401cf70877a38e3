package io.agentsync.model;

import io.agentsync.model.text.PayloadReader;
import io.agentsync.model.text.Payloads;
import io.agentsync.model.text.StoredPayload;
import io.agentsync.model.text.Throwables;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A type of results that a {@code Class} cannot express. Create one as an anonymous subclass:
 * {@code new ResultType<List<Finding>>() {}}.
 *
 * @param <T> the type of the results
 */
@SuppressWarnings("UnusedTypeParameter") // It is read by reflection.
public abstract class ResultType<T> {

  private final Type type;
  private final Optional<ResultMapper> mapper;

  /**
   * Captures the type argument of the subclass.
   *
   * @throws InvalidRequestException if there is none, or it contains a type variable
   */
  protected ResultType() {
    Type declared = getClass().getGenericSuperclass();
    if (!(declared instanceof ParameterizedType generic)
        || !generic.getRawType().equals(ResultType.class)
        || !isConcrete(generic)) {
      throw new InvalidRequestException(
          "%s does not say which classes the results have. Name them, as in new ResultType<List<Finding>>() {}."
              .formatted(declared.getTypeName()));
    }
    this.type = generic.getActualTypeArguments()[0];
    this.mapper = Optional.empty();
  }

  private ResultType(Type type, Optional<ResultMapper> mapper) {
    this.type = type;
    this.mapper = mapper;
  }

  /** Returns the type that a class stands for. */
  public static <T> ResultType<T> of(Class<T> type) {
    return new ResultType<T>(InternalModel.require("type", type), Optional.empty()) {};
  }

  /** Returns the same type, whose results a mapper reads. */
  final ResultType<T> readBy(Optional<ResultMapper> other) {
    return new ResultType<T>(type, other) {};
  }

  Optional<ResultMapper> mapper() {
    return mapper;
  }

  private static boolean isConcrete(Type type) {
    if (type instanceof ParameterizedType generic) {
      return Arrays.stream(generic.getActualTypeArguments()).allMatch(ResultType::isConcrete);
    }
    if (type instanceof WildcardType wildcard) {
      return isConcrete(wildcard.getUpperBounds()[0]);
    }
    return type instanceof GenericArrayType array
        ? isConcrete(array.getGenericComponentType())
        : type instanceof Class;
  }

  /** Returns the captured type. */
  public final Type type() {
    return type;
  }

  /**
   * Returns whether a worker may succeed without a result, as with {@code Object} and {@code Void}.
   */
  public final boolean allowsNoResult() {
    return type.equals(Object.class) || type.equals(Void.class);
  }

  /**
   * Converts a stored result.
   *
   * @param what how to refer to the result in an error message
   * @throws AgentSyncException if the result does not match this type
   */
  @SuppressWarnings("unchecked") // It is converted to the type that T stands for.
  final T read(Object stored, String what) {
    Object value =
        mapper.isPresent() && stored instanceof StoredPayload payload
            ? mapped(mapper.get(), payload, what)
            : PayloadReader.get().convert(type, Payloads.parse(stored), what);
    if (value == null) {
      throw new AgentSyncException("%s is null when it is read as %s.".formatted(what, this));
    }
    if (mapper.isEmpty()) {
      PayloadReader.get().requireSentClasses(stored, value, what);
    }
    return (T) value;
  }

  private @Nullable Object mapped(ResultMapper own, StoredPayload stored, String what) {
    Object value;
    String json = stored.json();
    try {
      value = own.read(json, type);
    } catch (Exception | LinkageError e) {
      throw unreadable(what, "threw " + Throwables.inOneLine(e));
    }
    if (value != null
        && type instanceof Class<?> simple
        && !simple.isPrimitive()
        && !simple.isInstance(value)) {
      throw unreadable(what, "returned a " + value.getClass().getName());
    }
    return value;
  }

  private AgentSyncException unreadable(String what, String reason) {
    return new AgentSyncException(
        "%s cannot be read as %s: the result mapper %s.".formatted(what, this, reason));
  }

  @Override
  public final String toString() {
    return type instanceof Class<?> simple ? simple.getSimpleName() : type.getTypeName();
  }
}
