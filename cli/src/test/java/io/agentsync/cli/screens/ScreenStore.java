package io.agentsync.cli.screens;

import io.agentsync.AgentSynchronizer;
import io.agentsync.internal.codec.AgentRecordCodec;
import io.agentsync.internal.codec.SyncRecordCodec;
import io.agentsync.internal.follow.ActivityLog;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.registry.ActivitySample;
import io.agentsync.internal.registry.AgentRecord;
import io.agentsync.internal.registry.Profile;
import io.agentsync.internal.syncpoint.Caller;
import io.agentsync.internal.syncpoint.CompletionRule;
import io.agentsync.internal.syncpoint.ExpectedSpec;
import io.agentsync.internal.syncpoint.Membership;
import io.agentsync.internal.syncpoint.Spec;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.journal.Engines;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.Domain;
import io.agentsync.model.Durability;
import io.agentsync.model.Moment;
import io.agentsync.model.ProcessEvidence;
import io.agentsync.model.ThreadEvidence;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.Sleeps;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** A store with a fixed history, for screens that are kept as text. */
final class ScreenStore {

  /** The time at which the store is looked at. */
  static final Instant NOW = Instant.parse("2025-03-01T12:00:00Z");

  static final TimeSource TIME = () -> at(0);

  /** The stack of the stalled agent. */
  static final List<String> FRAMES =
      List.of(
          "jdk.internal.misc.Unsafe.park(Native Method)",
          "java.util.concurrent.CompletableFuture.get(CompletableFuture.java:2072)",
          "jdk.internal.net.http.HttpClientFacade.send(HttpClientFacade.java:123)",
          "com.example.nightly.Fixture.askModel(Fixture.java:88)",
          "com.example.nightly.Fixture.generateRows(Fixture.java:51)",
          "com.example.nightly.Fixture.<init>(Fixture.java:30)",
          "com.example.nightly.Fixture.main(Fixture.java:17)");

  private static final Moment REGISTERED = at(720);

  private static final Duration HOUR = Duration.ofHours(1);

  private final JournalStore store;
  private int written;

  private ScreenStore(JournalStore store) {
    this.store = store;
  }

  /** Writes a store with a number of sync points, at least 5. */
  static AgentSynchronizer of(Path directory, int number) {
    try (JournalStore store = Engines.open(directory.toString(), Durability.PROCESS)) {
      new ScreenStore(store).fill(number);
    }
    return AgentSynchronizer.builder().store(directory.toString()).time(TIME).build();
  }

  static Moment at(long ago) {
    Instant wall = NOW.minusSeconds(ago);
    return new Moment(
        wall, Optional.of(Domain.ofProcess("screens")), wall.getEpochSecond() * 1_000_000_000);
  }

  private void fill(int number) {
    point("checkout", "compiler fetcher", "", 702);
    point("compile", "compiler fetcher", "", 700);
    point("test-db", "tester", "db-fixture", 660);
    point("lint-report", "linter", "tester", 660);
    point("package", "compiler fetcher packager publisher", "linter tester", 660);
    agent("tester", "running the unit tests", 700);
    stalledAgent("db-fixture");
    workingAgent("indexer");
    if (number > 5) {
      point("left", "x", "y", 640);
      point("right", "y", "x", 640);
      point("merge", "z", "x", 630);
      point("phase1-done", "m", "n", 600);
      point("phase1_done", "n", "m", 600);
      point("team-payments/feature-2025-0128/attempt-2", "a b c", "delta-with-a-long-name", 590);
      point("crowd", "w10 w11", "w12 w13 w14 w15 w16 w17 w18 w19 w20 w21 w22 w23", 580);
      for (int wave = 1; wave <= 8; wave++) {
        point("wave-" + wave, "v" + wave, "w", 500);
      }
      point("docs-review", "editor", "reviewer", 3_599);
    }
    for (int i = 1; written < number; i++) {
      boolean waits = i % 40 == 0;
      point("job-" + i, waits ? "job-" + i : "a b", waits ? "planner" : "", 300 + i);
    }
  }

  private void stalledAgent(String id) {
    agent(id, "asking the model", 250);
    ThreadEvidence thread =
        new ThreadEvidence(
            "main",
            ThreadEvidence.State.NETWORK,
            Optional.of("HttpClient.send"),
            Optional.of("Fixture.askModel(Fixture.java:88)"),
            FRAMES,
            List.of(),
            Optional.empty(),
            0);
    sample(
        id,
        new ActivitySample(
            Sleeps.wallOnly(at(250).wall()),
            false,
            0,
            Duration.ZERO,
            Optional.of(thread),
            Optional.empty(),
            false,
            false));
  }

  private void workingAgent(String id) {
    agent(id, "indexing the sources", 600);
    ProcessEvidence processes =
        new ProcessEvidence(true, Duration.ofMinutes(1), 93, 0, 48_000_000, List.of(), false);
    sample(
        id,
        new ActivitySample(
            Sleeps.wallOnly(at(240).wall()),
            true,
            0,
            Duration.ZERO,
            Optional.empty(),
            Optional.of(processes),
            false,
            false));
  }

  private void sample(String id, ActivitySample sample) {
    new ActivityLog(store, () -> at(240)).write(AgentJournals.of(id), REGISTERED.wall(), sample);
  }

  /** Registers an agent that reported an action some seconds ago, and still sends heartbeats. */
  private void agent(String id, String action, long ago) {
    Profile profile = new Profile("nightly build agent", Set.of(), Map.of());
    List<AgentRecord> records =
        List.of(
            AgentRecord.Head.FIRST,
            new AgentRecord.Register(
                id,
                1,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                profile,
                REGISTERED),
            new AgentRecord.StatusChange(
                id + "-status",
                id,
                AgentStatus.ACTIVE,
                Optional.of(action),
                Optional.empty(),
                Optional.empty(),
                at(ago),
                Optional.empty()),
            new AgentRecord.Heartbeat(id + "-heartbeat", id, at(3)));
    try (Journal journal = store.create(AgentJournals.of(id))) {
      journal.append(records.stream().map(AgentRecordCodec::encode).toList());
    }
  }

  /** Writes a generation that began some seconds ago, and ends when all have arrived. */
  private void point(String id, String arrived, String missing, long ago) {
    List<String> here = List.of(arrived.split(" ", -1));
    Set<String> required = new TreeSet<>(here);
    if (!missing.isEmpty()) {
      required.addAll(List.of(missing.split(" ", -1)));
    }
    Spec spec = new Spec(required, CompletionRule.ALL, HOUR);
    List<SyncRecord> records = new ArrayList<>(List.of(Head.FIRST));
    for (String agent : here) {
      records.add(
          new Arrive(
              id + "-" + agent,
              1,
              agent,
              Optional.empty(),
              new ExpectedSpec(Optional.of(spec), Optional.empty()),
              Optional.empty(),
              Optional.empty(),
              ArrivalStatus.OK,
              Optional.empty(),
              agent.equals("tester"), // blocked in another process, as under exec
              Membership.NONE,
              Caller.UNKNOWN,
              at(ago - records.size())));
    }
    try (Journal journal = store.create(Space.of("syncpoints").journal(id))) {
      journal.append(records.stream().map(SyncRecordCodec::encode).toList());
    }
    written++;
  }
}
