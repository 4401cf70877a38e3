package io.agentsync.model;

import io.agentsync.model.text.Phrases;
import java.util.Set;

/**
 * Thrown on an attempt to declare a sync point that is already open with a different team, quorum
 * or timeout.
 */
public final class SpecConflictException extends AgentSyncException {
  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception that shows both sets of settings.
   *
   * @param store the location of the store
   * @param open a description of the open generation's settings. Any further lines of it end the
   *     message.
   * @param wanted a description of the requested settings
   */
  public SpecConflictException(String syncId, String store, String open, String wanted) {
    super(message(syncId, store, open, wanted));
  }

  private static String message(String syncId, String store, String open, String wanted) {
    String settings = open.lines().findFirst().orElse("");
    return "Sync point \"%s\" in %s is already open with %s, so it cannot be declared with %s. Wait until it ends, or abort it.%s"
        .formatted(syncId, store, settings, wanted, open.substring(settings.length()));
  }

  /** Formats agent names for a message, sorted and separated by commas. */
  public static String words(Set<String> agents) {
    return Phrases.list(Names.sorted(agents));
  }
}
