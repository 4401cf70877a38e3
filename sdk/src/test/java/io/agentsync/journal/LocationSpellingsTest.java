package io.agentsync.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.model.InvalidRequestException;
import io.agentsync.testing.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** All spellings of a directory name the same place, or are refused with the right one. */
class LocationSpellingsTest {

  private static final Map<String, String> ENVIRONMENT = Map.of("HOME", "/home/me", "TEAM", "red");
  private static final String CHARACTERS = "ab1 .,:;+%#?&=@~$'\"\\()[]{}üß漢-_";
  private static final int NAMES = TestSize.of(60, 300);

  @TempDir private Path temporary;
  private Path above;

  @BeforeEach
  void resolveLinks() throws IOException {
    above = temporary.toRealPath();
  }

  @Test
  void everySpellingOfADirectoryIsTheSamePlace() throws IOException {
    Path link = Files.createSymbolicLink(above.resolve("link"), Path.of("/"));
    Random random = new Random(TestSize.SEED);
    for (int i = 0; i < NAMES; i++) {
      Path directory = Files.createDirectories(above.resolve("in").resolve(name(random)));
      String uri = directory.toUri().getRawPath().replace("$", "%24");
      List<String> spellings =
          List.of(
              Location.of(directory),
              directory + "/",
              directory + "/.",
              directory + "/x/..",
              above + "/in/../in/" + directory.getFileName() + "//",
              // The system follows the link before the "..".
              link + "/.." + directory + "/",
              "file:" + uri,
              "file://" + uri,
              "FILE://localhost" + uri,
              directory.toFile().toURI().toString().replace("$", "%24"));
      for (String spelling : spellings) {
        // A shell would replace these in a path; in a URI, they are escaped.
        if (spelling.startsWith("file:") || !spelling.matches("(?s).*\\$[\\w{(].*")) {
          assertThat(Location.read(spelling, ENVIRONMENT))
              .as(spelling)
              .isEqualTo(new Location("file", directory.toString()));
        }
      }
    }
  }

  private static String name(Random random) {
    String name =
        random
            .ints(1 + random.nextInt(6), 0, CHARACTERS.length())
            .mapToObj(i -> CHARACTERS.substring(i, i + 1))
            .collect(Collectors.joining());
    return name.replaceFirst("^\\.{1,2}$", "a");
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '|',
      ignoreLeadingAndTrailingWhitespace = false,
      textBlock =
          """
          "/srv/a",/srv/a
          '/srv/a',/srv/a
          “/srv/a”,/srv/a
          "/srv/my agents,/srv/my agents
           /srv/a,/srv/a
          /srv/a ,/srv/a
          "zookeeper://h/a",zookeeper://h/a
          ~/a,/home/me/a
          "~/a",/home/me/a
          ~,/home/me
          %h/a,/home/me/a
          $HOME/a,/home/me/a
          ${HOME}/a,/home/me/a
          file:~/a,file:/home/me/a
          file:$HOME/a,file:/home/me/a
          /srv/$TEAM/a,/srv/red/a
          zookeeper://h/$TEAM,zookeeper://h/red
          file://srv/a,file:///srv/a
          """)
  void whatCameAlongIsRefused_withTheFormToWrite(String text, String right) {
    assertThatThrownBy(() -> Location.read(text, ENVIRONMENT))
        .isInstanceOf(InvalidRequestException.class)
        .hasMessageEndingWith("Use " + right + " instead.");
    assertThat(Location.read(right, ENVIRONMENT)).isNotNull();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "C:\\a",
        "c:/a",
        "\\\\host\\a",
        "~bob/a",
        "$UNKNOWN/a",
        "${user.home}/a",
        "$(pwd)/a",
        "file:///a%",
        "file:///%FC"
      })
  void whereNoFormIsRight_theWholePathIsAskedFor(String text) {
    assertThatThrownBy(() -> Location.read(text, ENVIRONMENT))
        .hasMessageContainingAll(text, "Use an absolute path, such as /srv/");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " ", "\"\"", "\r\n", "\uFEFF"})
  void whatIsEmptyNamesNoPlace(String text) {
    assertThatThrownBy(() -> Location.read(text, ENVIRONMENT)).hasMessageContaining("is empty");
  }

  @Test
  void aLineEndOfWindowsIsNoPartOfTheName() {
    assertThatThrownBy(() -> Location.read("/srv/a\r", ENVIRONMENT))
        .hasMessageEndingWith("Use /srv/a instead.");
  }

  @Test
  void aPasswordIsNotRepeated() {
    assertThatThrownBy(() -> Location.read("'zookeeper://me:secret@h/a'", ENVIRONMENT))
        .hasMessageNotContaining("secret");
  }

  @ParameterizedTest
  @CsvSource({"a,a", "./a,a", "file:a,a", "file:./a/,a", "./team:a,team:a", "./~/a,~/a"})
  void aRelativePathIsBelowTheWorkingDirectory(String text, String path) {
    assertThat(Location.read(text, ENVIRONMENT).address())
        .isEqualTo(Path.of(path).toAbsolutePath().toString());
  }

  @Test
  void theHomeDirectoryIsThatOfTheShell_elseThatOfTheUser() {
    assertThat(Location.home(Map.of("HOME", "/home/me"))).contains("/home/me");
    assertThat(Location.home(Map.of("HOME", ""))).contains(System.getProperty("user.home"));
  }
}
