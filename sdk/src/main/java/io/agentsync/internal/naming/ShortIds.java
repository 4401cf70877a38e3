package io.agentsync.internal.naming;

import java.security.SecureRandom;

/** Writes 60 bits as an ID that is easy to read and to type. */
public final class ShortIds {

  static final int LENGTH = 12;

  /** Omits the letters that look like digits. */
  private static final String DIGITS = "0123456789abcdefghjkmnpqrstvwxyz";

  private ShortIds() {}

  public static String random() {
    return of(new SecureRandom().nextLong());
  }

  static String of(long bits) {
    char[] id = new char[LENGTH];
    for (int i = 0; i < LENGTH; i++) {
      id[i] = DIGITS.charAt((int) (bits >>> (5 * i)) & 31);
    }
    return new String(id);
  }
}
