package io.agentsync.internal.codec;

import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.agentsync.internal.codec.LostFields.Reason;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.ser.bean.BeanSerializerBase;
import tools.jackson.databind.ser.impl.UnknownSerializer;

/**
 * What the mapper does with one of the application's classes: which properties it writes, and which
 * fields it would lose. Fields are matched with properties by name. If the names leave a doubt,
 * only a value can tell, which is up to {@link LossCheck}.
 */
final class ClassMapping {

  /**
   * Something that the mapper writes.
   *
   * @param name empty if its JSON stands for the whole object, as with {@code @JsonValue}
   * @param included the properties of its value that are written
   * @param custom whether the application's own code writes its value
   */
  record Property(String name, AnnotatedMember member, Predicate<String> included, boolean custom) {

    boolean isNamedLike(Field field) {
      String stem = LostFields.stem(field.getName());
      return stem.equals(LostFields.stem(name)) || stem.equals(LostFields.stem(member.getName()));
    }
  }

  /** A field that may or may not arrive. If no getter has its name, others may return it. */
  record Doubt(Field field, boolean hasGetter, List<Property> otherGetters) {}

  private static final ClassValue<ClassMapping> KNOWN =
      new ClassValue<>() {
        @Override
        protected ClassMapping computeValue(Class<?> type) {
          return new ClassMapping(type);
        }
      };

  final List<Property> properties = new ArrayList<>();
  final List<Doubt> doubts = new ArrayList<>();

  /** Whether the mapper writes the class property by property. */
  final boolean isBean;

  /** Whether the application's own code decides how the class is written. */
  final boolean isCustom;

  /** Whether an object is written only once, and then referred to. */
  final boolean usesObjectIds;

  private final Class<?> type;
  private final List<String> withoutGetter = new ArrayList<>();
  private final List<String> withoutSetter = new ArrayList<>();
  private final boolean needsJackson2;
  private final Optional<String> ignoredOnClass;
  private final Map<String, String> ignoredOnProperties = new LinkedHashMap<>();

  static ClassMapping of(Class<?> type) {
    return KNOWN.get(type);
  }

  private ClassMapping(Class<?> type) {
    this.type = type;
    SerializationContext context = PayloadMapper.get()._serializationContext();
    SerializationConfig config = context.getConfig();
    JavaType javaType = context.constructType(type);
    BeanDescription bean = context.introspectBeanDescription(javaType);
    ValueSerializer<?> serializer = context.findValueSerializer(javaType);
    AnnotatedMember value = bean.findJsonValueAccessor();
    boolean ownSerializer = isCustom(config, bean.getClassInfo(), javaType);
    isCustom = ownSerializer || value != null;
    isBean =
        !isCustom
            && (serializer instanceof BeanSerializerBase
                || serializer instanceof UnknownSerializer);
    usesObjectIds = bean.getClassInfo().hasAnnotation(JsonIdentityInfo.class);
    needsJackson2 = !ownSerializer && Jackson2Annotations.writesItself(type);
    ignoredOnClass = ownSerializer ? Optional.empty() : Jackson2Annotations.changingJson(bean);
    if (isBean) {
      serializer.properties().forEachRemaining(it -> add(config, it.getName(), it.getMember()));
      if (!type.isEnum()) {
        matchFields(config, bean);
      }
    } else if (value != null && !ownSerializer) {
      add(config, "", value);
    }
  }

  private void add(SerializationConfig config, String name, AnnotatedMember member) {
    boolean custom = isCustom(config, member, member.getType());
    properties.add(new Property(name, member, LostFields.included(config, member), custom));
    Jackson2Annotations.changingJson(member).ifPresent(it -> ignoredOnProperties.put(name, it));
  }

  private static boolean isCustom(
      SerializationConfig config, Annotated element, JavaType declared) {
    AnnotationIntrospector annotations = config.getAnnotationIntrospector();
    return annotations.findSerializer(config, element) != null
        || annotations.findContentSerializer(config, element) != null
        || annotations.findSerializationConverter(config, element) != null
        || (element instanceof AnnotatedMember member
            && annotations.findSerializationContentConverter(config, member) != null)
        || !annotations.refineSerializationType(config, element, declared).equals(declared);
  }

