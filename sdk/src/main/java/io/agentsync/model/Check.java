package io.agentsync.model;

import io.agentsync.model.text.Passwords;
import java.util.Optional;

/**
 * The result of one health check on a store, as shown by {@code sync-diag doctor}.
 *
 * @param name the stable name of the check, such as {@code file-system}
 * @param grade the verdict
 * @param found a one-sentence description of what the check found
 * @param remedy what to do about it, or empty if no action is needed
 */
public record Check(String name, Grade grade, String found, Optional<String> remedy) {

  public Check {
    found = Passwords.mask(found);
    remedy = remedy.map(Passwords::mask);
  }

  /** The verdict of a check. */
  public enum Grade {
    /** No action is needed. */
    OK,
    /** The store works, but not well, or not for every process. */
    WARNING,
    /** Agents will fail, or records have already been lost. */
    PROBLEM
  }

  /** Creates a result with the grade {@link Grade#OK}. */
  public static Check ok(String name, String found) {
    return new Check(name, Grade.OK, found, Optional.empty());
  }

  /** Creates a result with the grade {@link Grade#WARNING}. */
  public static Check warning(String name, String found, String remedy) {
    return new Check(name, Grade.WARNING, found, Optional.of(remedy));
  }

  /** Creates a result with the grade {@link Grade#PROBLEM}. */
  public static Check problem(String name, String found, String remedy) {
    return new Check(name, Grade.PROBLEM, found, Optional.of(remedy));
  }
}
