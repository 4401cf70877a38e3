package io.agentsync.cli.invocation;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.Locale;

/** Asks the person at the terminal to confirm an action. */
public record UserPrompt(Invocation call) {

  /** Returns whether a prompt would reach a person. */
  public boolean canAsk() {
    return call.console().errIsTerminal() && call.console().outIsTerminal() && !call.noInput();
  }

  /** Asks a question, and returns whether the answer is yes. */
  public boolean agrees(String question) {
    call.messages().toStderr(question + " [y/N]");
    try {
      String answer =
          new BufferedReader(new InputStreamReader(call.console().in(), call.console().charset()))
              .readLine();
      return answer != null && answer.strip().toLowerCase(Locale.ROOT).matches("y|yes");
    } catch (IOException e) {
      throw new CommandException(ExitCode.STORE, "cannot read your reply: " + e.getMessage());
    }
  }
}
