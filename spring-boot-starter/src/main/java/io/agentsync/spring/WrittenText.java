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

/** Refuses settings that Spring reads as another text than the one in their file. */
final class WrittenText {

  private static final Pattern PLACEHOLDER = Pattern.compile("placeholder ('[\\w.-]+')");

  private WrittenText() {}

  /**
   * Checks a setting.
   *
   * @throws InvalidRequestException if its text was another one, with the way to write it
   */
  static void check(Environment environment, String property) {
    Object value = read(environment, property);
    if (value instanceof Boolean || value instanceof Double) {
      throw new InvalidRequestException(
          "YAML reads %s as %s, which is no text. Put it in quotes.".formatted(property, value));
    }
    if (value instanceof String text && isUtf8ReadAsLatin1(text)) {
      // A password could follow either sign.
      String shown = text.contains("@") || text.contains("=") ? "other text" : '"' + text + '"';
      throw new InvalidRequestException(
          "%s is read as %s, since files of properties are in ISO 8859-1. Write other letters as \\u00fc, or use YAML."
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
