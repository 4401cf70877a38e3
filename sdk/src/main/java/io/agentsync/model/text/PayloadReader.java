package io.agentsync.model.text;

import java.lang.reflect.Type;
import java.util.Optional;
import java.util.function.Function;

/** Converts payloads to objects. This interface keeps the model independent of the JSON library. */
public interface PayloadReader {

  /** How an application's mapper writes a result. */
  interface OwnWriter {
    String write(Object result) throws Exception;
  }

  /** Returns the library's implementation. */
  static PayloadReader get() {
    try {
      return Class.forName("io.agentsync.internal.codec.JsonPayloadReader")
          .asSubclass(PayloadReader.class)
          .getConstructor()
          .newInstance();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(
          "The agent-sync-sdk jar is incomplete: JsonPayloadReader could not be loaded.", e);
    }
  }

  /**
   * Converts a payload to the given type.
   *
   * @param payload a JDK value, which may contain {@link ExactNumber}s
   * @param what how to refer to the payload in an error message
   * @throws io.agentsync.model.AgentSyncException if the payload does not match the type
   */
  <T> T read(Class<T> type, Object payload, String what);

  /** Like {@link #read}, for a type that may be generic. */
  Object convert(Type type, Object payload, String what);

  /**
   * Applies a conversion to what another agent has sent. If that fails for a string that holds one
   * JSON object or array, as a command prints it, the conversion gets that object or array instead.
   *
   * @param payload a {@link StoredPayload} or a JDK value
   */
  <T> T receive(Type type, Object payload, String what, Function<Object, T> conversion);

  /**
   * Checks a value that the built-in mapper has read from a payload.
   *
   * @throws io.agentsync.model.AgentSyncException if one of the payload's {@linkplain
   *     StoredPayload#subclasses subclasses} has been read as its base class
   */
  void requireSentClasses(Object payload, Object value, String what);

  /**
   * Compares a result with the value that has been read from it.
   *
   * @return if a field seems to have been renamed, the rest of a sentence about the result
   */
  Optional<String> renamedField(
      StoredPayload stored, Object value, String type, Optional<OwnWriter> mapper);

  /** Logs a warning about a conversion, because the model has no logger. */
  void warn(String warning);
}
