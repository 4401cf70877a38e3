package io.agentsync.model.text;

import java.util.regex.Pattern;

/** Finds and masks passwords in the location of a store, or in a message that quotes one. */
public final class Passwords {

  /** Compiled on first use, since most processes never need them. */
  private static final class Forms {
    /** {@code password=secret}; the value is quoted, or ends with a semicolon or a space. */
    static final Pattern SETTING =
        Pattern.compile(
            "(?i)((?:password|passwd|pwd)(?:\\s|%20)*=\\s*)"
                + "(?:'[^']*'[^\\s\"]*|\"[^\"]*\"|[^;=]+(?=;)|\\S+?(?=\"?(?:\\s|$)))");

    /** {@code scheme://user:secret@}, also after a path has dropped one of the slashes. */
    static final Pattern IN_URI = Pattern.compile("(:/+[^/:@\\s\\[]*:)\\S*(?=@)");

    /** {@code user:secret@host/database}. The name of an agent, in a sentence, does not match. */
    static final Pattern BEFORE_HOST = Pattern.compile("(:)[^/\\s]+(?=@[\\w.\\[-]+(?:[/:]|$))");
  }

  private Passwords() {}

  /** Returns the text with {@code ***} in place of each password. */
  public static String mask(String text) {
    if (text.indexOf('=') < 0 && text.indexOf('@') < 0) {
      return text;
    }
    String masked = Forms.SETTING.matcher(text).replaceAll("$1***");
    masked = Forms.IN_URI.matcher(masked).replaceAll("$1***");
    return Forms.BEFORE_HOST.matcher(masked).replaceAll("$1***");
  }

  /** Returns whether a text contains a password. */
  public static boolean areIn(String text) {
    return !mask(text).equals(text);
  }
}
