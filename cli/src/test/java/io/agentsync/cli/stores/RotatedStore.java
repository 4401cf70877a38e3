package io.agentsync.cli.stores;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.SynchronizerBuilder;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.JournalFollower;
import io.agentsync.internal.follow.JournalKind;
import io.agentsync.internal.follow.SyncPointJournals;
import io.agentsync.internal.state.JournalState;
import io.agentsync.internal.syncpoint.DeadlineClock;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.journal.Engines;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.CleanupReport;
import io.agentsync.model.Durability;
import io.agentsync.model.ManualTime;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncRepair;
import io.agentsync.model.SyncStatistics;
import io.agentsync.model.SyncStory;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Runs the same calls at the same times in a new store, and records what the tool and the API
 * report. Leaves out only what describes the journals themselves, such as their number.
 */
final class RotatedStore implements AutoCloseable {

  /** How journals are rotated, and where the last rotation of each journal has stopped. */
  enum Rotation {
    /** The normal limit, which no journal reaches. */
    NONE,
    /** Every generation, and every change of an agent, has a journal of its own. */
    FINISHED,
    /** The process was killed after it had closed the journal. */
    CLOSED,
    /** It was killed after archiving. Earlier releases left this state after a generation ended. */
    ARCHIVED,
    /** It was killed after it had created the next journal. */
    CREATED
  }

  private static final String LIMIT = "agentsync.test.journalLimit";
  private static final Space SYNC_POINTS = Space.of("syncpoints");
  private static final Set<String> ABOUT_JOURNALS = Set.of("journal", "removed");
  private static final List<String> IDS =
      List.of("done", "fails", "aborted", "forced", "open", "cleaned", "step", "unknown");

  private final ManualTime time = new ManualTime();
  private final Map<String, String> seen = new LinkedHashMap<>();
  private final JournalStore store;
  private final AgentSynchronizer sync;
  private final AgentSynchronizer nightly;
  private final Tool tool;

  private RotatedStore(JournalStore store, String location) {
    this.store = store;
    this.tool = Tool.in(Map.of("AGENT_SYNC_STORE", location, "COLUMNS", "500")).by(time);
    SynchronizerBuilder builder =
        AgentSynchronizer.builder().store(location).durability(Durability.PROCESS).time(time);
    this.sync = builder.build();
    this.nightly = builder.run("nightly").build();
  }

  /** Returns the result of each call, by its number and its text. */
  static Map<String, String> observe(String location, Rotation rotation) throws Exception {
    if (rotation != Rotation.NONE) {
      System.setProperty(LIMIT, "1");
    }
    try (JournalStore store = Engines.open(location, Durability.PROCESS);
        RotatedStore scene = new RotatedStore(store, location)) {
      scene.fill();
      for (JournalName name : List.of(SYNC_POINTS.journal("done"), AgentJournals.of("a"))) {
        assertThat(store.tombstone(name).isPresent())
            .as("%s was rotated", name)
            .isEqualTo(rotation != Rotation.NONE);
      }
      scene.interruptRotations(rotation);
      scene.read();
      scene.change();
      return scene.seen;
    } finally {
      System.clearProperty(LIMIT);
    }
  }

  @Override
  public void close() {
    nightly.close();
    sync.close();
  }

  private void fill() {
    sync.registry().registerUnattended("a", "builder", List.of("java"));
    run("status a active --action compiling");
    run("heartbeat a");
    run("register gone --role tester");
    run("status gone error --action testing");
    run("deregister gone");
    run("exec short true");
    for (int after = 0; after < 4; after++) {
      complete(sync, "done", after);
      complete(sync, "open", after);
    }
    complete(nightly, "step", 0);
    complete(nightly, "step", 1);
    // Only the first generation of this sync point knows the agent "early".
    run("sync forced --agent early --with early");
    run("arrive forced --agent a --with b --after 1");
    run("force forced");
    run("arrive aborted --agent a --with gone");
    run("abort aborted --reason broken");
    for (int after = 0; after < 3; after++) {
      timeOut("cleaned", after, "never");
    }
    assertThat(sync.cleanupSyncPoint("cleaned")).isTrue();
    for (int after = 0; after < 4; after++) {
      timeOut("fails", after, "never");
    }
    timeOut("moved", 0, "early");
    timeOut("deregistered", 0, "gone");
    arrive(sync, "open", "a", "b", 4, Duration.ofHours(1));
    arrive(sync, "step", "c", "b", 0, Duration.ofHours(1));
    time.advance(Duration.ofMinutes(5));
  }

