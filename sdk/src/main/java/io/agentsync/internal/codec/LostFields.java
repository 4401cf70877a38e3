package io.agentsync.internal.codec;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIgnoreType;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.ser.BeanPropertyWriter;

/**
 * Warns once for each class whose fields the mapper does not all write. Such a class is not
 * refused, because the fields may be caches. {@link SkippedFields} covers what reading loses.
 */
final class LostFields {

  /** What the names of one field and its accessors differ in, as in mName, name_ and getName. */
  private static final Pattern DECORATION = Pattern.compile("^_*(?:get|set|is|m)(?=[A-Z_])|[-_]");

  private static final ClassValue<AtomicBoolean> WARNED =
      new ClassValue<>() {
        @Override
        protected AtomicBoolean computeValue(Class<?> type) {
          return new AtomicBoolean();
        }
      };

  private LostFields() {}

  static void warnAbout(
      SerializationConfig config, BeanDescription bean, List<BeanPropertyWriter> written) {
    Class<?> type = bean.getBeanClass();
    AnnotatedClass annotated = bean.getClassInfo();
    Set<String> settled = new HashSet<>();
    for (BeanPropertyWriter property : written) {
      settled.add(stem(property.getName()));
      settled.add(stem(property.getMember().getName()));
    }
    JsonIgnoreProperties.Value ignored = config.getDefaultPropertyIgnorals(type, annotated);
    if (ignored != null) {
      ignored.getIgnored().forEach(name -> settled.add(stem(name)));
    }
    for (Iterable<? extends AnnotatedMember> members :
        List.of(annotated.fields(), annotated.memberMethods())) {
      for (AnnotatedMember member : members) {
        if (isLeftOut(config, member)) {
          settled.add(stem(member.getName()));
        }
      }
    }
    List<String> lost =
        fieldsOf(type)
            .filter(field -> !isOfJdk(field.getDeclaringClass()))
            .filter(field -> !field.getType().isAnnotationPresent(JsonIgnoreType.class))
            .filter(
                field ->
                    bean.findAnyGetter() == null || !Map.class.isAssignableFrom(field.getType()))
            .map(Field::getName)
            .filter(name -> !settled.contains(stem(name)))
            .toList();
    if (!lost.isEmpty() && !WARNED.get(type).getAndSet(true)) {
      LoggerFactory.getLogger(LostFields.class)
          .warn(
              "Payloads and results of the type {} lose the fields that have no getter: {}. Add public getters whose names start with \"get\", or use a record. If a field need not be sent, make it transient.",
              type.getName(),
              String.join(", ", lost));
    }
  }

  /** Returns whether an annotation says that a member is not to be written. */
  private static boolean isLeftOut(SerializationConfig config, AnnotatedMember member) {
    AnnotationIntrospector annotations = config.getAnnotationIntrospector();
    AnnotationIntrospector.ReferenceProperty reference =
        annotations.findReferenceType(config, member);
    return annotations.hasIgnoreMarker(config, member)
        || annotations.findPropertyAccess(config, member) == JsonProperty.Access.WRITE_ONLY
        || annotations.findInjectableValue(config, member) != null
        || (reference != null && reference.isBackReference());
  }

  /** Returns the fields that hold the state of an object. */
  static Stream<Field> fieldsOf(Class<?> type) {
    return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
        .flatMap(each -> Arrays.stream(each.getDeclaredFields()))
        .filter(field -> !field.isSynthetic())
        .filter(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0);
  }

  /** Returns the part of a name that a field and its accessors have in common. */
  static String stem(String name) {
    return DECORATION.matcher(name).replaceAll("").toLowerCase(Locale.ROOT);
  }

  static boolean isOfJdk(Class<?> type) {
    ClassLoader loader = type.getClassLoader();
    return loader == null || loader.equals(ClassLoader.getPlatformClassLoader());
  }
}
