package io.agentsync.model;

import io.agentsync.model.text.Passwords;
import io.agentsync.model.text.SafeText;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Builds the error message for an invalid name: the name as typed, the rule, and a valid
 * alternative.
 */
final class NameRefusal {

  /** How many characters of a name that is too long are shown. */
  private static final int SHOWN = 40;

  private static final Pattern LATIN_LETTER =
      Pattern.compile(
          "LATIN (?:SMALL|CAPITAL) (?:LETTER|LIGATURE) (?:DOTLESS )?([A-Z]{1,2})( .*)?");

  /** Characters that look like nothing, or like an ordinary space. */
  private static final Pattern HARD_TO_SEE =
      Pattern.compile("[\\p{Cf}\\p{Zs}\\x{fe00}-\\x{fe0f}&&[^ ]]");

  private NameRefusal() {}

  static String of(String what, String name) {
    int length = name.codePointCount(0, name.length());
    boolean tooLong = length > Names.LONGEST;
    // The name may be a store's location that was given in the wrong place.
    String safe = Passwords.mask(name);
    boolean cut = tooLong && safe.codePointCount(0, safe.length()) > SHOWN;
    String shown = cut ? safe.substring(0, safe.offsetByCodePoints(0, SHOWN)) : safe;
    Matcher hidden = HARD_TO_SEE.matcher(shown);
    String detail = "";
    if (tooLong) {
      detail = " It is " + length + " characters long.";
    } else if (hidden.find()) {
      detail =
          " It contains the invisible character U+%04X.".formatted(hidden.group().codePointAt(0));
    }
    return "\"%s%s\" is not a valid %s.%s Use %s. %s"
        .formatted(
            SafeText.of(shown),
            cut ? "..." : "",
            what,
            detail,
            Names.RULE,
            similar(shown)
                .map(valid -> "Try \"" + valid + "\".")
                .orElse("For example, use \"review-1\"."));
  }

  /** Suggests a valid name. It is in lowercase, to match how the MCP server corrects names. */
  private static Optional<String> similar(String name) {
    String latin = name.codePoints().mapToObj(NameRefusal::plain).collect(Collectors.joining());
    return Optional.of(
            latin
                .toLowerCase(Locale.ROOT)
                .replaceAll("[\\p{M}\\p{Cf}]", "")
                .replaceAll("-*[^a-z0-9._:/@+-][^a-z0-9._:/@+]*", "-")
                .replaceAll("^[^a-z0-9_]+|-+$", ""))
        .filter(Names::allowed);
  }

  /** Returns a Latin letter without its accents, and any other character as it is. */
  private static String plain(int c) {
    if (c == 'ß') {
      return "ss";
    }
    Matcher letter = LATIN_LETTER.matcher(c < 0x80 ? "" : String.valueOf(Character.getName(c)));
    return letter.matches() ? letter.group(1) : Character.toString(c);
  }
}
