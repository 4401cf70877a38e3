package io.agentsync.internal.deadlock;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.deadlock.Deadlocks.StronglyConnectedComponents;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class StronglyConnectedComponentsTest {

  @Test
  void withoutCyclesEachNodeIsItsOwnComponent() {
    int[] found = of(4, Map.of(0, List.of(1, 2), 1, List.of(3), 2, List.of(3)));

    assertThat(found).doesNotHaveDuplicates();
  }

  @Test
  void anEdgeFromANodeToItselfChangesNothing() {
    assertThat(of(2, Map.of(0, List.of(0, 1)))).doesNotHaveDuplicates();
  }

  @Test
  void nodesThatReachEachOtherAreOneComponent() {
    int[] found = of(3, Map.of(0, List.of(1), 1, List.of(0), 2, List.of(0)));

    assertThat(found[0]).isEqualTo(found[1]).isNotEqualTo(found[2]);
  }

  @Test
  void cyclesThatShareANodeAreOneComponent() {
    int[] found =
        of(5, Map.of(0, List.of(1), 1, List.of(2, 3), 2, List.of(0), 3, List.of(1), 4, List.of()));

    assertThat(List.of(found[0], found[1], found[2])).containsOnly(found[3]);
    assertThat(found[4]).isNotEqualTo(found[0]);
  }

  @Test
  void anEdgeBetweenCyclesDoesNotJoinThem() {
    int[] found = of(4, Map.of(0, List.of(1), 1, List.of(0, 2), 2, List.of(3), 3, List.of(2)));

    assertThat(found[0]).isEqualTo(found[1]);
    assertThat(found[2]).isEqualTo(found[3]).isNotEqualTo(found[0]);
  }

  @Test
  void aLongCycleIsVisitedOnce() {
    int size = 100_000;
    AtomicInteger visits = new AtomicInteger();

    int[] found =
        StronglyConnectedComponents.of(
            size,
            node -> {
              visits.incrementAndGet();
              return List.of((node + 1) % size);
            });

    assertThat(found).containsOnly(found[0]);
    assertThat(visits).hasValue(size);
  }

  private static int[] of(int size, Map<Integer, List<Integer>> edges) {
    return StronglyConnectedComponents.of(size, node -> edges.getOrDefault(node, List.of()));
  }
}
