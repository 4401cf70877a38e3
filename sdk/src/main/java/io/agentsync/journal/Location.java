package io.agentsync.journal;

import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.text.Passwords;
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
 * <p>A location is a URI, an absolute path, a path that starts with {@code ./} or {@code ../}, or a
 * relative path made of ordinary names, such as {@code data/agents}. Any other text is refused
 * unless a store of that name already exists. It is far more likely to be the address of a server
 * or an unexpanded placeholder than the name of a directory, and taken literally it would give each
 * working directory a store of its own.
 *
 * <p>Shell syntax such as {@code ~/agents} is refused, too, with the form to write instead.
 *
 * @param scheme the scheme of an engine; {@code file} for a directory
 * @param address the absolute path of a directory, or the URI for another engine
 */
public record Location(String scheme, String address) {

  private static final String DIRECTORY = "file";
  private static final String WHOLE_PATH =
      "Use an absolute path, such as /srv/agents/shared-state.";

  private static final String FORMS =
      "Use a directory such as /srv/agents/shared-state, or a server such as"
          + " postgresql://user@host:5432/database or zookeeper://host:2181/team.";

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

    /** Words in any script. Addresses and placeholders are made with other ASCII punctuation. */
    static final Pattern ORDINARY_NAME =
        Pattern.compile("[\\w.\\P{ASCII}][\\w.\\P{ASCII}+,&'() -]*(?<! )");

    /** Made of ordinary characters, but a host, a command with options, or a missing value. */
    static final Pattern NO_PATH =
        Pattern.compile(
            "^\\d{1,3}(\\.\\d{1,3}){3}([/,]|$)| --?\\p{Alpha}"
                + "|^(localhost|\\w[\\w.-]*\\.(com|org|net|internal))/|^(null|undefined|None)$");

