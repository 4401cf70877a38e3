package io.agentsync.internal.codec;

import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.bean.BeanDeserializer;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.json.JsonMapper;

/** Explains what a class lacks if the mapper can write its objects, but cannot build them again. */
final class ImmutableClasses {

  private static final String REMEDIES =
      "Use a record, or annotate a constructor with @JsonCreator and each parameter with @JsonProperty(\"its field\"), or provide setters and a constructor without parameters";

  private ImmutableClasses() {}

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
    if (!(FieldSpellings.unwrap(context.findNonContextualValueDeserializer(type)) instanceof BeanDeserializer bean)
        || bean.getValueInstantiator().canCreateUsingDelegate()) {
      return Optional.empty();
    }
    Class<?> raw = type.getRawClass();
    if (raw.isMemberClass() && !Modifier.isStatic(raw.getModifiers())) {
      return Optional.of("is an inner class, which Jackson cannot create. Make it static");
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
      return Optional.of("has no constructor that Jackson can use. " + REMEDIES);
    } else if (shared.stream().noneMatch(bean::hasProperty)) {
      return Optional.of(
          "has no setters or named constructor parameters for the fields %s. %s"
              .formatted(PayloadErrors.listed(shared), REMEDIES));
    }
    return Optional.empty();
  }
}
