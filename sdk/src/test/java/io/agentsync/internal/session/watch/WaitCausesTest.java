package io.agentsync.internal.session.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.evidence.WaitExplainer;
import io.agentsync.internal.session.ManualClock;
import io.agentsync.internal.session.ScriptedStore;
import io.agentsync.internal.session.TestProcess;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a process looks for the cause of a wait. */
class WaitCausesTest {

  private final ManualClock time = new ManualClock("here");
  private final TestProcess process = new TestProcess("mine", new ScriptedStore().plain(), time);

  @ParameterizedTest
  @ValueSource(ints = {0, 1_000})
  void sp21_theFirstCheckComesWithinFourSeconds_alsoBesideOtherSyncPoints(int others)
      throws InterruptedException {
    for (int i = 0; i < others; i++) {
      process.real.workers.enter(TestProcess.POINT.space().journal("other-" + i));
    }
    process.call("a", "b");

    time.advance(Duration.ofSeconds(4));
    process.poll();

    assertThat(hasChecked(process.explainer)).isTrue();
  }

  private static boolean hasChecked(WaitExplainer explainer) throws InterruptedException {
    for (int i = 0; i < 3_000 && explainer.isCold(); i++) {
      Thread.sleep(10);
    }
    return !explainer.isCold();
  }
}
