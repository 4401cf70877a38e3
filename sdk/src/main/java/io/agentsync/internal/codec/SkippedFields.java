package io.agentsync.internal.codec;

import io.agentsync.model.text.FreeText;
import io.agentsync.model.text.SafeText;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.DeserializationProblemHandler;
import tools.jackson.databind.deser.bean.BeanDeserializer;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.json.JsonMapper;

/**
 * Warns once about the fields that reading loses: those that a class cannot set, and those that may
 * belong to a subclass. A record or a final class skips unknown fields silently, so that it can
 * evolve.
 *
 * <p>{@link LossCheck} refuses such a value if its sender knows the type that will be read. That
 * leaves JSON from other classes, versions and languages, which a reader has to accept.
 */
final class SkippedFields extends DeserializationProblemHandler {

  /** Bounds the memory and the warnings for a class, whatever names the payloads have. */
  private static final int MOST_NAMES = 100;

  private static final int LONGEST_LIST = 1000;

  /** What the current conversion has skipped. The mapper reports one field at a time. */
  private static final ScopedValue<Map<Class<?>, Set<String>>> SKIPPED = ScopedValue.newInstance();

  private static final ClassValue<Set<String>> CHECKED =
      new ClassValue<>() {
        @Override
        protected Set<String> computeValue(Class<?> type) {
          return new HashSet<>();
        }
      };

  /** Converts a payload with a mapper that has this handler. Other conversions get no warning. */
  static Object convert(JsonMapper mapper, Object payload, Type type) {
    Map<Class<?>, Set<String>> skipped = new LinkedHashMap<>();
    Object value =
        ScopedValue.where(SKIPPED, skipped)
            .call(() -> mapper.convertValue(payload, mapper.constructType(type)));
    skipped.forEach((bean, names) -> warnAbout(mapper, bean, unchecked(bean, names)));
    return value;
  }

  @Override
  public boolean handleUnknownProperty(
      DeserializationContext context,
      JsonParser parser,
      ValueDeserializer<?> reader,
      Object bean,
      String name) {
    if (SKIPPED.isBound()
        && reader instanceof BeanDeserializer
        && !LostFields.isOfJdk(reader.handledType())) {
      SKIPPED.get().computeIfAbsent(reader.handledType(), any -> new LinkedHashSet<>()).add(name);
    }
    return false;
  }

  private static List<String> unchecked(Class<?> type, Set<String> names) {
    Set<String> checked = CHECKED.get(type);
    synchronized (checked) {
      List<String> found = new ArrayList<>();
      for (String name : names) {
        if (checked.size() < MOST_NAMES && checked.add(name)) {
          found.add(name);
        }
      }
      return found;
    }
  }

  private static void warnAbout(JsonMapper mapper, Class<?> type, List<String> names) {
    if (names.isEmpty()) {
      return;
    }
    BeanDescription bean =
        mapper._deserializationContext().introspectBeanDescription(mapper.constructType(type));
    List<String> lost = names.stream().filter(name -> isLost(bean, name)).toList();
    if (!lost.isEmpty()) {
      LoggerFactory.getLogger(SkippedFields.class)
          .warn(
              "Reading a payload or result as {} loses the fields that this class cannot set: {}. If they belong to a subclass, read that class, or use @JsonTypeInfo and @JsonSubTypes. Otherwise, add setters, or list the fields in @JsonIgnoreProperties with allowGetters = true.",
              type.getName(),
              SafeText.of(FreeText.truncate(String.join(", ", lost), LONGEST_LIST)));
    }
  }

  private static boolean isLost(BeanDescription bean, String name) {
    Class<?> type = bean.getBeanClass();
    Optional<String> getter =
        bean.findProperties().stream()
            .filter(property -> property.getName().equals(name) && property.couldSerialize())
            .map(BeanPropertyDefinition::getInternalName)
            .map(LostFields::stem)
            .findFirst();
    // A getter without a field computes its value again.
    return getter.isPresent()
        ? LostFields.fieldsOf(type)
            .anyMatch(it -> LostFields.stem(it.getName()).equals(getter.get()))
        : !Modifier.isFinal(type.getModifiers());
  }
}
