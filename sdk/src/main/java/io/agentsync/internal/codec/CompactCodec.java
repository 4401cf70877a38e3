package io.agentsync.internal.codec;

import io.agentsync.model.ErrorDetail;
import io.agentsync.model.InternalModel;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Converts the records of reports to few bytes and back, for the survey cache. The bytes have no
 * field names, so only the same build can read them. They are never written to a store.
 *
 * <p>A record may consist of other records, sealed interfaces, enums, strings, numbers, times,
 * optionals, lists, maps and sets of strings. Collections keep their order.
 */
public final class CompactCodec {

  /** Writes and reads the values of one type. */
  private record Coder(
      BiConsumer<Object, CompactOutput> write, Function<CompactInput, Object> read) {}

  private static final ClassValue<Coder> CODERS =
      new ClassValue<>() {
        @Override
        protected Coder computeValue(Class<?> type) {
          return ofClass(type);
        }
      };

  /** The parts of an {@link ErrorDetail}, which is not a record. */
  private record Detail(
      String line, String stderr, boolean notKept, String root, List<String> frames) {
    static Detail of(ErrorDetail it) {
      return new Detail(
          it.errorLine().orElse(""),
          it.stderr().orElse(""),
          it.stderrNotKept(),
          it.rootException().orElse(""),
          it.frames());
    }

    ErrorDetail restored() {
      return InternalModel.errorDetail(line, stderr, notKept, root, frames);
    }
  }

  private CompactCodec() {}

  /** Returns the bytes of some records, which share their strings but can be read one by one. */
  public static byte[] encode(Record... parts) {
    CompactOutput out = new CompactOutput();
    for (Record part : parts) {
      CODERS.get(part.getClass()).write().accept(part, out);
      out.endPart();
    }
    return out.toBytes();
  }

  /** Returns the record that was at a position in the call of {@link #encode}. */
  public static <T extends Record> T decode(byte[] bytes, int part, Class<T> type) {
    return type.cast(CODERS.get(type).read().apply(new CompactInput(bytes, part)));
  }

  private static Coder of(Type type) {
    if (type instanceof Class<?> simple) {
      return CODERS.get(simple);
    }
    ParameterizedType generic = (ParameterizedType) type;
    Type raw = generic.getRawType();
    Type[] of = generic.getActualTypeArguments();
    if (raw == Optional.class) {
      return optional(of(of[0]));
    } else if (raw == List.class) {
      return list(of(of[0]));
    } else if (raw == Map.class) {
      return map(of(of[0]), of(of[1]));
    } else if (raw == Set.class && of[0] == String.class) {
      return CompactCodec.<Set<String>>coder((it, out) -> out.names(it), CompactInput::names);
    }
    throw unsupported(type);
  }

  private static Coder ofClass(Class<?> type) {
    if (type == String.class) {
      return CompactCodec.<String>coder((it, out) -> out.string(it), CompactInput::string);
    } else if (type == long.class || type == Long.class) {
      return CompactCodec.<Long>coder((it, out) -> out.number(it), CompactInput::number);
    } else if (type == int.class || type == Integer.class) {
      return CompactCodec.<Integer>coder((it, out) -> out.number(it), CompactInput::integer);
    } else if (type == boolean.class || type == Boolean.class) {
      return CompactCodec.<Boolean>coder(
          (it, out) -> out.number(it ? 1 : 0), in -> in.number() == 1);
    } else if (type == Instant.class) {
      return CompactCodec.<Instant>coder((it, out) -> out.instant(it), CompactInput::instant);
    } else if (type == Duration.class) {
      return CompactCodec.<Duration>coder(
          (it, out) -> {
            out.number(it.getSeconds());
            out.nanos(it.getNano());
          },
          in -> Duration.ofSeconds(in.number(), in.nanos()));
    } else if (type == ErrorDetail.class) {
      Coder parts = of(Detail.class);
      return CompactCodec.<ErrorDetail>coder(
          (it, out) -> parts.write().accept(Detail.of(it), out),
          in -> ((Detail) parts.read().apply(in)).restored());
    } else if (type.isEnum()) {
      List<Object> constants = List.of((Object[]) type.getEnumConstants());
      return coder(
          (it, out) -> out.number(constants.indexOf(it)), in -> constants.get(in.integer()));
    } else if (type.isRecord()) {
      return record(type);
    } else if (type.isSealed()) {
      return oneOf(List.of(type.getPermittedSubclasses()));
    }
    throw unsupported(type);
  }

