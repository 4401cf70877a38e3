package io.agentsync.model.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PhrasesTest {

  @ParameterizedTest
  @CsvSource({
    "PT0.0004S,0s",
    "PT0.5S,500ms",
    "PT1.9S,1s",
    "PT-80S,1m20s",
    "PT1H59S,1h",
    "PT49H5M,2d1h"
  })
  void aDurationKeepsItsTwoLargestUnits(Duration time, String shown) {
    assertThat(Phrases.time(time)).isEqualTo(shown);
  }

  @ParameterizedTest
  @CsvSource({"1,1 byte", "1023,1023 bytes", "1048575,1023 KiB", "1572864,1.5 MiB"})
  void aSizeIsNeverRoundedUpToALimit(long bytes, String shown) {
    assertThat(Phrases.size(bytes)).isEqualTo(shown);
  }

  @Test
  void aShortenedListCountsTheNamesThatItOmits() {
    assertThat(Phrases.first(List.of("a", "b", "c", "d", "e"), 2)).isEqualTo("a, b, +3");
  }

  @Test
  void twoLongListsAreToldApart() {
    Set<String> one = Set.of("a", "b", "c", "d", "e", "f", "x");
    Set<String> other = Set.of("a", "b", "c", "d", "e", "f", "y");

    assertThat(Phrases.difference(one, other)).isEqualTo("the lists differ in x and y: ");
  }
}
