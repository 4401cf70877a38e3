package io.agentsync.internal.codec;

import io.agentsync.model.AgentSyncException;
import io.agentsync.model.text.Payloads;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.introspect.AnnotatedField;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.ValueSerializerModifier;

/** Writes and reads payloads that are not JDK types, using the JSON library's mapper. */
final class PayloadMapper {

  /**
   * Creates the mapper for the first such payload only. That takes longer than a whole generation,
   * and fails beside older annotations of Jackson, which some frameworks require.
   */
  private static final class Lazy {
    static final JsonMapper MAPPER =
        JsonMapper.builder(Json.Library.FACTORY)
            .addModule(new SimpleModule().setSerializerModifier(new HiddenFieldsCheck()))
            .addModule(PayloadNumbers.module())
            .addModule(
                new SimpleModule("missing-primitives")
                    .setDeserializerModifier(new MissingPrimitives()))
            .addModule(
                new SimpleModule("field-spellings")
                    .setDeserializerModifier(new FieldSpellings.Everywhere()))
            .addModule(Jackson2Module.create())
            .addModule(TokenUsageModule.create())
            .addHandler(new SkippedFields())
            .addHandler(new ZonedTimes())
            .annotationIntrospector(new PayloadAnnotations())
            .enable(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID)
            .disable(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
            .build();
  }

  /**
   * Omits the getters of {@link DatalessTypes}, and refuses objects of which nothing would arrive.
   * {@link LossCheck} covers the others.
   */
  private static final class HiddenFieldsCheck extends ValueSerializerModifier {
    private static final long serialVersionUID = 1L;

    @Override
    public List<BeanPropertyWriter> changeProperties(
        SerializationConfig config,
        BeanDescription.Supplier described,
        List<BeanPropertyWriter> properties) {
      List<BeanPropertyWriter> visible = new ArrayList<>(properties);
      for (BeanPropertyDefinition property : described.get().findProperties()) {
        if (!described.getBeanClass().isRecord() && isOnlyATool(property)) {
          visible.removeIf(it -> it.getName().equals(property.getName()));
        }
      }
      Class<?> type = described.getBeanClass();
      DeferredValue.refuse(type);
      if (visible.isEmpty() && type.isSynthetic()) {
        throw new UnusableValueException("a lambda is not a value. Call it, and pass its result");
      }
      if (visible.isEmpty() && described.get().findAnyGetter() == null) {
        List<Field> lost = LostFields.expected(config, described.get());
        if (!lost.isEmpty()) {
          throw LostFields.Reason.NO_GETTER.of(type, lost.stream().map(Field::getName).toList());
        }
      }
      return visible;
    }

    /** An object that is given its clock from outside would be left without one. */
    private static boolean isOnlyATool(BeanPropertyDefinition property) {
      AnnotatedField field = property.getField();
      boolean isAssignable =
          field != null && field.isPublic() && !Modifier.isFinal(field.getModifiers());
      return DatalessTypes.contain(property.getRawPrimaryType())
          && !isAssignable
          && !property.hasSetter()
          && !property.hasConstructorParameter()
          && !property.isExplicitlyIncluded();
    }
  }

  private PayloadMapper() {}

  /** Returns the mapper, or throws a {@link LinkageError} if the annotations are too old for it. */
  static JsonMapper get() {
    return Lazy.MAPPER;
  }

  /** Returns what a reader would get for a value, or empty if writing or reading it would fail. */
  static Optional<Object> copy(Object value, Type type) {
    try {
      Object json = PayloadWriter.withoutLimit(value).orElseThrow().parse();
      UnrelatedObjects.refuseWithin(type, json, PayloadMapper::get);
      return Optional.ofNullable(
          MissingPrimitives.watch(() -> get().convertValue(json, get().constructType(type))));
    } catch (RuntimeException | LinkageError e) {
      return Optional.empty();
    }
  }

  static void write(JsonGenerator out, Object value) {
    DeferredValue.refuse(value.getClass());
    if (!isThere()) {
      throw tooOld(value.getClass());
    }
    try {
      Lazy.MAPPER.writeValue(out, value);
    } catch (NoSuchFieldError olderAnnotations) {
      throw tooOld(value.getClass());
    }
  }

