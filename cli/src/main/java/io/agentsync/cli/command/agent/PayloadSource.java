package io.agentsync.cli.command.agent;

import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.OutputFile;
import io.agentsync.cli.invocation.SuggestedCommand;
import io.agentsync.cli.runner.EncodedText;
import io.agentsync.cli.runner.LargeJson;
import io.agentsync.cli.runner.Spool;
import io.agentsync.cli.runner.TextSource;
import io.agentsync.cli.text.JsonText;
import java.io.BufferedInputStream;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/** Reads the value of {@code --payload}: JSON, {@code @FILE}, or {@code -} for standard input. */
final class PayloadSource {

  private static final int LONGEST_PAYLOAD = 256 * 1024;

  /** Well above the payload limit, because a file may be indented. */
  private static final int LONGEST = 1024 * 1024;

  /** How many times larger than a result its file may be, for the same reason. */
  private static final int MOST_OVERHEAD = 4;

  private static final String BYTE_ORDER_MARK = "\ufeff";

  private final Invocation call;
  private final boolean isResult;

  /** The value as it was given, which names the source in errors. */
  private final String given;

  /** The text that has been read, whether or not it is JSON. */
  private String raw = "";

  /** Why the payload was rejected. Unlike the error message, it quotes nothing. */
  private String rejection = "its payload is not valid JSON";

  PayloadSource(Invocation call, String given) {
    this(call, given, false);
  }

  private PayloadSource(Invocation call, String given, boolean isResult) {
    this.call = call;
    this.given = given;
    this.isResult = isResult;
  }

  /** Returns the source of a worker's result, which in a job may be larger than a payload. */
  static PayloadSource ofResult(Invocation call, String given) {
    return new PayloadSource(call, given, true);
  }

  /**
   * Returns the payload as a value of the JDK, or a large result as a {@code StoredPayload}.
   *
   * @throws CommandException if it cannot be read, is not JSON, or is null
   */
  Object read() {
    Object payload = parse();
    if (payload == null) {
      rejection = "its payload is null";
      throw refusal(
          "the other agents could not distinguish null from no payload; omit --payload, or wrap null in an object, as in {\"result\":null}");
    }
    return payload;
  }

  /** Like {@link #read}. A file name without {@code @}, or text without quotes, gets a hint. */
  Object readWithHint(CommandSpec spec) {
    try {
      return read();
    } catch (CommandException e) {
      boolean file =
          given.matches("(?i)[^@{\\[\"].*\\.json")
              || (!given.startsWith("@")
                  && new File(call.directory().toAbsolutePath().toFile(), given).isFile())
              || (given.startsWith("/") && new File(given).isFile());
      if (!file && (given.equals("null") || !given.matches("\\p{L}.*"))) {
        throw e;
      }
      String meant = file ? "@" + given : JsonText.write(given);
      throw CommandException.usage(
          "--payload must be JSON or @FILE, but \"%s\" is neither%s"
              .formatted(
                  SuggestedCommand.shown(given),
                  SuggestedCommand.question(
                      SuggestedCommand.withValue(spec, "--payload", any -> meant))));
    }
  }

  /**
   * Returns the payload for a FAILED arrival. The failure must be reported no matter what, so input
   * that is not usable JSON is sent as text.
   */
  Object readForFailure() {
    try {
      return read();
    } catch (CommandException e) {
      // NULs, as in UTF-16, would make the text unreadable, and hide its secrets from the masking.
      String text = raw.replace("\0", "");
      boolean hasText = !text.isBlank();
      call.messages()
          .printError(
              "%s. Reporting the failure with %s instead."
                  .formatted(e.getMessage(), hasText ? "the payload as text" : "this message"));
      return hasText ? text : String.valueOf(e.getMessage());
    }
  }

  /** Returns why {@link #read} failed, in words that may be stored. */
  String rejection() {
    return rejection;
  }

  private Object parse() {
    if (given.equals("-") || given.equals("@-")) {
      if (call.inputIsTerminal()) {
        throw unreadable("stdin is a terminal; pipe the payload in, or use --payload @FILE");
      }
      return read(call.input(), null);
    }
    if (given.startsWith("@")) {
      return readFile(given.substring(1));
    }
    raw = given;
    try {
      return JsonText.read(given);
    } catch (JsonText.InvalidJson e) {
      throw CommandException.usage(
          "--payload is not valid JSON: %s; use a value such as 5, \"text\" or {\"files\":3}, or @FILE"
              .formatted(JsonSyntaxErrors.describe(e)));
    }
  }

