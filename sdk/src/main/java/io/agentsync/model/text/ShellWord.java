package io.agentsync.model.text;

import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Quotes words for a POSIX shell, or for the shells of Windows. */
public final class ShellWord {

  private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./:@%+-]+");

  /** In PowerShell, a word that starts with "@" is a variable. */
  private static final String PLAIN_IN_CMD = "[A-Za-z0-9_./:\\\\+-][A-Za-z0-9_./:\\\\@+-]*";

  /**
   * Both {@code cmd.exe} and PowerShell accept double quotes, although they have no common way to
   * protect {@code $name} or {@code %name%}. The model cannot use the package {@code machine}, and
   * {@code Remedy.line()} takes no argument, so this class reads the system's name itself.
   */
  private static final boolean DOUBLE_QUOTES =
      System.getProperty("os.name", "").startsWith("Windows");

  private ShellWord() {}

  /** Returns whether words are quoted for the shells of Windows. */
  public static boolean usesDoubleQuotes() {
    return DOUBLE_QUOTES;
  }

  /**
   * Quotes a word if necessary. Control characters become {@code printf} escapes, because a
   * terminal does not display them.
   *
   * @param word any text that does not end with a line feed, which a shell may drop
   */
  public static String of(String word) {
    if (DOUBLE_QUOTES) {
      return word.matches(PLAIN_IN_CMD)
          ? word
          : '"' + word.replaceAll("(\\\\+)(?=\"|\\z)", "$1$1").replace("\"", "\"\"") + '"';
    }
    if (PLAIN.matcher(word).matches()) {
      return word;
    }
    return word.chars().noneMatch(Character::isISOControl)
        ? inSingleQuotes(word)
        : escaped(word, Character::isISOControl);
  }

  /**
   * Quotes a word using ASCII only. Other characters become escapes of their UTF-8 bytes. The
   * shells of Windows have no such escapes, so there a path with a drive becomes a URI, and any
   * other word is only quoted.
   */
  public static String inAscii(String word) {
    if (word.chars().allMatch(c -> c <= 0x7f)) {
      return of(word);
    }
    if (DOUBLE_QUOTES) {
      return !word.startsWith(":\\", 1)
          ? of(word)
          : of(
              word.replace('\\', '/')
                  .replace("%", "%25")
                  .codePoints()
                  .mapToObj(c -> c <= 0x7f ? Character.toString(c) : utf8(c, "%%%02X"))
                  .collect(Collectors.joining("", "file:///", "")));
    }
    return escaped(word, c -> c > 0x7f || Character.isISOControl(c));
  }

  private static String inSingleQuotes(String text) {
    return "'" + text.replace("'", "'\\''") + "'";
  }

  private static String escaped(String word, IntPredicate hidden) {
    StringBuilder text = new StringBuilder();
    for (int c : word.codePoints().toArray()) {
      switch (c) {
        case '\\' -> text.append("\\\\");
        case '\n' -> text.append("\\n");
        case '\t' -> text.append("\\t");
        default -> text.append(hidden.test(c) ? utf8(c, "\\0%03o") : Character.toString(c));
      }
    }
    return "\"$(printf %b " + inSingleQuotes(text.toString()) + ")\"";
  }

  private static String utf8(int c, String byteFormat) {
    if (c <= 0x7f) {
      return byteFormat.formatted(c);
    }
    int following = c < 0x800 ? 1 : c < 0x10000 ? 2 : 3;
    StringBuilder bytes =
        new StringBuilder(
            byteFormat.formatted(((0xff80 >> following) & 0xff) | (c >> (6 * following))));
    for (int i = following - 1; i >= 0; i--) {
      bytes.append(byteFormat.formatted(0x80 | ((c >> (6 * i)) & 0x3f)));
    }
    return bytes.toString();
  }
}