  private void matchFields(SerializationConfig config, BeanDescription bean) {
    List<Field> all = LostFields.fieldsOf(type).toList();
    List<Property> others =
        properties.stream().filter(it -> all.stream().noneMatch(it::isNamedLike)).toList();
    BeanDeserializerBase reader = reader(bean.getType());
    Predicate<Property> settable =
        it ->
            reader != null
                && (it.member().equals(bean.findAnyGetter())
                    ? reader.hasAnySetter()
                    : reader.hasProperty(it.name()));
    for (Field field : LostFields.expected(config, bean)) {
      if (LostFields.isOfJdk(field.getDeclaringClass())) {
        continue;
      }
      Property own = properties.stream().filter(it -> it.isNamedLike(field)).findAny().orElse(null);
      boolean hasSibling = own != null && all.stream().filter(own::isNamedLike).count() > 1;
      if (own == null || hasSibling) {
        List<Property> getters =
            own != null
                ? properties
                : others.stream().filter(it -> settable.test(it) || canReturn(it, field)).toList();
        boolean mayBeLock =
            field.getGenericType() == Object.class && Modifier.isFinal(field.getModifiers());
        if (getters.isEmpty() && !mayBeConstant(field) && !mayBeLock) {
          withoutGetter.add(field.getName());
        } else {
          doubts.add(new Doubt(field, false, getters));
        }
      } else if (reader != null && !settable.test(own) && !isReadOnly(config, bean, own)) {
        doubts.add(new Doubt(field, true, List.of()));
        if (PlainTypes.isContainer(field.getType())
            && usesOnlySetters(reader)
            && others.stream().noneMatch(settable)) {
          withoutSetter.add(field.getName());
        }
      }
    }
  }

  /** Returns null if the application's own code reads the class, or if nothing can. */
  private static @Nullable BeanDeserializerBase reader(JavaType type) {
    try {
      DeserializationContext context = PayloadMapper.get()._deserializationContext();
      return FieldSpellings.unwrap(context.findNonContextualValueDeserializer(type))
                  instanceof BeanDeserializerBase bean
              && bean.getValueInstantiator().canInstantiate()
              && !bean.getValueInstantiator().canCreateUsingDelegate()
              && bean.getPropertyCount() > 0
          ? bean
          : null;
    } catch (JacksonException | IllegalArgumentException unreadable) {
      return null;
    }
  }

  private static boolean usesOnlySetters(BeanDeserializerBase reader) {
    ValueInstantiator creator = reader.getValueInstantiator();
    return creator.canCreateUsingDefault()
        && !creator.canCreateFromObjectWith()
        && creator.getValueClass().equals(reader.handledType())
        && !reader.hasAnySetter();
  }

  private static boolean isReadOnly(
      SerializationConfig config, BeanDescription bean, Property property) {
    AnnotationIntrospector annotations = config.getAnnotationIntrospector();
    return annotations.findPropertyAccess(config, property.member())
            == JsonProperty.Access.READ_ONLY
        || annotations
            .findPropertyIgnoralByName(config, bean.getClassInfo())
            .findIgnoredForDeserialization()
            .contains(property.name());
  }

  private static boolean canReturn(Property getter, Field field) {
    Class<?> returned = boxed(getter.member().getRawType());
    Class<?> held = boxed(field.getType());
    return returned.isAssignableFrom(held)
        || held.isAssignableFrom(returned)
        || returned == Optional.class;
  }

  private static Class<?> boxed(Class<?> type) {
    return MethodType.methodType(type).wrap().returnType();
  }

  /** Such a field has the same value in the reader's object, unless it comes from a clock. */
  private boolean mayBeConstant(Field field) {
    Class<?> held = field.getType();
    return Modifier.isFinal(field.getModifiers())
        && (held.isPrimitive() || held.isEnum() || held == String.class)
        && Arrays.stream(type.getDeclaredConstructors())
            .allMatch(it -> it.getParameterCount() == 0);
  }

  /**
   * Refuses the class if its JSON is incomplete or wrong, whatever the value.
   *
   * @param included the properties that are written at this place
   */
  void refuseWriting(Predicate<String> included) {
    if (needsJackson2) {
      throw Jackson2Annotations.refusalOfSerializable(type);
    }
    Optional<String> ignored =
        ignoredOnClass.or(() ->
            ignoredOnProperties.entrySet().stream()
                .filter(it -> included.test(it.getKey()))
                .map(it -> it.getValue() + onField(it.getKey()))
                .findFirst());
    if (ignored.isPresent()) {
      throw Jackson2Annotations.refusal(type, ignored.get());
    }
    refuse(Reason.NO_GETTER, withoutGetter, included);
  }

  private static String onField(String name) {
    return name.isEmpty() ? "" : " on " + PayloadErrors.subject(name);
  }

  /** Refuses the class if reading its JSON would skip a field, whatever the value. */
  void refuseReading(Predicate<String> included) {
    refuse(Reason.NO_SETTER, withoutSetter, included);
  }

  private void refuse(Reason reason, List<String> fields, Predicate<String> included) {
    List<String> lost = fields.stream().filter(included).toList();
    if (!lost.isEmpty()) {
      throw reason.of(type, lost);
    }
  }
}
