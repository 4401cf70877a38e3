package io.agentsync.internal.naming;

import io.agentsync.internal.naming.InputNode.Value;
import io.agentsync.internal.naming.InputReader.Unreadable;
import java.io.File;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The digest of an input's contents, by which the same input is recognized in another JVM. It reads
 * fields, because getters, JSON and {@code toString} may all omit what tells two inputs apart.
 *
 * <p>Equal inputs with different digests only repeat work, but different inputs with one digest get
 * a wrong result. Whatever cannot be read is therefore refused, or identified by its instance.
 */
public final class InputDigest {

  private final String text;
  private final Supplier<@Nullable String> former;
  private final Map<String, Path> paths;

  private InputDigest(String text, Supplier<@Nullable String> former, Map<String, Path> paths) {
    this.paths = paths;
    this.text = text;
    this.former = former;
  }

  /** Digests an input, in time proportional to its size. */
  public static InputDigest of(@Nullable Object input) throws UnreadableInputException {
    return of(input, new InputReader(false, null));
  }

  /**
   * Digests any input.
   *
   * @param instanceId returns an ID that no other object has in any JVM
   */
  static InputDigest of(@Nullable Object input, Function<Object, String> instanceId) {
    try {
      return of(input, new InputReader(false, instanceId));
    } catch (UnreadableInputException e) {
      // Part of the input is unknown, so not even the same instance is sure to be the same input.
      return new InputDigest(ShortIds.random(), () -> null, Map.of());
    }
  }

  private static InputDigest of(@Nullable Object input, InputReader reader)
      throws UnreadableInputException {
    Walk walk = new Walk(reader);
    Object root = walk.read(input);
    String text = root instanceof InputNode node ? CyclicDigest.byPaths(node) : (String) root;
    boolean changed = text == null || reader.differsFromFormer();
    return new InputDigest(
        text == null ? CyclicDigest.byLinks((InputNode) root) : text,
        () -> changed ? formerOf(input) : null,
        Map.copyOf(walk.paths));
  }

  /** Digests texts that earlier releases may have seen in another form. */
  public static InputDigest ofTexts(List<String> texts, List<String> formerTexts) {
    return new InputDigest(
        of(texts, any -> ShortIds.random()).text,
        () -> texts.equals(formerTexts) ? null : formerOf(formerTexts),
        Map.of());
  }

  private static @Nullable String formerOf(@Nullable Object input) {
    try {
      Object root = new Walk(new InputReader(true, null)).read(input);
      return root instanceof InputNode node ? CyclicDigest.former(node) : (String) root;
    } catch (UnreadableInputException e) {
      return null;
    }
  }

  /**
   * Returns each {@code Path} and {@code File} in the input, by the digest of that value. Only
   * their names are part of the input's digest.
   */
  public Map<String, Path> paths() {
    return paths;
  }

  String text() {
    return text;
  }

  /**
   * Returns the digest that earlier releases may have given this input instead, and no different
   * input. This reads the input again, and can take a second if it has many cycles.
   */
  @Nullable String former() {
    return former.get();
  }

  /** Reads an input depth first. It has its own stack, because a linked list can be very deep. */
  private static final class Walk {

    /** An object that takes less work than this is read again, rather than remembered. */
    private static final int WORTH_REMEMBERING = 32;

    private static final int CHARACTERS_PER_STEP = 64;
    private static final int DEEPEST = 500_000;
    private static final int MOST_FIELDS_SHOWN = 8;

    /** A node whose parts are being read. */
    private static final class Frame {
      final InputNode node;
      final Value source;
      final long stepsBefore;
      int next;

      Frame(InputNode node, Value source, long stepsBefore) {
        this.node = node;
        this.source = source;
        this.stepsBefore = stepsBefore;
      }
    }

    private static final Value NO_SOURCE = new Value(null);

    final Map<String, Path> paths = new HashMap<>();

    private final InputReader reader;
    private final TextHash hash = new TextHash();
    private final List<Frame> stack = new ArrayList<>();

    /** The digest of an object or, while it is being read or if it leads to a cycle, its node. */
    private final IdentityHashMap<Object, Object> known = new IdentityHashMap<>();

