package io.agentsync.cli.invocation;

import io.agentsync.internal.machine.OwnProcess;
import java.io.FileOutputStream;
import java.io.OutputStream;

/**
 * What two processes of the tool agree on, if one stores the standard output of a command and that
 * command starts the other. A confirmation must become neither the command's result nor its error.
 */
public final class StoredOutput {

  /**
   * Ends the name of each pipe whose content is stored. Unlike a variable, the name survives a
   * wrapper that clears the environment, and does not apply to a redirected output.
   */
  public static final String PIPE_SUFFIX = ".sync-diag-stored";

  /** Marks the rest of a line on standard error as a confirmation. */
  public static final String CONFIRMATION = "sync-diag: ok: ";

  private StoredOutput() {}

  /** Returns false if the system cannot tell, or the stream is not one of this process. */
  static boolean isStored(OutputStream stream, int descriptor) {
    return stream instanceof FileOutputStream
        && OwnProcess.ofPlatform().fileOf(descriptor).endsWith(PIPE_SUFFIX);
  }
}
