package io.agentsync.cli.command;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.help.CompletionScript;
import io.agentsync.cli.help.FishCompletion;
import io.agentsync.cli.help.ManPage;
import io.agentsync.cli.help.ZshCompletion;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.Subcommand;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Prints sync point IDs for shell completion, or generates a completion script or the manual page.
 */
@Command(name = "__complete", hidden = true, description = "Print the IDs of all sync points.")
final class CompletionCommand extends Subcommand<ExitCode> {

  /** The files that are generated from the options of the tool. */
  enum Generated {
    BASH,
    ZSH,
    FISH,
    MAN
  }

  @Option(
      names = "--script",
      arity = "0..1",
      fallbackValue = "bash",
      description = "Print a shell completion script or the manual page instead.")
  Optional<Generated> script = Optional.empty();

  @Spec CommandSpec spec = CommandSpec.create();

  CompletionCommand(Invocation call) {
    super(call);
  }

  @Override
  public ExitCode call() {
    if (script.isPresent()) {
      CommandLine tool = spec.root().commandLine();
      call.answers()
          .write(
              switch (script.get()) {
                case BASH -> CompletionScript.of(tool);
                case ZSH -> ZshCompletion.of(tool);
                case FISH -> FishCompletion.of(tool);
                case MAN -> ManPage.of(tool);
              });
      return ExitCode.DONE;
    }
    try (AgentSynchronizer synchronizer = call.store().open()) {
      for (String id : call.admin().reports().syncPointIds()) {
        call.answers().write(id + "\n");
      }
      return ExitCode.DONE;
    }
  }
}
