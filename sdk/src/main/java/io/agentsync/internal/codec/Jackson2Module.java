package io.agentsync.internal.codec;

import com.fasterxml.jackson.annotation.JsonFormat;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.module.SimpleDeserializers;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.module.SimpleSerializers;

/** Makes the mapper use {@link Jackson2Trees}, and look for {@link Jackson2Annotations}. */
final class Jackson2Module {

  private Jackson2Module() {}

  static SimpleModule create() {
    SimpleModule module = new SimpleModule("jackson-2");
    module.setSerializers(new Writers());
    module.setDeserializers(new Readers());
    return module;
  }

  private static final class Writers extends SimpleSerializers {
    private static final long serialVersionUID = 1L;

    @Override
    public @Nullable ValueSerializer<?> findSerializer(
        SerializationConfig config,
        JavaType type,
        BeanDescription.Supplier description,
        JsonFormat.Value format) {
      if (Jackson2Annotations.writesItself(type.getRawClass())) {
        return new RefusingWriter();
      }
      return Jackson2Trees.isNode(type.getRawClass()) ? new NodeWriter() : null;
    }
  }

  /** Also reaches the elements of an iterator, which {@link LossCheck} cannot see. */
  private static final class RefusingWriter extends ValueSerializer<Object> {
    @Override
    public void serialize(Object value, JsonGenerator out, SerializationContext context) {
      throw Jackson2Annotations.refusalOfSerializable(value.getClass());
    }

    @Override
    public void serializeWithType(
        Object value, JsonGenerator out, SerializationContext context, TypeSerializer types) {
      serialize(value, out, context);
    }
  }

  private static final class Readers extends SimpleDeserializers {
    private static final long serialVersionUID = 1L;

    @Override
    public @Nullable ValueDeserializer<?> findBeanDeserializer(
        JavaType type, DeserializationConfig config, BeanDescription.Supplier description) {
      if (Jackson2Trees.isNode(type.getRawClass())) {
        return new NodeReader(type.getRawClass());
      }
      Jackson2Annotations.warnOfReading(description);
      return null;
    }

    @Override
    public @Nullable ValueDeserializer<?> findEnumDeserializer(
        JavaType type, DeserializationConfig config, BeanDescription.Supplier description) {
      Jackson2Annotations.warnOfReading(description);
      return null;
    }
  }

  private static final class NodeWriter extends ValueSerializer<Object> {
    @Override
    public void serialize(Object node, JsonGenerator out, SerializationContext context) {
      context.writeValue(out, Jackson2Trees.unwrap(node));
    }
  }

  private static final class NodeReader extends ValueDeserializer<Object> {
    private final Class<?> type;

    NodeReader(Class<?> type) {
      this.type = type;
    }

    @Override
    public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) {
      try {
        return Jackson2Trees.toNode(type, Json.value(parser, true));
      } catch (DamagedRecordException e) {
        throw new IllegalArgumentException("the JSON " + e.reason(), e);
      }
    }

    @Override
    public @Nullable Object getNullValue(DeserializationContext context) {
      return Jackson2Trees.toNode(type, null);
    }

    @Override
    public @Nullable Object getAbsentValue(DeserializationContext context) {
      return null;
    }
  }
}
