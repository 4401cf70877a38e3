package io.agentsync.cli.invocation;

import io.agentsync.cli.text.TextStyle;
import io.agentsync.internal.machine.Pipes;
import io.agentsync.internal.machine.Terminals;
import io.agentsync.model.TimeSource;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The streams, the environment and the clock of one call of the tool.
 *
 * @param in stream for MCP messages, replies to prompts, and payloads
 * @param out stream for data
 * @param err stream for everything else
 * @param outIsTerminal whether {@code out} is a terminal
 * @param errIsTerminal whether {@code err} is a terminal
 * @param charset encoding of text for people
 * @param environment environment variables
 * @param directory working directory
 * @param time clock for tests; empty for the system clock
 * @param progress the line on {@code err} that shows long work
 */
public record Console(
    InputStream in,
    OutputStream out,
    OutputStream err,
    boolean outIsTerminal,
    boolean errIsTerminal,
    Charset charset,
    Map<String, String> environment,
    Path directory,
    Optional<TimeSource> time,
    ProgressLine progress) {

  /**
   * Returns the console of this process. Unlike {@code System.out}, its streams report failures.
   */
  public static Console ofProcess() {
    Terminals terminals = Terminals.ofPlatform();
    OutputStream err = new FileOutputStream(FileDescriptor.err);
    return new Console(
        new FileInputStream(FileDescriptor.in),
        new FileOutputStream(FileDescriptor.out),
        err,
        terminals.isTerminal(1),
        terminals.isTerminal(2),
        systemCharset(),
        System.getenv(),
        Path.of(""),
        Optional.empty(),
        new ProgressLine(err, line -> new ProgressThread(line, err, systemCharset()).start()));
  }

  /**
   * Writes data.
   *
   * @throws OutputException if it cannot be written, or its reader has closed the pipe
   */
  public void write(String text, Charset as) {
    progress.erase();
    try {
      out.write(text.getBytes(as));
      out.flush();
    } catch (IOException e) {
      throw new OutputException(
          e, out instanceof FileOutputStream && Pipes.stdoutIsBlockingPipeOrSocket());
    }
  }

  /** Prints one line for people to stderr. */
  public void printToStderr(CharSequence line) {
    String shown = new TextStyle(false, unicode(), OptionalInt.empty()).shown(line);
    passToStderr((shown + System.lineSeparator()).getBytes(charset));
  }

  /** Writes whole lines to stderr as they are. Any thread may call this. */
  public void passToStderr(byte[] lines) {
    progress.erasedFor(() -> {
      try {
        err.write(lines);
        err.flush();
      } catch (IOException e) {
        // There is no other stream to report this to.
      }
    });
  }

  boolean inIsTerminal() {
    return in instanceof FileInputStream && Terminals.ofPlatform().isTerminal(0);
  }

  boolean unicode() {
    return charset.equals(StandardCharsets.UTF_8);
  }

  private static Charset systemCharset() {
    return Stream.of("stdout.encoding", "sun.stdout.encoding", "native.encoding")
        .flatMap(property -> Stream.ofNullable(System.getProperty(property)))
        .filter(Charset::isSupported)
        .map(Charset::forName)
        .findFirst()
        .orElseGet(Charset::defaultCharset);
  }
}
