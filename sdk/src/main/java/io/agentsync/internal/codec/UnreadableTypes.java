package io.agentsync.internal.codec;

import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.AbstractDeserializer;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.bean.BeanDeserializer;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.deser.impl.InnerClassProperty;
import tools.jackson.databind.deser.std.ContainerDeserializerBase;
import tools.jackson.databind.deser.std.ReferenceTypeDeserializer;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.util.ClassUtil;

/**
 * Finds what a class lacks if the mapper can write its objects, but cannot build them again: before
 * the work, from the type alone, or else after a read has failed.
 */
final class UnreadableTypes {

  private static final String REMEDIES =
      "Use a record, or annotate a constructor with @JsonCreator and each parameter with @JsonProperty(\"its field\"), or provide setters and a constructor without parameters";

  private static final String INNER =
      "is an inner class, which Jackson cannot create. Make it static, also in a compact source file, or use a record";
  private static final String LOCAL =
      "is a local or anonymous class, which Jackson cannot create. Use a record or a static class";
  private static final String ABSTRACT =
      "is abstract, and nothing says which class to create. Use a concrete type, or annotate it with @JsonTypeInfo and @JsonSubTypes";
  private static final String NO_CONSTRUCTOR =
      "has no constructor that Jackson can use. " + REMEDIES;

