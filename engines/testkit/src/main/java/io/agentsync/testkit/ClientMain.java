package io.agentsync.testkit;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import io.agentsync.SynchronizerBuilder;
import io.agentsync.journal.Engines;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Session;
import io.agentsync.model.Durability;
import io.agentsync.model.TimeSource;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The child process that {@link MultiProcessContract} starts. It executes one command for each line
 * of input and prints one line in response. Engine tests do not need to call it.
 */
public final class ClientMain {

  private final JournalStore store;
  private final String location;
  private final TimeSource time;
  private final List<AutoCloseable> held = new ArrayList<>();
  private @Nullable Session session;

  private ClientMain(JournalStore store, String location) {
    this.location = location;
    this.store = store;
    this.time =
        SimulatedMachine.canUse(store)
            ? new SimulatedMachine(ProcessHandle.current().pid())
            : new ManualTime();
  }

  /**
   * Executes commands until standard input is closed.
   *
   * @param args the store location and the durability
   * @throws IOException if standard input or output fails
   */
  public static void main(String[] args) throws IOException {
    PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    ClientMain client = new ClientMain(Engines.open(args[0], Durability.valueOf(args[1])), args[0]);
    out.println("ready");
    String line = in.readLine();
    while (line != null) {
      out.println(client.answer(line));
      line = in.readLine();
    }
    Runtime.getRuntime().halt(0);
  }

  private String answer(String line) {
    List<String> words = List.of(line.split(" ", -1));
    try {
      return switch (words.get(0)) {
        case "append" -> append(words.get(1), words.get(2), Integer.parseInt(words.get(3)));
        case "stream" -> stream(words.get(1), words.get(2));
        case "read" -> String.join(",", Records.all(store, Records.point(words.get(1))));
        case "session" -> session();
        case "garbage" -> garbage();
        case "churn" -> churn();
        case "note" -> note(words.get(1));
        case "end" -> end();
        case "delete" -> delete(words.get(1));
        case "lock" -> lock(words.get(1));
        case "probe" -> store.probe(words.get(1)).name();
        case "start" -> start(words.get(1), words.get(2));
        case "gather" -> gather(words.get(1), words.get(2));
        case "serve" -> serve();
        case "deliver" ->
            synchronizer().gathers().deliver(words.get(1), words.get(2), "text").status().name();
        default -> "unknown: " + line;
      };
    } catch (RuntimeException | InterruptedException e) {
      return "failed: " + e;
    }
  }

  private String append(String point, String writer, int count) {
    return String.join(",", RecordWriter.write(store, Records.point(point), writer, count));
  }

  /** Appends records until the process is killed, and prints each one that was acknowledged. */
  private String stream(String point, String writer) {
    try (Journal journal = store.create(Records.point(point))) {
      for (int i = 0; journal.append(Records.of(writer + " " + i)); i++) {
        System.out.println(writer + " " + i);
      }
    }
    return "failed: the journal was removed";
  }

  /** Registers a worker that starts and never delivers. */
  private String start(String gather, String worker) {
    AgentSynchronizer sync = synchronizer();
    held.add(sync.agent(worker).join());
    return sync.gathers().start(gather, worker).status().name();
  }

  private String gather(String gather, String worker) throws InterruptedException {
    return synchronizer()
        .agent("lead")
        .call(me -> me.gather(gather, String.class).from(worker).await().values().toString());
  }

  /** Finishes a run and a job, and then stays idle, with a clock that no other process shares. */
  private String serve() throws InterruptedException {
    ManualTime own = new ManualTime();
    AgentSynchronizer sync = AgentSynchronizer.builder().store(location).time(own).build();
    held.add(sync);
    sync.inRun("run").meet("point", "a", Set.of("a"));
    try (SyncJob job = sync.job("job")) {
      job.agent("a").call(me -> "done");
    }
    own.advance(Duration.ofMinutes(1));
    return "idle";
  }

  private AgentSynchronizer synchronizer() {
    SynchronizerBuilder builder = AgentSynchronizer.builder().store(location);
    if (time instanceof SimulatedMachine) {
      builder.time(time);
    }
    AgentSynchronizer sync = builder.build();
    held.add(sync);
    return sync;
  }

  private String session() {
    Session opened = store.openSession(time.now());
    session = opened;
    held.add(new NotificationListener(store.notifier(opened)));
    return opened.id();
  }

  /** Opens a session and lets its object be garbage-collected. */
  private String garbage() {
    String id = store.openSession(time.now()).id();
    for (int i = 0; i < 3; i++) {
      System.gc();
    }
    return id;
  }

  /** Opens and ends sessions until the process is killed. */
  private String churn() {
    SortedMap<Integer, byte[]> notes = new TreeMap<>(Map.of(3, Records.bytes("note")));
    for (int i = 0; true; i++) {
      Session next = store.openSession(time.now());
      next.note(notes);
      if (i % 2 == 0) {
        next.end(time.now());
      } else {
        next.close();
      }
    }
  }

  private String note(String text) {
    mine().note(new TreeMap<>(Map.of(0, Records.bytes(text))));
    return "noted";
  }

  private String end() {
    mine().end(time.now());
    return "ended";
  }

  private String delete(String id) {
    store.deleteSession(id);
    return "asked";
  }

  private Session mine() {
    return Objects.requireNonNull(session, "no session has been opened");
  }

  private String lock(String purpose) {
    held.add(store.lock(purpose, Eventually.MAX_WAIT));
    return "held";
  }
}
