package io.agentsync.model;

import io.agentsync.model.text.Passwords;

/**
 * Something in the store that could not be read or is being ignored.
 *
 * @param path its location, with any password masked
 * @param reason what is wrong with it
 * @param unused whether it is stray data from another program, in which case no valid data is
 *     missing
 */
public record Problem(String path, String reason, boolean unused) {

  public Problem {
    path = Passwords.mask(path);
  }

  /** Creates a problem that may be hiding valid data. */
  public Problem(String path, String reason) {
    this(path, reason, false);
  }
}
