package io.agentsync.model.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextTest {
  private static final Scope JOB = Scope.ofJob("j");

  @Test
  void aFormatKeepsThePartsOfItsValues() {
    assertThat(Text.format("%s failed %d times", Text.quote("x"), 2).parts())
        .containsExactly(new Text.Quote("x", ""), new Text.Words(" failed 2 times"));
  }

  @Test
  void aFormatCanRepeatAValue() {
    assertThat(Text.format("%2$s, %1$s, %2$s", "a", "b")).hasToString("b, a, b");
  }

  @ParameterizedTest
  @ValueSource(strings = {"100%", "%%", "%n", "%,d", "%5s", "%.1f", "%1$x"})
  void aFormatThatWouldBeMisreadIsRefused(String template) {
    assertThatIllegalArgumentException().isThrownBy(() -> Text.format(template, 1));
  }

  @Test
  void aValueIsNeverReadAsAFormat() {
    assertThat(Text.join(", ", List.of("100%", "%s"))).hasToString("100%, %s");
  }

  @Test
  void equalSentencesAreEqualHoweverTheyWerePutTogether() {
    assertThat(Text.of("a", "", "b")).isEqualTo(Text.format("a%s", "b"));
  }

  @Test
  void aListMayLeaveOutItsLastAgents() {
    List<String> names = IntStream.range(0, 9).mapToObj(it -> "w" + it).toList();

    assertThat(Text.agents(names, Phrases::few)).hasToString("w0, w1 and 7 more");
  }

  @Test
  void onlyCommandsGetTheStore() {
    Text text = Text.of(Text.quote("sync-diag list: "), Text.syncDiag(JOB, "force", "p#1"));

    assertThat(text.withStore("/a b"))
        .hasToString("sync-diag list: sync-diag --store '/a b' force 'p#1' --job j");
  }

  @Test
  void aCommandOfAnotherProgramGetsNoStore() {
    assertThat(Text.command(List.of("chmod", "+t", "/s")).withStore("/s"))
        .hasToString("chmod +t /s");
  }

  @Test
  void shorteningKeepsTheAgentsThatAreStillWhole() {
    Text text = Text.agents(List.of("first", "second")).in(JOB);

    assertThat(text.shortened(it -> FreeText.truncate(it, 12)))
        .isEqualTo(Text.of(Text.agent("first").in(JOB), " and ", Text.quote("se…")));
  }

  @Test
  void shorteningKeepsTheAgentsAfterAGap() {
    Text text = Text.of(Text.quote("a long error"), " in ", Text.agent("last"));

    assertThat(text.shortened(it -> it.replace("long", "...")))
        .isEqualTo(Text.of(Text.quote("a ... error"), " in ", Text.agent("last")));
  }
}
