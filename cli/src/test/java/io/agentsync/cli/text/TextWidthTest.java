package io.agentsync.cli.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.model.text.SafeText;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An escaped text is cut and wrapped at every width. */
class TextWidthTest {

  private static final String PATH = "/srv/größe/menü";
  private static final String SHOWN = TextEscaper.ascii(PATH);

  static IntStream widths() {
    return IntStream.rangeClosed(TextWidth.OF_ESCAPE, SHOWN.length());
  }

  @ParameterizedTest
  @MethodSource("widths")
  void aBeginningHasOnlyWholeEscapes(int columns) {
    String head = TextWidth.head(SHOWN, columns);

    assertThat(PATH).startsWith(SafeText.unescape(head));
    assertThat(head).hasSizeBetween(columns - TextWidth.OF_ESCAPE + 1, columns);
  }

  @ParameterizedTest
  @MethodSource("widths")
  void anEndHasOnlyWholeEscapes(int columns) {
    String tail = TextWidth.tail(SHOWN, columns);

    assertThat(PATH).endsWith(SafeText.unescape(tail));
    assertThat(tail).hasSizeBetween(columns - TextWidth.OF_ESCAPE + 1, columns);
  }

  @ParameterizedTest
  @MethodSource("widths")
  void aLineIsNotBrokenInsideAnEscape(int columns) {
    List<String> lines = TextWrapper.hanging(SHOWN, columns, 0);

    assertThat(String.join("", lines.stream().map(SafeText::unescape).toList())).isEqualTo(PATH);
  }

  @Test
  void aLineThatIsNarrowerThanAnEscapeLosesNothing() {
    assertThat(String.join("", TextWrapper.hanging(SHOWN, 3, 0))).isEqualTo(SHOWN);
  }

  @Test
  void anyOtherBackslashIsAnOrdinaryCharacter() {
    assertThat(TextWidth.head("C:\\users\\ann", 5)).isEqualTo("C:\\us");
  }
}
