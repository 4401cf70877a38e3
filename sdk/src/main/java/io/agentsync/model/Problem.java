package io.agentsync.model;

import io.agentsync.model.text.Passwords;

/**
 * Something in the store that could not be read, or that no process uses.
 *
 * @param path where it is
 * @param reason what is wrong with it
 * @param unused whether another program wrote it in vain: then nothing that counts is missing
 */
public record Problem(String path, String reason, boolean unused) {

  public Problem {
    path = Passwords.mask(path);
  }

  /** Creates a problem because of which something that counts may be missing. */
  public Problem(String path, String reason) {
    this(path, reason, false);
  }
}
