package io.agentsync.internal.inspect.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.JobJournals;
import io.agentsync.internal.view.CombinedStore;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.Engines;
import io.agentsync.journal.Entry;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Durability;
import io.agentsync.model.ManualTime;
import io.agentsync.model.report.JobOutcome;
import io.agentsync.model.report.JobStory;
import io.agentsync.model.text.Scope;
import io.agentsync.testing.TestSize;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The story of one job must not read more in a larger store. */
@Tag("needs-time")
class JobStoryCostTest {
  private final ManualTime time = new ManualTime();
  private int reads;

  @ParameterizedTest
  @CsvSource({"true,true", "true,false", "false,true", "false,false"})
  void aStoryReadsAsMuchAmongManyJobsAsAmong200(boolean jobs, boolean open) throws Exception {
    assertThat(readsAmong(TestSize.of(1_000, 20_000), jobs, open))
        .isPositive()
        .isLessThanOrEqualTo(readsAmong(200, jobs, open));
  }

  private int readsAmong(int count, boolean jobs, boolean open) throws Exception {
    String location = "memory:" + UUID.randomUUID();
    try (AgentSynchronizer sync = AgentSynchronizer.builder().store(location).time(time).build();
        JournalStore store = Engines.open(location, Durability.PROCESS)) {
      for (int i = 0; i < 2; i++) {
        AgentSynchronizer job = jobs ? sync.job(id(i)).synchronizer() : sync.inRun(id(i));
        job.agent("a").deliver("g", me -> "text");
        if (i == 0 || !open) {
          job.agent("b").deliver("g", me -> "text");
        }
        job.agent("lead")
            .call(me -> me.gather("g", String.class).from("a", "b").poll(Duration.ofMillis(1)));
      }
      copyFirstJob(store, count, jobs);
      reads = 0;
      JobStory story =
          new JobStoryReader(StoreView.of(new CombinedStore(counting(store))), time, scope(1, jobs))
              .read(Set.of());
      assertThat(story.usual()).isPresent();
      assertThat(story.outcome()).isEqualTo(open ? JobOutcome.RUNNING : JobOutcome.GOOD);
      return reads;
    }
  }

  private void copyFirstJob(JournalStore store, int count, boolean jobs) {
    List<byte[]> gather = records(store, SyncSpaces.gathers(scope(0, jobs)).journal("g"));
    List<byte[]> agent = records(store, AgentJournals.of(scope(0, jobs), "a")).subList(0, 1);
    for (int i = 2; i < count; i++) {
      write(store, SyncSpaces.gathers(scope(i, jobs)).journal("g"), gather);
      write(store, AgentJournals.of(scope(i, jobs), "helper-" + id(i)), agent);
      if (jobs) {
        store.create(JobJournals.CURRENT.journal(id(i))).close();
      }
    }
  }

  private static List<byte[]> records(JournalStore store, JournalName name) {
    try (Journal journal = store.open(name).orElseThrow()) {
      return journal.read().stream().map(Entry::bytes).toList();
    }
  }

  private static void write(JournalStore store, JournalName name, List<byte[]> records) {
    try (Journal journal = store.create(name)) {
      journal.append(records);
    }
  }

  /** Counts each call, and each name in a batch. */
  private JournalStore counting(JournalStore store) {
    return (JournalStore)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {JournalStore.class},
            (proxy, method, args) -> {
              reads += args != null && args[0] instanceof Collection<?> names ? names.size() : 1;
              return method.invoke(store, args);
            });
  }

  private static Scope scope(int number, boolean job) {
    return new Scope(Optional.of(id(number)), job);
  }

  private static String id(int number) {
    return "n" + (100_000 + number);
  }
}
