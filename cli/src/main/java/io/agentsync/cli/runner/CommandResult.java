package io.agentsync.cli.runner;

import io.agentsync.cli.invocation.CommandException;
import io.agentsync.model.text.Text;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Where the command of {@code exec} leaves its result. The methods are in the order of their use.
 */
public interface CommandResult extends AutoCloseable {

  /** For a command whose exit code is all that counts. */
  CommandResult NONE =
      new CommandResult() {
        @Override
        public Optional<Object> read() {
          return Optional.empty();
        }

        @Override
        public Text redelivery(Redelivery again) {
          return again.withoutResult();
        }
      };

  default void beforeCommand(ProcessBuilder command) throws IOException, InterruptedException {}

  default void commandStarted(Process command) {}

  /** Reports a signal to the process group, including SIGQUIT, if the output is captured. */
  default void onGroupSignal(Consumer<String> action) {}

  /** Notes that exec has received a signal, such as {@code INT}. Any thread may call this. */
  default void signaled(String signal) {}

  default void commandEnded() throws InterruptedException {}

  /** Returns the signal that came before the end of the output, if that was captured. */
  default Optional<String> signal() {
    return Optional.empty();
  }

  /** Returns the end of the standard output, with secrets masked, if that was captured. */
  default String endOfOutput() {
    return "";
  }

  /**
   * Returns the result.
   *
   * @throws CommandException if there should be one but is not; the message says why
   */
  Optional<Object> read();

  /** Returns whether a command that was stopped has left a result that can be taken as complete. */
  default boolean isFinished() {
    return false;
  }

  /** Says how to deliver the result later. */
  Text redelivery(Redelivery again);

  /** Notes that the gather has accepted this result. */
  default void delivered() {}

  @Override
  default void close() {}
}
