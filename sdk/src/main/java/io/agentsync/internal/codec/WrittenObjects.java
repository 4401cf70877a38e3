package io.agentsync.internal.codec;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.agentsync.internal.codec.ClassMapping.Doubt;
import io.agentsync.internal.codec.ClassMapping.Property;
import io.agentsync.model.text.ExactNumber;
import io.agentsync.model.text.StoredPayload;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.POJONode;

/**
 * Finds the application's objects in a value, by following what is written. Like {@link
 * ValueWriter}, it needs no mapper for JDK values and plain records.
 */
final class WrittenObjects {

  /**
   * An object that the mapper writes property by property.
   *
   * @param path the names of the properties that lead to it
   * @param owner null if only JDK values are around it
   */
  record Bean(Object value, Class<?> type, String path, @Nullable Owner owner, List<Doubt> doubts) {

    /** Returns the application's superclasses of which a reader could create an object. */
    List<Class<?>> bases() {
      return Stream.<Class<?>>iterate(
              type.getSuperclass(), it -> !LostFields.isOfJdk(it), Class::getSuperclass)
          .filter(it -> !Modifier.isAbstract(it.getModifiers()))
          .toList();
    }

    boolean isSubclass() {
      return !LostFields.isOfJdk(type.getSuperclass()) && !bases().isEmpty();
    }
  }

  /** The nearest of the application's objects around another, which declares a type for it. */
  record Owner(Object value, String path) {}

  private static final ClassValue<List<String>> BESIDE_ELEMENTS =
      new ClassValue<>() {
        @Override
        protected List<String> computeValue(Class<?> type) {
          return fieldsBesideElements(type);
        }
      };

