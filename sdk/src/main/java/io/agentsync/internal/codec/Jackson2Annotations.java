package io.agentsync.internal.codec;

import io.agentsync.model.text.Phrases;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.JacksonSerializable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.util.ClassUtil;

/**
 * Finds the annotations of Jackson 2 that make a difference: those that rename, which the mapper
 * follows, and those that it would ignore. The SDK does not depend on that library, so it knows
 * them only by name.
 */
final class Jackson2Annotations {

  private static final String JACKSON_2 = "com.fasterxml.jackson.";
  private static final String OLD = JACKSON_2 + "databind.annotation.";
  private static final String NEW = "tools.jackson.databind.annotation.";

  private static final String SERIALIZABLE = JACKSON_2 + "databind.JsonSerializable";

  /** The methods of the strategies for properties and for enums. Both take the name last. */
  private static final Set<String> RENAMING =
      Set.of("nameForGetterMethod", "convertEnumToExternalName");

  private static final ClassValue<AtomicBoolean> CHECKED =
      new ClassValue<>() {
        @Override
        protected AtomicBoolean computeValue(Class<?> type) {
          return new AtomicBoolean();
        }
      };

  private Jackson2Annotations() {}

  static UnusableValueException refusal(Class<?> type, String annotation) {
    return UnusableValueException.ofType(
        "%s has Jackson 2's %s, which Jackson 3 would ignore. Add the one from tools.jackson.databind.annotation with the same effect, or copy the converted data into a record. To omit a field, mark it @JsonIgnore, or transient if it has no getter"
            .formatted(type.getName(), annotation));
  }

  /** Returns whether a class writes its own JSON, but only for Jackson 2. */
  static boolean writesItself(Class<?> type) {
    return isSerializable(type)
        && !Jackson2Trees.isNode(type)
        && !JacksonSerializable.class.isAssignableFrom(type);
  }

  private static boolean isSerializable(@Nullable Class<?> type) {
    return type != null
        && (type.getName().equals(SERIALIZABLE)
            || isSerializable(type.getSuperclass())
            || Stream.of(type.getInterfaces()).anyMatch(Jackson2Annotations::isSerializable));
  }

  static UnusableValueException refusalOfSerializable(Class<?> type) {
    return UnusableValueException.ofType(
        "%s implements Jackson 2's JsonSerializable, which Jackson 3 would ignore. Implement tools.jackson.databind.JacksonSerializable too, or copy the converted data into a record"
            .formatted(type.getName()));
  }

  /** Returns how a class's {@code @JsonNaming} or {@code @EnumNaming} renames. */
  static Optional<UnaryOperator<String>> naming(AnnotatedClass type, String annotation) {
    return onlyOld(type)
        .filter(it -> nameOf(it).equals(annotation))
        .flatMap(it -> naming(it).stream())
        .findFirst();
  }

