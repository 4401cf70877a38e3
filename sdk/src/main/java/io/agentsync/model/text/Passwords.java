package io.agentsync.model.text;

import java.util.regex.Pattern;

/** Finds and masks passwords in the location of a store, or in a message that quotes one. */
public final class Passwords {

  /** A regular expression for the names of a password. A location that has one may be refused. */
  public static final String PASSWORD_WORDS = "(?:password|passwd|pwd)";

  /**
   * A regular expression for all words that mark a setting as secret. Its value is never shown.
   * These words are no reason to refuse a location, because a directory may well be called {@code
   * token=1}.
   */
  public static final String SECRET_WORDS =
      "(?:" + PASSWORD_WORDS + "|digest|secret|token|api_?key)";

  /** Compiled on first use, since most processes never need them. */
  private static final class Forms {
    /** {@code password=secret}; the value is quoted, or ends with a semicolon or a space. */
    static final Pattern SETTING =
        Pattern.compile(
            "(?i)("
                + PASSWORD_WORDS
                + "(?:\\s|%20)*=\\s*)"
                + "(?:'[^']*'[^\\s\"]*|\"[^\"]*\"|[^;=]+(?=;)|\\S+?(?=\"?(?:\\s|$)))");

    /**
     * {@code ?token=secret}, or the same after another setting. The name of a directory does not
     * match.
     */
    static final Pattern OTHER_SECRET =
        Pattern.compile(
            "(?i)([?&;][\\w-]*" + SECRET_WORDS + "\\w*=)(?!\\*{3})\\S+?(?=[\"']?(?:\\s|$))");

    /** {@code scheme://user:secret@}, also after a path has dropped one of the slashes. */
    static final Pattern IN_URI = Pattern.compile("(:/+[^/:@\\s\\[]*:)\\S*(?=@)");

    /** {@code user:secret@host/database}. The name of an agent, in a sentence, does not match. */
    static final Pattern BEFORE_HOST = Pattern.compile("(:)[^/\\s]+(?=@[\\w.\\[-]+(?:[/:]|$))");
  }

  private Passwords() {}

  /** Returns the text with {@code ***} in place of each password, and each other secret setting. */
  public static String mask(String text) {
    String masked = maskPasswords(text);
    return masked.indexOf('=') < 0
        ? masked
        : Forms.OTHER_SECRET.matcher(masked).replaceAll("$1***");
  }

  private static String maskPasswords(String text) {
    if (text.indexOf('=') < 0 && text.indexOf('@') < 0) {
      return text;
    }
    String masked = Forms.SETTING.matcher(text).replaceAll("$1***");
    masked = Forms.IN_URI.matcher(masked).replaceAll("$1***");
    return Forms.BEFORE_HOST.matcher(masked).replaceAll("$1***");
  }

  /** Returns whether a text contains a password. */
  public static boolean areIn(String text) {
    return !maskPasswords(text).equals(text);
  }
}
