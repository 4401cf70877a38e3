package io.agentsync.cleanup;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.internal.follow.JobJournals;
import io.agentsync.internal.view.RemoteStore;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.SyncState;
import io.agentsync.model.text.Scope;
import io.agentsync.testing.JobProcesses;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a cleanup asks the store about jobs, and how it reports its progress. */
class JobCleanupCostTest {

  private static final Set<SyncState> COMPLETED = Set.of(SyncState.COMPLETED);
  private static final CleanupOptions NOTHING =
      new CleanupOptions(Duration.ofDays(7), COMPLETED, false);
  private static final CleanupOptions EVERYTHING =
      new CleanupOptions(
          Duration.ZERO, COMPLETED, Optional.empty(), Optional.of(Duration.ZERO), false);

  private record Call(String method, List<Object> arguments) {
    boolean names(String job) {
      return arguments.stream()
          .<Object>flatMap(it -> it instanceof Collection<?> many ? many.stream() : Stream.of(it))
          .map(it -> it instanceof JournalName name ? name.space() : it)
          .anyMatch(it -> it instanceof Space space && space.run().equals(Optional.of(job)));
    }

    boolean concernsAKindOfJobs() {
      return !arguments.isEmpty() && JobJournals.KINDS.stream().anyMatch(arguments.get(0)::equals);
    }
  }

  @TempDir Path directory;
  private JobProcesses jobs;
  private final List<Call> calls = new ArrayList<>();

  @BeforeEach
  void onePastAndTwoCurrentJobs() throws Exception {
    jobs = new JobProcesses(directory);
    jobs.complete("past");
    jobs.outside().cleanup(CleanupOptions.COMPLETED);
    jobs.complete("a");
    jobs.complete("b");
  }

  @AfterEach
  void close() {
    jobs.close();
  }

  @Test
  void aJobThatStaysIsReadOnce() {
    recorded(jobs.store).cleanup(NOTHING);

    assertThat(calls("open")).filteredOn(it -> it.names("a")).hasSize(1);
  }

  @Test
  void aJobThatMovesIsReadASecondTime() {
    recorded(jobs.store).cleanup(CleanupOptions.COMPLETED);

    assertThat(calls("open")).filteredOn(it -> it.names("a")).hasSize(2);
  }

  @Test
  void aJobInTheHistoryIsNotReadUntilItExpires() {
    recorded(jobs.store).cleanup(CleanupOptions.COMPLETED);

    assertThat(calls).isNotEmpty().noneMatch(it -> it.names("past"));
  }

  @Test
  void theSearchForLostEntriesSkipsTheListedJobs() {
    recorded(jobs.store).cleanup(NOTHING);

    assertThat(calls("spaces"))
        .filteredOn(Call::concernsAKindOfJobs)
        .isNotEmpty()
        .allMatch(it -> it.arguments().contains(Set.of("past", "a", "b")));
  }

  @Test
  void aServerListsOnlyTheJobsThatAreRead() {
    recorded(new RemoteStore(jobs.store).store()).cleanup(CleanupOptions.COMPLETED);

    assertThat(calls("listAll"))
        .filteredOn(Call::concernsAKindOfJobs)
        .isNotEmpty()
        .allMatch(it -> it.arguments().contains(Set.of("a", "b")));
  }

  @Test
  void theCleanupOfARunReadsNoJobUnlessASessionIsDead() {
    jobs.outside().cleanup(NOTHING);
    recorded(jobs.store).inRun("r").cleanup(NOTHING);

    assertThat(calls).isNotEmpty().noneMatch(it -> it.names("a"));
  }

  @Test
  void theProgressCountsJobsAndEndsAtItsTotal() {
    List<String> updates = new ArrayList<>();
    AgentSynchronizer process = jobs.outside();
    InternalAccess.admin(process)
        .onProgress((what, done, total) -> updates.add(what + " " + done + "/" + total));
    process.cleanup(EVERYTHING);

    assertThat(updates)
        .containsSubsequence(
            "Deleting past jobs 0/1", "Checking jobs 1/2", "Deleting past jobs 1/2")
        .endsWith("Checking for leftovers 1/1");
  }

  private List<Call> calls(String method) {
    return calls.stream().filter(it -> it.method().equals(method)).toList();
  }

  private AgentSynchronizer recorded(JournalStore store) {
    Object recorder =
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {JournalStore.class},
            (proxy, method, arguments) -> {
              calls.add(
                  new Call(method.getName(), arguments == null ? List.of() : List.of(arguments)));
              try {
                return method.invoke(store, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
    return jobs.open((JournalStore) recorder, Scope.NONE, call -> {});
  }
}