  /** Refuses a class that needs the mapper, if the annotations are too old for that. */
  static void requireFor(Class<?> type) {
    boolean isPlain = (type.isRecord() || type.isEnum()) && PlainTypes.contain(type);
    if (!isPlain && !LostFields.isOfJdk(type) && !Jackson2Trees.isNode(type) && !isThere()) {
      throw tooOld(type);
    }
  }

  /** Converts a payload that was read from a journal. */
  @SuppressWarnings("unchecked") // Class.cast would refuse the value of a primitive type.
  static <T> T read(Class<T> type, Object payload, String what) {
    return (T) convert(type, payload, what);
  }

  /** Like {@link #read}, for a type that may be generic. */
  static Object convert(Type type, Object payload, String what) {
    try {
      UnrelatedObjects.refuseWithin(type, payload, PayloadMapper::get);
      return convertWithOrWithoutMapper(type, payload);
    } catch (UnusableValueException e) {
      throw new AgentSyncException(
          "%s cannot be read as %s: %s.".formatted(what, type.getTypeName(), e.getMessage()));
    } catch (JacksonException | IllegalArgumentException | DateTimeException e) {
      throw new AgentSyncException(
          "%s cannot be read as %s: %s."
              .formatted(
                  what,
                  type.getTypeName(),
                  PayloadErrors.ofReading(e, payload, PayloadMapper::get)),
          e);
    }
  }

  private static Object convertWithOrWithoutMapper(Type type, Object payload) {
    try {
      if (isThere()) {
        return MissingPrimitives.watch(() -> SkippedFields.convert(Lazy.MAPPER, payload, type));
      }
    } catch (NoSuchFieldError olderAnnotations) {
      // Some versions are recent enough to create the mapper, but lack a constant that it uses.
    }
    return Objects.requireNonNull(ValueReader.read(type, payload));
  }

  private static boolean isThere() {
    try {
      return Lazy.MAPPER != null;
    } catch (LinkageError e) {
      return false;
    }
  }

  private static UnusableValueException tooOld(Type type) {
    return UnusableValueException.ofType(
        "%s needs jackson-annotations 2.21 or later, which is not on the class path. Copy its data into a plain record, or add that version"
            .formatted(type.getTypeName()));
  }

  /**
   * Reads records, and what is usually in them, as the JSON library's mapper does. It stands in for
   * the mapper beside annotations of Jackson that are too old for it.
   */
  static final class ValueReader {

    private static final Map<Class<?>, Function<String, Object>> FROM_TEXT =
        Map.ofEntries(
            Map.entry(Byte.class, Byte::valueOf),
            Map.entry(Short.class, Short::valueOf),
            Map.entry(Integer.class, Integer::valueOf),
            Map.entry(Long.class, Long::valueOf),
            Map.entry(Float.class, Float::valueOf),
            Map.entry(Double.class, Double::valueOf),
            Map.entry(BigInteger.class, BigInteger::new),
            Map.entry(BigDecimal.class, BigDecimal::new),
            Map.entry(Character.class, text -> text.charAt(0)),
            Map.entry(UUID.class, UUID::fromString),
            Map.entry(URI.class, URI::create),
            Map.entry(Path.class, uri -> Path.of(URI.create(uri))),
            Map.entry(Duration.class, Duration::parse),
            Map.entry(Instant.class, Instant::parse),
            Map.entry(LocalDate.class, LocalDate::parse),
            Map.entry(LocalTime.class, LocalTime::parse),
            Map.entry(LocalDateTime.class, LocalDateTime::parse),
            Map.entry(OffsetDateTime.class, OffsetDateTime::parse),
            Map.entry(ZonedDateTime.class, ZonedDateTime::parse));

    private static final Set<Type> GENERIC =
        Set.of(Optional.class, Collection.class, List.class, Set.class, Map.class);

    private ValueReader() {}

