package io.agentsync.model.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NameOrderTest {

  private static final Set<String> TEAM =
      new TreeSet<>(IntStream.rangeClosed(1, 12).mapToObj(it -> "w" + it).toList());

  @Test
  void everyPairOfNamesHasOneOrder() {
    List<String> ascending =
        List.of(
            "",
            "2",
            "10",
            "W3",
            "w",
            "w-2",
            "w-10",
            "w0",
            "w00",
            "w01",
            "w1",
            "w1-2",
            "w01-10",
            "w1a",
            "w01b",
            "w2",
            "w10",
            "w19",
            "w21",
            "w" + "9".repeat(40),
            "w1" + "0".repeat(40),
            "w1" + "0".repeat(39) + "1",
            "wa");
    for (int i = 0; i < ascending.size(); i++) {
      for (int j = 0; j < ascending.size(); j++) {
        assertThat(Integer.signum(NameOrder.BY_VALUE.compare(ascending.get(i), ascending.get(j))))
            .as("%s and %s", ascending.get(i), ascending.get(j))
            .isEqualTo(Integer.signum(i - j));
      }
    }
  }

  @Test
  void aSetIsSortedBeforeItIsShortened() {
    assertThat(
            List.of(
                Phrases.some(TEAM),
                Phrases.few(TEAM),
                Phrases.first(TEAM, 2),
                Phrases.others(TEAM),
                Phrases.and(TEAM),
                Phrases.list(TEAM),
                Text.agents(TEAM).toString(),
                Text.firstAgents(TEAM, 2).toString(),
                Text.agents(TEAM, Phrases::and).toString()))
        .allSatisfy(it -> assertThat(it).contains("w1, w2"));
  }

  @Test
  void aListKeepsItsOrderEvenIfThatIsAlphabetical() {
    assertThat(Phrases.some(List.of("p10", "p2"))).isEqualTo("p10 and p2");
  }

  @Test
  void aSetWithAnOrderOfItsOwnKeepsIt() {
    assertThat(Phrases.list(new LinkedHashSet<>(List.of("w3", "w10", "w2"))))
        .isEqualTo("w3, w10, w2");
  }

  @Test
  void rowsStayInTheirGroups() {
    assertThat(NameOrder.within(List.of("b10", "b2", "a10", "a2"), it -> it.charAt(0), it -> it))
        .containsExactly("b2", "b10", "a2", "a10");
  }
}
