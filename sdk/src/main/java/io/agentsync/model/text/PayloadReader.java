package io.agentsync.model.text;

/** Reads payloads as objects. The JSON library is behind it, which the model does not know. */
public interface PayloadReader {

  /** Returns the reader of this library. */
  static PayloadReader get() {
    try {
      return Class.forName("io.agentsync.internal.codec.JsonPayloadReader")
          .asSubclass(PayloadReader.class)
          .getConstructor()
          .newInstance();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("The library is incomplete.", e);
    }
  }

  /**
   * Returns a payload as an object.
   *
   * @param payload a value of the JDK, which may contain {@link ExactNumber}s
   * @param what names the payload in the error
   * @throws io.agentsync.model.AgentSyncException if it has another form
   */
  <T> T read(Class<T> type, Object payload, String what);
}