    /** What a CI system or systemd should have replaced. */
    static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{.*}}|/%\\p{Alpha}(/|$)");

    /**
     * What can introduce a password. A colon is harmless after "file", or before a port or path.
     */
    static final Pattern MAYBE_SECRET =
        Pattern.compile("(?i)[@=]|(?<!^file):(?![/\\\\]|\\d+([/,]|$))| -|passw|secret|token");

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
      throw new InvalidRequestException("The store location is empty. Specify a directory.");
    }
    if (!bare.equals(text)) {
      throw refused(
          "",
          "has spaces or quotes around it",
          existing(text).or(() -> expand(bare, environment)).filter(right -> canShow(bare)));
    }
    Matcher unexpanded = Forms.UNEXPANDED.matcher(text);
    if (unexpanded.find()) {
      if (isHome(unexpanded) && home(environment).isEmpty()) {
        throw new InvalidRequestException(
            "The store location is in the home directory, but this user has none. Set HOME, or give an"
                + " absolute path in AGENT_SYNC_STORE or --store.");
      }
      throw refused(
          text,
          "contains %s, which only a shell can expand"
              .formatted(canShow(text) ? '"' + unexpanded.group() + '"' : "a variable or a ~"),
          existing(text).or(() -> expand(text, environment)).filter(right -> canShow(text)));
    }
    Matcher uri = Forms.URI.matcher(text);
    if (!uri.matches()) {
      return recognizedDirectory(text);
    }
    String scheme = uri.group(1).toLowerCase(Locale.ROOT);
    if (!scheme.equals(DIRECTORY)) {
      return new Location(scheme, scheme + ":" + uri.group(2));
    }
    String path = pathOf(text, uri.group(2));
    return path.startsWith("/") ? directory(path) : recognizedDirectory(path);
  }

  /**
   * Checks a path that a user has given by the rules for text, and returns it as {@link #of} does.
   * The rules do not apply to an existing store, or to the part of an absolute path that exists.
   *
   * @param environment the environment variables, by which a refusal names the form to write
   * @throws InvalidRequestException if the path would be refused as text, or is a URI
   */
  public static String ofChecked(Path directory, Map<String, String> environment) {
    String text = directory.toString();
    if (isPlainPath(text) || isStore(directory)) {
      return of(directory);
    }
    if (Forms.URI.matcher(text).matches()) {
      throw new InvalidRequestException(
          "The store location is a URI or a server address, not a path. Pass it as a string, without"
              + " Path.of. If you do mean a directory of that name, start the path with ./");
    }
    if (!directory.isAbsolute() || !isUnusualOnlyWhereItExists(directory)) {
      read(text, environment);
    }
    return of(directory);
  }

  private static boolean isUnusualOnlyWhereItExists(Path absolute) {
    Path existing = absolute;
    while (!exists(existing) && existing.getParent() != null) {
      existing = existing.getParent();
    }
    String missing = absolute.toString().substring(existing.toString().length());
    return isRecognized(missing.startsWith("/") ? missing : "/" + missing);
  }

  private static boolean isRecognized(String path) {
    try {
      read(path, Map.of());
      return true;
    } catch (InvalidRequestException e) {
      return false;
    }
  }

  /** Returns the directory if the text is clearly meant as a path, or names an existing store. */
  private static Location recognizedDirectory(String path) {
    Location location = directory(path);
    Path directory = Path.of(location.address());
    if (path.startsWith("./") || path.startsWith("../") || isStore(directory)) {
      return location;
    }
    // Two slashes at the start may be a URI that has lost its scheme.
    boolean absolute = path.startsWith("/") && !path.startsWith("//");
    if (Passwords.areIn(path) && !(absolute && exists(directory))) {
      throw new InvalidRequestException(
          "The store location is neither a path nor a URI, and it seems to contain a password. "
              + FORMS
              + " Put the password in ~/.pgpass or PGPASSWORD.");
    }
    if (absolute && Forms.PLACEHOLDER.matcher(path).find() && !exists(directory)) {
      throw refused(path, "contains a placeholder that was not replaced", Optional.empty());
    }
    if (absolute || hasOrdinaryNames(path.replaceFirst("^/+", ""))) {
      return location;
    }
    throw new InvalidRequestException(
        "The store location%s is not a URI and does not look like a path%s. %s If you do mean a directory of that name, %s"
            .formatted(
                quoted(path),
                path.matches("(?s).*[%{<].*")
                    ? ": it may contain a placeholder that was not replaced"
                    : "",
                FORMS,
                path.startsWith("/") ? "start it with a single /" : "start it with ./"));
  }

  private static boolean hasOrdinaryNames(String relative) {
    return !Forms.NO_PATH.matcher(relative).find()
        && Stream.of(relative.replaceFirst("/+$", "").split("/", -1))
            .allMatch(name -> Forms.ORDINARY_NAME.matcher(name).matches());
  }

  private static boolean isStore(Path directory) {
    return exists(directory.resolve("settings/store.properties"));
  }

  private static boolean exists(Path path) {
    return realPath(path.toString()).isPresent();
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
    // Its name may end with a space, for example.
    return isRecognized(absolute.toString()) ? absolute.toString() : uri(absolute);
  }

  private static String uri(Path directory) {
    return directory.toUri().toString().replace("$", "%24").replace("'", "%27");
  }

  /** Returns the URI of a place that is really named like this, if there is one. */
  private static Optional<String> existing(String text) {
    return realPath(text).map(Location::uri);
  }

  private static Optional<Path> realPath(String text) {
    try {
      return Optional.of(Path.of(text).toRealPath());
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
      throw refused(path, "is a Windows path", Optional.empty());
    }
    try {
      Path absolute = Path.of(path).toAbsolutePath();
      if (!absolute.toString().contains(LOST)) {
        return new Location(DIRECTORY, withoutDots(absolute).toString());
      }
    } catch (InvalidPathException e) {
      if (path.contains("\0")) {
        throw new InvalidRequestException(
            "The store location%s is not a valid path, because it contains a NUL character."
                .formatted(quoted(path)));
      }
    }
    throw new InvalidRequestException(
        "The store location%s contains characters that this process's locale cannot represent. Set LANG to a UTF-8 locale, such as C.UTF-8."
            .formatted(quoted(path)));
  }

  private static String pathOf(String text, String rest) {
    Matcher file = Forms.FILE_URI.matcher(rest);
    if (!file.matches()) {
      throw refused(
          text,
          "refers to another machine",
          Optional.of("file:///" + rest.replaceFirst("^/+", "")));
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
    throw refused(text, "contains a percent escape that is not valid UTF-8", Optional.empty());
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
    String remedy =
        right.filter(Location::canShow).map("Use %s instead."::formatted).orElse(WHOLE_PATH);
    return new InvalidRequestException(
        "The store location%s %s. %s".formatted(quoted(text), reason, remedy));
  }

  private static String quoted(String text) {
    return text.isEmpty() || !canShow(text) ? "" : " \"%s\"".formatted(text);
  }

  /**
   * Text of unknown syntax cannot be masked, so it is shown only if it has no room for a secret.
   */
  private static boolean canShow(String text) {
    return !Forms.MAYBE_SECRET.matcher(text).find();
  }
}
