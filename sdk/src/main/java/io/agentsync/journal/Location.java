package io.agentsync.journal;

import io.agentsync.model.InvalidRequestException;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The place of a store, read from text. Every process has to read the same text as the same place,
 * whether it comes from a command line, a variable, a settings file or a program.
 *
 * <p>Text that only a shell understands, such as {@code ~/agents}, is refused with the form to
 * write instead. Taken literally, it would name a directory below the working directory: another
 * one for each process.
 *
 * @param scheme the scheme of an engine; {@code file} for a directory
 * @param address the absolute path of a directory, or the URI for another engine
 */
public record Location(String scheme, String address) {

  private static final String DIRECTORY = "file";
  private static final String WHOLE_PATH =
      "Write the whole path, such as /srv/agents/shared-state.";

  /** Java has it in the place of characters that its locale does not know. */
  private static final String LOST = "\uFFFD";

  /** Compiled only for a text that is no plain path, since that slows the start of a process. */
  private static final class Forms {
    /** As in RFC 3986, a relative path with a colon in its first part has to begin with "./". */
    static final Pattern URI = Pattern.compile("([A-Za-z][A-Za-z0-9+.-]+):(.*)", Pattern.DOTALL);

    /** RFC 8089: a path alone, or behind the name of this machine. */
    static final Pattern FILE_URI =
        Pattern.compile("(?://(?:localhost)?(?=/))?((?!//[^/]).*)", Pattern.DOTALL);

    /**
     * Blanks, invisible characters and quotes around a text come from copying and settings files.
     */
    static final Pattern AROUND =
        Pattern.compile(
            "^[\\s\\p{Z}\\p{Cf}\\p{Pi}\\p{Pf}„\"'`]+|[\\s\\p{Z}\\p{Cf}\\p{Pi}\\p{Pf}\"'`]+$");

    /** A variable, or the home directory in a shell, in systemd, and in Java if there is none. */
    static final Pattern UNEXPANDED =
        Pattern.compile("\\$\\{?(\\w[\\w.]*)}?|\\$\\(|(?<=^|^file:)(~[^/]*|%h|\\?)(?=/|$)");

    static final Pattern WINDOWS = Pattern.compile("([A-Za-z]:[\\\\/]|\\\\\\\\).*", Pattern.DOTALL);
  }

  /**
   * Reads a text.
   *
   * @param environment the environment variables, by which a refusal names the form to write
   * @throws InvalidRequestException if it is empty, or does not name one place to all processes
   */
  public static Location read(String text, Map<String, String> environment) {
    if (isPlainPath(text)) {
      return new Location(DIRECTORY, withoutDots(Path.of(text)).toString());
    }
    String bare = Forms.AROUND.matcher(text).replaceAll("");
    if (bare.isEmpty()) {
      throw new InvalidRequestException("The location of the store is empty: name a directory.");
    }
    if (!bare.equals(text)) {
      throw refused(
          "", "has blanks or quotes around it", existing(text).or(() -> expand(bare, environment)));
    }
    Matcher unexpanded = Forms.UNEXPANDED.matcher(text);
    if (unexpanded.find()) {
      if (isHome(unexpanded) && home(environment).isEmpty()) {
        throw new InvalidRequestException(
            "This user has no home directory for a store. Set HOME, or name the store by its whole"
                + " path: AGENT_SYNC_STORE or --store.");
      }
      throw refused(
          text,
          "contains \"%s\", which only a shell replaces".formatted(unexpanded.group()),
          existing(text).or(() -> expand(text, environment)));
    }
    Matcher uri = Forms.URI.matcher(text);
    if (text.matches("(\\w+=\\S* +)*dbname=.*")) {
      throw new InvalidRequestException(
          "The location of the store is a list of settings for psql. Write postgresql://user@host/database.");
    }
    if (!uri.matches()) {
      return directory(text);
    }
    String scheme = uri.group(1).toLowerCase(Locale.ROOT);
    return scheme.equals(DIRECTORY)
        ? directory(pathOf(text, uri.group(2)))
        : new Location(scheme, scheme + ":" + uri.group(2));
  }

  private static boolean isPlainPath(String text) {
    for (int i = 0; i < text.length(); i++) {
      char each = text.charAt(i);
      if (each > 'z' || !(Character.isLetterOrDigit(each) || "/._-".indexOf(each) >= 0)) {
        return false;
      }
    }
    return text.startsWith("/");
  }

