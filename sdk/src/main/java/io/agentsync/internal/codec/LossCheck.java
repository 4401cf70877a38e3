package io.agentsync.internal.codec;

import io.agentsync.internal.codec.ClassMapping.Doubt;
import io.agentsync.internal.codec.ClassMapping.Property;
import io.agentsync.internal.codec.LostFields.Reason;
import io.agentsync.internal.codec.WrittenObjects.Bean;
import io.agentsync.model.text.SentSubclass;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationContext;

/**
 * Refuses a payload or a result that the built-in mapper would not carry whole. It applies only to
 * new values, so what is stored stays readable.
 *
 * <p>Most faults show in a class ({@link ClassMapping}). For a subclass or a doubtful field, this
 * class makes a copy through JSON, and looks at what has arrived.
 */
final class LossCheck {

  private LossCheck() {}

  /** Refuses a type whose values would lose something, or could not be read back. */
  static void ofType(Type type) {
    if (type instanceof Class<?> simple) {
      if (isReadWithoutDoubt(simple)) {
        return;
      }
      PayloadMapper.requireFor(simple);
    }
    try {
      JavaType whole = PayloadMapper.get().constructType(type);
      new Types().check(whole, "", any -> true, 0);
      UnreadableTypes.refuse(whole);
    } catch (JacksonException | IllegalArgumentException | LinkageError e) {
      // The mapper cannot describe the type. If that matters, writing a value will say so.
    }
  }

  /** Spares the start of the mapper. A value that already has its type is not converted. */
  private static boolean isReadWithoutDoubt(Class<?> type) {
    return LostFields.isOfJdk(type)
        && (type.isPrimitive()
            || type.isArray()
            || !Modifier.isAbstract(type.getModifiers())
            || Stream.of(String.class, Long.class, List.class, Map.class)
                .anyMatch(type::isAssignableFrom));
  }

  private static final class Types {
    private final SerializationContext context = PayloadMapper.get()._serializationContext();
    private final Set<JavaType> checked = new HashSet<>();

    void check(JavaType type, String path, Predicate<String> included, int depth) {
      Class<?> raw = type.getRawClass();
      // The depth ends a generic type that grows with each level.
      if (depth > Json.DEEPEST || !checked.add(type)) {
        return;
      }
      boolean hasElements = type.getContentType() != null;
      if (!raw.isArray() && !LostFields.isOfJdk(raw) && isExact(type)) {
        ClassMapping mapping;
        try {
          mapping = ClassMapping.of(raw);
          mapping.refuseWriting(included);
          mapping.refuseReading(included);
          if (!mapping.isBean && !mapping.isCustom) {
            WrittenObjects.refuseFieldsBesideElements(raw);
          }
        } catch (UnusableValueException e) {
          throw e.within(path);
        }
        hasElements &= !mapping.isBean && !mapping.isCustom;
        for (Property property : mapping.properties) {
          if (!property.custom() && included.test(property.name())) {
            check(
                typeOf(property, type),
                WrittenObjects.pathOf(path, property),
                property.included(),
                depth + 1);
          }
        }
      }
      if (hasElements) {
        check(type.getContentType(), path, included, depth + 1);
      }
    }

    /** Otherwise, the values may be of subclasses that have what this class lacks. */
    private boolean isExact(JavaType type) {
      return type.isEnumType()
          || Modifier.isFinal(type.getRawClass().getModifiers())
          || (!type.isAbstract() && context.findTypeSerializer(type) == null);
    }

    private JavaType typeOf(Property property, JavaType owner) {
      Member member = property.member().getMember();
      Type declared =
          member instanceof Method getter
              ? getter.getGenericReturnType()
              : member instanceof Field field ? field.getGenericType() : Object.class;
      JavaType declaring = owner.findSuperType(property.member().getDeclaringClass());
      return context
          .getTypeFactory()
          .resolveMemberType(declared, (declaring == null ? owner : declaring).getBindings());
    }
  }

  /** Checks a value that has been written, and will be read as a type. Returns its subclasses. */
  static List<SentSubclass> ofValue(Object value, Type type) {
    List<Bean> beans = WrittenObjects.checked(value);
    if (beans.stream().anyMatch(it -> it.isSubclass() || !it.doubts().isEmpty())) {
      Set<Place> arrived = placesIn(PayloadMapper.copy(value, type));
      refuseBaseClasses(subclassesAmong(beans), arrived, "");
      beans.forEach(it -> refuseLostFields(it, arrived.contains(Place.of(it))));
    }
    return subclassesAmong(beans);
  }