    /**
     * Converts JDK values that were read from a journal.
     *
     * @throws IllegalArgumentException if the value has another form
     * @throws java.time.DateTimeException if it should be a time but is not
     * @throws UnusableValueException if only the mapper knows the type, or a primitive is missing
     */
    static @Nullable Object read(Type type, @Nullable Object value) {
      if (type instanceof ParameterizedType generic) {
        return read(generic, value);
      }
      if (!(type instanceof Class<?> simple)) {
        throw tooOld(type);
      }
      if (Jackson2Trees.isNode(simple)) {
        return Jackson2Trees.toNode(simple, value);
      }
      if (value == null) {
        if (simple.isPrimitive()) {
          throw new UnusableValueException(PayloadErrors.missingPrimitive("it", simple));
        }
        return null;
      }
      if (simple.isRecord() && value instanceof Map<?, ?> fields) {
        return record(simple, fields);
      }
      Class<?> boxed = MethodType.methodType(simple).wrap().returnType();
      Object plain = Payloads.plain(value);
      return boxed.isInstance(plain) ? plain : ofText(boxed, String.valueOf(value));
    }

    private static @Nullable Object read(ParameterizedType type, @Nullable Object value) {
      if (!GENERIC.contains(type.getRawType())) {
        throw tooOld(type);
      }
      Type[] of = type.getActualTypeArguments();
      if (type.getRawType() == Optional.class) {
        return Optional.ofNullable(read(of[0], value));
      } else if (of.length == 1 && value instanceof Collection<?> values) {
        List<@Nullable Object> read = new ArrayList<>();
        values.forEach(each -> read.add(read(of[0], each)));
        return type.getRawType() == Set.class ? new LinkedHashSet<>(read) : read;
      } else if (of.length == 2 && value instanceof Map<?, ?> fields) {
        Map<@Nullable Object, @Nullable Object> read = new LinkedHashMap<>();
        fields.forEach((name, each) -> read.put(read(of[0], name), read(of[1], each)));
        return read;
      } else if (value == null) {
        return null;
      }
      throw new IllegalArgumentException(value + " does not fit the type " + type.getTypeName());
    }

    private static Object record(Class<?> type, Map<?, ?> fields) {
      if (!PlainTypes.contain(type)) {
        throw tooOld(type);
      }
      RecordComponent[] components = type.getRecordComponents();
      List<String> names = Stream.of(components).map(RecordComponent::getName).toList();
      FieldSpellings.refuseAlike(
          type,
          fields.keySet().stream().map(String::valueOf).filter(it -> !names.contains(it)).toList(),
          names.stream().filter(it -> !fields.containsKey(it)).toList());
      Class<?>[] types = new Class<?>[components.length];
      Object[] values = new Object[components.length];
      for (int i = 0; i < components.length; i++) {
        types[i] = components[i].getType();
        values[i] = component(components[i], fields.get(components[i].getName()));
      }
      try {
        Constructor<?> constructor = type.getDeclaredConstructor(types);
        constructor.setAccessible(true);
        return constructor.newInstance(values);
      } catch (ReflectiveOperationException e) {
        throw new IllegalArgumentException(e);
      }
    }

    private static @Nullable Object component(RecordComponent component, @Nullable Object value) {
      try {
        return read(component.getGenericType(), value);
      } catch (UnusableValueException e) {
        throw e.within(component.getName());
      } catch (IllegalArgumentException | DateTimeException e) {
        throw new IllegalArgumentException(
            "%s does not fit the type %s"
                .formatted(
                    PayloadErrors.subject(component.getName()),
                    component.getType().getSimpleName()),
            e);
      }
    }

    private static Object ofText(Class<?> type, String text) {
      if (type.isEnum()) {
        return Arrays.stream(type.getEnumConstants())
            .filter(constant -> constant.toString().equals(text))
            .findFirst()
            .orElseThrow(() -> new IllegalArgumentException(text));
      }
      Function<String, Object> parser = FROM_TEXT.get(type);
      if (parser == null) {
        throw tooOld(type);
      }
      return parser.apply(ZonedTimes.textFor(type, text));
    }
  }
}
