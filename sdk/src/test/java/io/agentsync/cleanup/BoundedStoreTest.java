package io.agentsync.cleanup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.Contexts;
import io.agentsync.InternalAccess;
import io.agentsync.SynchronizedAgent;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.SyncPointJournals;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.Space;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.Delivery;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncResult;
import io.agentsync.model.SyncState;
import io.agentsync.model.text.Scope;
import io.agentsync.testing.JobProcesses;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A service that never restarts releases the tombstones that it no longer needs (J-7). */
@Timeout(120)
@Tag("needs-time")
class BoundedStoreTest {

  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Space POINTS = SyncSpaces.syncPoints(Scope.NONE);
  private static final Set<SyncState> ENDED = Set.of(SyncState.COMPLETED, SyncState.ERROR);
  private static final CleanupOptions EVERYTHING =
      new CleanupOptions(
          Duration.ZERO, ENDED, Optional.of(Duration.ZERO), Optional.of(Duration.ZERO), false);

  @TempDir Path directory;
  private JobProcesses store;
  private AgentSynchronizer service;

  @BeforeEach
  void open() {
    store = new JobProcesses(directory);
    service = store.outside();
  }

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void aLongLivedAgentAndAnOpenWaitKeepNothingElse() throws Exception {
    service.registry().registerAgent("resident", "worker", List.of());
    var _ =
        service
            .gathers()
            .gather("open", "resident", String.class)
            .from("slow")
            .within(Duration.ofHours(1))
            .awaitAsync();
    Set<String> before = store.files().keySet();
    try (AgentSynchronizer run = service.inRun("r")) {
      run.agent("worker-r").deliver("g", me -> "text");
      run.agent("lead-r").call(me -> me.gather("g", String.class).expect(1).await());
    }
    store.complete("j");

    expire();

    assertThat(store.files().keySet()).isEqualTo(before);
    assertThat(directory.resolve("runs")).isEmptyDirectory();
  }