  @SuppressWarnings("unchecked") // A coder is given only values of the type for which it was made.
  private static <T> Coder coder(
      BiConsumer<T, CompactOutput> write, Function<CompactInput, T> read) {
    return new Coder(
        (BiConsumer<Object, CompactOutput>) write, (Function<CompactInput, Object>) read);
  }

  private static Coder optional(Coder content) {
    return CompactCodec.<Optional<Object>>coder(
        (it, out) -> {
          out.number(it.isPresent() ? 1 : 0);
          it.ifPresent(value -> content.write().accept(value, out));
        },
        in -> in.number() == 0 ? Optional.empty() : Optional.of(content.read().apply(in)));
  }

  private static Coder list(Coder element) {
    return CompactCodec.<List<Object>>coder(
        (it, out) -> {
          out.number(it.size());
          it.forEach(value -> element.write().accept(value, out));
        },
        in -> {
          Object[] values = new Object[in.integer()];
          Arrays.setAll(values, i -> element.read().apply(in));
          return List.of(values);
        });
  }

  private static Coder map(Coder key, Coder value) {
    return CompactCodec.<Map<Object, Object>>coder(
        (it, out) -> {
          out.number(it.size());
          it.forEach((first, second) -> {
            key.write().accept(first, out);
            value.write().accept(second, out);
          });
        },
        in -> {
          Map<Object, Object> entries = new LinkedHashMap<>();
          for (int left = in.integer(); left > 0; left--) {
            entries.put(key.read().apply(in), value.read().apply(in));
          }
          return entries.isEmpty() ? Map.of() : Collections.unmodifiableMap(entries);
        });
  }

  private static Coder oneOf(List<Class<?>> variants) {
    List<Coder> coders = variants.stream().map(CODERS::get).toList();
    return coder(
        (it, out) -> {
          int index = 0;
          while (!variants.get(index).isInstance(it)) {
            index++;
          }
          out.number(index);
          coders.get(index).write().accept(it, out);
        },
        in -> coders.get(in.integer()).read().apply(in));
  }

  private static Coder record(Class<?> type) {
    RecordComponent[] components = type.getRecordComponents();
    List<Method> accessors = new ArrayList<>();
    Coder[] coders = new Coder[components.length];
    for (int i = 0; i < components.length; i++) {
      accessors.add(components[i].getAccessor());
      accessors.get(i).setAccessible(true);
      coders[i] = of(components[i].getGenericType());
    }
    Constructor<?> constructor = canonicalConstructor(type, components);
    return coder(
        (it, out) -> {
          for (int i = 0; i < coders.length; i++) {
            coders[i].write().accept(call(accessors.get(i), it), out);
          }
        },
        in -> {
          Object[] values = new Object[coders.length];
          for (int i = 0; i < coders.length; i++) {
            values[i] = coders[i].read().apply(in);
          }
          return create(constructor, values);
        });
  }

  private static Constructor<?> canonicalConstructor(Class<?> type, RecordComponent[] components) {
    try {
      Constructor<?> constructor =
          type.getDeclaredConstructor(
              Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
      constructor.setAccessible(true);
      return constructor;
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Object call(Method accessor, Object record) {
    try {
      return accessor.invoke(record);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Object create(Constructor<?> constructor, Object[] values) {
    try {
      return constructor.newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private static IllegalArgumentException unsupported(Type type) {
    return new IllegalArgumentException("A cached report cannot contain a " + type.getTypeName());
  }
}
