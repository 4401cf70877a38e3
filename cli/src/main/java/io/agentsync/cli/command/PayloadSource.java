package io.agentsync.cli.command;

import io.agentsync.cli.render.JsonText;
import java.io.BufferedInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;

/** Reads the value of {@code --payload}: JSON, {@code @FILE}, or {@code -} for standard input. */
final class PayloadSource {

  /** More than any payload has, since a file may be indented, or in UTF-16. */
  private static final int LONGEST = 1024 * 1024;

  private static final char BYTE_ORDER_MARK = '\ufeff';

  private final Invocation call;

  /** The value as it was given, which names the source in errors. */
  private final String given;

  /** The text that has been read, whether or not it is JSON. */
  private String raw = "";

  PayloadSource(Invocation call, String given) {
    this.call = call;
    this.given = given;
  }

  /**
   * Returns the payload as a value of the JDK.
   *
   * @throws CommandException if it cannot be read, is not JSON, or is null
   */
  Object read() {
    Object payload = parse();
    if (payload == null) {
      throw refusal(
          "the other agents cannot tell null from no payload; leave --payload out, or put null in an object, such as {\"result\":null}");
    }
    return payload;
  }

  /**
   * Returns the payload of a failure, which has to be reported in any case. What is not usable JSON
   * is sent as text.
   */
  Object readForFailure() {
    try {
      return read();
    } catch (CommandException e) {
      boolean hasText = !raw.isBlank();
      call.printError(
          "%s. Reporting the failure with %s instead."
              .formatted(e.getMessage(), hasText ? "the payload as text" : "this message"));
      return hasText ? raw : String.valueOf(e.getMessage());
    }
  }

  private Object parse() {
    if (given.equals("-") || given.equals("@-")) {
      if (call.inputIsTerminal()) {
        throw refusal("standard input is a terminal; use a pipe, or --payload @FILE");
      }
      return read(call.input());
    }
    if (given.startsWith("@")) {
      return readFile(given.substring(1));
    }
    raw = given;
    try {
      return JsonText.read(given);
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(
          "--payload needs JSON, such as 5, \"text\" or {\"files\":3}, or @FILE: "
              + e.getMessage());
    }
  }

  private Object readFile(String name) {
    if (name.isEmpty()) {
      throw refusal("name a file right after the @");
    }
    try (InputStream file =
        new FileInputStream(call.directory().resolve(name).toAbsolutePath().toFile())) {
      return read(file);
    } catch (IOException | InvalidPathException e) {
      throw refusal(String.valueOf(e.getMessage()));
    }
  }

  private Object read(InputStream source) {
    byte[] bytes;
    try {
      // Unbuffered, a file stream fails in a pipe, since that has no position.
      bytes = new BufferedInputStream(source).readNBytes(LONGEST + 1);
    } catch (IOException e) {
      throw refusal(String.valueOf(e.getMessage()));
    }
    raw = new String(bytes, charset(bytes));
    if (bytes.length > LONGEST) {
      throw refusal(
          "this is longer than 1 MiB, and a payload is limited to just under 256 KiB; pass a path or a URL instead");
    }
    String text = decode(bytes);
    if (text.isBlank()) {
      throw refusal("this is empty; for no data, leave --payload out");
    }
    try {
      return JsonText.read(text);
    } catch (IllegalArgumentException e) {
      throw refusal("this cannot be read as JSON: " + e.getMessage());
    }
  }

  /** Decodes a text as editors and shells save it, with or without a byte-order mark. */
  private String decode(byte[] bytes) {
    Charset charset = charset(bytes);
    ByteBuffer rest = ByteBuffer.wrap(bytes);
    CharBuffer text = CharBuffer.allocate(bytes.length);
    CoderResult result = charset.newDecoder().decode(rest, text, true);
    text.flip();
    if (result.isError()) {
      long line = text.chars().filter(c -> c == '\n').count() + 1;
      throw refusal(
          "line %d is not in %s, but perhaps in an older encoding such as windows-1252; save it as UTF-8"
              .formatted(line, charset));
    }
    boolean marked = !text.isEmpty() && text.charAt(0) == BYTE_ORDER_MARK;
    return text.subSequence(marked ? 1 : 0, text.length()).toString();
  }

  /** Returns the encoding. JSON begins with an ASCII character, so a zero beside it is UTF-16. */
  private static Charset charset(byte[] bytes) {
    int first = bytes.length < 2 ? 1 : bytes[0];
    int second = bytes.length < 2 ? 1 : bytes[1];
    if (first == 0 || (first == (byte) 0xfe && second == (byte) 0xff)) {
      return StandardCharsets.UTF_16BE;
    }
    boolean little = second == 0 || (first == (byte) 0xff && second == (byte) 0xfe);
    return little ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_8;
  }

  private CommandException refusal(String reason) {
    return CommandException.usage("--payload %s: %s".formatted(given, reason));
  }
}