  private Object readFile(String name) {
    if (name.isEmpty()) {
      throw unreadable("the file name is missing after the @");
    }
    try (InputStream file =
        new FileInputStream(call.directory().resolve(name).toAbsolutePath().toFile())) {
      Path path = call.directory().resolve(name);
      return read(file, DeliverCommand.canBeReadAgain(path) ? path : null);
    } catch (IOException | InvalidPathException e) {
      throw unreadable("cannot read " + e.getMessage());
    }
  }

  /** Reads a stream, which comes from {@code file} if that can be read again. */
  private Object read(InputStream source, @Nullable Path file) {
    // Unbuffered, a file stream fails in a pipe, since that has no position.
    InputStream in = new BufferedInputStream(source);
    byte[] bytes;
    try {
      bytes = in.readNBytes(LONGEST + 1);
    } catch (IOException e) {
      throw unreadable("cannot read the input: " + e.getMessage());
    }
    if (isResult
        && bytes.length > LONGEST_PAYLOAD
        && call.store().largestResult() > LONGEST_PAYLOAD) {
      return readLarge(bytes, in, file);
    }
    raw = new String(bytes, StandardCharsets.UTF_8);
    if (bytes.length > LONGEST) {
      rejection = "its payload is too large (over 1 MiB; the whole arrival must fit in 256 KiB)";
      throw refusal(
          "the input is larger than 1 MiB, but a payload must be smaller than 256 KiB; send a path or a URL instead of the data");
    }
    String decoded = EncodedText.decode(bytes, this::undecodable);
    String text = decoded.startsWith(BYTE_ORDER_MARK) ? decoded.substring(1) : decoded;
    if (text.isBlank()) {
      rejection = "its payload is empty";
      throw refusal("the input is empty; omit --payload if there is no data to send");
    }
    // Parsing so many values could fill the heap of exec, and they cannot fit into a payload.
    if (text.chars().filter(c -> "[]{},:\"".indexOf(c) >= 0).count() > LONGEST_PAYLOAD) {
      rejection = "its payload is too large (the whole arrival must fit in 256 KiB)";
      throw refusal(
          "a payload must be smaller than 256 KiB, and the input is larger; send a path or a URL instead of the data");
    }
    try {
      return JsonText.read(text);
    } catch (JsonText.InvalidJson e) {
      throw invalid(e);
    }
  }

  private Object readLarge(byte[] head, InputStream rest, @Nullable Path file) {
    int largest = call.store().largestResult();
    rejection = "its result is too large, or not valid JSON";
    String name = "--payload %s: the input".formatted(given);
    EncodedText.Source source;
    boolean fits;
    if (file != null) {
      source = EncodedText.Source.of(file);
      fits = file.toFile().length() <= (long) MOST_OVERHEAD * largest;
    } else {
      try {
        // It is needed until the process ends, in case the delivery fails.
        Spool spool = new Spool(call);
        spool.append(head);
        fits = spool.appendAll(rest, (long) MOST_OVERHEAD * largest);
        source = spool;
      } catch (IOException e) {
        rejection = "its payload could not be read";
        throw TextSource.notSpooled(name, OutputFile.reason(e));
      }
    }
    if (!fits) {
      throw TextSource.tooLarge(name, largest);
    }
    try {
      return LargeJson.read(new EncodedText(source, name, this::undecodable), largest);
    } catch (JsonText.InvalidJson e) {
      throw invalid(e);
    }
  }

  private CommandException invalid(JsonText.InvalidJson failure) {
    return refusal("the input is not valid JSON: " + JsonSyntaxErrors.describe(failure));
  }

  private CommandException undecodable(long line) {
    return refusal(
        "line %d is not valid UTF-8; if the input uses another encoding, such as UTF-16 or windows-1252, convert it with iconv, or save it in PowerShell with Out-File -Encoding utf8"
            .formatted(line));
  }

  private CommandException unreadable(String reason) {
    rejection = "its payload could not be read";
    return refusal(reason);
  }

  private CommandException refusal(String reason) {
    return CommandException.usage("--payload %s: %s".formatted(given, reason));
  }
}
