package io.agentsync.cli.text;

import io.agentsync.model.text.ExactNumber;
import io.agentsync.model.text.StoredPayload;
import java.math.BigDecimal;
import java.util.Iterator;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/** Writes reports as JSON, one object per line. No other class uses the JSON library. */
public final class JsonText {

  /** The end of some messages, which is about the settings of the library. */
  private static final String FOR_PROGRAMMERS =
      "(?s) \\((?:for|start marker|not recognized as one) .*|[ :,(]+[^:(]*`[A-Z].*";

  /** Created on first use, because the library is slow to start. */
  private static final class Exact {
    static final JsonMapper MAPPER =
        JsonMapper.builder()
            .addModule(new SimpleModule().addDeserializer(Number.class, new NumberAsWritten()))
            .build();
  }

  private static final class NumberAsWritten extends ValueDeserializer<Number> {
    @Override
    public Number deserialize(JsonParser parser, DeserializationContext context) {
      String text = parser.getString();
      boolean fraction = parser.hasToken(JsonToken.VALUE_NUMBER_FLOAT);
      return ExactNumber.of(text, fraction ? Double.valueOf(text) : parser.getNumberValue());
    }
  }

  /** A text is not JSON. The cause is the error of the parser. */
  public static final class InvalidJson extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private final String position;

    private InvalidJson(String reason, String position, Throwable cause) {
      super(reason + position, cause);
      this.position = position;
    }

    /** Returns a description of the error, followed by the line and column if they are known. */
    public String withPosition(String description) {
      return description + position;
    }
  }

  private JsonText() {}

  /**
   * Parses JSON into maps, lists and values, without losing a field or changing a number.
   *
   * @throws InvalidJson if the text is not JSON, or has a field twice; the message names line and
   *     column
   */
  public static Object read(String text) {
    try {
      return Exact.MAPPER
          .readerFor(Object.class)
          .with(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .readValue(text);
    } catch (JacksonException e) {
      String reason = e.getOriginalMessage().replaceFirst(FOR_PROGRAMMERS, "");
      TokenStreamLocation at = e.getLocation();
      String position =
          at == null || at.getColumnNr() < 1
              ? ""
              : " (line %d, column %d)".formatted(at.getLineNr(), at.getColumnNr());
      throw new InvalidJson(reason, position, e);
    }
  }

  /**
   * Parses what {@link #write} has made of a record.
   *
   * @throws IllegalArgumentException if it is damaged
   */
  public static <T> T read(String text, Class<T> type) {
    try {
      return JsonMapper.shared()
          .readerFor(type)
          .with(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
          .with(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
          .readValue(text);
    } catch (JacksonException e) {
      throw new IllegalArgumentException(e.getOriginalMessage(), e);
    }
  }

  /** Returns the text of a report, without a newline. */
  public static String of(JsonFields answer) {
    return answer.buffer + "}";
  }

  /** Passes on the text of a report in pieces, followed by a newline. */
  public static void writeLine(JsonFields answer, Consumer<String> out) {
    answer.buffer.writeTo(out);
    out.accept("}\n");
  }

  /** Writes a value as JSON. */
  public static String write(Object value) {
    JsonBuffer buffer = new JsonBuffer(new StringBuilder());
    append(value, buffer);
    return buffer.toString();
  }

  /** Appends a value. Simple values bypass the library, which is slow to start. */
  static void append(@Nullable Object value, JsonBuffer buffer) {
    StringBuilder to = buffer.text;
    if (value instanceof JsonFields fields) {
      buffer.append(fields.buffer, 0);
      to.append('}');
    } else if (value instanceof StoredPayload payload) {
      buffer.append(payload);
    } else if (value instanceof Map<?, ?> fields) {
      String separator = "";
      to.append('{');
      for (Map.Entry<?, ?> field : fields.entrySet()) {
        to.append(separator);
        append(String.valueOf(field.getKey()), buffer);
        to.append(':');
        append(field.getValue(), buffer);
        separator = ",";
      }
      to.append('}');
    } else if (value instanceof Iterable<?> elements) {
      append(elements.iterator(), buffer);
    } else if (value instanceof Iterator<?> elements) {
      to.append('[');
      while (elements.hasNext()) {
        append(elements.next(), buffer);
        to.append(elements.hasNext() ? "," : "");
      }
      to.append(']');
    } else if (value instanceof String text
        && TextEscaper.isPlain(text, false)
        && text.indexOf('"') < 0
        && text.indexOf('\\') < 0) {
      to.append('"').append(text).append('"');
    } else if (value == null
        || value instanceof Boolean
        || value instanceof Integer
        || value instanceof Long
        || value instanceof BigDecimal
        || value instanceof ExactNumber
        || (value instanceof Double number && Double.isFinite(number))) {
      to.append(value);
    } else {
      // Only strings hold characters that could drive a terminal, and allow escapes.
      to.append(TextEscaper.text(JsonMapper.shared().writeValueAsString(value)));
    }
  }
}
