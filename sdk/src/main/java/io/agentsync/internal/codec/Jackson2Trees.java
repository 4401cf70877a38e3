package io.agentsync.internal.codec;

import io.agentsync.model.text.ExactNumber;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Converts between the {@code JsonNode}s of Jackson 2 and JDK values. The SDK does not depend on
 * that library, so it uses reflection. This works without the mapper, because an application with
 * Jackson 2 often has annotations that are too old for it.
 */
final class Jackson2Trees {

  private static final String JSON_NODE = "com.fasterxml.jackson.databind.JsonNode";
  private static final String NODES = "com.fasterxml.jackson.databind.node.";

  private final ClassLoader loader;
  private final Object factory;

  private Jackson2Trees(ClassLoader loader) throws ReflectiveOperationException {
    this.loader = loader;
    // With true, a BigDecimal keeps its scale.
    this.factory = load("JsonNodeFactory").getConstructor(boolean.class).newInstance(true);
  }

  static boolean isNode(@Nullable Class<?> type) {
    return type != null && (type.getName().equals(JSON_NODE) || isNode(type.getSuperclass()));
  }

  /**
   * Returns what a node holds: a map or list of nodes, or a value. The node's {@code toString}
   * would print an error in place of an object that it cannot write.
   */
  static @Nullable Object unwrap(Object node) {
    return switch (String.valueOf(call(node, "getNodeType"))) {
      case "OBJECT" -> fields(node);
      case "ARRAY" -> children(node);
      case "STRING" -> call(node, "asText");
      case "BINARY" -> call(node, "binaryValue");
      case "NUMBER" -> call(node, "numberValue");
      case "BOOLEAN" -> call(node, "booleanValue");
      case "POJO" -> call(node, "getPojo");
      default -> null;
    };
  }

  private static Map<Object, Object> fields(Object node) {
    Iterator<?> names = (Iterator<?>) Objects.requireNonNull(call(node, "fieldNames"));
    Map<Object, Object> fields = new LinkedHashMap<>();
    children(node).forEach(child -> fields.put(names.next(), child));
    return fields;
  }

  private static List<Object> children(Object node) {
    List<Object> children = new ArrayList<>();
    ((Iterable<?>) node).forEach(children::add);
    return children;
  }

  private static @Nullable Object call(Object node, String method) {
    try {
      return node.getClass().getMethod(method).invoke(node);
    } catch (ReflectiveOperationException e) {
      throw new UnusableValueException(
          "%s cannot be read: %s".formatted(node.getClass().getName(), e));
    }
  }

  /**
   * Returns the node for JDK values that were read from a journal.
   *
   * @throws IllegalArgumentException if the value needs another kind of node than the given type
   */
  static @Nullable Object toNode(Class<?> type, @Nullable Object value) {
    Object node;
    try {
      node = new Jackson2Trees(type.getClassLoader()).node(value);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("Jackson 2 cannot create the node: " + e, e);
    }
    if (type.isInstance(node)) {
      return node;
    } else if (value == null) {
      return null;
    }
    throw new IllegalArgumentException(
        "the JSON needs the type %s, not %s. Use JsonNode, which accepts any JSON"
            .formatted(node.getClass().getSimpleName(), type.getSimpleName()));
  }

  @SuppressWarnings("IfChainToSwitch") // Linking a switch on types slows the start.
  private Object node(@Nullable Object value) throws ReflectiveOperationException {
    if (value == null) {
      return factory.getClass().getMethod("nullNode").invoke(factory);
    } else if (value instanceof Map<?, ?> fields) {
      Map<Object, Object> nodes = new LinkedHashMap<>();
      for (Map.Entry<?, ?> field : fields.entrySet()) {
        nodes.put(field.getKey(), node(field.getValue()));
      }
      return container("ObjectNode", Map.class, nodes);
    } else if (value instanceof List<?> elements) {
      List<Object> nodes = new ArrayList<>();
      for (Object element : elements) {
        nodes.add(node(element));
      }
      return container("ArrayNode", List.class, nodes);
    } else if (value instanceof Number number) {
      Number held = held(number);
      return scalar("numberNode", held.getClass(), held);
    }
    return value instanceof Boolean
        ? scalar("booleanNode", boolean.class, value)
        : scalar("textNode", String.class, value);
  }

  /** Chooses the type that Jackson 2 would parse, unless that would change the digits. */
  private static Number held(Number number) {
    if (number instanceof ExactNumber) {
      return new BigDecimal(number.toString());
    }
    return number instanceof Long && number.longValue() == number.intValue()
        ? (Number) number.intValue()
        : number;
  }

  private Object container(String name, Class<?> type, Object children)
      throws ReflectiveOperationException {
    return load(name).getConstructor(factory.getClass(), type).newInstance(factory, children);
  }

  private Object scalar(String method, Class<?> type, Object value)
      throws ReflectiveOperationException {
    return factory.getClass().getMethod(method, type).invoke(factory, value);
  }

  private Class<?> load(String name) throws ClassNotFoundException {
    return Class.forName(NODES + name, true, loader);
  }
}