  private final DeserializationContext context = PayloadMapper.get()._deserializationContext();
  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());

  private UnreadableTypes() {}

  /**
   * Refuses a result type, or a type of its elements, that cannot be created. A field may well stay
   * null or empty, so within an object only an inner class is refused, which is always a mistake.
   */
  static void refuse(JavaType type) {
    UnreadableTypes check = new UnreadableTypes();
    ValueDeserializer<?> reader;
    try {
      reader = check.context.findContextualValueDeserializer(type, null);
    } catch (InvalidDefinitionException e) {
      // Every read begins with this step.
      Class<?> culprit = e.getType() == null ? Object.class : e.getType().getRawClass();
      throw isLocal(culprit)
          ? refusal(culprit, LOCAL)
          : UnusableValueException.unreadable(PayloadErrors.ofDefinition(e));
    }
    check.visit(type, reader, "", true);
  }

  private static boolean isLocal(Class<?> type) {
    return (type.isLocalClass() || type.isAnonymousClass())
        && !Modifier.isStatic(type.getModifiers());
  }

  private static UnusableValueException refusal(Class<?> type, String lack) {
    return UnusableValueException.unreadable(type.getName() + " " + lack);
  }

  private void visit(JavaType type, ValueDeserializer<?> given, String path, boolean required) {
    if (type.getTypeHandler() != null || context.findTypeDeserializer(type) != null) {
      return;
    }
    ValueDeserializer<?> reader = FieldSpellings.unwrap(given);
    String lack = lackOf(type.getRawClass(), reader, required);
    if (lack != null) {
      throw refusal(type.getRawClass(), lack).within(path);
    }
    if (!seen.add(reader)) {
      return;
    }
    if (reader instanceof BeanDeserializerBase bean) {
      visitFields(type.getRawClass(), bean, path);
    } else if (reader instanceof ContainerDeserializerBase<?> container) {
      ValueDeserializer<?> elements = container.getContentDeserializer();
      if (elements != null) {
        visit(container.getContentType(), elements, path, required);
      }
    } else if (reader instanceof ReferenceTypeDeserializer) {
      JavaType content = type.getContentType();
      visit(content, context.findNonContextualValueDeserializer(content), path, required);
    }
  }

  private void visitFields(Class<?> type, BeanDeserializerBase bean, String path) {
    if (LostFields.isOfJdk(type)) {
      return;
    }
    List<String> written = writtenNames(type);
    bean.properties()
        .forEachRemaining(field -> {
          // The mapper can create a bean's own inner class, and can fill an existing object.
          if (written.contains(field.getName())
              && field.hasValueDeserializer()
              && !(field instanceof InnerClassProperty)
              && field.getMetadata().getMergeInfo() == null) {
            visit(
                field.getType(),
                field.getValueDeserializer(),
                PayloadErrors.field(path, field.getName()),
                false);
          }
        });
  }

  private static List<String> writtenNames(Class<?> type) {
    return ClassMapping.of(type).properties.stream().map(ClassMapping.Property::name).toList();
  }

  private static @Nullable String lackOf(
      Class<?> type, ValueDeserializer<?> reader, boolean required) {
    if (reader instanceof AbstractDeserializer) {
      return required ? ABSTRACT : null;
    }
    ValueInstantiator creator =
        reader instanceof ValueInstantiator.Gettable it ? it.getValueInstantiator() : null;
    if (creator == null || LostFields.isOfJdk(type)) {
      return null;
    } else if (ClassUtil.isNonStaticInnerClass(type) && !creator.canInstantiate()) {
      return isLocal(type) ? LOCAL : INNER;
    }
    return required && reader instanceof BeanDeserializerBase bean ? lackOf(type, bean) : null;
  }

  private static @Nullable String lackOf(Class<?> type, BeanDeserializerBase bean) {
    ValueInstantiator creator = bean.getValueInstantiator();
    if (!creator.canInstantiate()) {
      return NO_CONSTRUCTOR;
    } else if (!ClassMapping.of(type).isBean
        || Throwable.class.isAssignableFrom(type)
        || creator.canCreateFromObjectWith()
        || creator.canCreateUsingDelegate()
        || creator.canCreateUsingArrayDelegate()) {
      return null;
    } else if (!creator.canCreateUsingDefault()) {
      return NO_CONSTRUCTOR;
    }
    Set<String> read = new HashSet<>();
    bean.collectAllPropertyNamesTo(read);
    List<String> written = writtenNames(type);
    return read.isEmpty() && !written.isEmpty() && !bean.hasAnySetter() ? noSetters(written) : null;
  }

  private static String noSetters(List<String> fields) {
    return "has no setters or named constructor parameters for the fields %s. %s"
        .formatted(PayloadErrors.listed(fields), REMEDIES);
  }

  /** Returns why an object was not read as a class, or empty if the class is not at fault. */
  static Optional<String> explain(Class<?> type, Map<?, ?> object, Supplier<JsonMapper> mapper) {
    if (type.isRecord() || LostFields.isOfJdk(type)) {
      return Optional.empty();
    }
    try {
      DeserializationContext context = mapper.get()._deserializationContext();
      return lackOf(context.constructType(type), object, context)
          .map(lack -> type.getSimpleName() + " " + lack);
    } catch (JacksonException | LinkageError e) {
      // The mapper cannot describe the class, so the caller's own error is all that is known.
      return Optional.empty();
    }
  }

  private static Optional<String> lackOf(
      JavaType type, Map<?, ?> object, DeserializationContext context) {
    if (!(FieldSpellings.unwrap(context.findNonContextualValueDeserializer(type))
            instanceof BeanDeserializer bean)
        || bean.getValueInstantiator().canCreateUsingDelegate()) {
      return Optional.empty();
    }
    Class<?> raw = type.getRawClass();
    if (raw.isMemberClass() && !Modifier.isStatic(raw.getModifiers())) {
      return Optional.of(INNER);
    }
    List<String> shared =
        context.introspectBeanDescription(type).findProperties().stream()
            .map(BeanPropertyDefinition::getName)
            .filter(object::containsKey)
            .toList();
    ValueInstantiator creator = bean.getValueInstantiator();
    if (shared.isEmpty() && creator.canInstantiate()) {
      // The object was written from another class.
      return Optional.empty();
    } else if (!creator.canCreateUsingDefault() && !creator.canCreateFromObjectWith()) {
      return Optional.of(NO_CONSTRUCTOR);
    } else if (shared.stream().noneMatch(bean::hasProperty)) {
      return Optional.of(noSetters(shared));
    }
    return Optional.empty();
  }
}
