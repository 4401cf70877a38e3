package io.agentsync.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Finds the words that the glossary in CONTRIBUTING.md replaces. */
class PlainWordsTest {

  /** Skips code, links, quoted names and constants; group 1 is a banned word. */
  private static final Pattern BANNED =
      Pattern.compile(
          "@param \\w+|`[^`]*`|\\{@[^}]*}|]\\([^)]*\\)|\\\\?\"[\\w-]+\\\\?\"|\\b[A-Z]{2,}\\b"
              + "|(?<![\\w/$.-])((?i:who|whom|whose|who(?:so|m)?ever"
              + "|(?:some|any|every|no)body|someone"
              + "|meetings?|rendezvous|gatherings?|errands?|void|heard[\\s*]+of|taken[\\s*]+away"
              + "|rings?|ringing|rang|rung|(?:door)?bells?|beats?))(?![\\w/(=-])");

  private static final String COMMENT = "//.*|/\\*(?s:.*?)\\*/";
  private static final String TEXT = "\"\"\"(?s:.*?)\"\"\"|\"(?:[^\"\\\\\n]|\\\\.)*+\"";
  private static final String CHARACTER = "'(?:[^'\\\\]|\\\\.)+'";

  /** In each of these, group 1 is prose. */
  private static final Pattern MAIN =
      Pattern.compile("(%s|%s)|%s".formatted(COMMENT, TEXT, CHARACTER));

  private static final Pattern TESTS =
      Pattern.compile("(%s)|%s|%s".formatted(COMMENT, TEXT, CHARACTER));
  private static final Pattern PAGE = Pattern.compile("(?ms)^```.*?^```|^(?! {4})(.*?)$");
  private static final Pattern OTHER = Pattern.compile("(?s)(.+)");

  private static final Pattern TEST_NAME =
      Pattern.compile("(?s)(@(?:Parameterized|Repeated)?Test\\b.*?void )(\\w+)");

  static Stream<Path> texts() {
    return Stream.concat(
        Page.all().stream().map(Page::file),
        Stream.of(
                "scripts",
                "docs/schema",
                "shared-state/schema",
                "shared-state/participants",
                "sdk/src",
                "spring-boot-starter/src",
                "testkit/src",
                "testkit-tests/src",
                "postgresql/src",
                "zookeeper/src",
                "cli/src",
                "examples/src",
                "benchmark/src/main/java",
                "benchmark/src/test")
            .flatMap(directory -> files(Page.ROOT.resolve(directory))));
  }

  @Test
  void noTextHasABannedWord() {
    assertThat(texts().flatMap(file -> bannedWords(file).stream())).isEmpty();
  }

  @Test
  void codeIsNoProse() {
    assertThat(bannedWords(Path.of("A.java"), "void ring() { String kind = \"beat\"; }")).isEmpty();
    assertThat(bannedWords(Path.of("a.md"), "`void`\n```\nwho\n```\n    who\n")).isEmpty();
  }

  @Test
  void testNamesAreProse() {
    assertThat(bannedWords(Path.of("src/test/ATest.java"), "\n@Test\nvoid aBellIsHeard() {}"))
        .containsExactly("src/test/ATest.java:3: bell");
  }

  private static Stream<Path> files(Path directory) {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(Files::isRegularFile).sorted().toList().stream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<String> bannedWords(Path file) {
    try {
      return bannedWords(Page.ROOT.relativize(file), Files.readString(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<String> bannedWords(Path file, String content) {
    String text =
        TEST_NAME
            .matcher(content)
            .replaceAll(name -> Matcher.quoteReplacement(name.group(1) + asComment(name.group(2))));
    return prose(file.toString())
        .matcher(text)
        .results()
        .filter(piece -> piece.group(1) != null)
        .flatMap(
            piece ->
                BANNED
                    .matcher(piece.group(1))
                    .results()
                    .filter(word -> word.group(1) != null)
                    .map(word -> at(file, text, piece.start(1) + word.start(1)) + word.group(1)))
        .toList();
  }

  private static Pattern prose(String file) {
    if (file.endsWith(".java") || file.endsWith("released-api.txt")) {
      return file.contains("src/test/") ? TESTS : MAIN;
    }
    return file.endsWith(".md") ? PAGE : OTHER;
  }

  private static String asComment(String name) {
    return "/*" + name.replaceAll("(?<=[a-z0-9])(?=[A-Z])|_", " ").toLowerCase(Locale.ROOT) + "*/";
  }

  private static String at(Path file, String text, int position) {
    long line = text.substring(0, position).chars().filter(c -> c == '\n').count() + 1;
    return "%s:%d: ".formatted(file, line);
  }
}
