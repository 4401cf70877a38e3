package io.agentsync.use;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncListener;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Cause;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.ManualTime;
import io.agentsync.model.SyncFailedException;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@link Agent} as an application uses it. */
@Timeout(60)
class AgentTest {

  @TempDir private Path directory;
  private AgentSynchronizer sync;

  private record Draft(String title, int words) {}

  @BeforeEach
  void open() {
    sync = AgentSynchronizer.open(directory);
  }

  @AfterEach
  void close() {
    sync.close();
  }

  @Test
  void agentsMeetTheOthersThatTheyName() throws Exception {
    try (Agent writer = sync.agent("writer").with("critic").join();
        Agent critic = sync.agent("critic").with("writer").join()) {
      CompletableFuture<SyncResult> other = critic.at("collected").meetAsync();

      assertThat(writer.meet("collected").arrived()).containsExactly("critic", "writer");
      assertThat(other.get().success()).isTrue();
    }
  }

  @Test
  void anArrivalMayNameOtherAgentsThanUsual() throws Exception {
    try (Agent writer = sync.agent("writer").with("critic", "editor").join();
        Agent critic = sync.agent("critic").with("writer", "editor").join()) {
      CompletableFuture<SyncResult> other = critic.at("checked").only("writer").meetAsync();

      assertThat(writer.at("checked").only("critic").meet().required())
          .containsExactly("critic", "writer");
      assertThat(other.get().success()).isTrue();
    }
  }

  @Test
  void valuesAreExchangedAsObjectsOfTheirType() throws Exception {
    Draft mine = new Draft("On barriers", 900);
    try (Agent writer = sync.agent("writer").with("critic").join();
        Agent critic = sync.agent("critic").with("writer").join()) {
      CompletableFuture<SyncResult> other =
          critic.at("written").bring(new Draft("On locks", 300)).meetAsync();

      assertThat(writer.at("written").exchange(mine, Draft.class))
          .isEqualTo(Map.of("critic", new Draft("On locks", 300), "writer", mine));
      assertThat(other.get().success()).isTrue();
    }
  }

  @Test
  void aValueOfAnotherTypeIsAnErrorThatNamesTheType() throws Exception {
    try (Agent writer = sync.agent("writer").with("critic").join();
        Agent critic = sync.agent("critic").with("writer").join()) {
      CompletableFuture<SyncResult> other = critic.at("written").bring("text").meetAsync();

      assertThatThrownBy(() -> writer.at("written").exchange(new Draft("a", 1), Draft.class))
          .isInstanceOf(AgentSyncException.class)
          .hasMessageContainingAll("critic", "written", Draft.class.getName());
      assertThat(other.get().success()).isTrue();
    }
  }

  @Test
  void aResultHasThePayloadsAsObjects() throws Exception {
    Draft mine = new Draft("On barriers", 900);
    try (Agent writer = sync.agent("writer").with("critic").join();
        Agent critic = sync.agent("critic").with("writer").join()) {
      CompletableFuture<SyncResult> other = critic.at("written").meetAsync();
      writer.at("written").bring(mine).meet();

      assertThat(other.get().payload("writer", Draft.class)).hasValue(mine);
      assertThat(other.get().payload("critic", Draft.class)).isEmpty();
    }
  }

  @Test
  void anAgentThatReportsItsFailureReleasesTheOthers_whichLearnTheReason() throws Exception {
    try (Agent writer = sync.agent("writer").with("critic", "editor").join();
        Agent critic = sync.agent("critic").with("writer", "editor").join()) {
      CompletableFuture<SyncResult> other = critic.at("written").meetAsync();

      assertThat(writer.at("written").fail("no paper").outcome()).isEqualTo(SyncOutcome.ABORTED);
      assertThat(other.get().payload("writer", String.class)).hasValue("no paper");
    }
  }

  /** As the guide shows it. */
  @Test
  void stagesAfterAnAsynchronousCallContinueOnlyAfterASuccess() {
    try (Agent writer = sync.agent("writer").with("critic").join()) {
      CompletableFuture<String> next =
          writer
              .at("written")
              .within(Duration.ofMillis(1))
              .meetAsync()
              .thenApply(SyncResult::orThrow)
              .thenApply(result -> "goes on");

      assertThatThrownBy(next::join).hasCauseInstanceOf(SyncFailedException.class);
    }
  }

