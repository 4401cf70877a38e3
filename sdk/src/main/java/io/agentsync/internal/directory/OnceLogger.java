package io.agentsync.internal.directory;

import io.agentsync.model.text.Passwords;
import org.slf4j.Logger;

/** Logs a failure that may persist: once when it starts, and once when it ends. */
final class OnceLogger {

  private final Logger log;
  private final String failure;
  private final String recovery;
  private volatile boolean lasts;

  /**
   * Creates a logger for a failure that has not begun.
   *
   * @param failure the warning: what does not work, and the consequence
   * @param recovery the message to log when it works again
   */
  OnceLogger(Logger log, String failure, String recovery) {
    this.log = log;
    this.failure = Passwords.mask(failure);
    this.recovery = Passwords.mask(recovery);
  }

  void begins(Exception cause) {
    if (lasts) {
      log.debug("{} The problem persists.", failure, cause);
    } else {
      lasts = true;
      log.warn("{}", failure, cause);
    }
  }

  void ends() {
    if (lasts) {
      lasts = false;
      log.info("{}", recovery);
    }
  }
}