  private void complete(AgentSynchronizer in, String id, int after) {
    arrive(in, id, "a", "b", after, Duration.ofMinutes(1));
    arrive(in, id, "b", "a", after, Duration.ofMinutes(1));
  }

  private void arrive(
      AgentSynchronizer in, String id, String agent, String other, int after, Duration timeout) {
    time.advance(Duration.ofSeconds(1));
    SyncOptions options =
        SyncOptions.builder().after(after).payload(after).timeout(timeout).build();
    in.arrive(id, agent, Set.copyOf(List.of(agent, other)), options);
  }

  /** Writes the timeout without a cause, so that readers have to find it. */
  private void timeOut(String id, int after, String missing) {
    arrive(sync, id, "a", missing, after, Duration.ofMinutes(1));
    time.advance(Duration.ofMinutes(2));
    JournalFollower<SyncRecord, SyncPoint> journal =
        new JournalFollower<>(SyncPointJournals.KIND, store, SYNC_POINTS.journal(id));
    journal.readOn();
    Generation open = journal.state().open().orElseThrow();
    journal.appendAndRead(
        List.of(
            open.endAtDeadline(
                new DeadlineClock().judge(open, time.now()).orElseThrow(),
                "timeout-" + after,
                time.now())));
    journal.close();
  }

  private void read() throws Exception {
    for (String call :
        List.of(
            "list",
            "list --json",
            "list --json --run nightly",
            "jobs --json",
            "registry --json",
            "diagnose --all --json",
            "stats --check -o nagios",
            "stats --check -o nagios --run nightly",
            "monitor --count 1 --json")) {
      run(call);
    }
    run("cleanup --dry-run --state completed,error --json", RotatedStore::withoutLeftovers);
    run("stats --json", ran -> ((ObjectNode) ran.json()).without("storeHealth"));
    run("doctor", ran -> "");
    run("diagnose fails --json");
    run("diagnose fails#1 --json");
    run("diagnose fails#3 --json");
    run("diagnose done#1 --json");
    run("explain fails --json", RotatedStore::withoutJournals);
    for (String id : IDS) {
      call("getSyncStatus " + id, () -> sync.getSyncStatus(id));
      call("findInAllRuns " + id, () -> sync.findInAllRuns(id));
      call("diagnoseSyncIssues " + id, () -> sync.diagnoseSyncIssues(id));
      call("story " + id, () -> withoutJournals(sync.story(id)));
      call(
          "previewRepair " + id,
          () -> sync.previewRepair(id, new SyncRepair.Force(Optional.empty())));
    }
    call("syncPointIds", sync::syncPointIds);
    call("listActiveSyncPoints", sync::listActiveSyncPoints);
    call("survey", sync::survey);
    call("causes", sync::causes);
    call("diagnoseAll", sync::diagnoseAll);
    call("statistics", () -> withoutJournals(sync.statistics()));
    call(
        "timeline",
        () -> InternalAccess.admin(sync).reports().timeline(Optional.empty()).timeline());
    call("agents", sync.registry()::agents);
    call("getRegistryStats", sync.registry()::getRegistryStats);
  }

  /** These calls finish an interrupted rotation of the journal that they use. */
  private void change() throws Exception {
    run("wait step --run nightly --timeout 1s --json");
    run("wait aborted --timeout 1s --json");
    call("awaitSyncPoint", () -> sync.awaitSyncPoint("forced", Duration.ofSeconds(1)));
    call("awaitSyncPoint 1", () -> sync.awaitSyncPoint("done", 1, Duration.ofSeconds(1)));
    run("force fails#4 --json");
    run("abort done --json");
    run("excuse aborted gone --json");
    run("extend forced 1m --json");
    call(
        "repair",
        () ->
            InternalAccess.admin(sync)
                .reports()
                .repair("fails", 4, new SyncRepair.Force(Optional.empty()))
                .report());
    run("withdraw open#5 --agent a --json");
    run("arrive done --agent a --with b --after 2 --json");
    run("heartbeat a");
    call("cleanupSyncPoint", () -> sync.cleanupSyncPoint("moved"));
    call(
        "cleanup",
        () ->
            sync.cleanup(CleanupOptions.COMPLETED).removed().stream()
                .filter(item -> item.kind() != CleanupReport.Kind.LEFTOVER)
                .toList());
    run("list --json");
    call("syncPointIds", sync::syncPointIds);
    run("diagnose done --json");
    run("explain done --json", RotatedStore::withoutJournals);
    call("statistics", () -> withoutJournals(sync.statistics()));
    run("sync done --agent z --with z --json");
    run("arrive fails --agent a --with never --after 4 --json");
    run("diagnose --all --json");
    run("deliver job --agent a --payload 1 --json");
    run("gather job --agent z --from a --json");
    run("deliver g --job j --agent a --fail broken --json");
    run("gather g --job j --agent z --from a --json");
    run("reopen --job j --json");
    run("redo g --job j --json");
    run("resume --job j --json");
    run("phases p,q --job j --agent m --with m --until true true");
    run("step s --job j echo a");
    run("fanout f --job j --files /etc/passwd -- echo a");
    run("cancel --job j --json");
  }