  private static final ClassValue<Boolean> IS_PLAIN_RECORD =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return PlainTypes.contain(type) && !PlainTypes.hasAnnotatedConstructor(type);
        }
      };

  private final boolean refuses;
  private final List<Bean> beans = new ArrayList<>();
  private final Set<Object> entered = Collections.newSetFromMap(new IdentityHashMap<>());
  private int depth;

  private WrittenObjects(boolean refuses) {
    this.refuses = refuses;
  }

  static List<Bean> in(Object value) {
    return new WrittenObjects(false).from(value);
  }

  /** Like {@link #in}, and refuses a class whose JSON is incomplete or wrong. */
  static List<Bean> checked(Object value) {
    return new WrittenObjects(true).from(value);
  }

  private List<Bean> from(Object value) {
    visit(value, "", null, any -> true);
    return beans;
  }

  private void visit(
      @Nullable Object value, String path, @Nullable Owner owner, Predicate<String> included) {
    if (value == null || value instanceof String || value instanceof StoredPayload) {
      return;
    }
    // The JSON has a limited depth, but with object IDs, getters may lead in circles.
    if (++depth < 4 * Json.DEEPEST) {
      Class<?> type =
          value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
      if (type.isArray()
          || LostFields.isOfJdk(type)
          || !visitOwn(value, type, path, owner, included)) {
        elementsOf(value).forEach(it -> visit(it, path, owner, included));
      }
    }
    depth--;
  }

  /** Visits an object that is not the JDK's, and returns false if only its elements are written. */
  private boolean visitOwn(
      Object value, Class<?> type, String path, @Nullable Owner owner, Predicate<String> included) {
    if (value instanceof ExactNumber || Jackson2Trees.isNode(type)) {
      return false;
    }
    boolean isSimple = PlainTypes.isContainer(type) || type.isEnum();
    if (!isSimple && value instanceof Record record && IS_PLAIN_RECORD.get(type)) {
      visitRecord(record, path, included);
      return true;
    }
    ClassMapping mapping = isSimple && PlainTypes.contain(type) ? null : mappingOf(type);
    boolean byElements = mapping == null || !(mapping.isBean || mapping.isCustom);
    try {
      if (refuses && mapping != null) {
        mapping.refuseWriting(included);
      }
      if (refuses && byElements) {
        refuseFieldsBesideElements(type);
      }
    } catch (UnusableValueException e) {
      throw e.within(path);
    }
    if (mapping == null || byElements) {
      return false;
    }
    if (mapping.isBean && !type.isEnum()) {
      List<Doubt> doubts =
          mapping.doubts.stream().filter(it -> included.test(it.field().getName())).toList();
      beans.add(new Bean(value, classOf(value), path, owner, doubts));
    }
    if (entered.add(value)) {
      Owner self = new Owner(value, path);
      for (Property property : mapping.properties) {
        if (!property.custom() && included.test(property.name())) {
          visit(valueOf(property, value), pathOf(path, property), self, property.included());
        }
      }
      if (!mapping.usesObjectIds) {
        entered.remove(value);
      }
    }
    return true;
  }

  private void visitRecord(Record record, String path, Predicate<String> included) {
    Owner self = new Owner(record, path);
    for (RecordComponent component : record.getClass().getRecordComponents()) {
      String name = component.getName();
      if (included.test(name)) {
        visit(
            ValueWriter.read(component, record),
            PayloadErrors.field(path, name),
            self,
            any -> true);
      }
    }
  }

  /** Returns null if the value has been written without the mapper, which cannot describe it. */
  private static @Nullable ClassMapping mappingOf(Class<?> type) {
    try {
      return ClassMapping.of(type);
    } catch (JacksonException | IllegalArgumentException | LinkageError e) {
      return null;
    }
  }

  private static Collection<?> elementsOf(Object value) {
    if (value instanceof Collection<?> elements) {
      return elements;
    } else if (value instanceof Map<?, ?> map) {
      return Stream.concat(
              map.values().stream(), map.keySet().stream().filter(Enum.class::isInstance))
          .toList();
    } else if (value instanceof Object[] array) {
      return Arrays.asList(array);
    } else if (value instanceof Optional<?> optional) {
      return optional.stream().toList();
    } else if (value instanceof AtomicReference<?> reference) {
      return Collections.singleton(reference.get());
    } else if (value instanceof Map.Entry<?, ?> entry) {
      return Collections.singleton(entry.getValue());
    } else if (Jackson2Trees.isNode(value.getClass())) {
      return Collections.singleton(Jackson2Trees.unwrap(value));
    } else if (value instanceof Iterable<?> && !LostFields.isOfJdk(value.getClass())) {
      return childrenOf(value);
    }
    return List.of();
  }

  /** Any other iterable may be used up by writing it. */
  private static Collection<?> childrenOf(Object value) {
    if (value instanceof POJONode node) {
      return Collections.singleton(node.getPojo());
    }
    return value instanceof JsonNode node ? node.values() : List.of();
  }

  static String pathOf(String outer, Property property) {
    return property.name().isEmpty() ? outer : PayloadErrors.field(outer, property.name());
  }

  /** Returns null also if the getter fails, as it may in a copy that lacks a field. */
  static @Nullable Object valueOf(Property property, Object bean) {
    try {
      return property.member().getValue(bean);
    } catch (RuntimeException e) {
      return null;
    }
  }

  /** Looks through a proxy, and through an anonymous class that only initializes its object. */
  static Class<?> classOf(Object value) {
    Class<?> type = value.getClass();
    Class<?> parent = type.getSuperclass();
    boolean addsNothing =
        LostFields.isGenerated(type)
            || (type.isAnonymousClass()
                && Stream.of(type.getDeclaredMethods()).allMatch(Method::isSynthetic)
                && LostFields.fieldsOf(type).noneMatch(it -> it.getDeclaringClass() == type));
    return addsNothing && !LostFields.isOfJdk(parent) ? parent : type;
  }

  /** Refuses a class such as a list with the number of its page. */
  static void refuseFieldsBesideElements(Class<?> type) {
    List<String> lost = BESIDE_ELEMENTS.get(type);
    if (!lost.isEmpty()) {
      throw LostFields.Reason.BESIDE_ELEMENTS.of(type, lost);
    }
  }

  /**
   * A class that implements a collection itself keeps the elements in its fields. One that extends
   * a complete collection does not, but a hidden field is only a setting, such as a capacity.
   */
  private static List<String> fieldsBesideElements(Class<?> type) {
    Class<?> base = type;
    while (!LostFields.isOfJdk(base)) {
      base = base.getSuperclass();
    }
    if (!PlainTypes.isContainer(base) || Modifier.isAbstract(base.getModifiers())) {
      return List.of();
    }
    return LostFields.fieldsOf(type)
        .filter(field -> !LostFields.isOfJdk(field.getDeclaringClass()) && isExposed(field))
        .map(Field::getName)
        .toList();
  }

  private static boolean isExposed(Field field) {
    String stem = LostFields.stem(field.getName());
    List<Method> getters =
        Stream.of(field.getDeclaringClass().getDeclaredMethods())
            .filter(it -> it.getParameterCount() == 0 && !Modifier.isPrivate(it.getModifiers()))
            .filter(it -> LostFields.stem(it.getName()).equals(stem))
            .toList();
    return (Modifier.isPublic(field.getModifiers()) || !getters.isEmpty())
        && !field.isAnnotationPresent(JsonIgnore.class)
        && getters.stream().noneMatch(it -> it.isAnnotationPresent(JsonIgnore.class));
  }
}
