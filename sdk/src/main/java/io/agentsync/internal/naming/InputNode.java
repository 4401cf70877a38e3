package io.agentsync.internal.naming;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One object of an input, or the elements of one container, as a list of parts to hash.
 *
 * <p>A part is a {@code String} or a {@code ByteBuffer}, which stands for itself, a {@link Value}
 * that has yet to be read, or another node. The walk replaces each value and node with its digest,
 * and leaves a node in place only if it leads to a cycle.
 */
final class InputNode {

  enum Kind {
    OBJECT,
    LIST,
    /** The members of a set or map whose order counts. */
    ORDERED,
    UNORDERED
  }

  /** A reference to an object, with the name of its field if it is in one. */
  record Value(@Nullable Object object, String field) {
    Value(@Nullable Object object) {
      this(object, "");
    }
  }

  final Kind kind;
  final List<Object> parts;

  /** How many of the parts are the digests of objects. */
  int digested;

  InputNode(Kind kind, List<?> parts) {
    this.kind = kind;
    this.parts = new ArrayList<>(parts);
  }

  static InputNode of(Object... parts) {
    return new InputNode(Kind.OBJECT, List.of(parts));
  }

  /** Returns the digest, given this node's parts with a text in the place of each other node. */
  String digest(List<Object> texts, TextHash hash) {
    if (kind == Kind.UNORDERED) {
      texts.sort(Comparator.comparing(String.class::cast));
    }
    for (Object text : texts) {
      if (text instanceof ByteBuffer bytes) {
        hash.addHex(bytes);
      } else {
        hash.add((String) text);
      }
    }
    return kind == Kind.ORDERED ? "ordered " + hash.finish() : hash.finish();
  }
}
