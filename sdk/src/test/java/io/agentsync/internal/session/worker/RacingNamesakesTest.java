package io.agentsync.internal.session.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.session.ManualClock;
import io.agentsync.internal.session.RecordingSink;
import io.agentsync.internal.session.ScriptedStore;
import io.agentsync.internal.session.TestProcess;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two processes call as agent a, and the second has read the journal before the first arrives. */
class RacingNamesakesTest {

  private final ManualClock time = new ManualClock("boot");
  private final ScriptedStore store = new ScriptedStore();
  private final TestProcess first = new TestProcess("first", store.plain(), time);
  private final TestProcess second = new TestProcess("second", store.scripted(), time);
  private final TestProcess teammate = new TestProcess("teammate", store.plain(), time);
  private final Map<TestProcess, RecordingSink<SyncResult>> calls = new HashMap<>();

  @BeforeEach
  void declare() {
    teammate.declare("a", "b");
  }

  @Test
  void sp05_theLaterArrivalIsWithdrawn_andTheTeammateGetsTheEarlierPayload() {
    store.before("append", () -> call(first, "a", "first"));
    call(second, "a", "second");
    call(teammate, "b", "any");
    first.poll();

    assertThat(calls.get(second).result().outcome()).isEqualTo(SyncOutcome.WITHDRAWN);
    assertThat(calls.get(first).result().success()).isTrue();
    assertThat(calls.get(teammate).result().payload("a", String.class)).contains("first");
  }

  @Test
  void sp05_ifTheTeammateComesBeforeThatWithdrawal_onlyTheLaterCallSucceeds() {
    store.before("append", () -> call(first, "a", "first"));
    store.before("append", 2, () -> call(teammate, "b", "any"));
    call(second, "a", "second");
    first.poll();

    assertThat(calls.get(teammate).result().payload("a", String.class)).contains("second");
    assertThat(calls.get(second).result().success()).isTrue();
    assertThat(calls.get(first).failure()).isInstanceOf(AgentConflictException.class);
  }

  @Test
  void sp05_ifTheTeammateComesBeforeTheLaterArrival_thatCallIsRefused() {
    store.before(
        "append",
        () -> {
          call(first, "a", "first");
          call(teammate, "b", "any");
        });
    call(second, "a", "second");
    first.poll();

    assertThat(calls.get(first).result().success()).isTrue();
    assertThat(calls.get(second).failure()).isInstanceOf(AgentConflictException.class);
  }

  private void call(TestProcess process, String agent, String payload) {
    calls.put(process, process.enqueueWithPayload(payload, agent, agent.equals("a") ? "b" : "a"));
    process.worker().runQueued();
  }
}
