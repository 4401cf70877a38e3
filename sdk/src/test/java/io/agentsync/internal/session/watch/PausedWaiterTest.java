package io.agentsync.internal.session.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.session.ManualClock;
import io.agentsync.internal.session.RecordingSink;
import io.agentsync.internal.session.ScriptedStore;
import io.agentsync.internal.session.TestProcess;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.SyncResult;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A process that did not run while its deadline passed says so. */
class PausedWaiterTest {

  private final ManualClock time = new ManualClock("here");
  private final JournalStore store = new ScriptedStore().plain();
  private final TestProcess process = new TestProcess("mine", store, time);

  private void pausedUntil(int secondsAgo, int seconds) {
    long until = System.nanoTime() - Duration.ofSeconds(secondsAgo).toNanos();
    process.real.context.pauses().slept(until - Duration.ofSeconds(seconds).toNanos(), until);
  }

  private Cause cause(RecordingSink<SyncResult> call) {
    process.poll();
    return call.result().cause().orElseThrow();
  }

  @Test
  void aPausePastTheDeadlineIsTheCause() {
    RecordingSink<SyncResult> call = process.call("a", "b");
    time.advance(TestProcess.TIMEOUT.plusSeconds(1));
    pausedUntil(0, 25);

    assertThat(cause(call).summary().get(0))
        .startsWith("a did not run for 25s: this process was suspended or paused");
  }

  @Test
  void aPauseThatEndedBeforeTheDeadlineIsNotMentioned() {
    RecordingSink<SyncResult> call = process.call("a", "b");
    time.advance(TestProcess.TIMEOUT);
    pausedUntil(10, 15);

    assertThat(cause(call).summary().get(0)).doesNotContain("did not run");
  }

  @Test
  void aShortPauseDoesNotHideTheCauseOfALongWait() {
    RecordingSink<SyncResult> call = process.callFor(Duration.ofMinutes(10), "a", "b");
    time.advance(Duration.ofMinutes(10));
    pausedUntil(0, 25);

    assertThat(cause(call).kind()).isNotEqualTo(CauseKind.STOPPED);
  }

  @Test
  void sp21_ifAnotherProcessStoredTheCause_thePauseIsAddedToIt() {
    RecordingSink<SyncResult> call = process.call("a", "b");
    time.advance(TestProcess.TIMEOUT.plusSeconds(1));
    new TestProcess("other", store, time).call("b", "a");
    pausedUntil(0, 25);

    assertThat(cause(call).evidence()).contains("this process did not run for 25s");
  }
}
