package io.agentsync.internal.codec;

import io.agentsync.model.text.ExactNumber;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Set;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.exc.InputCoercionException;
import tools.jackson.core.util.JsonParserDelegate;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.type.ArrayType;

/** Keeps the mapper from changing a number while it converts a payload to a user's type. */
final class PayloadNumbers {

  private static final Set<Class<?>> INTEGERS =
      Set.of(
          byte.class,
          short.class,
          int.class,
          long.class,
          Byte.class,
          Short.class,
          Integer.class,
          Long.class,
          BigInteger.class);
  private static final Set<Class<?>> BYTES = Set.of(byte.class, Byte.class);
  private static final Set<Class<?>> FLOATS = Set.of(float.class, Float.class);

  private PayloadNumbers() {}

  static SimpleModule module() {
    return new SimpleModule("payload-numbers")
        .addSerializer(ExactNumber.class, new AsWritten())
        .setDeserializerModifier(new RangeChecks());
  }

  /** Hands over the text of a number, from which a {@link BigDecimal} gets its scale. */
  private static final class AsWritten extends ValueSerializer<ExactNumber> {
    @Override
    public void serialize(ExactNumber number, JsonGenerator out, SerializationContext context) {
      if (number.value() instanceof BigDecimal decimal) {
        out.writeNumber(decimal);
      } else if (number.value() instanceof Long whole) {
        out.writeNumber(whole);
      } else {
        out.writeNumber(number.toString());
      }
    }
  }

  /** Refuses 19.9 as an integer, or 200 as a byte. The mapper's own setting refuses 19.0, too. */
  private static final class RangeChecks extends ValueDeserializerModifier {
    private static final long serialVersionUID = 1L;

    @Override
    public ValueDeserializer<?> modifyDeserializer(
        DeserializationConfig config, BeanDescription.Supplier type, ValueDeserializer<?> usual) {
      return checked(type.getBeanClass(), usual);
    }

    @Override
    public ValueDeserializer<?> modifyArrayDeserializer(
        DeserializationConfig config,
        ArrayType type,
        BeanDescription.Supplier description,
        ValueDeserializer<?> usual) {
      Class<?> element = type.getContentType().getRawClass();
      return element.isPrimitive() ? checked(element, usual) : usual;
    }

    private static ValueDeserializer<?> checked(Class<?> type, ValueDeserializer<?> usual) {
      return INTEGERS.contains(type) || FLOATS.contains(type)
          ? new FittingNumbers(type, usual)
          : usual;
    }
  }

  /** Reads a number or an array of them, and fails at one that its type cannot hold. */
  private static final class FittingNumbers extends DelegatingDeserializer {
    private final Class<?> type;

    FittingNumbers(Class<?> type, ValueDeserializer<?> usual) {
      super(usual);
      this.type = type;
    }

    @Override
    protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> usual) {
      return new FittingNumbers(type, usual);
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context) {
      requireFit(parser);
      return super.deserialize(
          new JsonParserDelegate(parser) {
            @Override
            public JsonToken nextToken() {
              JsonToken token = super.nextToken();
              requireFit(parser);
              return token;
            }
          },
          context);
    }

    private void requireFit(JsonParser parser) {
      JsonToken token = parser.currentToken();
      if (token != null && token.isNumeric() && !fits(parser.getDecimalValue())) {
        throw new InputCoercionException(parser, "out of range", token, type);
      }
    }

    /** The mapper checks the other ranges itself, but lets a byte wrap around. */
    private boolean fits(BigDecimal number) {
      return FLOATS.contains(type)
          ? Float.isFinite(number.floatValue())
          : number.stripTrailingZeros().scale() <= 0
              && (!BYTES.contains(type) || number.byteValue() == number.intValue());
    }
  }
}
