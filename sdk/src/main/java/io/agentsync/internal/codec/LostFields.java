package io.agentsync.internal.codec;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIgnoreType;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.agentsync.model.text.Phrases;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.BeanPropertyDefinition;

/** Decides which fields of a class have to arrive, and words the refusal if some would not. */
final class LostFields {

  /** Why a field would be lost. */
  enum Reason {
    NO_GETTER("has no public get method for", "add getters"),
    NO_SETTER("has no setter for", "add setters or a @JsonCreator"),
    BESIDE_ELEMENTS("is written as a collection, without", "keep the collection in a field");

    private final String words;
    private final String remedy;

    Reason(String words, String remedy) {
      this.words = words;
      this.remedy = remedy;
    }

    /** The text is short, because a lead shows only the beginning of each worker's failure. */
    UnusableValueException of(Class<?> type, List<String> fields) {
      return UnusableValueException.ofType(
          "%s %s %s, which would be lost. Use a record, or %s. To omit a field, mark it transient or @JsonIgnore"
              .formatted(
                  type.getName(),
                  words,
                  Phrases.and(fields.stream().map(it -> '"' + it + '"').toList()),
                  remedy));
    }
  }

  /** What the names of one field and its accessors differ in, as in mName, name_ and getName. */
  private static final Pattern DECORATION = Pattern.compile("^_*(?:get|set|is|m)(?=[A-Z_])|[-_]");

  private LostFields() {}

  /** Returns the fields of a class that no annotation leaves out. */
  static List<Field> expected(SerializationConfig config, BeanDescription bean) {
    AnnotatedClass annotated = bean.getClassInfo();
    Predicate<String> included = included(config, annotated);
    Set<String> leftOut = new HashSet<>();
    for (Iterable<? extends AnnotatedMember> members :
        List.of(annotated.fields(), annotated.memberMethods())) {
      for (AnnotatedMember member : members) {
        if (isLeftOut(config, member)) {
          leftOut.add(stem(member.getName()));
        }
      }
    }
    Set<String> kept = new HashSet<>();
    for (BeanPropertyDefinition property : bean.findProperties()) {
      (included.test(property.getName()) ? kept : leftOut).add(stem(property.getInternalName()));
    }
    return fieldsOf(bean.getBeanClass())
        .filter(field -> !leftOut.contains(stem(field.getName())))
        .filter(field -> kept.contains(stem(field.getName())) || included.test(field.getName()))
        .filter(field -> !isIgnoredType(field.getType()))
        .toList();
  }

  /** Returns which names the annotations on a class or a property let through. */
  static Predicate<String> included(SerializationConfig config, Annotated annotated) {
    AnnotationIntrospector annotations = config.getAnnotationIntrospector();
    JsonIgnoreProperties.Value ignored = annotations.findPropertyIgnoralByName(config, annotated);
    Set<String> without = stems(ignored.findIgnoredForSerialization());
    Set<String> listed = annotations.findPropertyInclusionByName(config, annotated).getIncluded();
    Set<String> only = listed == null ? null : stems(listed);
    return name -> !without.contains(stem(name)) && (only == null || only.contains(stem(name)));
  }

  private static Set<String> stems(Set<String> names) {
    return names.stream().map(LostFields::stem).collect(Collectors.toSet());
  }

  /** Returns whether an annotation says that a member is not to be written as a field. */
  private static boolean isLeftOut(SerializationConfig config, AnnotatedMember member) {
    AnnotationIntrospector annotations = config.getAnnotationIntrospector();
    AnnotationIntrospector.ReferenceProperty reference =
        annotations.findReferenceType(config, member);
    return annotations.hasIgnoreMarker(config, member)
        || annotations.findPropertyAccess(config, member) == JsonProperty.Access.WRITE_ONLY
        || annotations.findInjectableValue(config, member) != null
        || Boolean.TRUE.equals(annotations.isTypeId(config, member))
        || (reference != null && reference.isBackReference());
  }

  private static boolean isIgnoredType(Class<?> type) {
    JsonIgnoreType ignored = type.getAnnotation(JsonIgnoreType.class);
    if (ignored != null) {
      return ignored.value();
    }
    return Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
        .anyMatch(LostFields::isIgnoredType);
  }

  /** Returns the fields that hold the data of an object, without those that a tool has added. */
  static Stream<Field> fieldsOf(Class<?> type) {
    return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
        .filter(each -> !isGenerated(each))
        .flatMap(each -> Arrays.stream(each.getDeclaredFields()))
        .filter(field -> !field.isSynthetic() && !field.getName().contains("$"))
        .filter(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
        .filter(field -> !DatalessTypes.contain(field.getType()));
  }

  /** Returns whether a class is a proxy or a mock, such as {@code Order$HibernateProxy$x7}. */
  static boolean isGenerated(Class<?> type) {
    Class<?> parent = type.getSuperclass();
    return parent != null
        && type.getName().startsWith(parent.getName() + "$")
        && type.getEnclosingClass() == null;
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
