package io.agentsync.internal.diagnosis.reason;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.model.text.Text;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MarkedTextTest {
  private static final String SOLAR = "solar-7k2m9x4qhd0c";
  private static final String WIND = "wind-2t9vs5z1e2x7";

  /** An error that names its own worker. */
  private static final Text NOTE =
      Text.format(
          "%s (failed: %s)", Text.agents(List.of(SOLAR, WIND)), Text.quote("no " + SOLAR + "."));

  private static List<String> agentsIn(Text text) {
    return text.agents().flatMap(it -> it.names().stream()).toList();
  }

  @Test
  void theMarksAreTheNumbersOfTheWordsThatAreAgents() {
    assertThat(MarkedText.marksOf(NOTE)).isEqualTo("0,2");
  }

  @Test
  void aNameInAnErrorIsNotAnAgent() {
    assertThat(agentsIn(MarkedText.read(NOTE.toString(), Optional.of("0,2"))))
        .containsExactly(SOLAR, WIND);
  }

  @Test
  void withoutMarksAnyWordThatFitsMayBeAWorker() {
    assertThat(agentsIn(MarkedText.read(WIND + " (failed: no fanout:g)", Optional.empty())))
        .containsExactly(WIND);
  }

  @Test
  void invalidMarksAreIgnored() {
    assertThat(MarkedText.read(NOTE.toString(), Optional.of("x,-1,,99")))
        .isEqualTo(Text.quote(NOTE.toString()));
  }
}
