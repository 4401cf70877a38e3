package io.agentsync.internal.directory;

import io.agentsync.model.text.Passwords;
import org.slf4j.Logger;

/** Logs a failure that may last long: once when it begins, and once when it is over. */
final class OnceLogger {

  private final Logger log;
  private final String failure;
  private volatile boolean lasts;

  /**
   * Creates a logger for a failure that has not begun.
   *
   * @param failure what does not work, and the consequence
   */
  OnceLogger(Logger log, String failure) {
    this.log = log;
    this.failure = Passwords.mask(failure);
  }

  void begins(Exception cause) {
    if (lasts) {
      log.debug("{}: still so", failure, cause);
    } else {
      lasts = true;
      log.warn("{}", failure, cause);
    }
  }

  void ends() {
    if (lasts) {
      lasts = false;
      log.info("{}: over", failure);
    }
  }
}
