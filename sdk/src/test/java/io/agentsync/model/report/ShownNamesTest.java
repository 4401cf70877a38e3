package io.agentsync.model.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ShownNamesTest {

  private static final String SOLAR = "solar-7k2m9x4qhd0c";
  private static final String TWIN = "solar-7k9vs5z1e2x7";
  private static final String WIND = "wind-2t9vs5z1e2x7";

  private static ShownNames names(Map<String, String> displayNames, String... workers) {
    return ShownNames.ofStages(
        List.of(
            new FanOutStage(
                "g", "g-lead", Set.of(workers), Set.of(), Set.of(), displayNames, true)));
  }

  private final ShownNames names = names(Map.of(), SOLAR, WIND);

  @Test
  void aWorkerIsCalledAfterItsInput() {
    assertThat(names.name(WIND)).isEqualTo("wind");
  }

  @Test
  void aDisplayNameWins() {
    assertThat(names(Map.of(WIND, "docs/my notes.txt"), SOLAR, WIND).name(WIND))
        .isEqualTo("docs/my notes.txt");
  }

  @Test
  void workersThatLookAlikeGetAsMuchOfTheirDigestsAsTellsThemApart() {
    assertThat(names(Map.of(), SOLAR, TWIN).inText(SOLAR + " and " + TWIN))
        .isEqualTo("solar-7k2 and solar-7k9");
  }

  @Test
  void aStepGoesByItsId() {
    assertThat(names(Map.of(), SOLAR).name(SOLAR)).isEqualTo("g");
  }

  @Test
  void anAgentOfTheUserKeepsAnEndingThatLooksLikeADigest() {
    assertThat(names.inText("build-0123456789ab and h-lead"))
        .isEqualTo("build-0123456789ab and h-lead");
  }

  @Test
  void theAgentsOfTheLibraryAreTheProgram() {
    assertThat(names.inText("g-lead, fanout:g: the resume:lead process."))
        .isEqualTo("the program, the program: the program process.");
  }

  @Test
  void aCommandKeepsTheStoredName() {
    assertThat(names.inText("Without %1$s: sync-diag excuse g %1$s; or fix %1$s.".formatted(WIND)))
        .isEqualTo("Without wind: sync-diag excuse g %s; or fix wind.".formatted(WIND));
  }
}
