package io.agentsync.cli.command.agent;

/** Prints a message if a signal ends the process before this object is closed. */
final class ExitNotice implements AutoCloseable {

  private final Thread hook;

  ExitNotice(Runnable print) {
    hook = new Thread(print, "sync-diag-exit-notice");
    Runtime.getRuntime().addShutdownHook(hook);
  }

  @Override
  public void close() {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException exiting) {
      // The hook is printing the message.
    }
  }
}
