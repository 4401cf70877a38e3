package io.agentsync.cli.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.model.text.Text;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShortNamesTest {

  private static final String SOLAR = "solar-power-prices-in-spain";
  private static final String TWIN = "solar-power-prices-in-italy";
  private static final Text DIED = Text.of(Text.agents(List.of(SOLAR, TWIN)), " have died");

  @Test
  void aListGivesWayToTheRestOfItsText() {
    assertThat(ShortNames.fitting(DIED, List.of(TWIN, SOLAR), 27))
        .isEqualTo("solar-..spain, +1 have died");
  }

  @Test
  void aListWithoutRoomBecomesANumber() {
    assertThat(ShortNames.fitting(DIED, List.of(TWIN, SOLAR), 20)).isEqualTo("2 agents have died");
  }

  @Test
  void aNameInAnErrorIsNotShortened() {
    Text error = Text.quote(SOLAR + " is unknown");

    assertThat(ShortNames.fitting(error, List.of(SOLAR), 20)).isEqualTo(error.toString());
  }
}
