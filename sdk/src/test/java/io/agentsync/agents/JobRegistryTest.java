package io.agentsync.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.Contexts;
import io.agentsync.InternalAccess;
import io.agentsync.internal.agent.Leases;
import io.agentsync.internal.follow.ActivityJournals;
import io.agentsync.internal.follow.JobJournals;
import io.agentsync.internal.registry.Profile;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.Engines;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Durability;
import io.agentsync.model.Liveness;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.text.Scope;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each job has agents of its own (JOB-1). */
class JobRegistryTest {
  private static final Scope JOB = Scope.ofJob("x");
  private static final Profile PLAIN = new Profile("", Set.of(), Map.of());

  @TempDir Path directory;
  private AgentSynchronizer sync;

  @BeforeEach
  void open() {
    sync = AgentSynchronizer.builder().environment(Map.of()).store(directory).build();
  }

  @AfterEach
  void close() {
    sync.close();
  }

  @Test
  void twoJobsAndARunEachHaveTheirOwnWriter() {
    List<Scope> scopes = List.of(JOB, Scope.ofJob("y"), Scope.ofRun(JOB.run()));
    scopes.forEach(
        scope -> InternalAccess.in(sync, scope).agent("writer").role(scope.toString()).join());

    assertThat(scopes)
        .allSatisfy(scope ->
            assertThat(InternalAccess.in(sync, scope).registry().agents())
                .extracting(AgentInfo::role)
                .containsExactly(scope.toString()));
  }

  @Test
  void aConflictNamesTheJobAndTheShortName() {
    InternalAccess.in(sync, JOB).agent("writer").join();

    assertThatThrownBy(() -> InternalAccess.in(sync, JOB).agent("writer").join())
        .hasMessageStartingWith("Agent \"writer\" in job x of ");
  }

  @Test
  void aRegistrationMakesItsJobCurrent() {
    register(JOB);

    try (JournalStore store = store()) {
      assertThat(JobJournals.current(StoreView.of(store))).containsExactly("x");
    }
  }

  @Test
  void anAgentOfAJobCanRestartAfterItsDeadSessionWasDeleted() {
    register(JOB);
    dieAndDeleteTheSession();

    assertThat(register(JOB).liveness()).isEqualTo(Liveness.ALIVE);
  }

  @Test
  void outsideJobsAMissingSessionStillKeepsItsAgent() {
    register(Scope.NONE);
    dieAndDeleteTheSession();

    assertThatThrownBy(() -> register(Scope.NONE)).isInstanceOf(AgentConflictException.class);
  }

  @Test
  void aRefusedGroupLeavesItsOtherNamesFree() {
    Leases leases = new Leases(Contexts.of(InternalAccess.in(sync, JOB)));
    InternalAccess.in(sync, JOB).agent("b").join();

    assertThatThrownBy(() -> leases.leaseAll(new TreeMap<>(Map.of("a", PLAIN, "b", PLAIN))))
        .isInstanceOf(AgentConflictException.class);
    assertThat(leases.leaseAll(Map.of("a", PLAIN))).hasSize(1);
  }

  @Test
  void anArrivalIsRecordedOnlyForTheAgentOfItsJob() {
    register(JOB);
    register(Scope.NONE);

    InternalAccess.in(sync, JOB)
        .arrive("p", "writer", Set.of("writer", "other"), SyncOptions.none());

    try (JournalStore store = store()) {
      assertThat(List.of(JOB, Scope.NONE))
          .filteredOn(scope -> !store.list(ActivityJournals.in(scope)).isEmpty())
          .containsExactly(JOB);
    }
  }

  @Test
  void aJobDoesNotInheritTheOutcomesOfTheRunWithItsName() throws Exception {
    sync.inRun("x").meet("p", "a", Set.of("a"));

    assertThat(InternalAccess.in(sync, JOB).meet("p", "a", Set.of("a")).generation()).isOne();
  }

  private AgentInfo register(Scope scope) {
    return InternalAccess.in(sync, scope).registry().registerAgent("writer", "", List.of());
  }

  private void dieAndDeleteTheSession() {
    close();
    try (JournalStore store = store()) {
      store.sessions().forEach(session -> store.deleteSession(session.id()));
    }
    open();
  }

  private JournalStore store() {
    return Engines.open(directory.toString(), Durability.POWER);
  }
}