  private void interruptRotations(Rotation rotation) {
    if (rotation == Rotation.NONE || rotation == Rotation.FINISHED) {
      return;
    }
    for (Space space : store.spaces("syncpoints")) {
      for (JournalName name : store.list(space)) {
        interrupt(
            store,
            SyncPointJournals.KIND,
            name,
            rotation,
            point -> point.closing(true, any -> true, "rotation", time.now()));
      }
    }
    for (JournalName name : store.list(AgentJournals.SPACE)) {
      interrupt(
          store,
          AgentJournals.KIND,
          name,
          rotation,
          agent -> agent.closing(true, any -> true, "rotation", time.now()));
    }
  }

  private static <R, S extends JournalState<R>> void interrupt(
      JournalStore store,
      JournalKind<R, S> kind,
      JournalName name,
      Rotation until,
      Function<S, Optional<? extends R>> closing) {
    JournalFollower<R, S> follower = new JournalFollower<>(kind, store, name);
    follower.readOn();
    boolean closed =
        follower.appendClosingRecord(() -> "rotation", op -> closing.apply(follower.state()));
    if (closed && until != Rotation.CLOSED) {
      follower.archive(JournalFollower.LOCK_TIMEOUT, () -> true);
    }
    follower.close();
    if (closed && until == Rotation.CREATED) {
      try (Journal next = store.create(name)) {
        assertThat(next.read()).isEmpty();
      }
    }
  }

  private static Object withoutJournals(Ran explained) {
    JsonNode story = explained.json();
    if (story.path("story") instanceof ArrayNode lines) {
      lines.removeIf(line -> ABOUT_JOURNALS.contains(line.get("what").asString()));
    }
    return story;
  }

  private static Object withoutJournals(SyncStory story) {
    return List.of(
        story.lines().stream().filter(line -> !ABOUT_JOURNALS.contains(line.what())).toList(),
        story.outcome(),
        story.damaged(),
        story.unreadable(),
        story.failures());
  }

  private static Object withoutJournals(SyncStatistics all) {
    return List.of(
        all.byState(),
        all.byOutcome(),
        all.waits(),
        all.waitingSince(),
        all.stragglers(),
        all.problems(),
        all.failures());
  }

  /** A rotation leaves tombstones, which a cleanup removes. */
  private static Object withoutLeftovers(Ran ran) {
    JsonNode report = ran.json();
    ((ArrayNode) report.get("removed"))
        .removeIf(it -> it.get("kind").asString().equals("leftover"));
    return report;
  }

  private void run(String call) {
    run(call, ran -> ran.out() + ran.err());
  }

  private void run(String call, Function<Ran, Object> compared) {
    time.advance(Duration.ofSeconds(1));
    Ran ran = tool.run(call.split(" ", -1));
    assertThat(ran.code())
        .as("%s: %s", call, ran.err())
        .isNotEqualTo(call.contains("nagios") ? 3 : 2);
    note(call, "exit code " + ran.code() + "\n" + compared.apply(ran));
  }

  private void call(String name, Callable<Object> call) throws Exception {
    try {
      note(name, call.call());
    } catch (AgentSyncException e) {
      note(name, e);
    }
  }

  private void note(String call, Object result) {
    seen.put(seen.size() + " " + call, result.toString().replace(sync.location(), "STORE"));
  }
}
