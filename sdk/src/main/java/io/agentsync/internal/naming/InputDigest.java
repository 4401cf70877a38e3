package io.agentsync.internal.naming;

import java.io.File;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Modifier;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URL;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Currency;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Digests the contents of an input, so that the same input is recognized in another JVM. It reads
 * fields, because getters, JSON and {@code toString} may all omit what tells two inputs apart.
 *
 * <p>Equal inputs with different digests only repeat work, but different inputs with one digest get
 * a wrong result. Whatever cannot be read is therefore identified by its instance.
 */
final class InputDigest {

  // These bound the stack and the time that a reference to a whole application can take.
  private static final int DEEPEST = 64;
  private static final int MOST_OBJECTS = 1_000_000;

  /** The JDK's implementations of these types print their whole value. */
  private static final List<Class<?>> PRINTED =
      List.of(
          CharSequence.class,
          Number.class,
          Boolean.class,
          Character.class,
          UUID.class,
          URI.class,
          URL.class,
          File.class,
          Locale.class,
          Currency.class,
          Class.class,
          Charset.class,
          InetAddress.class,
          InetSocketAddress.class,
          OptionalInt.class,
          OptionalLong.class,
          OptionalDouble.class);

  /** The order of these sets and maps, and of their views, means nothing and may vary. */
  private static final Set<Class<?>> UNORDERED =
      Set.of(
          HashSet.class,
          HashMap.class,
          Hashtable.class,
          Properties.class,
          IdentityHashMap.class,
          WeakHashMap.class,
          ConcurrentHashMap.class,
          Set.of().getClass().getNestHost());

  private final Function<Object, String> instanceId;
  private final IdentityHashMap<Object, Integer> ancestors = new IdentityHashMap<>();
  private int objects;

  private InputDigest(Function<Object, String> instanceId) {
    this.instanceId = instanceId;
  }

  /**
   * Returns the digest of an input.
   *
   * @param instanceId returns an ID that no other object has in any JVM
   */
  static String of(@Nullable Object input, Function<Object, String> instanceId) {
    try {
      return new InputDigest(instanceId).digest(input);
    } catch (RuntimeException | LinkageError unreadable) {
      // Part of the input is unknown, so not even the same instance is sure to be the same input.
      return ShortIds.random();
    }
  }

  /** Returns a digest of texts, in hexadecimal. */
  static String hash(List<String> parts) {
    try {
      MessageDigest hash = MessageDigest.getInstance("SHA-256");
      for (String part : parts) {
        // An encoder would replace all lone surrogates with the same character.
        ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES + Character.BYTES * part.length());
        bytes.putInt(part.length()).asCharBuffer().put(part);
        hash.update(bytes.rewind());
      }
      return HexFormat.of().formatHex(hash.digest());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Every JDK has SHA-256.", e);
    }
  }

  private String digest(@Nullable Object value) {
    if (value == null) {
      return "null";
    }
    Integer depth = ancestors.putIfAbsent(value, ancestors.size());
    if (depth != null) {
      return "cycle to " + depth;
    }
    if (ancestors.size() > DEEPEST || ++objects > MOST_OBJECTS) {
      throw new IllegalArgumentException("The input is too large to compare.");
    }
    String digest = hash(parts(value));
    ancestors.remove(value);
    return digest;
  }

  private List<String> parts(Object value) {
    Class<?> type = value.getClass();
    if (value instanceof Enum<?> constant) {
      return List.of(constant.getDeclaringClass().getName(), constant.name());
    }
    if (value instanceof byte[] bytes) {
      return List.of("bytes", HexFormat.of().formatHex(bytes));
    }
    if (type.isArray()) {
      return List.of(
          type.getName(),
          inOrder(IntStream.range(0, Array.getLength(value)).mapToObj(i -> Array.get(value, i))));
    }
    if (value instanceof Path path) {
      boolean local = path.getFileSystem().equals(FileSystems.getDefault());
      return List.of("path", local ? path.toString() : path.toUri().toString());
    }
    if (isOfJdk(type)
        && (type.getPackageName().equals("java.time")
            || PRINTED.stream().anyMatch(it -> it.isInstance(value)))) {
      return List.of(type.getName(), value.toString());
    }
    return withFields(value, contents(value));
  }

  /** Returns what a container holds, whatever its class; empty for other objects. */
  @SuppressWarnings("JavaUtilDate")
  private List<String> contents(Object value) {
    if (value instanceof Set<?> set) {
      return List.of("set", members(set, set.stream()));
    } else if (value instanceof Collection<?> list) {
      return List.of("list", inOrder(list.stream()));
    } else if (value instanceof Map<?, ?> map) {
      return List.of(
          "map",
          members(
              map, map.entrySet().stream().map(it -> Arrays.asList(it.getKey(), it.getValue()))));
    } else if (value instanceof Map.Entry<?, ?> entry) {
      return List.of("entry", digest(entry.getKey()), digest(entry.getValue()));
    } else if (value instanceof Optional<?> optional) {
      return List.of("optional", digest(optional.orElse(null)));
    } else if (value instanceof Date date && date.getClass() == Date.class) {
      return List.of("date", Long.toString(date.getTime()));
    }
    return List.of();
  }

  private List<String> withFields(Object value, List<String> contents) {
    boolean container = !contents.isEmpty();
    List<String> parts = new ArrayList<>(contents);
    // The class of a lambda has a name that may belong to another lambda in another JVM.
    boolean complete = !value.getClass().isHidden() && (container || !isOfJdk(value.getClass()));
    for (Class<?> type = value.getClass(); type != null; type = type.getSuperclass()) {
      List<Field> fields = container && isOfJdk(type) ? List.of() : fieldsOf(type, container);
      if (isOfJdk(type)) {
        complete &= fields.isEmpty();
        continue;
      }
      parts.add(type.getName());
      for (Field field : fields) {
        try {
          field.setAccessible(true);
          parts.addAll(List.of(field.getName(), digest(field.get(value))));
        } catch (IllegalAccessException | InaccessibleObjectException closed) {
          complete = false;
        }
      }
    }
    if (!complete) {
      parts.addAll(
          List.of(
              instanceId.apply(value), Integer.toString(value.hashCode()), String.valueOf(value)));
    }
    return parts;
  }

  /** The transient fields of a container hold its elements again, in an order that may vary. */
  private static List<Field> fieldsOf(Class<?> type, boolean container) {
    int skipped = container ? Modifier.STATIC | Modifier.TRANSIENT : Modifier.STATIC;
    return Arrays.stream(type.getDeclaredFields())
        .filter(field -> (field.getModifiers() & skipped) == 0)
        .sorted(Comparator.comparing(Field::getName))
        .toList();
  }

  private String inOrder(Stream<?> elements) {
    return hash(elements.map(this::digest).toList());
  }

  private String members(Object container, Stream<?> elements) {
    return UNORDERED.contains(container.getClass().getNestHost())
        ? hash(elements.map(this::digest).sorted().toList())
        : "ordered " + inOrder(elements);
  }

  private static boolean isOfJdk(Class<?> type) {
    ClassLoader loader = type.getClassLoader();
    return loader == null || loader.equals(ClassLoader.getPlatformClassLoader());
  }
}
