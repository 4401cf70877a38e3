package io.agentsync.internal.codec;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.CreatorProperty;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;

/**
 * Warns once for each class whose constructor gets 0 or false for a field that a payload lacks.
 * Jackson 3.1 refuses such a payload, but an application may bring a later version, which does not.
 */
final class MissingPrimitives extends ValueDeserializerModifier {
  private static final long serialVersionUID = 1L;

  /** For each class, the names and types of the fields that the current conversion has missed. */
  private static final ScopedValue<Map<Class<?>, Map<String, Class<?>>>> MISSING =
      ScopedValue.newInstance();

  private static final ClassValue<AtomicBoolean> WARNED =
      new ClassValue<>() {
        @Override
        protected AtomicBoolean computeValue(Class<?> type) {
          return new AtomicBoolean();
        }
      };

  /** Runs a conversion by a mapper that has this modifier, and warns only if it succeeds. */
  static Object watch(Supplier<Object> conversion) {
    Map<Class<?>, Map<String, Class<?>>> missing = new LinkedHashMap<>();
    Object value = ScopedValue.where(MISSING, missing).call(conversion::get);
    missing.forEach(MissingPrimitives::warnAbout);
    return value;
  }

  private static void warnAbout(Class<?> type, Map<String, Class<?>> fields) {
    if (!WARNED.get(type).getAndSet(true)) {
      LoggerFactory.getLogger(MissingPrimitives.class)
          .warn(
              "Reading a payload or result as {} uses 0 or false for the fields that are missing: {}. If they are new or optional, declare {}, to get null instead. Otherwise, make sure that all agents use the same type.",
              type.getName(),
              String.join(", ", fields.keySet()),
              fields.entrySet().stream()
                  .map(it -> it.getKey() + " as " + PayloadErrors.wrapperOf(it.getValue()))
                  .collect(Collectors.joining(", ")));
    }
  }

  @Override
  public ValueDeserializer<?> modifyDeserializer(
      DeserializationConfig config, BeanDescription.Supplier type, ValueDeserializer<?> usual) {
    return type.getBeanClass().isPrimitive() ? new Watched(usual, null) : usual;
  }

  /** Reads a primitive as usual, and notes when the mapper supplies a value for a parameter. */
  private static final class Watched extends DelegatingDeserializer {
    private final @Nullable CreatorProperty parameter;

    Watched(ValueDeserializer<?> usual, @Nullable CreatorProperty parameter) {
      super(usual);
      this.parameter = parameter;
    }

    @Override
    protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> usual) {
      return new Watched(usual, parameter);
    }

    @Override
    public ValueDeserializer<?> createContextual(
        DeserializationContext context, @Nullable BeanProperty property) {
      ValueDeserializer<?> usual = super.createContextual(context, property).getDelegatee();
      return property instanceof CreatorProperty it && !it.isIgnorable()
          ? new Watched(usual, it)
          : usual;
    }

    @Override
    public Object getAbsentValue(DeserializationContext context) {
      Object value = super.getAbsentValue(context);
      if (parameter != null && MISSING.isBound()) {
        MISSING
            .get()
            .computeIfAbsent(
                parameter.getMember().getDeclaringClass(), any -> new LinkedHashMap<>())
            .put(parameter.getName(), parameter.getType().getRawClass());
      }
      return value;
    }
  }
}
