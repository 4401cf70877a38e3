package io.agentsync.cli.render;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ShortNamesTest {

  private static final String SOLAR = "solar-power-prices-in-spain";
  private static final String TWIN = "solar-power-prices-in-italy";

  @Test
  void aListGivesWayToTheRestOfItsText() {
    assertThat(ShortNames.inText(SOLAR + " and " + TWIN + " have died", List.of(TWIN, SOLAR), 27))
        .isEqualTo("solar-..spain, +1 have died");
  }

  @Test
  void aListWithoutRoomBecomesANumber() {
    assertThat(ShortNames.inText(SOLAR + " and " + TWIN + " have died", List.of(TWIN, SOLAR), 20))
        .isEqualTo("2 agents have died");
  }
}
