package io.agentsync.internal.codec;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.json.JsonMapper;

/**
 * Refuses to read an object as a type with which it shares no field. Unknown fields are skipped so
 * that types can evolve, which would turn such an object into one with nothing but nulls.
 */
final class UnrelatedObjects {

  private UnrelatedObjects() {}

  /** Like {@link #refuse}, and also checks the elements of a generic collection or map. */
  static void refuseWithin(Type type, @Nullable Object payload, Supplier<JsonMapper> mapper) {
    if (type instanceof Class<?> simple) {
      refuse(simple, payload, mapper);
    } else if (type instanceof ParameterizedType generic
        && generic.getRawType() instanceof Class<?> raw) {
      Type[] of = generic.getActualTypeArguments();
      if (Collection.class.isAssignableFrom(raw)
          && of.length == 1
          && payload instanceof List<?> elements) {
        elements.forEach(each -> refuseWithin(of[0], each, mapper));
      } else if (Map.class.isAssignableFrom(raw)
          && of.length == 2
          && payload instanceof Map<?, ?> entries) {
        entries.values().forEach(each -> refuseWithin(of[1], each, mapper));
      } else {
        refuse(raw, payload, mapper);
      }
    }
  }

  /**
   * Checks a payload, or each element if the type is an array.
   *
   * @throws IllegalArgumentException if it has fields, and the type would read none of them
   */
  static void refuse(Class<?> type, @Nullable Object payload, Supplier<JsonMapper> mapper) {
    if (type.isArray() && payload instanceof List<?> elements) {
      elements.forEach(each -> refuse(type.getComponentType(), each, mapper));
    } else if (payload instanceof Map<?, ?> object && !object.isEmpty()) {
      Set<String> known = fieldsOf(type, mapper).orElse(null);
      if (known != null
          && object.keySet().stream().map(String::valueOf).noneMatch(known::contains)) {
        throw new IllegalArgumentException(
            UnreadableTypes.explain(type, object, mapper)
                .orElseGet(() ->
                    "it has the fields %s, but %s has the fields %s. Make sure that all agents use the same type"
                        .formatted(
                            PayloadErrors.listed(object.keySet()),
                            type.getSimpleName(),
                            PayloadErrors.listed(known))));
      }
    }
  }

  /** Returns the names that a type reads, or empty if it may read any name. */
  private static Optional<Set<String>> fieldsOf(Class<?> type, Supplier<JsonMapper> mapper) {
    if (type.isRecord() && PlainTypes.contain(type) && !PlainTypes.hasAnnotatedConstructor(type)) {
      return Optional.of(
          Arrays.stream(type.getRecordComponents())
              .map(RecordComponent::getName)
              .collect(Collectors.toCollection(TreeSet::new)));
    }
    try {
      return fieldsOfBean(type, mapper.get()._deserializationContext());
    } catch (LinkageError e) {
      // The application has an older JSON library, which cannot list them.
      return Optional.empty();
    }
  }

  private static Optional<Set<String>> fieldsOfBean(Class<?> type, DeserializationContext context) {
    ValueDeserializer<?> reader = context.findRootValueDeserializer(context.constructType(type));
    if (!(FieldSpellings.unwrap(reader) instanceof BeanDeserializerBase bean)
        || bean.hasAnySetter()
        || bean.getValueInstantiator().canCreateUsingDelegate()) {
      return Optional.empty();
    }
    Set<String> names =
        bean.isCaseInsensitive() ? new TreeSet<>(String.CASE_INSENSITIVE_ORDER) : new TreeSet<>();
    bean.collectAllPropertyNamesTo(names);
    names.addAll(FieldSpellings.javaNamesOf(reader));
    bean.properties()
        .forEachRemaining(field ->
            field
                .findAliases(context.getConfig())
                .forEach(alias -> names.add(alias.getSimpleName())));
    return Optional.of(names);
  }
}
