package io.agentsync.internal.codec;

import io.agentsync.model.text.PayloadReader;
import io.agentsync.model.text.Payloads;
import java.lang.reflect.Type;

/** Reads payloads by the JSON library. */
public final class JsonPayloadReader implements PayloadReader {

  /** For {@link PayloadReader#get}. */
  public JsonPayloadReader() {}

  @Override
  public <T> T read(Class<T> type, Object payload, String what) {
    Object plain = Payloads.plain(payload);
    return type.isInstance(plain) ? type.cast(plain) : PayloadMapper.read(type, payload, what);
  }

  @Override
  public Object convert(Type type, Object payload, String what) {
    return type instanceof Class<?> simple
        ? read(simple, payload, what)
        : PayloadMapper.convert(type, payload, what);
  }
}
