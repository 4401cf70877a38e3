package io.agentsync.barriers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.Contexts;
import io.agentsync.SyncListener;
import io.agentsync.SynchronizerBuilder;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.Cause;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
@Tag("needs-time")
class RunViewTest {

  private static final Set<String> TEAM = Set.of("a", "b");

  @TempDir Path store;
  private AgentSynchronizer sync;

  @BeforeEach
  void open() {
    sync = builder().build();
  }

  @AfterEach
  void close() {
    sync.close();
  }

  private SynchronizerBuilder builder() {
    return AgentSynchronizer.builder()
        .environment(Map.of())
        .store(store)
        .timeout(Duration.ofMinutes(5));
  }

  @Test
  void viewsOfDifferentRunsDoNotMeet() {
    var first = sync.inRun("one").joinOrCreateSyncPoint("p", "a", TEAM);
    var second = sync.inRun("two").joinOrCreateSyncPoint("p", "b", TEAM);

    assertThat(first).isNotDone();
    assertThat(second).isNotDone();
  }

  @Test
  void aViewMeetsASynchronizerOfTheSameRun() throws Exception {
    try (AgentSynchronizer other = builder().run("one").build()) {
      var waiting = other.joinOrCreateSyncPoint("p", "a", TEAM);

      assertThat(sync.inRun("one").meet("p", "b", TEAM).success()).isTrue();
      assertThat(waiting.get().success()).isTrue();
    }
  }

  @Test
  void sp3_aSecondViewOfARunContinuesWhereTheFirstStopped() throws Exception {
    try (AgentSynchronizer first = sync.inRun("one")) {
      first.meet("p", "a", Set.of("a"));
    }
    System.gc();

    assertThat(sync.inRun("one").meet("p", "a", Set.of("a")).generation()).isEqualTo(2);
  }

  @Test
  void closingAViewWithdrawsOnlyItsOwnWaits() throws Exception {
    AgentSynchronizer view = sync.inRun("one");
    var own = view.joinOrCreateSyncPoint("p", "a", TEAM);
    var sibling = sync.inRun("one").joinOrCreateSyncPoint("q", "a", TEAM);
    var parent = sync.joinOrCreateSyncPoint("p", "a", TEAM);

    view.close();

    assertThat(own.get().outcome()).isEqualTo(SyncOutcome.WITHDRAWN);
    assertThat(sibling).isNotDone();
    assertThat(parent).isNotDone();
  }

  @Test
  void closingAViewDeregistersOnlyItsOwnAgents() {
    AgentSynchronizer view = sync.inRun("one");
    view.agent("a-one").join();
    sync.inRun("two").agent("a-two").join();
    sync.agent("a").join();

    view.close();

    assertThat(sync.registry().getActiveAgents()).containsExactly("a", "a-two");
  }

  @Test
  void aClosedViewRefusesCalls() {
    AgentSynchronizer view = sync.inRun("one");
    view.close();

    assertThatThrownBy(() -> view.agent("a").join()).hasMessageContaining("has been closed");
  }

  @Test
  void closingTheParentClosesItsViewsEvenIfTheSessionStays() throws Exception {
    try (AgentSynchronizer other = builder().build()) {
      other.agent("other").join();
      AgentSynchronizer view = sync.inRun("one").inRun("two");
      view.agent("a").join();
      CompletableFuture<SyncResult> waiting = view.joinOrCreateSyncPoint("p", "a", TEAM);

      sync.close();

      assertThat(waiting.get().outcome()).isEqualTo(SyncOutcome.WITHDRAWN);
      assertThat(other.registry().getActiveAgents()).containsExactly("other");
      assertThatThrownBy(() -> view.meet("p", "a", TEAM)).hasMessageContaining("has been closed");
    }
  }

  @Test
  void aViewThatIsNeverClosedIsGarbageCollected() throws Exception {
    AgentSynchronizer view = sync.inRun("one");
    try (Agent agent = view.agent("a").with("a").join()) {
      agent.meet("p");
    }
    // The handle is what the session knows of a view.
    WeakReference<Object> handle = new WeakReference<>(Contexts.of(view).handle());
    view = null;

    while (handle.get() != null) {
      System.gc();
      Thread.sleep(20);
    }
  }

  @Test
  void theListenersOfAParentInAnotherRunHearOfAViewsResultsAndCauses() throws Exception {
    BlockingQueue<String> heard = new LinkedBlockingQueue<>();
    SyncListener listener =
        new SyncListener() {
          @Override
          public void onResult(String agent, SyncResult result) {
            heard.add(result.outcome().name());
          }

          @Override
          public void onCause(Cause cause) {
            heard.add("cause in " + cause.run().orElse(""));
          }
        };
    try (AgentSynchronizer parent = builder().run("own").listener(listener).build()) {
      parent.inRun("one").joinOrCreateSyncPoint("p", "a", TEAM, Duration.ofMillis(1)).get();

      assertThat(List.of(heard.take(), heard.take())).contains("TIMED_OUT", "cause in one");
    }
  }

  @Test
  void aNameThatAnotherRunUsesIsRefusedWithTheWayOut() {
    sync.inRun("one").agent("writer").join();

    assertThatThrownBy(() -> sync.inRun("two").agent("writer").join())
        .isInstanceOf(AgentConflictException.class)
        .hasMessageContaining("give each request its own job");
  }

  @Test
  void anInvalidRunNameIsRefused() {
    assertThatThrownBy(() -> sync.inRun("../x")).isInstanceOf(InvalidRequestException.class);
  }
}
