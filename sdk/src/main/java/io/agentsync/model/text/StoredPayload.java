package io.agentsync.model.text;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A payload or result as JSON, which stays bytes until someone asks for its value. As maps and
 * lists, the same data takes about ten times as much memory.
 *
 * <p>A large result is stored outside its gather's journal (G-17). A lead can read it like any
 * other. A report gets only its {@link #size} and its {@link #beginning}.
 */
public interface StoredPayload {

  /** Returns the length of the JSON in bytes. For a large text, it is the length of the text. */
  int size();

  /** Returns the JSON as text. */
  String json();

  /** Parses the JSON into new JDK values, which may contain {@link ExactNumber}s. */
  Object parse();

  /** Returns whether the value is a string. */
  boolean isText();

  /**
   * Passes on the string, or else the JSON, in pieces that end between whole characters. Unlike the
   * other methods, this needs little memory even for a large result.
   */
  default void passInPieces(Consumer<String> pieces) {
    pieces.accept(isText() ? (String) parse() : json());
  }

  /** Returns the subclasses that the sender has recorded. They are not part of the value. */
  default List<SentSubclass> subclasses() {
    return List.of();
  }

  /**
   * Returns whether this process has written it from a value that may contain a set. Another JVM
   * may write the elements of an equal set in another order.
   */
  default boolean mayHaveSets() {
    return false;
  }

  /** Returns this value for a comparison with a stored one, whose times may lack their regions. */
  default StoredPayload withRegionsAsIn(StoredPayload stored) {
    return this;
  }

  /** Returns the first characters of a large result that cannot be read through this object. */
  default Optional<String> beginning() {
    return Optional.empty();
  }

  /** Says why a large result is lost, in which case reading it throws an exception. */
  default Optional<String> damage() {
    return Optional.empty();
  }
}
