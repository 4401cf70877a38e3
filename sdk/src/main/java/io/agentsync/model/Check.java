package io.agentsync.model;

import io.agentsync.model.text.Passwords;
import java.util.Optional;

/**
 * The result of one check of a store.
 *
 * @param name stable name of the check, such as {@code file-system}
 * @param grade how well the store does
 * @param found what was found, in one sentence
 * @param remedy what to do about it; empty if nothing has to be done
 */
public record Check(String name, Grade grade, String found, Optional<String> remedy) {

  public Check {
    found = Passwords.mask(found);
    remedy = remedy.map(Passwords::mask);
  }

  /** How well the store does in a check. */
  public enum Grade {
    OK,
    /** It works, but not well, or not for all processes. */
    WARNING,
    /** Agents will fail here, or records are lost already. */
    PROBLEM
  }

  /** Creates a result that needs no action. */
  public static Check ok(String name, String found) {
    return new Check(name, Grade.OK, found, Optional.empty());
  }

  /** Creates a result that should be improved. */
  public static Check warning(String name, String found, String remedy) {
    return new Check(name, Grade.WARNING, found, Optional.of(remedy));
  }

  /** Creates a result that has to be mended. */
  public static Check problem(String name, String found, String remedy) {
    return new Check(name, Grade.PROBLEM, found, Optional.of(remedy));
  }
}