  @Test
  void unfinishedWorkLeavesNothingBehind() throws Exception {
    service.meet("p", "a", Set.of("a"));
    for (Function<String, Scope> scope :
        List.<Function<String, Scope>>of(
            Scope::ofJob, run -> new Scope(Optional.of("run-" + run), false))) {
      leave(scope.apply("never-led"), it -> it.gathers().deliver("g", "a", "A"));
      leave(scope.apply("only-started"), it -> it.gathers().start("g", "a"));
      leave(scope.apply("abandoned"), it -> JobProcesses.lead(it).awaitAsync().cancel(true));
      leave(
          scope.apply("only-an-agent"),
          it -> it.registry().registerAgent("dead", "worker", List.of()));
      leave(
          scope.apply("half-met"), it -> it.arrive("p", "a", Set.of("a", "b"), SyncOptions.none()));
    }
    leave(
        Scope.ofJob("canceled"), it -> InternalAccess.admin(it).job().cancelOwn(Optional.empty()));
    store.fail("failed");

    for (int night = 0; night < 3; night++) {
      store.time.advance(Duration.ofDays(1));
      service.cleanup(EVERYTHING, Duration.ZERO);
    }

    assertThat(store.files()).isEmpty();
    assertThat(store.store.sessions()).hasSize(1);
    assertThat(directory.resolve("runs")).isEmptyDirectory();
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void aWorkerThatIsStillWorkingKeepsTheIdOfItsGatherSpent(boolean registered) throws Exception {
    if (registered) {
      service.registry().registerAgent("slow", "worker", List.of());
    }
    service.gathers().start("g", "slow");
    service.gathers().deliver("g", "a", "A");
    service.gathers().gather("g", "lead", String.class).expect(1).await();

    expire();

    assertThat(service.gathers().deliver("g", "slow", "S").status())
        .isEqualTo(Delivery.Status.LATE);
  }

  @Test
  void aWorkerThatHasLeftWithoutDeliveringKeepsNothing() throws Exception {
    service.registry().registerAgent("slow", "worker", List.of());
    service.gathers().start("g", "slow");
    service.gathers().deliver("g", "a", "A");
    service.gathers().gather("g", "lead", String.class).expect(1).await();
    service.registry().deregisterAgent("slow");

    expire();

    assertThat(store.files()).isEmpty();
  }

  @Test
  void aFailedExecutionLeavesNothingBehind() throws Exception {
    failExecution();

    expire();

    assertThat(store.files()).isEmpty();
  }

  @Test
  void anExecutionWhoseWaitFailedIsStaleToo() {
    var wait = service.agent("a").with("b").join().at("p").meetAsync();
    service.abortSync("p", "no luck");
    failExecution(() -> wait.join().orThrow());

    assertThat(service.registry().cleanupStaleAgents(Duration.ZERO)).isOne();
  }

  @Test
  void aRecentlyFailedExecutionStays() {
    failExecution();

    assertThat(service.registry().cleanupStaleAgents(MINUTE)).isZero();
  }

  @Test
  void aFailedAgentStaysOnceItIsRegisteredAgain() {
    failExecution();
    service.registry().registerAgent("failing", "worker", List.of());

    assertThat(service.registry().cleanupStaleAgents(Duration.ZERO)).isZero();
  }

  @Test
  void aRunningAgentThatReportsAnErrorStays() {
    service.registry().registerAgent("a", "worker", List.of());
    service.registry().updateAgentStatus("a", AgentStatus.ERROR, "the download failed: retrying");

    assertThat(service.registry().cleanupStaleAgents(Duration.ZERO)).isZero();
  }

  @Test
  void anAgentThatIsRemovedAndExecutedAgainUsesUpNoHeartbeatSlots() {
    for (int day = 0; day < 5; day++) {
      failExecution();
      assertThat(service.registry().cleanupStaleAgents(Duration.ZERO)).isOne();
    }

    assertThat(Contexts.of(service).handle().session().agents().held().reserveSlot()).isLessThan(2);
  }

  @Test
  void aCallInFlightKeepsItsTombstone() throws Exception {
    AtomicBoolean first = new AtomicBoolean(true);
    AgentSynchronizer slow =
        store.open(
            Scope.NONE,
            call -> {
              if (call.equals("create") && first.getAndSet(false)) {
                completeAsAnotherProcess(1);
                leave(Scope.NONE, it -> it.cleanup(CleanupOptions.COMPLETED));
                store.time.advance(MINUTE);
                service.cleanup(EVERYTHING);
              }
            });

    assertThat(slow.meet("p", "a", Set.of("a")).generation()).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({"1, false", "2, false", "3, false", "2, true"})
  void anAgentGetsEachOutcomeOnceAfterTheNumbersHaveStartedAgain(int missed, boolean archived)
      throws Exception {
    meet();
    meet();
    expire();
    completeAsAnotherProcess(missed);
    if (archived) {
      service.cleanup(CleanupOptions.COMPLETED);
    }

    for (int number = 1; number <= missed + 1; number++) {
      assertThat(meet().generation()).isEqualTo(number);
    }
  }

  @Test
  void anAnswerToACleanupRepeatsNoOutcomeWhereTheNumbersContinue() throws Exception {
    meet();
    service.cleanup(CleanupOptions.COMPLETED);
    store.time.advance(MINUTE);
    assertThat(Contexts.of(service).handle().session().releaseUnused()).isEmpty();

    assertThat(meet().generation()).isEqualTo(2);
  }

  @Test
  void aJournalIsNotRemovedAsStaleOnceItsTombstoneIsGone() {
    JournalName point = POINTS.journal("p");
    completeAsAnotherProcess(1);
    service.cleanup(CleanupOptions.COMPLETED);
    // After a late notification, it would rightly remove the next journal as stale.
    service.close();
    try (Journal journal = store.store.create(point)) {
      journal.append(List.of(SyncPointJournals.KIND.encode(SyncPointJournals.KIND.firstHead())));
    }

    store
        .open(
            Scope.NONE,
            call -> {
              if (call.equals("lock")) {
                store.store.deleteTombstone(point);
              }
            })
        .arrive("p", "x", Set.of("x", "y"), SyncOptions.none());

    assertThat(store.store.tombstones(POINTS)).isEmpty();
  }

  @Test
  void aDeadLeadStaysExactlyAsLongAsTheUncollectedGatherOfItsRun() {
    leave(
        new Scope(Optional.of("r"), false),
        it -> {
          it.registry().registerAgent("lead", "lead", List.of());
          it.gathers().deliver("g", "a", "A");
        });

    service.cleanup(EVERYTHING);
    assertThat(store.store.list(AgentJournals.SPACE)).hasSize(1);

    service.cleanup(EVERYTHING, Duration.ZERO);
    assertThat(store.store.list(AgentJournals.SPACE)).isEmpty();
  }

  private void failExecution() {
    failExecution(() -> {
      throw new IllegalStateException("no luck");
    });
  }

  private void failExecution(Runnable work) {
    SynchronizedAgent agent =
        new SynchronizedAgent("failing", service) {
          @Override
          protected boolean validateConfig() {
            return true;
          }

          @Override
          protected Map<String, Object> run() {
            work.run();
            return Map.of();
          }
        };
    assertThatThrownBy(agent::execute).hasMessageContaining("no luck");
  }

  private SyncResult meet() throws InterruptedException {
    return service.meet("p", "a", Set.of("a"));
  }

  private void completeAsAnotherProcess(int generations) {
    try (AgentSynchronizer other = store.outside()) {
      for (int i = 0; i < generations; i++) {
        other.meet("p", "a", Set.of("a"));
      }
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private void leave(Scope scope, Consumer<AgentSynchronizer> work) {
    try (AgentSynchronizer process = store.open(scope, call -> {})) {
      work.accept(process);
    }
  }

  /** The first cleanup uses the journals that it removes, and so holds their names for a while. */
  private void expire() {
    service.cleanup(EVERYTHING);
    store.time.advance(MINUTE);
    service.cleanup(EVERYTHING);
  }
}
