package io.agentsync.internal.codec;

import io.agentsync.model.text.Phrases;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Warns once for each class that has annotations of Jackson 2 that the mapper ignores. */
final class Jackson2Annotations {

  private static final String OLD = "com.fasterxml.jackson.databind.annotation.";
  private static final String NEW = "tools.jackson.databind.annotation.";

  private static final ClassValue<AtomicBoolean> CHECKED =
      new ClassValue<>() {
        @Override
        protected AtomicBoolean computeValue(Class<?> type) {
          return new AtomicBoolean();
        }
      };

  private Jackson2Annotations() {}

  static void warnAbout(Class<?> type) {
    if (LostFields.isOfJdk(type) || CHECKED.get(type).getAndSet(true)) {
      return;
    }
    Set<String> ignored = new TreeSet<>();
    elements(type).flatMap(Jackson2Annotations::ignoredOn).forEach(ignored::add);
    if (!ignored.isEmpty()) {
      LoggerFactory.getLogger(Jackson2Annotations.class)
          .warn(
              "Ignoring Jackson 2's {} in {}, because payloads and results use Jackson 3. Use the annotations in tools.jackson.databind.annotation, or convert the object with your own mapper's valueToTree and treeToValue.",
              Phrases.and(ignored),
              type.getName());
    }
  }

  /** An element that has both versions of an annotation loses nothing. */
  private static Stream<String> ignoredOn(AnnotatedElement element) {
    List<String> names =
        annotations(element)
            .flatMap(bundle -> Stream.concat(Stream.of(bundle), annotations(bundle)))
            .map(Class::getName)
            .toList();
    return names.stream()
        .filter(name -> name.startsWith(OLD))
        .map(name -> name.substring(OLD.length()))
        .filter(name -> !names.contains(NEW + name))
        .map(name -> "@" + name);
  }

  private static Stream<Class<?>> annotations(AnnotatedElement element) {
    return Arrays.stream(element.getDeclaredAnnotations()).map(Annotation::annotationType);
  }

  /** Returns a type and its supertypes, with their members and parameters. */
  private static Stream<AnnotatedElement> elements(@Nullable Class<?> type) {
    if (type == null || LostFields.isOfJdk(type)) {
      return Stream.empty();
    }
    return Stream.<Stream<? extends AnnotatedElement>>of(
            Stream.of(type),
            Stream.of(type.getDeclaredFields()),
            Stream.of(type.getDeclaredMethods()).flatMap(Jackson2Annotations::withParameters),
            Stream.of(type.getDeclaredConstructors()).flatMap(Jackson2Annotations::withParameters),
            Stream.of(type.getInterfaces()).flatMap(Jackson2Annotations::elements),
            elements(type.getSuperclass()))
        .flatMap(Function.identity());
  }

  private static Stream<AnnotatedElement> withParameters(Executable member) {
    return Stream.concat(Stream.of(member), Stream.of(member.getParameters()));
  }
}
