package io.agentsync.model.text;

import java.util.Optional;

/**
 * Reads what the hook script stores as an agent's need while its client asks whether to run a
 * command. Installed copies of the script write this prefix, so it is part of the store's format.
 */
public final class PermissionRequest {

  private static final String PREFIX = "permission to run ";

  private PermissionRequest() {}

  /** Returns the command, or the start of a long one; empty if the agent needs something else. */
  public static Optional<String> command(String need) {
    return need.startsWith(PREFIX)
        ? Optional.of(need.substring(PREFIX.length()).replaceFirst("\\.\\.\\.$", ""))
        : Optional.empty();
  }
}
