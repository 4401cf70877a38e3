package io.agentsync.benchmark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ComparisonTest {

  private final List<String> taken = new ArrayList<>();

  @Test
  void contendersAreMeasuredInTurn_forthAndBack() throws IOException {
    Comparison.inTurn(2, new ArrayList<>(List.of("a", "b")), this::take);

    assertThat(taken).containsExactly("a", "b", "b", "a");
  }

  @Test
  void theFirstContenderIsComparedWithEachOther() throws IOException {
    assertThat(Comparison.inTurn(1, List.of("a", "bb", "cccc"), this::take).rows("m"))
        .containsExactly(
            "| m | a | 1.00 |  |",
            "|  | bb | 2.00 | 0.500 (0.500 to 0.500) |",
            "|  | cccc | 4.00 | 0.250 (0.250 to 0.250) |");
  }

  @Test
  void aContenderThatFailsIsLeftOut() throws IOException {
    List<String> contenders = new ArrayList<>(List.of("a", "broken", "b"));

    assertThat(Comparison.inTurn(2, contenders, this::take).rows("m")).hasSize(2);
    assertThat(contenders).containsExactly("a", "b");
  }

  @Test
  void nothingIsComparedIfTheFirstContenderFails() {
    List<String> contenders = new ArrayList<>(List.of("broken", "a"));

    assertThatThrownBy(() -> Comparison.inTurn(1, contenders, this::take))
        .isInstanceOf(IOException.class);
  }

  private double take(String contender) throws IOException {
    if (contender.equals("broken")) {
      throw new IOException("on purpose");
    }
    taken.add(contender);
    return contender.length();
  }
}
