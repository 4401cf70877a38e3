package io.agentsync.internal.codec;

import io.agentsync.model.AgentSyncException;
import io.agentsync.model.text.LoggerNames;
import io.agentsync.model.text.PayloadReader;
import io.agentsync.model.text.Payloads;
import io.agentsync.model.text.StoredPayload;
import java.lang.reflect.Type;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.LoggerFactory;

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

  @Override
  public <T> T receive(Type type, Object payload, String what, Function<Object, T> conversion) {
    return PrintedJson.read(type, payload, what, conversion);
  }

  @Override
  public void requireSentClasses(Object payload, Object value, String what) {
    try {
      if (payload instanceof StoredPayload written && !written.subclasses().isEmpty()) {
        LossCheck.ofReceived(written.subclasses(), value);
      }
    } catch (UnusableValueException e) {
      throw new AgentSyncException("%s cannot be read: %s.".formatted(what, e.getMessage()));
    }
  }

  @Override
  public Optional<String> renamedField(
      StoredPayload stored, Object value, String type, Optional<OwnWriter> mapper) {
    return RenamedField.find(stored, value, mapper).map(it -> it.words(type));
  }

  @Override
  public void warn(String warning) {
    LoggerFactory.getLogger(LoggerNames.GATHERING).warn("{}", warning);
  }
}
