package io.agentsync.internal.codec;

import io.agentsync.model.text.PayloadReader;

/** Reads payloads by the JSON library. */
public final class JsonPayloadReader implements PayloadReader {

  /** For {@link PayloadReader#get}. */
  public JsonPayloadReader() {}

  @Override
  public <T> T read(Class<T> type, Object payload, String what) {
    return type.isInstance(payload) ? type.cast(payload) : PayloadMapper.read(type, payload, what);
  }
}
