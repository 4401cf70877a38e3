package io.agentsync.cli.testing;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.agentsync.testing.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A language in which the C library reports errors to a process. */
public enum Language {
  ENGLISH("en_US", "No space left on device"),
  GERMAN("de_DE", "Auf dem Gerät ist kein Speicherplatz mehr verfügbar"),
  RUSSIAN("ru_RU", "На устройстве не осталось свободного места"),
  CHINESE("zh_CN", "设备上没有空间");

  private static final Path NEUTRAL = Path.of("/usr/lib/locale/C.utf8");

  private final String locale;
  private final String noSpace;

  Language(String locale, String noSpace) {
    this.locale = locale;
    this.noSpace = noSpace;
  }

  /** Returns English and German, or all languages at the full size. */
  public static List<Language> sample() {
    return TestSize.FULL ? List.of(values()) : List.of(ENGLISH, GERMAN);
  }

  /** Returns the message for a full disk. */
  public String noSpace() {
    return noSpace;
  }

  /** Selects this language, or skips the test. The directory receives the locale. */
  public void select(Map<String, String> environment, Path directory) throws IOException {
    environment.remove("LANGUAGE");
    if (this == ENGLISH) {
      environment.put("LC_ALL", "C.UTF-8");
      return;
    }
    assumeTrue(
        Files.exists(NEUTRAL) && (hasMessages(locale) || hasMessages(locale.substring(0, 2))),
        "needs libc-l10n, or Ubuntu's language pack");
    // The name of a locale chooses its messages, so a link saves the seconds that localedef takes.
    Path link = Files.createDirectories(directory).resolve(locale + ".UTF-8");
    if (!Files.exists(link)) {
      Files.createSymbolicLink(link, NEUTRAL);
    }
    environment.put("LOCPATH", directory.toString());
    environment.put("LC_ALL", locale + ".UTF-8");
  }

  private static boolean hasMessages(String name) {
    return Files.exists(Path.of("/usr/share/locale", name, "LC_MESSAGES/libc.mo"))
        || Files.exists(Path.of("/usr/share/locale-langpack", name, "LC_MESSAGES/libc.mo"));
  }
}