  @Test
  void aFailedGenerationThrowsItsResult() {
    try (Agent writer = sync.agent("writer").with("critic").join()) {
      SyncFailedException failure =
          catchThrowableOfType(
              SyncFailedException.class,
              () -> writer.at("checked").within(Duration.ofMillis(50)).meet());

      assertThat(failure.result().outcome()).isEqualTo(SyncOutcome.TIMED_OUT);
      assertThat(failure.result().missing()).containsExactly("critic");
      assertThat(failure)
          .hasMessageContaining("critic")
          .hasMessageContaining("sync-diag --store %s diagnose checked", directory);
    }
  }

  @Test
  void anAbortIsBlamedOnTheAgentThatFailed_notOnOneThatIsMissing() throws Exception {
    try (Agent enrich = sync.agent("enrich").with("fetch", "publish").join()) {
      SyncResult aborted = enrich.at("stage").fail("no disk");

      assertThatThrownBy(aborted::orThrow)
          .hasMessageStartingWith(
              "The wait at \"stage\" (generation 1) ended with ABORTED because enrich failed.\n")
          .hasMessageNotContaining("publish");
    }
  }

  @Test
  void aTimeoutNamesTheMissingAgents() {
    try (Agent a = sync.agent("a").with("b", "c", "d").join()) {
      assertThatThrownBy(() -> a.at("p").within(Duration.ofMillis(1)).meet())
          .hasMessageContaining("ended with TIMED_OUT before b, c and d arrived");
    }
  }

  /** An in-memory store is invisible to {@code sync-diag}, which runs in another process. */
  @Test
  void aFailureInMemoryNamesTheMethodThatExplainsIt() {
    try (AgentSynchronizer memory = AgentSynchronizer.open("memory://" + UUID.randomUUID());
        Agent writer = memory.agent("writer").with("critic").join()) {
      assertThatThrownBy(() -> writer.at("checked").within(Duration.ofMillis(1)).meet())
          .isInstanceOf(SyncFailedException.class)
          .hasMessageEndingWith("For details, call diagnoseSyncIssues(\"checked\").");
    }
  }

  /** As the guide shows it. */
  @Test
  void aTestEndsAWaitByItsClock() throws Exception {
    ManualTime time = new ManualTime();
    try (AgentSynchronizer memory =
            AgentSynchronizer.builder().store("memory://" + UUID.randomUUID()).time(time).build();
        Agent writer = memory.agent("writer").with("critic").join()) {
      CompletableFuture<SyncResult> meeting = writer.at("checked").meetAsync();
      time.advance(Duration.ofSeconds(30));

      assertThat(meeting.get().outcome()).isEqualTo(SyncOutcome.TIMED_OUT);
    }
  }

  @Test
  void causesSayWhyAgentsWait() {
    try (Agent writer = sync.agent("writer").with("critic").join()) {
      CompletableFuture<SyncResult> waiting = writer.at("checked").meetAsync();

      assertThat(sync.causes())
          .singleElement()
          .extracting(Cause::agents)
          .isEqualTo(Set.of("critic"));
      assertThat(waiting).isNotDone();
    }
  }

  @Test
  void anAgentThatNamesNoOthersIsRefused() {
    try (Agent writer = sync.agent("writer").join()) {
      assertThatThrownBy(() -> writer.meet("p")).isInstanceOf(InvalidRequestException.class);
    }
  }

  @Test
  void theRegistryShowsRoleAndCapabilities() {
    try (Agent writer = sync.agent("writer").role("writes").capabilities("text", "html").join()) {
      AgentInfo info = sync.registry().getAgent(writer.name()).orElseThrow();
      assertThat(info.role()).isEqualTo("writes");
      assertThat(info.syncCapabilities()).containsExactly("html", "text");
    }
  }

  @Test
  void anAgentKeepsWhatItWasRegisteredWith() {
    sync.registry().registerAgent("writer", "writes", List.of("text"), Map.of("room", "12"));
    try (Agent writer = sync.agent("writer").join()) {
      AgentInfo info = sync.registry().getAgent(writer.name()).orElseThrow();
      assertThat(info.role()).isEqualTo("writes");
      assertThat(info.syncCapabilities()).containsExactly("text");
      assertThat(info.metadata()).containsExactly(Map.entry("room", "12"));
    }
  }

