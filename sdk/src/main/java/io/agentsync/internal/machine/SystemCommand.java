package io.agentsync.internal.machine;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Runs a program of the system that prints one short fact, which the JDK does not provide. */
final class SystemCommand {

  static final Duration TIMEOUT = Duration.ofSeconds(5);

  private SystemCommand() {}

  static String output(String... command) {
    return output(TIMEOUT, command);
  }

  /** Returns what the command prints; empty if it fails, or does not end in time. */
  static String output(Duration maxWait, String... command) {
    try {
      Process process =
          new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
      // Unlike waitFor, this is not interruptible, which matters for facts that are read only once.
      process.onExit().completeOnTimeout(process, maxWait.toMillis(), TimeUnit.MILLISECONDS).join();
      if (process.isAlive()) {
        process.destroyForcibly();
        return "";
      }
      try (InputStream in = process.getInputStream()) {
        String printed = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        return process.exitValue() == 0 ? printed.strip() : "";
      }
    } catch (IOException | UnsupportedOperationException e) {
      // This system does not have the program.
      return "";
    }
  }
}
