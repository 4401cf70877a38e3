package io.agentsync.model.text;

/**
 * A payload or result as JSON, which stays bytes until someone asks for its value. As maps and
 * lists, the same data takes about ten times as much memory.
 */
public interface StoredPayload {

  /** Returns the length of the JSON in bytes. */
  int size();

  /** Returns the JSON as text. */
  String json();

  /** Parses the JSON into new JDK values, which may contain {@link ExactNumber}s. */
  Object parse();
}
