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

  private static final Pattern PLACEHOLDER = Pattern.compile("placeholder '([\\w.-]+)'");

  private WrittenText() {}

  /**
   * Checks one property.
   *
   * @throws InvalidRequestException if Spring has misread the value; the message explains how to
   *     write it
   */
  static void check(Environment environment, String property) {
    check(environment, property, false);
  }

  /** Like {@link #check(Environment, String)}, but the message never shows the value. */
  static void checkSecret(Environment environment, String property) {
    check(environment, property, true);
  }

  private static void check(Environment environment, String property, boolean secret) {
    Object value = read(environment, property);
    if (value instanceof Boolean || value instanceof Double) {
      throw new InvalidRequestException(
          "The value of %s was parsed by YAML as %s rather than as a string. Put the value in quotes."
              .formatted(property, secret ? "a number or a boolean" : value));
    }
    if (value instanceof String text && isUtf8ReadAsLatin1(text)) {
      String shown = secret || mayHoldPassword(text) ? "garbled text" : '"' + text + '"';
      throw new InvalidRequestException(
          "%s was read as %s because .properties files are decoded as ISO 8859-1. Write non-ASCII characters as escapes such as \\u00fc, or use YAML."
              .formatted(property, shown));
    }
  }

  /** Returns the value of a property, with its placeholders resolved. */
  static @Nullable Object read(Environment environment, String property) {
    try {
      return environment.getProperty(property, Object.class);
    } catch (IllegalArgumentException e) {
      // Spring's message quotes the whole value, which may contain a password.
      String message = String.valueOf(e.getMessage());
      Matcher name = PLACEHOLDER.matcher(message);
      boolean secret = property.equals(StoreLogin.PASSWORD) || mayHoldPassword(message);
      boolean shown = name.find() && (!secret || standsAlone(name.group(1), message));
      throw new InvalidRequestException(
          "%s contains a placeholder%s that cannot be resolved. Define it, or give it a default value.%s"
              .formatted(
                  property,
                  shown ? " '" + name.group(1) + "'" : "",
                  secret && !shown
                      ? " If ${ is part of a password, percent-encode it in the store location, or use a StorePassword bean."
                      : ""));
    }
  }

  /** A password could follow either sign. */
  private static boolean mayHoldPassword(String text) {
    return text.contains("@") || text.contains("=");
  }

  /** Tells a placeholder for a whole value or a whole part of a URI from a piece of a password. */
  private static boolean standsAlone(String placeholder, String message) {
    return Pattern.compile("[\":@/=]\\$\\{" + Pattern.quote(placeholder) + "}[\":@/?&]")
        .matcher(message)
        .find();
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
