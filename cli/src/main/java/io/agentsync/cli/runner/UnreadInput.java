package io.agentsync.cli.runner;

import io.agentsync.cli.invocation.Invocation;
import io.agentsync.internal.machine.InputPipe;
import java.io.FileInputStream;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;

/**
 * Deals with standard input that no command gets. Nothing is read here, because the input may
 * belong to a {@code while read} loop.
 */
public final class UnreadInput {

  private UnreadInput() {}

  /** Warns if a file or a pipe holds data for a step that has no {@code --stdin}. */
  public static void warnStep(Invocation call, String id) {
    try {
      if (!call.inputIsTerminal() && call.input().available() > 0) {
        call.messages()
            .printError(
                "warning: standard input has data, but the step %s does not get it. To pass it to the command, add --stdin. If it is not meant for the command, add </dev/null."
                    .formatted(id));
      }
    } catch (IOException e) {
      // The command could not have read it either.
    }
  }

  /** Lets the writer of a pipe finish, although exec has skipped or stopped its command. */
  public static void spareWriter(Invocation call) {
    if (!(call.input() instanceof FileInputStream)) {
      return;
    }
    InputPipe pipe = InputPipe.ofThisProcess().orElse(null);
    if (pipe == null) {
      return;
    }
    boolean discards = pipe.discardArguments().map(UnreadInput::startDiscarding).orElse(false);
    if (pipe.mayHaveWriter()) {
      call.messages()
          .printNote(
              "sync-diag: standard input is a pipe%s. If the pipeline fails with 141 (SIGPIPE), save the input in a file and redirect from that file."
                  .formatted(
                      discards
                          ? ". What no other command reads is discarded for up to %ds"
                              .formatted(InputPipe.SECONDS)
                          : ", which exec does not read"));
    }
  }

  private static boolean startDiscarding(List<String> arguments) {
    try {
      Process unused =
          HelperShell.of(InputPipe.DISCARD, "sync-diag-discard", arguments.toArray(String[]::new))
              .redirectInput(Redirect.INHERIT)
              .redirectOutput(Redirect.DISCARD)
              .redirectError(Redirect.DISCARD)
              .start();
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