    private long steps;
    private int values;
    private int depth;

    Walk(InputReader reader) {
      this.reader = reader;
    }

    /** Returns the digest of an input, or its node if it has a cycle. */
    Object read(@Nullable Object input) throws UnreadableInputException {
      Frame top = new Frame(InputNode.of(new Value(input)), NO_SOURCE, 0);
      stack.add(top);
      try {
        while (top.next == 0) {
          Frame frame = stack.getLast();
          if (frame.next < frame.node.parts.size()) {
            readNextPart(frame);
          } else {
            finish(frame);
          }
        }
      } catch (Unreadable e) {
        throw new UnreadableInputException("%s %s.".formatted(place(), e.getMessage()), null);
      } catch (RuntimeException | LinkageError e) {
        throw new UnreadableInputException(
            "%s threw %s while it was being read.".formatted(place(), e.getClass().getName()), e);
      }
      return top.node.parts.get(0);
    }

    private void readNextPart(Frame frame) throws Unreadable, UnreadableInputException {
      Object part = frame.node.parts.get(frame.next);
      steps++;
      if (part instanceof Value value) {
        readValue(frame, value);
      } else if (part instanceof InputNode elements) {
        stack.add(new Frame(elements, NO_SOURCE, steps));
      } else {
        steps +=
            part instanceof String text ? text.length() / CHARACTERS_PER_STEP : WORTH_REMEMBERING;
        frame.next++;
      }
    }

    private void readValue(Frame frame, Value value) throws Unreadable, UnreadableInputException {
      Object object = value.object();
      Object result = object == null ? "null" : known.get(object);
      if (object == null || result != null) {
        resolve(frame, value, result == null ? "null" : result);
        return;
      }
      if (++values > InputReader.MOST_VALUES) {
        throw new UnreadableInputException("It %s.".formatted(InputReader.TOO_LARGE), null);
      }
      if (++depth > DEEPEST) {
        throw new UnreadableInputException(
            "Its objects are nested more than 500,000 deep, which is the limit.", null);
      }
      InputNode node = reader.read(object);
      known.put(object, node);
      stack.add(new Frame(node, value, steps));
    }

    private void finish(Frame frame) {
      InputNode node = frame.node;
      boolean cyclic = false;
      for (Object part : node.parts) {
        cyclic |= part instanceof InputNode;
      }
      Object result = cyclic ? node : node.digest(node.parts, hash);
      Object object = frame.source.object();
      if (object != null) {
        depth--;
        Path path = pathIn(object);
        if (path != null && result instanceof String digest) {
          paths.put(digest, path);
        }
        // The reader has already hashed the elements of a primitive array, which took no steps.
        if (cyclic
            || object.getClass().isArray()
            || steps - frame.stepsBefore > WORTH_REMEMBERING) {
          known.put(object, result);
        } else {
          known.remove(object);
        }
      }
      stack.removeLast();
      resolve(stack.getLast(), frame.source, result);
    }

    private static @Nullable Path pathIn(Object value) {
      try {
        return value instanceof File file
            ? file.toPath()
            : value instanceof Path path ? path : null;
      } catch (InvalidPathException noSuchFile) {
        return null;
      }
    }

    private static void resolve(Frame frame, Value value, Object result) {
      frame.node.parts.set(frame.next++, result);
      if (value.object() != null && result instanceof String) {
        frame.node.digested++;
      }
    }

    /** Names the value that is being read, without the keys of maps, which may be secret. */
    private String place() {
      List<String> fields = new ArrayList<>();
      for (Frame frame : stack) {
        if (frame.next < frame.node.parts.size()
            && frame.node.parts.get(frame.next) instanceof Value value
            && !value.field().isEmpty()) {
          fields.add(value.field());
        }
      }
      if (fields.isEmpty()) {
        return stack.size() == 1 ? "It" : "One of its elements";
      }
      String path =
          fields.size() <= MOST_FIELDS_SHOWN
              ? String.join(".", fields)
              : String.join(".", fields.subList(0, MOST_FIELDS_SHOWN - 1))
                  + "..."
                  + fields.getLast();
      return "A value in its field \"%s\"".formatted(path);
    }
  }
}