  /** Returns the text that names a directory to every process, whatever its name is. */
  public static String of(Path directory) {
    Path absolute = directory.toAbsolutePath();
    try {
      read(absolute.toString(), Map.of());
      return absolute.toString();
    } catch (InvalidRequestException e) {
      // Its name ends with a blank, for example.
      return uri(absolute);
    }
  }

  private static String uri(Path directory) {
    return directory.toUri().toString().replace("$", "%24").replace("'", "%27");
  }

  /** Returns the URI of a place that is really named like this, if there is one. */
  private static Optional<String> existing(String text) {
    try {
      return Optional.of(uri(Path.of(text).toRealPath()));
    } catch (IOException | InvalidPathException e) {
      return Optional.empty();
    }
  }

  /**
   * Returns the home directory: {@code $HOME} as for shells, else that of the user; empty if there
   * is none, as for a number without a user in a container.
   */
  public static Optional<String> home(Map<String, String> environment) {
    return Stream.of(environment.getOrDefault("HOME", ""), System.getProperty("user.home", ""))
        .filter(home -> home.startsWith("/"))
        .findFirst();
  }

  boolean isDirectory() {
    return scheme.equals(DIRECTORY);
  }

  private static Location directory(String path) {
    if (Forms.WINDOWS.matcher(path).matches()) {
      throw refused(path, "is a path of Windows", Optional.empty());
    }
    try {
      Path absolute = Path.of(path).toAbsolutePath();
      if (!absolute.toString().contains(LOST)) {
        return new Location(DIRECTORY, withoutDots(absolute).toString());
      }
    } catch (InvalidPathException e) {
      if (path.contains("\0")) {
        throw new InvalidRequestException(
            "\"%s\" cannot be a directory: %s.".formatted(path, e.getReason()));
      }
    }
    throw new InvalidRequestException(
        "\"%s\" has characters that the locale of this process does not know. Set LANG to a UTF-8 locale, such as C.UTF-8."
            .formatted(path));
  }

  private static String pathOf(String text, String rest) {
    Matcher file = Forms.FILE_URI.matcher(rest);
    if (!file.matches()) {
      throw refused(
          text, "names another machine", Optional.of("file:///" + rest.replaceFirst("^/+", "")));
    }
    try {
      // Unlike in a form, a plus sign means itself.
      String path = URLDecoder.decode(file.group(1).replace("+", "%2B"), StandardCharsets.UTF_8);
      if (!path.contains(LOST)) {
        return path;
      }
    } catch (IllegalArgumentException e) {
      // A percent sign begins no escape.
    }
    throw refused(text, "has an escape that is not UTF-8", Optional.empty());
  }

  /** Removes "." and "..", as the system does: it follows a link before the ".." behind it. */
  private static Path withoutDots(Path path) {
    Path found = path.getRoot();
    for (Path name : path) {
      found = name.toString().equals("..") ? above(found) : found.resolve(name).normalize();
    }
    return found;
  }

  private static Path above(Path directory) {
    Path parent = Optional.ofNullable(directory.getParent()).orElse(directory);
    try {
      Path real = directory.toRealPath().resolve("..").normalize();
      return parent.toRealPath().equals(real) ? parent : real;
    } catch (IOException e) {
      // It does not exist yet.
      return parent;
    }
  }

  /** Returns what a shell makes of a text; empty if a variable is not known. */
  private static Optional<String> expand(String text, Map<String, String> environment) {
    String expanded =
        Forms.UNEXPANDED
            .matcher(text)
            .replaceAll(found -> Matcher.quoteReplacement(value(found, environment)));
    return Forms.UNEXPANDED.matcher(expanded).find() ? Optional.empty() : Optional.of(expanded);
  }

  private static String value(MatchResult found, Map<String, String> environment) {
    String unknown = found.group();
    return isHome(found)
        ? home(environment).orElse(unknown)
        : environment.getOrDefault(Objects.requireNonNullElse(found.group(1), ""), unknown);
  }

  private static boolean isHome(MatchResult unexpanded) {
    return "HOME".equals(unexpanded.group(1))
        || Set.of("~", "%h", "?").contains(unexpanded.group());
  }

  private static InvalidRequestException refused(
      String text, String reason, Optional<String> right) {
    String shown = text.isEmpty() || mayHavePassword(text) ? "" : " \"%s\"".formatted(text);
    String remedy =
        right.filter(form -> !mayHavePassword(form)).map("Write %s."::formatted).orElse(WHOLE_PATH);
    return new InvalidRequestException(
        "The location%s of the store %s. %s".formatted(shown, reason, remedy));
  }

  private static boolean mayHavePassword(String text) {
    return text.contains("@") || text.toLowerCase(Locale.ROOT).contains("password=");
  }
}
