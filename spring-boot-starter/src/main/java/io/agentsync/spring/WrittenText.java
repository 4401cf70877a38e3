package io.agentsync.spring;

import io.agentsync.model.InvalidRequestException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;

/** Rejects properties that Spring would read differently from how they were written. */
final class WrittenText {

  private static final Pattern PLACEHOLDER = Pattern.compile("placeholder ('[\\w.-]+')");

  private WrittenText() {}

  /**
   * Checks one property.
   *
   * @throws InvalidRequestException if Spring has misread the value; the message explains how to
   *     write it
   */
  static void check(Environment environment, String property) {
    Object value = read(environment, property);
    if (value instanceof Boolean || value instanceof Double) {
      throw new InvalidRequestException(
          "The value of %s was parsed by YAML as %s rather than as a string. Put the value in quotes."
              .formatted(property, value));
    }
    if (value instanceof String text && isUtf8ReadAsLatin1(text)) {
      // A password could follow either sign.
      String shown = text.contains("@") || text.contains("=") ? "garbled text" : '"' + text + '"';
      throw new InvalidRequestException(
          "%s was read as %s because .properties files are decoded as ISO 8859-1. Write non-ASCII characters as escapes such as \\u00fc, or use YAML."
              .formatted(property, shown));
    }
  }

  private static @Nullable Object read(Environment environment, String property) {
    try {
      return environment.getProperty(property, Object.class);
    } catch (IllegalArgumentException e) {
      // Spring's message quotes the whole value, which may contain a password.
      Matcher name = PLACEHOLDER.matcher(String.valueOf(e.getMessage()));
      throw new InvalidRequestException(
          "%s contains a placeholder%s that cannot be resolved. Define it, or give it a default value."
              .formatted(property, name.find() ? " " + name.group(1) : ""));
    }
  }

  private static boolean isUtf8ReadAsLatin1(String text) {
    try {
      ByteBuffer bytes = StandardCharsets.ISO_8859_1.newEncoder().encode(CharBuffer.wrap(text));
      return !StandardCharsets.UTF_8.newDecoder().decode(bytes).toString().equals(text);
    } catch (CharacterCodingException e) {
      return false;
    }
  }
}
