package io.agentsync.internal.naming;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.naming.StoredNames.Input;
import io.agentsync.internal.naming.StoredNames.Worker;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StoredNamesTest {

  private static final String LONG = "a-label-of-24-characters";

  private final Set<String> succeeded = new HashSet<>();
  private final Set<String> unusable = new HashSet<>();
  private Set<String> planned = Set.of();

  private static Input input(Object value, String label) {
    return new Input(new WorkerNames().digestAny(value), label);
  }

  private static List<Input> inputs(int count, String label) {
    return IntStream.range(0, count).mapToObj(i -> input(i, label)).toList();
  }

  private static List<String> names(List<Worker> workers) {
    return workers.stream().map(Worker::name).toList();
  }

  private List<Worker> workersFor(List<Input> inputs, boolean repeatUnusable) {
    return new StoredNames("g", planned, succeeded, it -> !unusable.contains(it))
        .workersFor(inputs, repeatUnusable);
  }

  /** Lets all workers succeed, and returns how many of them had to do their work. */
  private long run(List<Input> inputs) {
    List<Worker> workers = workersFor(inputs, true);
    planned = Set.copyOf(names(workers));
    assertThat(planned.stream().mapToInt(it -> it.length() + 3).sum()).isLessThan(261_000);
    return workers.stream().filter(it -> succeeded.add(it.name()) && it.copies() == null).count();
  }

  @Test
  void oneMoreInputLeavesTheOtherNamesAsTheyAre() {
    run(inputs(5_625, LONG));
    Set<String> before = planned;

    assertThat(run(inputs(5_626, LONG))).isEqualTo(1);
    assertThat(planned.containsAll(before)).isTrue();
  }

  @Test
  @Tag("needs-time")
  void growingToTheLimitAndShrinkingRepeatsNothing() {
    run(inputs(5_000, LONG));
    Set<String> first = planned;

    assertThat(run(inputs(15_000, LONG))).isEqualTo(10_000);
    assertThat(run(inputs(14_000, LONG))).isZero();
    assertThat(run(inputs(5_000, LONG))).isZero();
    assertThat(planned.equals(first)).isTrue();
  }

  @Test
  void theSameInputsKeepTheirPlanAfterACopy() {
    run(inputs(5_000, LONG));
    run(inputs(9_000, LONG));

    assertThat(Set.copyOf(names(workersFor(inputs(9_000, "other"), false))).equals(planned))
        .isTrue();
  }

  @Test
  void anotherLabelRepeatsNothing() {
    run(inputs(3, "old"));

    assertThat(run(inputs(4, "new"))).isEqualTo(1);
  }

  @Test
  void aWorkerWithoutAResultKeepsTheNameInThePlan() {
    planned = Set.copyOf(names(workersFor(inputs(3, "old"), false)));

    assertThat(names(workersFor(inputs(3, "new"), false)))
        .containsExactlyInAnyOrderElementsOf(planned);
  }

  @Test
  void aSuccessorIsFoundUnderAnotherLabel() {
    run(inputs(1, "first"));
    unusable.addAll(succeeded);
    assertThat(run(inputs(1, "second"))).isEqualTo(1);
    Set<String> successor = planned;
    planned = Set.of();

    assertThat(names(workersFor(inputs(1, "third"), true))).containsExactlyElementsOf(successor);
    assertThat(names(workersFor(inputs(1, "third"), false))).containsExactlyElementsOf(successor);
  }

  @Test
  @Tag("needs-time")
  void theSuccessorOfACopiedResultIsFoundAfterShrinking() {
    run(inputs(5_000, LONG));
    run(inputs(9_000, LONG));
    unusable.addAll(succeeded);

    assertThat(run(inputs(9_000, LONG))).isEqualTo(9_000);
    assertThat(run(inputs(5_000, LONG))).isZero();
  }

  @Test
  void anUnusableResultGetsNoSuccessorUnlessItIsToBeRepeated() {
    run(inputs(1, "a"));
    unusable.addAll(succeeded);

    assertThat(names(workersFor(inputs(1, "a"), false))).containsExactlyElementsOf(succeeded);
  }

  @Test
  void resultsUnderAFormerDigestAreFoundAndNotShared() {
    Map<Integer, Integer> map = new HashMap<>(Map.of(1, 2, 3, 4));
    Input ordered = input(new LinkedHashMap<>(map), "a");
    Input view = input(Collections.unmodifiableMap(map), "a");
    run(List.of(ordered, ordered, ordered));

    assertThat(names(workersFor(List.of(view, ordered, view), true)))
        .containsExactlyInAnyOrderElementsOf(succeeded);
  }

  @Test
  void aResultUnderFormerTextsIsFound() {
    run(List.of(input(List.of("old"), "a")));

    assertThat(run(List.of(new Input(InputDigest.ofTexts(List.of("new"), List.of("old")), "a"))))
        .isZero();
  }
}
