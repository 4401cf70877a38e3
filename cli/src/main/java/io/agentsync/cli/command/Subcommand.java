package io.agentsync.cli.command;

import java.util.concurrent.Callable;

/**
 * The base class of all subcommands.
 *
 * @param <T> the type of the exit code: {@link ExitCode}, or an integer that follows another
 *     program's convention
 */
abstract class Subcommand<T> implements Callable<T> {

  final Invocation call;

  Subcommand(Invocation call) {
    this.call = call;
  }
}