  /** Returns empty for a strategy that needs more than a name, such as the field's annotations. */
  private static Optional<UnaryOperator<String>> naming(Annotation annotation) {
    try {
      Class<?> type = (Class<?>) annotation.annotationType().getMethod("value").invoke(annotation);
      Object strategy = ClassUtil.createInstance(type, true);
      for (Method method : type.getMethods()) {
        if (RENAMING.contains(method.getName()) && method.trySetAccessible()) {
          UnaryOperator<String> naming = name -> renamed(strategy, method, name);
          return Optional.ofNullable(naming.apply("someName")).map(any -> naming);
        }
      }
      return Optional.empty();
    } catch (ReflectiveOperationException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static String renamed(Object strategy, Method method, String name) {
    Object[] arguments = new Object[method.getParameterCount()];
    arguments[arguments.length - 1] = name;
    try {
      return (String) method.invoke(strategy, arguments);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(
          "%s cannot rename \"%s\"".formatted(strategy.getClass().getName(), name), e);
    }
  }

  /** Returns an annotation of a class that would change its JSON. */
  static Optional<String> changingJson(BeanDescription bean) {
    return ignored(bean.getClassInfo(), it -> changesJson(it, bean.getType()) || changesNames(it))
        .findFirst();
  }

  /** Returns an annotation of a field or a getter that would change its JSON. */
  static Optional<String> changingJson(AnnotatedMember member) {
    return ignored(member, it -> changesJson(it, member.getType())).findFirst();
  }

  /**
   * Warns once if a class may misread JSON that was written for Jackson 2, by a script for example.
   * Reading cannot refuse the class, because it does read correctly what the mapper has written.
   */
  static void warnOfReading(BeanDescription.Supplier described) {
    Class<?> type = described.getBeanClass();
    if (LostFields.isOfJdk(type) || CHECKED.get(type).getAndSet(true)) {
      return;
    }
    BeanDescription bean = described.get();
    Set<String> found = new TreeSet<>();
    ignored(bean.getClassInfo(), it -> changesReading(it) || changesNames(it)).forEach(found::add);
    for (BeanPropertyDefinition property : bean.findProperties()) {
      Stream.ofNullable(property.getMutator())
          .flatMap(member -> ignored(member, Jackson2Annotations::changesReading))
          .forEach(found::add);
    }
    if (!found.isEmpty()) {
      LoggerFactory.getLogger(Jackson2Annotations.class)
          .warn(
              "Reading a payload or result as {} ignores Jackson 2's {}, because agent-sync uses Jackson 3. Use the annotations in tools.jackson.databind.annotation, or read a JsonNode and convert it with your own mapper's treeToValue.",
              type.getName(),
              Phrases.and(found));
    }
  }

  private static Stream<String> ignored(Annotated element, Predicate<Annotation> matters) {
    return onlyOld(element).filter(matters).map(it -> "@" + nameOf(it));
  }

  /** An element loses nothing if it also has the new annotation, and that names what to use. */
  private static Stream<Annotation> onlyOld(Annotated element) {
    return element
        .annotations()
        .filter(it -> it.annotationType().getName().startsWith(OLD))
        .filter(it -> element.annotations().noneMatch(other -> replaces(other, it)));
  }

  private static boolean replaces(Annotation current, Annotation old) {
    return current.annotationType().getName().equals(NEW + nameOf(old))
        && (namesAClass(current) || !namesAClass(old));
  }

  private static boolean namesAClass(Annotation annotation) {
    return Stream.of(annotation.annotationType().getDeclaredMethods())
        .anyMatch(it -> has(annotation, it.getName()));
  }

  private static boolean changesJson(Annotation annotation, JavaType type) {
    return switch (nameOf(annotation)) {
      case "JsonAppend" -> true;
      case "JsonSerialize" -> {
        Class<?> own = type.getRawClass();
        Class<?> content =
            type.getContentType() == null ? own : type.getContentType().getRawClass();
        yield given(annotation, "using").anyMatch(it -> !writesAsUsual(it, own))
            || given(annotation, "contentUsing").anyMatch(it -> !writesAsUsual(it, content))
            || given(annotation, "as").anyMatch(it -> hidesFields(it, own))
            || given(annotation, "contentAs").anyMatch(it -> hidesFields(it, content))
            || has(annotation, "keyUsing", "nullsUsing", "converter", "contentConverter");
      }
      default -> false;
    };
  }

  private static boolean changesReading(Annotation annotation) {
    return nameOf(annotation).equals("JsonDeserialize")
        && has(annotation, "using", "contentUsing", "keyUsing", "converter", "contentConverter");
  }

  private static boolean changesNames(Annotation annotation) {
    return switch (nameOf(annotation)) {
      case "JsonTypeIdResolver", "JsonTypeResolver" -> true;
      case "JsonNaming", "EnumNaming" -> naming(annotation).isEmpty();
      default -> false;
    };
  }

  /** The mapper writes times in the same way without being told, and some types as text. */
  private static boolean writesAsUsual(Class<?> serializer, Class<?> type) {
    return serializer.getName().startsWith(JACKSON_2 + "datatype.jsr310.ser.")
        || (serializer.getName().equals(JACKSON_2 + "databind.ser.std.ToStringSerializer")
            && ValueWriter.writesByToString(type));
  }

  private static boolean hidesFields(Class<?> writtenAs, Class<?> type) {
    return !type.isAssignableFrom(writtenAs)
        && !(LostFields.isOfJdk(writtenAs) && Modifier.isAbstract(writtenAs.getModifiers()));
  }

  private static boolean has(Annotation annotation, String... attributes) {
    return Stream.of(attributes).anyMatch(it -> given(annotation, it).findAny().isPresent());
  }

  /** Returns the class that an attribute names, unless that is its default. */
  private static Stream<Class<?>> given(Annotation annotation, String attribute) {
    try {
      Method method = annotation.annotationType().getMethod(attribute);
      return method.invoke(annotation) instanceof Class<?> type
              && !type.equals(method.getDefaultValue())
          ? Stream.of(type)
          : Stream.empty();
    } catch (ReflectiveOperationException olderVersion) {
      return Stream.empty();
    }
  }

  private static String nameOf(Annotation annotation) {
    return annotation.annotationType().getSimpleName();
  }
}
