package io.agentsync.cli.runner;

import io.agentsync.cli.invocation.CommandException;
import java.io.BufferedInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Reads a result that is text. The text is UTF-8 in every locale, and is never altered. */
public final class TextSource {

  /** No longer text fits into a delivery. The exact limit is checked when it is encoded. */
  public static final int LONGEST = 256 * 1024;

  private TextSource() {}

  /**
   * Returns the text of a file.
   *
   * @throws CommandException if it cannot be read, or is no valid result
   */
  public static String read(Path file, String name) {
    try (InputStream in = new BufferedInputStream(new FileInputStream(file.toFile()))) {
      return decode(in.readNBytes(LONGEST + 1), name);
    } catch (IOException e) {
      throw CommandException.usage("cannot read " + e.getMessage());
    }
  }

  /**
   * Decodes a text.
   *
   * @param name names the source in errors
   * @throws CommandException if the text is too large, not UTF-8, or blank
   */
  static String decode(byte[] bytes, String name) {
    String text = decodeEvenIfBlank(bytes, name);
    if (text.isBlank()) {
      throw CommandException.usage(
          name + (text.isEmpty() ? " is empty" : " is empty apart from white space"));
    }
    return text;
  }

  static String decodeEvenIfBlank(byte[] bytes, String name) {
    if (bytes.length > LONGEST) {
      throw CommandException.usage(
          name
              + " is too large: a result must be smaller than 256 KiB; deliver a path or a URL instead of the data");
    }
    CharBuffer decoded = CharBuffer.allocate(bytes.length);
    boolean invalid =
        StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes), decoded, true).isError();
    String text = decoded.flip().toString();
    if (invalid) {
      throw CommandException.usage(
          "line %d of %s is not valid UTF-8; convert text with iconv, or binary data with base64"
              .formatted(text.chars().filter(c -> c == '\n').count() + 1, name));
    }
    return text;
  }
}