  /**
   * Checks a value whose reader is unknown, assuming that each object is read as its own class.
   * Returns its subclasses, for {@link #ofReceived}.
   */
  static List<SentSubclass> ofSent(Object value) {
    List<Bean> beans = WrittenObjects.checked(value);
    Set<Object> owners = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Bean bean : beans) {
      WrittenObjects.Owner owner = bean.owner();
      if (bean.isSubclass() && owner != null && owners.add(owner.value())) {
        refuseBaseClasses(
            subclassesAmong(WrittenObjects.in(owner.value())),
            placesIn(PayloadMapper.copy(owner.value(), WrittenObjects.classOf(owner.value()))),
            owner.path());
      }
      refuseLostFields(bean, true);
    }
    return subclassesAmong(beans);
  }

  /** Checks a value that has been read against the subclasses that its sender has recorded. */
  static void ofReceived(List<SentSubclass> sent, Object read) {
    List<Bean> beans = WrittenObjects.in(read);
    List<SentSubclass> checked = new ArrayList<>(sent);
    for (SentSubclass arrived : subclassesAmong(beans)) {
      // With type IDs, a subclass may arrive under a new name, next to objects of its base class.
      if (sent.stream()
          .noneMatch(
              it -> it.type().equals(arrived.type()) || it.bases().contains(arrived.type()))) {
        checked.removeIf(it ->
            it.path().equals(arrived.path()) && !Collections.disjoint(it.bases(), arrived.bases()));
      }
    }
    refuseBaseClasses(checked, placesIn(Optional.of(read)), "");
  }

  /** A class that occurs at a path. Elements have no index, because a set may change its order. */
  private record Place(String path, String type) {
    static Place of(Bean bean) {
      return new Place(bean.path(), bean.type().getName());
    }
  }

  private static List<SentSubclass> subclassesAmong(List<Bean> beans) {
    if (beans.isEmpty()) {
      return List.of();
    }
    return beans.stream()
        .filter(Bean::isSubclass)
        .map(it ->
            new SentSubclass(
                it.path(), it.type().getName(), it.bases().stream().map(Class::getName).toList()))
        .distinct()
        .toList();
  }

  private static Set<Place> placesIn(Optional<Object> read) {
    return read.map(WrittenObjects::in).orElse(List.of()).stream()
        .map(Place::of)
        .collect(Collectors.toSet());
  }

  private static void refuseBaseClasses(List<SentSubclass> sent, Set<Place> arrived, String outer) {
    for (SentSubclass subclass : sent) {
      Place place = new Place(subclass.path(), subclass.type());
      for (String base : subclass.bases()) {
        if (!arrived.contains(place) && arrived.contains(new Place(place.path(), base))) {
          throw UnusableValueException.ofType(
                  "%s would be read as its base class %s. Use the subclass as the type, annotate the base class with @JsonTypeInfo and @JsonSubTypes, or copy the data into a record"
                      .formatted(place.type(), base))
              .within(place.path())
              .within(outer);
        }
      }
    }
  }

  /**
   * A field has to be in a copy of its object. If nobody makes such a copy, the JSON is enough.
   *
   * @param rebuilt whether the reader gets an object of the same class, if it can be read at all
   */
  private static void refuseLostFields(Bean bean, boolean rebuilt) {
    if (bean.doubts().isEmpty()) {
      return;
    }
    Object copy =
        PayloadMapper.copy(bean.value(), bean.type()).filter(bean.type()::isInstance).orElse(null);
    for (Doubt doubt : bean.doubts()) {
      Object held = valueOf(doubt.field(), bean.value());
      if (held == null
          || isDataless(held)
          || (copy != null && isSame(held, valueOf(doubt.field(), copy)))) {
        continue;
      }
      boolean written =
          doubt.hasGetter()
              || doubt.otherGetters().stream()
                  .anyMatch(it -> isSame(held, WrittenObjects.valueOf(it, bean.value())));
      if (!written || (rebuilt && copy != null)) {
        throw (written ? Reason.NO_SETTER : Reason.NO_GETTER)
            .of(bean.type(), List.of(doubt.field().getName()))
            .within(bean.path());
      }
    }
  }

  /** A field that is declared as {@code Object} may hold a lock. */
  private static boolean isDataless(Object held) {
    return held.getClass() == Object.class || DatalessTypes.contain(held.getClass());
  }

  /** Returns null also if the field is not accessible, or belongs to a proxy's empty shell. */
  private static @Nullable Object valueOf(Field field, Object owner) {
    try {
      return !LostFields.isGenerated(owner.getClass()) && field.trySetAccessible()
          ? field.get(owner)
          : null;
    } catch (IllegalAccessException e) {
      return null;
    }
  }

  /** Many classes have no {@code equals}, so the same JSON counts too. */
  private static boolean isSame(Object one, @Nullable Object other) {
    return Objects.deepEquals(one, other)
        || (other != null
            && PayloadMapper.copy(one, Object.class)
                .filter(it -> Optional.of(it).equals(PayloadMapper.copy(other, Object.class)))
                .isPresent());
  }
}
