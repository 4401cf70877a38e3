package io.agentsync.internal.codec;

import io.agentsync.model.text.ExactNumber;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.core.json.JsonFactory;

/**
 * Converts a JSON object to a map of JDK values and back. Rejects anything ambiguous, such as a
 * duplicate field.
 */
final class Json {

  /** The maximum length of a record in bytes. */
  static final int LONGEST = 256 * 1024;

  /** In a record up to this length, parsing a payload costs less than starting Jackson's parser. */
  static final int SHORT = 4 * 1024;

  /** The maximum number of objects and arrays around a value. */
  static final int DEEPEST = 32;

  /** The field of a record in which numbers keep their text. */
  static final String PAYLOAD = "payload";

  static final String TOO_DEEP =
      "it contains itself, or is nested more than " + (DEEPEST - 1) + " levels deep";

  /** The most digits that it takes to identify a double. */
  private static final int DIGITS_OF_DOUBLES = 17;

  /** Holds Jackson, which a process that only reads plain lines does not need to load. */
  static final class Library {
    static final JsonFactory FACTORY =
        JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(DEEPEST).build())
            .streamWriteConstraints(
                StreamWriteConstraints.builder().maxNestingDepth(DEEPEST).build())
            .build();
  }

  private Json() {}

  static JsonGenerator generator(OutputStream out) {
    return Library.FACTORY.createGenerator(ObjectWriteContext.empty(), out);
  }

  static Map<?, ?> read(byte[] bytes) throws DamagedRecordException {
    return readAnyLength(withinLimit(bytes));
  }

  /** Reads like {@link #read}, but leaves the payload of a long record as {@link PayloadBytes}. */
  static Map<?, ?> readAroundPayload(byte[] bytes) throws DamagedRecordException {
    return bytes.length <= SHORT ? read(bytes) : readByLibrary(withinLimit(bytes), true);
  }

  static Map<?, ?> readAnyLength(byte[] bytes) throws DamagedRecordException {
    Map<?, ?> plain = PlainLineReader.read(bytes);
    return plain != null ? plain : readByLibrary(bytes);
  }

  private static byte[] withinLimit(byte[] record) throws DamagedRecordException {
    if (record.length > LONGEST) {
      throw new DamagedRecordException("is longer than 256 KiB");
    }
    return record;
  }

  /** Reads like {@link #read}, but always by the JSON library, and records of any length. */
  static Map<?, ?> readByLibrary(byte[] bytes) throws DamagedRecordException {
    return readByLibrary(bytes, false);
  }

  private static Map<?, ?> readByLibrary(byte[] bytes, boolean aroundPayload)
      throws DamagedRecordException {
    CharBuffer text = decode(bytes);
    return parse(
        text,
        parser -> {
          if (!parser.hasToken(JsonToken.START_OBJECT)) {
            throw new DamagedRecordException("is not a JSON object");
          }
          return object(parser, false, aroundPayload ? text : null);
        });
  }

  /** Reads one value of any kind, whose numbers keep their text. */
  static @Nullable Object readValue(String text) throws DamagedRecordException {
    Optional<Object> read =
        parse(
            CharBuffer.wrap(text.toCharArray()),
            parser -> {
              if (!parser.hasCurrentToken()) {
                throw new DamagedRecordException("is empty");
              }
              return Optional.ofNullable(value(parser, true));
            });
    return read.orElse(null);
  }

  /** Reads the value that begins at a parser's current token. */
  private interface Reading<T> {
    T from(JsonParser parser) throws DamagedRecordException;
  }

  private static <T> T parse(CharBuffer text, Reading<T> reading) throws DamagedRecordException {
    try (JsonParser parser =
        Library.FACTORY.createParser(
            ObjectReadContext.empty(), text.array(), text.arrayOffset(), text.limit())) {
      boolean isObject = parser.nextToken() == JsonToken.START_OBJECT;
      T value = reading.from(parser);
      if (parser.nextToken() != null) {
        throw new DamagedRecordException(
            "has extra text after the JSON " + (isObject ? "object" : "value"));
      }
      return value;
    } catch (StreamConstraintsException e) {
      throw new DamagedRecordException(
          "exceeds a limit: " + e.getOriginalMessage().replaceFirst(", from `.*`", ""));
    } catch (UnexpectedEndOfInputException e) {
      throw new DamagedRecordException("is not valid JSON (it is incomplete)");
    } catch (JacksonException e) {
      throw new DamagedRecordException("is not valid JSON" + position(e));
    }
  }

  /** The parser itself might guess a wrong encoding. */
  private static CharBuffer decode(byte[] bytes) throws DamagedRecordException {
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
    } catch (CharacterCodingException e) {
      throw new DamagedRecordException("is not valid UTF-8");
    }
  }

  /**
   * Reads an object.
   *
   * @param source the parser's input, if the object's payload is to be copied instead of parsed
   */
  private static Map<?, ?> object(JsonParser parser, boolean exact, @Nullable CharBuffer source)
      throws DamagedRecordException {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    for (String name = parser.nextName(); name != null; name = parser.nextName()) {
      if (fields.containsKey(name)) {
        throw duplicate(name);
      }
      JsonToken first = parser.nextToken();
      boolean payload = name.equals(PAYLOAD);
      if (source != null && payload && (first.isStructStart() || first == JsonToken.VALUE_STRING)) {
        fields.put(name, copy(parser, source));
      } else {
        fields.put(name, value(parser, exact || payload));
      }
    }
    return Collections.unmodifiableMap(fields);
  }

  private static PayloadBytes copy(JsonParser parser, CharBuffer source)
      throws DamagedRecordException {
    int from = (int) parser.currentTokenLocation().getCharOffset();
    skip(parser);
    parser.finishToken();
    int to = (int) parser.currentLocation().getCharOffset();
    return new PayloadBytes(
        source.subSequence(from, to).toString().getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Rejects the same values as {@link #value}, so that all readers agree on which records count.
   */
  private static void skip(JsonParser parser) throws DamagedRecordException {
    if (parser.hasToken(JsonToken.START_OBJECT)) {
      Set<String> names = new HashSet<>();
      for (String name = parser.nextName(); name != null; name = parser.nextName()) {
        if (!names.add(name)) {
          throw duplicate(name);
        }
        parser.nextToken();
        skip(parser);
      }
    } else if (parser.hasToken(JsonToken.START_ARRAY)) {
      while (parser.nextToken() != JsonToken.END_ARRAY) {
        skip(parser);
      }
    }
  }

  private static DamagedRecordException duplicate(String name) {
    return new DamagedRecordException("has the field \"" + name + "\" twice");
  }

  /** Reads the value that begins at the parser's current token. */
  static @Nullable Object value(JsonParser parser, boolean exact) throws DamagedRecordException {
    return switch (parser.currentToken()) {
      case START_OBJECT -> object(parser, exact, null);
      case START_ARRAY -> array(parser, exact);
      case VALUE_STRING -> parser.getString();
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT ->
          exact ? ExactNumber.of(parser.getString(), number(parser)) : number(parser);
      case VALUE_TRUE -> true;
      case VALUE_FALSE -> false;
      case VALUE_NULL -> null;
      default -> throw new DamagedRecordException("is not valid JSON");
    };
  }

  private static Number number(JsonParser parser) {
    if (parser.hasToken(JsonToken.VALUE_NUMBER_FLOAT)) {
      return decimal(parser.getString());
    }
    return parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER
        ? parser.getBigIntegerValue()
        : (Number) parser.getLongValue();
  }

  /** Returns a double, unless that would lose digits. */
  private static Number decimal(String text) {
    double rounded = Double.parseDouble(text);
    if (!Double.isFinite(rounded) || Double.toString(rounded).equals(text)) {
      return rounded;
    }
    try {
      BigDecimal whole = new BigDecimal(text);
      return hasAllDigits(rounded, whole) ? rounded : whole;
    } catch (NumberFormatException e) {
      // The exponent does not fit into an int.
      return rounded;
    }
  }

  /** Languages print a double with the fewest digits that identify it, or with a fixed number. */
  private static boolean hasAllDigits(double rounded, BigDecimal number) {
    MathContext digits = new MathContext(number.precision());
    return (number.precision() <= DIGITS_OF_DOUBLES
            && BigDecimal.valueOf(rounded).compareTo(number) == 0)
        || new BigDecimal(rounded).round(digits).compareTo(number) == 0;
  }

  private static List<?> array(JsonParser parser, boolean exact) throws DamagedRecordException {
    List<@Nullable Object> values = new ArrayList<>();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      values.add(value(parser, exact));
    }
    return Collections.unmodifiableList(values);
  }

  /** Says where parsing failed. The parser's own message would name its internal settings. */
  private static String position(JacksonException failure) {
    TokenStreamLocation at = failure.getLocation();
    return at == null || at.getCharOffset() < 0
        ? ""
        : " (syntax error near character %d)".formatted(at.getCharOffset() + 1);
  }
}
