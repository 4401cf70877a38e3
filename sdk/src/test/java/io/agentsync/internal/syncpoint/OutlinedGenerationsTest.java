package io.agentsync.internal.syncpoint;

import static io.agentsync.internal.syncpoint.TestRecords.at;
import static io.agentsync.internal.syncpoint.TestRecords.spec;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.syncpoint.JoinOperation.FindGeneration;
import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.SyncResult;
import io.agentsync.testing.TestSize;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls get the same answers if a process keeps only the outlines of old generations. */
class OutlinedGenerationsTest {

  private static final int GENERATIONS = 60;
  private static final Spec AB = spec("a", "b");
  private static final Spec BC = spec("b", "c");

  private final TestRecords whole = new TestRecords();
  private final TestRecords outlined = new TestRecords();

  @ParameterizedTest
  @CsvSource({"1, true", "2, false", "3, true", "4, false"})
  void sp03_outlinesLeadToTheSameAnswersAsWholeGenerations(int seed, boolean inRun) {
    Random random = new Random(seed);
    for (int number = 1; number <= GENERATIONS; number++) {
      addGeneration(random, number);
      for (int received = 0; received < number; received++) {
        FindGeneration call = new FindGeneration(call(received, inRun, random.nextInt(number)));
        assertThat(answer(call, outlined)).isEqualTo(answer(call, whole));
      }
    }
    assertThat(outlined.point().generations().size()).isLessThan(GENERATIONS / 2);
    assertThat(outlined.point().completed()).isEqualTo(whole.point().completed());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 30, GENERATIONS})
  void j03_anArrivalCanReferToTheSpecOfAnyGeneration(int number) {
    Random random = new Random(TestSize.SEED);
    for (int i = 1; i <= GENERATIONS; i++) {
      addGeneration(random, i);
    }
    String nonce = "a" + number;
    whole.arriveLike("late", GENERATIONS + 1, "b", nonce);
    outlined.arriveLike("late", GENERATIONS + 1, "b", nonce);

    assertThat(outlined.point().open().map(Generation::spec))
        .isPresent()
        .isEqualTo(whole.point().open().map(Generation::spec));
  }

  @Test
  void sp12_unsettledGenerationsStayWhole() {
    for (int i = 1; i <= GENERATIONS; i++) {
      whole.arrive("a" + i, i, "a", spec("a"));
    }
    whole.point().kept().outline(10);

    assertThat(whole.point().generations().get(0).number()).isEqualTo(11);
  }

  /** Adds a generation that is completed, forced or aborted. */
  private void addGeneration(Random random, int number) {
    int kind = random.nextInt(4);
    for (TestRecords records : new TestRecords[] {whole, outlined}) {
      records.arrive("a" + number, number, "b", kind == 0 ? BC : AB);
      switch (kind) {
        case 0, 1 -> records.force("f" + number, number, "a" + number);
        case 2 -> records.abort("x" + number, number, "a" + number);
        default -> records.arriveLike("b" + number, number, "a", "a" + number);
      }
    }
    outlined.point().kept().outline(number);
  }

  private Step<SyncResult> answer(FindGeneration call, TestRecords records) {
    Step<SyncResult> step = call.next(records.point(), at(100), "y");
    if (step instanceof Step.ReadAgain<SyncResult> again) {
      records.point().oldOutcomes().remember(whole.generation(again.generation().number()));
      return again.then().next(records.point(), at(100), "y");
    }
    return step;
  }

  private static JoinRequest call(long received, boolean inRun, int began) {
    return new JoinRequest(
        "p",
        "there",
        "a",
        Optional.of("s"),
        new SinceAgentBegan(at(began), received, inRun),
        Optional.of(AB),
        Optional.empty(),
        Optional.empty(),
        ArrivalStatus.OK,
        Optional.empty(),
        false,
        Membership.NONE,
        Caller.UNKNOWN);
  }
}