  @Test
  void anAgentIsRegisteredUntilItIsClosed() {
    try (Agent writer = sync.agent("writer").role("write").join()) {
      writer.doing("compiling");

      AgentInfo seen = sync.registry().getAgent(writer.name()).orElseThrow();
      assertThat(seen.role()).isEqualTo("write");
      assertThat(seen.lastAction()).contains("compiling");
    }
    assertThat(sync.registry().getAgent("writer")).isEmpty();
  }

  @Test
  void onlyOneAgentOfANameTakesPart() {
    try (Agent writer = sync.agent("writer").join()) {
      assertThatThrownBy(() -> sync.agent(writer.name()).join())
          .isInstanceOf(AgentConflictException.class);
    }
  }

  @Test
  void closingAnAgentWithdrawsItsArrival() {
    CompletableFuture<SyncResult> waiting;
    try (Agent writer = sync.agent("writer").with("critic").join()) {
      waiting = writer.at("p").meetAsync();
      assertThat(sync.getSyncStatus("p").arrived()).containsExactly("writer");
    }
    assertThat(waiting).isCancelled();
    assertThat(sync.getSyncStatus("p").arrived()).isEmpty();
  }

  @Test
  void closingAnAgentEndsABlockingWait() throws Exception {
    Agent writer = sync.agent("writer").with("critic").join();
    CompletableFuture<Throwable> failure = new CompletableFuture<>();
    new Thread(() -> failure.complete(catchThrowable(() -> writer.meet("p")))).start();
    while (sync.listActiveSyncPoints().stream().allMatch(it -> it.arrived().isEmpty())) {
      Thread.sleep(10);
    }
    writer.close();

    assertThat(failure.get()).isInstanceOf(AgentSyncException.class).hasMessageContaining("writer");
    assertThat(sync.getSyncStatus("p").arrived()).isEmpty();
    assertThatThrownBy(() -> writer.meet("p")).isInstanceOf(AgentSyncException.class);
  }

  @Test
  void closingTwiceLeavesTheNextAgentOfTheNameAlone() {
    Agent first = sync.agent("writer").join();
    first.close();
    try (Agent second = sync.agent("writer").join()) {
      first.close();
      assertThatThrownBy(() -> sync.agent(second.name()).join())
          .isInstanceOf(AgentConflictException.class);
    }
  }

  @Test
  void aListenerReceivesResults() throws Exception {
    BlockingQueue<Map.Entry<String, SyncOutcome>> results = new LinkedBlockingQueue<>();
    SyncListener listener =
        new SyncListener() {
          @Override
          public void onResult(String agent, SyncResult result) {
            results.add(Map.entry(agent, result.outcome()));
          }
        };
    try (AgentSynchronizer heard =
        AgentSynchronizer.builder().store(directory).listener(listener).build()) {
      heard.meet("p", "a", Set.of("a"));
      heard.joinOrCreateSyncPoint("p", "b", Set.of("b")).get();
    }
    assertThat(results.poll(30, TimeUnit.SECONDS)).isEqualTo(Map.entry("a", SyncOutcome.COMPLETED));
    assertThat(results.poll(30, TimeUnit.SECONDS)).isEqualTo(Map.entry("b", SyncOutcome.COMPLETED));
  }

  @Test
  void aListenerReceivesTheCauseOfAFailure() throws Exception {
    BlockingQueue<Cause> causes = new LinkedBlockingQueue<>();
    SyncListener listener =
        new SyncListener() {
          @Override
          public void onCause(Cause cause) {
            causes.add(cause);
          }
        };
    try (Agent writer = sync.agent("writer").with("critic").join()) {
      assertThatThrownBy(() -> writer.at("checked").within(Duration.ofMillis(50)).meet())
          .isInstanceOf(SyncFailedException.class);
    }
    try (AgentSynchronizer heard =
        AgentSynchronizer.builder().store(directory).listener(listener).build()) {
      Cause cause = causes.poll(30, TimeUnit.SECONDS);
      assertThat(cause).isNotNull();
      assertThat(cause.syncIds()).containsExactly("checked");
      assertThat(heard.location()).isEqualTo(sync.location());
    }
  }

  @Test
  void aRepairNamesTheOperatorOfTheBuilder() {
    sync.createSyncPoint("p", Set.of("a", "b"));
    try (AgentSynchronizer operator =
        AgentSynchronizer.builder().store(directory).operator("alice").build()) {
      operator.forceCompleteSync("p");
    }
    assertThat(sync.getSyncStatus("p").actor()).contains("alice");
  }
}
