package io.agentsync.cli.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.PrintStream;
import java.util.function.Consumer;

/** Passes each message of the library's log to a reader too, until it is closed. */
public final class LogTap implements AutoCloseable {

  private final PrintStream original = System.err;

  public LogTap(Consumer<String> reader) {
    System.setErr(
        new PrintStream(original, true, UTF_8) {
          @Override
          public void println(String message) {
            reader.accept(message);
            super.println(message);
          }
        });
  }

  @Override
  public void close() {
    System.setErr(original);
  }
}
