package io.agentsync.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.syncpoint.SinceAgentBegan;
import io.agentsync.journal.Space;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.text.Scope;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What an agent has received after it restarts (SP-3, SP-4). */
class DeliveredOutcomesTest {

  private static final Space RUN = new Space("syncpoints", Optional.of("r"));
  private static final Space OTHER_RUN = new Space("syncpoints", Optional.of("s"));

  private final ManualClock time = new ManualClock("here");
  private final DeliveredOutcomes delivered = new DeliveredOutcomes(time.now(), null);

  @Test
  void sp04_anAgentBeginsAnewInOneRun_andAlone() {
    delivered.of(RUN.journal("p"), "a").tell(2);
    delivered.of(OTHER_RUN.journal("p"), "a").tell(3);
    delivered.of(RUN.journal("p"), "b").tell(4);
    delivered.beginAnew(RUN, "a", time.now());

    assertThat(lastOf(delivered.of(RUN.journal("p"), "a"))).isZero();
    assertThat(lastOf(delivered.of(OTHER_RUN.journal("p"), "a"))).isEqualTo(3);
    assertThat(lastOf(delivered.of(RUN.journal("p"), "b"))).isEqualTo(4);
  }

  @Test
  void sp04_whatAnEarlierExecutionIsToldLateIsNotToldToTheNext() {
    DeliveredOutcomes.Told earlier = delivered.of(RUN.journal("p"), "a");
    delivered.beginAnew(RUN, "a", time.now());
    delivered.of(RUN.journal("p"), "a").tell(1);
    earlier.tell(5);

    assertThat(lastOf(delivered.of(RUN.journal("p"), "a"))).isEqualTo(1);
  }

  @Test
  void aRunThatNothingHoldsIsForgottenAfterManyOthers() throws InterruptedException {
    WeakReference<Object> told = new WeakReference<>(delivered.of(RUN.journal("p"), "a"));

    useManyRuns();

    for (int attempt = 0; attempt < 100 && told.get() != null; attempt++) {
      System.gc();
      Thread.sleep(10);
    }
    assertThat(told.get()).isNull();
  }

  @Test
  void sp03_aRunThatIsHeldIsNeverForgotten() {
    Object held = delivered.hold(Scope.ofRun(Optional.of("r")));
    try {
      delivered.of(RUN.journal("p"), "a").tell(2);

      useManyRuns();
      System.gc();

      assertThat(lastOf(delivered.of(RUN.journal("p"), "a"))).isEqualTo(2);
    } finally {
      Reference.reachabilityFence(held);
    }
  }

  private void useManyRuns() {
    for (int run = 0; run < DeliveredOutcomes.RECENT_RUNS; run++) {
      delivered.beginAnew(new Space("syncpoints", Optional.of("job" + run)), "a", time.now());
    }
  }

  private static long lastOf(DeliveredOutcomes.Told told) {
    return ((SinceAgentBegan) told.lookback(SyncOptions.none())).received();
  }
}
