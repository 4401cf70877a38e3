package io.agentsync.cli.invocation;

import java.util.concurrent.Callable;

/**
 * The base class of all subcommands.
 *
 * @param <T> the type of the exit code: {@link ExitCode}, or an integer that follows another
 *     program's convention
 */
public abstract class Subcommand<T> implements Callable<T> {

  public final Invocation call;

  public Subcommand(Invocation call) {
    this.call = call;
  }
}
