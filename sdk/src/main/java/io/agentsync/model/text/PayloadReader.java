package io.agentsync.model.text;

import java.lang.reflect.Type;

/** Converts payloads to objects. This interface keeps the model independent of the JSON library. */
public interface PayloadReader {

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
}
