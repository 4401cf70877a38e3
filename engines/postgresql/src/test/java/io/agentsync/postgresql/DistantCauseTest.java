package io.agentsync.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.internal.evidence.WaitExplainer;
import io.agentsync.internal.evidence.WaitExplainer.Answer;
import io.agentsync.internal.evidence.WaitExplainer.Wait;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.machine.SystemTime;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import io.agentsync.model.CauseKind;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncResult;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A wait gets its cause beside 2,000 other sync points, with the database 20 ms away. */
class DistantCauseTest {

  private static final String COPY =
      """
      SET search_path = %s;
      INSERT INTO journal (id, kind, run, name, length)
        SELECT i, kind, %s, 'job-' || i, length FROM journal, generate_series(1, 1999) i WHERE name = 'job';
      INSERT INTO records SELECT i, start, token, lines
        FROM records JOIN journal ON id = journal, generate_series(1, 1999) i WHERE name = 'job'
      """;

  private final DistantStore store = new DistantStore(Duration.ofMillis(20));
  private final AgentSynchronizer near = store.near();

  @AfterEach
  void close() {
    store.close();
  }

  @ParameterizedTest
  @CsvSource({"false,1", "true,100"})
  void explainingADeathTakesFewRoundTrips(boolean inRuns, int agents) {
    addSyncPoints(inRuns);
    Set<String> team = new HashSet<>(Set.of("a"));
    AgentSynchronizer holder = store.near();
    for (int i = 0; i < agents; i++) {
      team.add(holder.registry().registerAgent("b" + i, "worker", List.of()).agentId());
    }
    kill(holder);
    var _ = near.joinOrCreateSyncPoint("p", "a", team, within(600));
    JournalName point = Space.of("syncpoints").journal("p");
    try (JournalStore far = TestServer.open(store.link.through(store.location))) {
      Wait wait =
          Wait.of(point, new SyncPointReader(far).read(point).orElseThrow().state().open().get());
      WaitExplainer explainer = new WaitExplainer(far, SystemTime.INSTANCE, (_, _) -> false);
      long before = store.link.roundTrips();

      Answer answer =
          explainer.askAboutEnd(wait, Instant.now().plusSeconds(60), Duration.ZERO).join();

      explainer.close();
      assertThat(answer.ofFailure().orElseThrow().kind()).isEqualTo(CauseKind.DIED);
      assertThat(store.link.roundTrips() - before).isLessThan(30);
    }
  }

  @Test
  @Tag("full-size-only")
  void aDeathIsTheCauseEvenIfTheOtherSyncPointsCannotBeReadInTime() throws Exception {
    addSyncPoints(false);
    AgentSynchronizer holder = store.near();
    holder.registry().registerAgent("b", "worker", List.of());
    kill(holder);
    AgentSynchronizer far = store.far();
    store.link.limitBandwidth(30_000);

    SyncResult result = far.meet("p", "a", Set.of("a", "b"), within(5));

    assertThat(result.cause().orElseThrow().kind()).isEqualTo(CauseKind.DIED);
  }

  @Test
  @Tag("full-size-only")
  void theEvidenceAboutAHungAgentArrives() throws Exception {
    addSyncPoints(true);
    CompletableFuture<Void> never = new CompletableFuture<>();
    new Thread(
            () -> {
              near.agent("b").join().doing("its part");
              never.join();
            })
        .start();
    try {
      TestServer.soon(() -> assertThat(near.registry().activity("b").get().thread()).isPresent());

      SyncResult result = store.far().meet("p", "a", Set.of("a", "b"), within(5));

      assertThat(String.join(" ", result.cause().orElseThrow().summary()))
          .contains("had shown no progress for", "its thread");
    } finally {
      never.complete(null);
    }
  }

  private void addSyncPoints(boolean inRuns) {
    near.joinOrCreateSyncPoint("job", "x", Set.of("x"), within(60)).join();
    store.server.sql(COPY.formatted(store.schema, inRuns ? "'run-' || i" : "run"));
  }

  /** A session that ends without deregistering its agents leaves them dead. */
  private static void kill(AgentSynchronizer holder) {
    holder.close();
  }

  private static SyncOptions within(int seconds) {
    return SyncOptions.builder().timeout(Duration.ofSeconds(seconds)).build();
  }
}
