package io.agentsync.internal.machine;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The errors of the system that Java has no exception type for. Java drops the error number, and
 * keeps only the C library's message, which on Linux is in the language of the process.
 *
 * <p>So this class asks the C library for its translations, once, when the first such error occurs.
 * Java cannot call {@code gettext}, but bash does for a string such as {@code $"Broken pipe"}.
 * Measuring is no substitute: Java sees neither inodes nor quotas, and a shortage may be over by
 * the time it is measured. The library cannot change the locale of an application either, and
 * retrying every unknown error (SP-12) would also retry a wrong path.
 */
public enum SystemError {
  NO_SPACE("No space left on device", "Disk quota exceeded"),
  TOO_MANY_FILES("Too many open files", "Too many open files in system"),
  READER_GONE("Broken pipe", "Connection reset by peer");

  private static final String BASH = "/bin/bash";

  /** The translation of each English message, or nothing until bash has answered. */
  private static final Map<String, String> TRANSLATIONS = new HashMap<>();

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
  private final List<String> messages;

  SystemError(String... messages) {
    this.messages = List.of(messages);
  }

  /** Returns which of these errors has caused a failure, if any. */
  public static Optional<SystemError> of(IOException failure) {
    String reason = failure instanceof FileSystemException e ? e.getReason() : failure.getMessage();
    if (reason == null) {
      return Optional.empty();
    }
    Optional<SystemError> inEnglish = find(reason, Map.of());
    if (inEnglish.isPresent() || !mayBeTranslated()) {
      return inEnglish;
    }
    Map<String, String> translations = translations();
    // Without free descriptors, bash cannot be started. It is asked again after the next failure.
    return translations.isEmpty() ? Optional.of(TOO_MANY_FILES) : find(reason, translations);
  }

  private static Optional<SystemError> find(String reason, Map<String, String> translations) {
    for (SystemError error : values()) {
      for (String message : error.messages) {
        String words = translations.getOrDefault(message, message);
        // A FileNotFoundException has the form "path (reason)".
        if (reason.equals(words) || reason.endsWith("(" + words + ")")) {
          return Optional.of(error);
        }
      }
    }
    return Optional.empty();
  }

  private static boolean mayBeTranslated() {
    return OperatingSystem.CURRENT != OperatingSystem.WINDOWS
        && !Stream.of("LANGUAGE", "LC_ALL", "LC_MESSAGES", "LANG")
            .map(name -> System.getenv().getOrDefault(name, ""))
            .allMatch(locale -> locale.matches("(C|POSIX|en_US)?(\\..*)?"))
        && Files.exists(Path.of(BASH));
  }

  private static synchronized Map<String, String> translations() {
    if (TRANSLATIONS.isEmpty()) {
      List<String> english = Stream.of(values()).flatMap(it -> it.messages.stream()).toList();
      // Bash translates a line when it parses it, so the domain needs a line of its own.
      String script =
          english.stream()
              .map(message -> "echo $\"" + message + "\"\n")
              .collect(Collectors.joining("", "unset TEXTDOMAINDIR; TEXTDOMAIN=libc\n", ""));
      // With -p, bash ignores the user's BASH_ENV and exported functions.
      List<String> lines = SystemCommand.output(charset(), BASH, "-pc", script).lines().toList();
      if (lines.size() == english.size()) {
        for (int i = 0; i < lines.size(); i++) {
          TRANSLATIONS.put(english.get(i), lines.get(i));
        }
      }
    }
    return Map.copyOf(TRANSLATIONS);
  }

  /** Returns the charset in which Java decodes the system's messages. */
  private static Charset charset() {
    String name = System.getProperty("sun.jnu.encoding", "UTF-8");
    return Charset.isSupported(name) ? Charset.forName(name) : Charset.defaultCharset();
  }
}
