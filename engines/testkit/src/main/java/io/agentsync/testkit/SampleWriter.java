package io.agentsync.testkit;

import io.agentsync.AgentSynchronizer;
import io.agentsync.internal.follow.ActivityJournals;
import io.agentsync.internal.follow.ActivityLog;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.machine.SystemTime;
import io.agentsync.internal.registry.ActivitySample;
import io.agentsync.journal.Engines;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Durability;
import io.agentsync.model.ThreadEvidence;
import io.agentsync.model.report.Sleeps;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Holds one agent, and writes its samples when a test says so instead of on a timer. */
final class SampleWriter implements AutoCloseable {

  /** Far more than fit in one journal. */
  private static final int MOST_SAMPLES = 1_000;

  private final AgentSynchronizer synchronizer;
  private final JournalStore store;
  private final ActivityLog log;
  private final String agent;
  private final Instant registeredAt;

  SampleWriter(String location, String agent) {
    this.synchronizer =
        AgentSynchronizer.builder()
            .store(location)
            .durability(Durability.PROCESS)
            .sampling(false)
            .build();
    this.agent = agent;
    this.registeredAt = synchronizer.registry().registerAgent(agent, "", List.of()).registeredAt();
    this.store = Engines.open(location, Durability.PROCESS);
    this.log = new ActivityLog(store, SystemTime.INSTANCE);
  }

  static ThreadEvidence thread(String name) {
    String caller = "Reviewer.askModel(Reviewer.java:88)";
    return new ThreadEvidence(
        name,
        ThreadEvidence.State.NETWORK,
        Optional.of("HttpClient.send"),
        Optional.of(caller),
        Collections.nCopies(30, caller),
        List.of(),
        Optional.empty(),
        0);
  }

  JournalStore store() {
    return store;
  }

  void write(String thread) {
    log.write(
        AgentJournals.of(agent),
        registeredAt,
        new ActivitySample(
            Sleeps.wallOnly(registeredAt),
            false,
            0,
            Duration.ZERO,
            Optional.of(thread(thread)),
            Optional.empty(),
            false,
            false));
  }

  /** Returns the thread's name in the sample that has caused the first rotation. */
  String writeUntilRotated() {
    for (int i = 0; i < MOST_SAMPLES; i++) {
      write("thread-" + i);
      if (!store.tombstones(ActivityJournals.SPACE).isEmpty()) {
        return "thread-" + i;
      }
    }
    throw new AssertionError("The activity journal was never rotated.");
  }

  @Override
  public void close() {
    try (store) {
      synchronizer.close();
    }
  }
}
