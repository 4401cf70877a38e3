package io.agentsync.cli.render;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ShortNamesTest {

  private static final String SOLAR = "solar-power-prices-7k2m9x4qhd0c";
  private static final String TWIN = "solar-power-prices-2t9vs5z1e2x7";

  @Test
  void theDigestIsCutFirst() {
    assertThat(ShortNames.of(SOLAR, 30)).isEqualTo("solar-power-prices..");
  }

  @Test
  void anotherNameKeepsBothEnds() {
    assertThat(ShortNames.of("integration-tests-shard-17", 12)).isEqualTo("integ..rd-17");
  }

  @Test
  void namesThatBeginAlikeStayDistinct() {
    assertThat(new ShortNames(List.of(SOLAR, TWIN)).distinct(SOLAR, 17))
        .isEqualTo("solar-power..hd0c");
  }

  @Test
  void aListGivesWayToTheRestOfItsText() {
    assertThat(ShortNames.inText(SOLAR + " and " + TWIN + " have died", List.of(TWIN, SOLAR), 27))
        .isEqualTo("solar-power.., +1 have died");
  }

  @Test
  void aListWithoutRoomBecomesANumber() {
    assertThat(ShortNames.inText(SOLAR + " and " + TWIN + " have died", List.of(TWIN, SOLAR), 20))
        .isEqualTo("2 workers have died");
  }
}
