package io.agentsync.internal.codec;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Determines which enums, records and collections {@link ValueWriter} can write. Types with
 * annotations of the JSON library, and records with further getters, need the library's mapper.
 */
final class PlainTypes {

  private static final ClassValue<Boolean> PLAIN =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          if (Jackson2Annotations.writesItself(type)) {
            return false;
          } else if (isContainer(type)) {
            return !isAnnotated(type, PlainTypes::changesCollection);
          }
          return !isAnnotated(type, any -> true)
              && DeferredValue.of(type).isEmpty()
              && (!type.isRecord() || isReadByComponentsAlone(type));
        }
      };

  private PlainTypes() {}

  static boolean contain(Class<?> type) {
    return PLAIN.get(type);
  }

  /** Returns whether annotations change how a type is read, although not how it is written. */
  static boolean hasAnnotatedConstructor(Class<?> type) {
    return Arrays.stream(type.getDeclaredConstructors())
        .flatMap(
            it -> Stream.<AnnotatedElement>concat(Stream.of(it), Arrays.stream(it.getParameters())))
        .anyMatch(element -> ofLibrary(element).findAny().isPresent());
  }

  private static boolean isAnnotated(@Nullable Class<?> type, Predicate<Annotation> matters) {
    if (type == null || LostFields.isOfJdk(type)) {
      return false;
    }
    Stream<AnnotatedElement> members =
        Stream.concat(
            Arrays.stream(type.getDeclaredFields()), Arrays.stream(type.getDeclaredMethods()));
    return Stream.concat(Stream.of(type), members).flatMap(PlainTypes::ofLibrary).anyMatch(matters)
        || Arrays.stream(type.getInterfaces()).anyMatch(it -> isAnnotated(it, matters))
        || isAnnotated(type.getSuperclass(), matters);
  }

  /** Returns the library's annotations on an element, including those in a bundle. */
  private static Stream<Annotation> ofLibrary(AnnotatedElement element) {
    return Arrays.stream(element.getAnnotations())
        .flatMap(
            it -> Stream.concat(Stream.of(it), Stream.of(it.annotationType().getAnnotations())))
        .filter(it ->
            it.annotationType().getName().startsWith("com.fasterxml.jackson.")
                || it.annotationType().getName().startsWith("tools.jackson."));
  }

  private static boolean changesCollection(Annotation annotation) {
    return switch (annotation.annotationType().getSimpleName()) {
      case "JsonSerialize", "JsonValue", "JsonFormat", "JsonIncludeProperties" -> true;
      case "JsonIgnoreProperties" ->
          annotation instanceof JsonIgnoreProperties ignored && ignored.value().length > 0;
      default -> false;
    };
  }

  static boolean isContainer(Class<?> type) {
    return Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
  }

  private static boolean isReadByComponentsAlone(Class<?> type) {
    Set<Method> accessors =
        Arrays.stream(type.getRecordComponents())
            .map(RecordComponent::getAccessor)
            .collect(Collectors.toSet());
    return accessors.stream().allMatch(Method::trySetAccessible)
        && Arrays.stream(type.getMethods())
            .filter(method -> !accessors.contains(method))
            .noneMatch(PlainTypes::isGetter);
  }

  private static boolean isGetter(Method method) {
    return (method.getName().startsWith("get") || method.getName().startsWith("is"))
        && method.getParameterCount() == 0
        && !Modifier.isStatic(method.getModifiers())
        && method.getDeclaringClass() != Object.class;
  }
}
