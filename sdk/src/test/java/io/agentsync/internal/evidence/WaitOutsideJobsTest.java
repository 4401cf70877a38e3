package io.agentsync.internal.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.internal.diagnosis.reason.RootCause;
import io.agentsync.internal.evidence.WaitExplainer.Wait;
import io.agentsync.internal.follow.JobJournals;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.machine.SystemTime;
import io.agentsync.internal.view.CombinedStore;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.Engines;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Durability;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.text.Scope;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In a directory, a wait outside jobs finds its cause without opening the jobs. */
class WaitOutsideJobsTest {

  private static final JournalName POINT = SyncSpaces.syncPoints(Scope.NONE).journal("p");

  @TempDir Path directory;
  private AgentSynchronizer sync;
  private JournalStore store;

  /** The calls that would open a file or directory of every job. */
  private final Queue<String> scans = new ConcurrentLinkedQueue<>();

  @BeforeEach
  void open() {
    sync = AgentSynchronizer.open(directory.toString());
    store = Engines.open(directory.toString(), Durability.PROCESS);
    arrive(Scope.NONE, "a");
    for (int i = 0; i < 300; i++) {
      store.create(JobJournals.CURRENT.journal("job-" + i)).close();
      store.create(SyncSpaces.gathers(Scope.ofJob("job-" + i)).journal("g")).close();
    }
  }

  @AfterEach
  void close() {
    sync.close();
    store.close();
  }

  @Test
  void theSearchForAnUnknownAgentScansNoJobs() {
    assertThat(cause()).map(RootCause::kind).hasValue(CauseKind.NEVER_STARTED);
    assertThat(scans).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anAgentIsFoundInARunOrInTheLastJob(boolean job) {
    arrive(new Scope(Optional.of(job ? "last" : "first"), job), "b");

    assertThat(cause()).map(RootCause::kind).hasValue(CauseKind.OTHER_RUN);
  }

  private void arrive(Scope scope, String agent) {
    SyncOptions patient = SyncOptions.builder().timeout(Duration.ofMinutes(10)).build();
    InternalAccess.in(sync, scope).arrive(POINT.id(), agent, Set.of("a", "b"), patient);
  }

  private Optional<RootCause> cause() {
    Wait wait =
        Wait.of(
            POINT,
            new SyncPointReader(store)
                .read(POINT)
                .flatMap(it -> it.state().newest())
                .orElseThrow());
    WaitExplainer explainer =
        new WaitExplainer(new CombinedStore(watched()), SystemTime.INSTANCE, (_, _) -> false);
    try {
      return explainer
          .askAboutEnd(wait, Instant.now().plusSeconds(600), Duration.ZERO)
          .join()
          .ofFailure();
    } finally {
      explainer.close();
    }
  }

  private JournalStore watched() {
    return (JournalStore)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {JournalStore.class},
            (proxy, method, args) -> {
              String name = method.getName();
              if (name.equals("spaces")
                  || (name.equals("list")
                      && (args.length > 1 || args[0].equals(JobJournals.CURRENT)))) {
                scans.add(name + List.of(args));
              }
              return method.invoke(store, args);
            });
  }
}
