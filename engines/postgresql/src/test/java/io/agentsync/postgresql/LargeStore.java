package io.agentsync.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.agentsync.AgentSynchronizer;
import io.agentsync.Gathering;
import io.agentsync.SynchronizerBuilder;
import io.agentsync.model.SyncOptions;
import io.agentsync.testkit.SlowLink;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/** Fills a store quickly by copying journals in SQL, and counts the round trips of its readers. */
final class LargeStore {

  /** Each 128 KiB that a command reads may take one more round trip. */
  private static final long BYTES_PER_ROUND_TRIP = 128 * 1024;

  /** Where the sync points are. */
  enum Layout {
    ONE_SPACE,
    A_RUN_EACH
  }

  private final TestServer server = TestServer.shared();
  private final String schema = TestServer.newName();
  private final String location = server.location("agents", schema);
  private final Layout layout;

  LargeStore(Layout layout) {
    this.layout = layout;
  }

  /** Adds sync points that have completed, the first of which is called {@code done-0}. */
  LargeStore withCompleted(int count) {
    return with("done-0", count, sync -> arrive(sync, "done-0", "a", Set.of("a")));
  }

  /** Adds sync points at which an agent is missing, the first of which is called {@code open-0}. */
  LargeStore withOpen(int count, String missing) {
    return with("open-0", count, sync -> arrive(sync, "open-0", "a", Set.of("a", missing)));
  }

  /** Adds sync points that were aborted. */
  LargeStore withFailed(int count) {
    return with(
        "failed-0",
        count,
        sync -> {
          arrive(sync, "failed-0", "a", Set.of("a", "b"));
          sync.abortSync("failed-0", "canceled");
        });
  }

  /** Adds gathers that have a result but no lead, the first of which is {@code results-0}. */
  LargeStore withUncollectedGathers(int count) {
    return with("results-0", count, sync -> sync.gathers().deliver("results-0", "w", 1));
  }

  /** Adds gathers that a lead has collected, the first of which is {@code collected-0}. */
  LargeStore withCollectedGathers(int count) {
    return with(
        "collected-0",
        count,
        sync -> {
          sync.gathers().deliver("collected-0", "w", 1);
          Gathering<Integer> lead = sync.gathers().gather("collected-0", "lead", Integer.class);
          assertThatCode(lead.from("w")::await).doesNotThrowAnyException();
        });
  }

  /** Adds a sync point called {@code crowd}, at which all of the given agents are missing. */
  LargeStore withCrowd(Set<String> missing) {
    Set<String> team = new HashSet<>(missing);
    team.add("a");
    return with("crowd", 1, sync -> arrive(sync, "crowd", "a", team));
  }

  /** Adds the agents {@code dead-0} and so on, each with activity and a session that has ended. */
  LargeStore withDeadAgents(int count) {
    try (AgentSynchronizer sync = AgentSynchronizer.open(location)) {
      sync.registry().registerAgent("dead-0", "", List.of());
    }
    String session =
        sql(
            """
            SELECT substring(encode(lines, 'escape') FROM '"session":"([^"]+)"')
            FROM records JOIN journal ON id = journal WHERE kind = 'agents' ORDER BY start
            """);
    String renamed = "lpad(i::text, 4, '0') || substr('%s', 5)".formatted(session);
    sql(
        """
        INSERT INTO session
        SELECT (jsonb_populate_record(s, jsonb_build_object('id', %s))).*
        FROM session s, generate_series(1, %d) i WHERE id = '%s' ON CONFLICT DO NOTHING
        """
            .formatted(renamed, count - 1, session));
    String lines =
        "decode(replace(encode(lines, 'escape'), '%s', %s), 'escape')".formatted(session, renamed);
    copy("dead-0", count, "run", "'dead-' || i", lines);
    sql(
        "INSERT INTO journal (id, kind, run, name) SELECT ~id, 'activity', run, name"
            + " FROM journal WHERE kind = 'agents'");
    return this;
  }

  /** Lets another process register dead agents, and die too. */
  LargeStore restarted(Set<String> agents) {
    try (AgentSynchronizer sync = AgentSynchronizer.open(location)) {
      agents.forEach(it -> sync.registry().registerAgent(it, "", List.of()));
    }
    return this;
  }

  private static void arrive(AgentSynchronizer sync, String id, String agent, Set<String> team) {
    sync.arrive(id, agent, team, SyncOptions.builder().timeout(Duration.ofHours(1)).build());
  }

  private LargeStore with(String first, int count, Consumer<AgentSynchronizer> original) {
    try (AgentSynchronizer sync = open(location, firstRun())) {
      original.accept(sync);
    }
    if (layout == Layout.ONE_SPACE) {
      copy(first, count, "run", "replace(name, '0', i::text)", "lines");
    } else {
      copy(first, count, "replace(name, '0', i::text)", "name", "lines");
    }
    return this;
  }

  private void copy(String original, int count, String run, String name, String lines) {
    sql(
        """
        INSERT INTO journal (id, kind, run, name, length)
        SELECT id # i, kind, %3$s, %4$s, length
        FROM journal, generate_series(1, %2$d) i WHERE name = '%1$s' AND run IN ('', 'first');
        INSERT INTO records SELECT id # i, start, token, %5$s
        FROM records JOIN journal ON id = journal, generate_series(1, %2$d) i
        WHERE name = '%1$s' AND run IN ('', 'first');
        ANALYZE journal; ANALYZE records
        """
            .formatted(original, count - 1, run, name, lines));
  }

  /** Turns every sync point into what a cleanup leaves of {@code done-0}. */
  LargeStore cleanedUp() {
    try (AgentSynchronizer sync = open(location, firstRun())) {
      assertThat(sync.cleanupSyncPoint("done-0")).isTrue();
    }
    sql(
        """
        WITH removed AS (UPDATE journal SET archived = now() WHERE archived IS NULL RETURNING *)
        INSERT INTO tombstone SELECT kind, run, name, (SELECT bytes FROM tombstone) FROM removed;
        ANALYZE journal; ANALYZE tombstone
        """);
    return this;
  }

  /** Runs statements in the store's schema, and returns the first value of the first one. */
  String sql(String statements) {
    return server.sql(
        statements.replaceAll(
            "(FROM|INTO|JOIN|UPDATE|ANALYZE) (journal|records|session|tombstone)\\b",
            "$1 " + schema + ".$2"));
  }

  /** Returns the run of the original sync points. */
  Optional<String> firstRun() {
    return layout == Layout.ONE_SPACE ? Optional.empty() : Optional.of("first");
  }

  /** Runs a command on the whole store over a new connection, and checks its round trips. */
  <T> T within(long roundTrips, Function<AgentSynchronizer, T> command) {
    return within(roundTrips, Optional.empty(), command);
  }

  <T> T within(long roundTrips, Optional<String> run, Function<AgentSynchronizer, T> command) {
    try (SlowLink link = new SlowLink(server.port(), Duration.ZERO)) {
      T result;
      try (AgentSynchronizer sync = open(link.through(location), run)) {
        result = command.apply(sync);
      }
      assertThat(link.roundTrips())
          .as("round trips")
          .isLessThanOrEqualTo(roundTrips + link.bytesReceived() / BYTES_PER_ROUND_TRIP);
      return result;
    }
  }

  private static AgentSynchronizer open(String where, Optional<String> run) {
    SynchronizerBuilder builder = AgentSynchronizer.builder().store(where).environment(Map.of());
    run.ifPresent(builder::run);
    return builder.build();
  }
}
