package io.agentsync.barriers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncRepair;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.WhichGenerationException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Agents that act through short calls, each from a process of its own (SP-17 to SP-19). */
@Timeout(60)
class ArrivalsThatStayTest {

  private static final Set<String> AB = Set.of("a", "b");

  @TempDir private Path directory;

  @Test
  void sp17_anArrivalStaysWhenItsProcessHasEnded() {
    SyncStatus alone = arrive("a", 0);
    SyncStatus both = arrive("b", 0);

    assertThat(alone.state()).isEqualTo(SyncState.SYNCING);
    assertThat(alone.missing()).containsExactly("b");
    assertThat(both.outcome()).contains(SyncOutcome.COMPLETED);
  }

  @Test
  void sp17_arrivingAgainWritesNothing() throws Exception {
    arrive("a", 0);
    String before = journal();

    assertThat(arrive("a", 0).generation()).isEqualTo(1);
    assertThat(journal()).isEqualTo(before);
  }

  @Test
  void sp17_anArrivalIsWithdrawnByAnotherProcess() {
    arrive("a", 0);
    try (AgentSynchronizer sync = AgentSynchronizer.open(directory)) {
      assertThat(sync.withdraw("p", 2, "a")).isFalse();
      assertThat(sync.withdraw("p", 1, "a")).isTrue();
      assertThat(sync.getSyncStatus("p").outcome()).contains(SyncOutcome.ABORTED);
    }
  }

  @Test
  void sp17_theDeadlineIs30MinutesAway_unlessTheCallNamesOne() {
    assertThat(arrive("a", 0).timeout()).isEqualTo(Duration.ofMinutes(30));
  }

  @Test
  void sp18_theSameCallIsTheSameGeneration_evenAfterACleanup() {
    arrive("a", 0);
    arrive("b", 0);
    try (AgentSynchronizer sync = AgentSynchronizer.open(directory)) {
      sync.cleanup(CleanupOptions.COMPLETED);
    }

    SyncStatus again = arrive("a", 0);
    assertThat(again.generation()).isEqualTo(1);
    assertThat(again.outcome()).contains(SyncOutcome.COMPLETED);
    assertThat(arrive("a", 1).generation()).isEqualTo(2);
  }

  @Test
  void sp18_aGenerationThatHasNotEndedIsRefused() {
    arrive("a", 0);
    assertThatThrownBy(() -> arrive("a", 1))
        .isInstanceOf(InvalidRequestException.class)
        .hasMessageContaining("after generation 1 of \"p\"");
  }

  @Test
  void sp18_anOutcomeIsReadByItsNumber_whileTheNextGenerationIsOpen() throws Exception {
    arrive("a", 0);
    arrive("b", 0);
    arrive("a", 1);
    try (AgentSynchronizer sync = AgentSynchronizer.open(directory)) {
      assertThat(sync.awaitSyncPoint("p", 1, Duration.ofSeconds(30)))
          .hasValueSatisfying(
              result -> assertThat(result.outcome()).isEqualTo(SyncOutcome.COMPLETED));
      assertThat(sync.awaitSyncPoint("p", 2, Duration.ofMillis(1))).isEmpty();
    }
  }

  @Test
  void sp19_aCallThatMayRepeatAnEarlierOneWritesNothing_andAsks() throws Exception {
    arrive("a", 0);
    arrive("b", 0);
    String before = journal();

    try (AgentSynchronizer sync = AgentSynchronizer.open(directory)) {
      assertThatThrownBy(() -> sync.arrive("p", "a", AB, SyncOptions.none()))
          .isInstanceOfSatisfying(
              WhichGenerationException.class,
              which -> {
                assertThat(which.completed()).isEqualTo(1);
                assertThat(which.tookPart()).isTrue();
              });
    }
    assertThat(journal()).isEqualTo(before);
  }

  @Test
  void sp16_aRepairOfAnEarlierGenerationChangesNothing() {
    arrive("a", 0);
    arrive("b", 0);
    arrive("a", 1);
    try (AgentSynchronizer sync = AgentSynchronizer.open(directory)) {
      assertThatThrownBy(() ->
              InternalAccess.admin(sync)
                  .reports()
                  .repair("p", 1, new SyncRepair.Force(Optional.empty()))
                  .report())
          .isInstanceOf(AgentSyncException.class)
          .hasMessageContaining("generation 1");
      assertThat(sync.getSyncStatus("p").open()).isTrue();
    }
  }

  /** Arrives from a process of its own, as far as the store can tell. */
  private SyncStatus arrive(String agent, long after) {
    try (AgentSynchronizer sync = AgentSynchronizer.open(directory)) {
      return sync.arrive("p", agent, AB, SyncOptions.builder().after(after).build());
    }
  }

  private String journal() throws Exception {
    return Files.readString(directory.resolve("syncpoints").resolve("p.jsonl"));
  }
}
