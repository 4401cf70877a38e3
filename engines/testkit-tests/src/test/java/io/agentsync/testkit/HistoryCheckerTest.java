package io.agentsync.testkit;

import static io.agentsync.testkit.Records.POINT;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.journal.Engines;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.Durability;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.testkit.AgentCall.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The checker accepts true results, and finds every false one. */
class HistoryCheckerTest {

  private static final Set<String> AGENTS = Set.of("a", "b");

  private final String location = "memory://" + UUID.randomUUID();
  private final JournalStore store = Engines.open(location, Durability.PROCESS);
  private final List<AgentCall> calls = new ArrayList<>();

  /** Completes three generations, with a cleanup after the first. */
  @BeforeEach
  void completeThreeGenerations() {
    try (AgentSynchronizer synchronizer = AgentSynchronizer.open(location)) {
      for (int i = 0; i < 3; i++) {
        complete(synchronizer);
        if (i == 0) {
          assertThat(synchronizer.cleanup(CleanupOptions.COMPLETED).removed()).isNotEmpty();
        }
      }
    }
  }

  @Test
  void aTrueHistoryIsAccepted() {
    assertThat(violations()).isEmpty();
  }

  @Test
  void aCallWithoutResultMayBeForAnyGeneration() {
    calls.set(5, new AgentCall("p", "b", calls.get(5).begunNanos(), Optional.empty()));
    assertThat(violations()).isEmpty();
  }

  @Test
  void anotherOutcomeOrSetIsFound() {
    assertFound(result -> new Result(result.atNanos(), 3, SyncOutcome.FORCED, AGENTS, Set.of()));
    assertFound(result -> new Result(result.atNanos(), 3, result.outcome(), Set.of("b"), Set.of()));
    assertFound(result -> new Result(result.atNanos(), 3, result.outcome(), AGENTS, Set.of("c")));
  }

  @Test
  void aGenerationThatNeverEndedIsFound() {
    assertFound(result -> new Result(result.atNanos(), 4, result.outcome(), AGENTS, Set.of()));
  }

  @Test
  void aRepeatedOrEarlierGenerationIsFound() {
    assertFound(result -> new Result(result.atNanos(), 2, result.outcome(), AGENTS, Set.of()));
    assertFound(result -> new Result(result.atNanos(), 1, result.outcome(), AGENTS, Set.of()));
  }

  @Test
  void aMissedSuccessIsFound() {
    calls.remove(3);
    calls.add(3, new AgentCall("other", "b", 0, Optional.empty()));
    assertThat(violations()).singleElement().asString().contains("never got generation 2");
  }

  @Test
  void anAgentThatPassesEarlyIsFound() {
    AgentCall last = calls.get(5);
    calls.set(5, new AgentCall("p", "b", last.begunNanos() + 1_000_000_000_000L, last.result()));
    assertThat(violations()).singleElement().asString().contains("before b called");
  }

  @Test
  void anotherOutcomeOfAGenerationThatHasBeenPrunedIsFound() {
    store.prune(Duration.ZERO, any -> true, false);
    assertThat(violations()).isEmpty();
    calls.set(1, calls.get(1).withResult(new Result(0, 1, SyncOutcome.FORCED, AGENTS, Set.of())));
    assertThat(violations()).hasSize(1);
  }

  @Test
  void anAgentNeedNotCallIfAQuorumIsEnough() {
    String point = "quorum";
    SyncOptions one = SyncOptions.builder().quorum(1).build();
    try (AgentSynchronizer synchronizer = AgentSynchronizer.open(location)) {
      long begun = System.nanoTime();
      Result result = Result.of(synchronizer.joinOrCreateSyncPoint(point, "a", AGENTS, one).join());
      AgentCall call = new AgentCall("p", "a", begun, Optional.of(result));
      assertThat(HistoryChecker.violations(store, Records.point(point), List.of(call))).isEmpty();
    }
  }

  @Test
  void aRepeatedNumberIsFound() {
    List<byte[]> first = new ArrayList<>();
    store.history(POINT, journal -> journal.read().forEach(entry -> first.add(entry.bytes())));
    try (AgentSynchronizer synchronizer = AgentSynchronizer.open(location)) {
      assertThat(synchronizer.cleanup(CleanupOptions.COMPLETED).removed()).isNotEmpty();
    }
    store.create(POINT).append(first);
    assertThat(violations()).contains("generation 1 follows 3");
  }

  private void assertFound(UnaryOperator<Result> lie) {
    AgentCall truth = calls.get(5);
    calls.set(5, truth.withResult(lie.apply(truth.result().orElseThrow())));
    assertThat(violations()).isNotEmpty();
    calls.set(5, truth);
    assertThat(violations()).isEmpty();
  }

  private List<String> violations() {
    return HistoryChecker.violations(store, POINT, calls);
  }

  private void complete(AgentSynchronizer synchronizer) {
    List<CompletableFuture<SyncResult>> results = new ArrayList<>();
    for (String agent : List.of("a", "b")) {
      calls.add(new AgentCall("p", agent, System.nanoTime(), Optional.empty()));
      results.add(synchronizer.joinOrCreateSyncPoint(POINT.id(), agent, AGENTS));
    }
    for (int i = 0; i < 2; i++) {
      int call = calls.size() - 2 + i;
      calls.set(call, calls.get(call).withResult(Result.of(results.get(i).join())));
    }
  }
}
