package io.agentsync.cli.command.agent;

import io.agentsync.cli.live.SignalHandlers;
import io.agentsync.model.text.ExitCodes;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.Optional;

/**
 * Finds out whether this process group has received a signal, such as a terminal's Ctrl-C. A
 * command can handle the signal and exit before the JVM has run its own handler. An idle process in
 * the same group has no such delay: once it has been sent the signal, it can no longer exit
 * normally.
 */
final class SignalWitness implements AutoCloseable {

  private final Process idle;

  SignalWitness() throws IOException {
    idle =
        HelperShell.of("exec cat", "sync-diag-witness")
            .redirectOutput(Redirect.DISCARD)
            .redirectError(Redirect.DISCARD)
            .start();
  }

  /** Ends the watch, and returns the name of the signal, as in {@code INT}, if there was one. */
  Optional<String> finish() throws InterruptedException {
    close();
    int code = idle.waitFor();
    return SignalHandlers.FORWARDED.stream()
        .filter(name -> ExitCodes.signalName(code).equals(Optional.of("SIG" + name)))
        .findFirst();
  }

  @Override
  public void close() {
    try {
      idle.getOutputStream().close();
    } catch (IOException e) {
      // Nothing was written to it.
    }
  }
}
