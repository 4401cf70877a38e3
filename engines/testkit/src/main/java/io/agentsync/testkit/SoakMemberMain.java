package io.agentsync.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.agentsync.AgentSynchronizer;
import io.agentsync.Phases;
import io.agentsync.SynchronizedAgent;
import io.agentsync.internal.thread.Threads;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.SyncResult;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

/**
 * A member of the soak test's team. The arguments are its name, the team and the timeout, and its
 * standard output is the {@link SoakLedger}.
 *
 * <p>Each line of its standard input is either a place at which to pause once, or {@link #RESUME}.
 * A place is {@link #BEFORE_MEETING}, or the name of a phase, which stands for the end of its work.
 */
final class SoakMemberMain extends SynchronizedAgent {

  /** The only phase of the pair. */
  static final String MEETING = "handover";

  /** The team's phase in which the pair meets. */
  static final String PHASE_OF_MEETING = "process";

  static final String BEFORE_MEETING = "before-meeting";
  static final String RESUME = "resume";

  private static final long PID = ProcessHandle.current().pid();
  private static final OutputStream LEDGER = new FileOutputStream(FileDescriptor.out);
  private static final AtomicReference<String> NEXT_PAUSE = new AtomicReference<>("");
  private static final Semaphore RESUMED = new Semaphore(0);

  private final Set<String> team;
  private long attempts;

  private SoakMemberMain(String name, Set<String> team, AgentSynchronizer sync) {
    super(name, sync);
    this.team = team;
  }

  public static void main(String[] args) throws Exception {
    Threads.daemon("testkit-commands", SoakMemberMain::followCommands).start();
    Duration timeout = Duration.parse(args[2]);
    try (AgentSynchronizer sync = AgentSynchronizer.builder().timeout(timeout).build()) {
      SoakMemberMain member = new SoakMemberMain(args[0], Set.of(args[1].split(",", -1)), sync);
      member.waitForName(refusal -> System.err.println(refusal.getMessage()));
      member.execute();
    }
  }

  /** The input ends with the test, and then so does this process. */
  private static void followCommands() {
    try (BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8))) {
      for (String line = input.readLine(); line != null; line = input.readLine()) {
        if (line.equals(RESUME)) {
          RESUMED.release();
        } else {
          NEXT_PAUSE.set(line);
        }
      }
    } catch (IOException e) {
      // The input has ended either way.
    }
    Runtime.getRuntime().halt(1);
  }

  @Override
  protected boolean validateConfig() {
    return team.contains(getName());
  }

  @Override
  protected Map<String, Object> run() throws InterruptedException {
    print("registered");
    try {
      Phases phases = joinPhases(team, SoakLedger.PHASES.toArray(String[]::new));
      Phases pair = SoakTeam.PAIR.contains(getName()) ? joinPhases(SoakTeam.PAIR, MEETING) : null;
      while (true) {
        begin(phases);
        if (pair != null && phases.current().equals(PHASE_OF_MEETING)) {
          meet(pair, phases);
        }
        work();
        pauseIfAsked(phases.current());
        finish(phases);
      }
    } catch (AgentSyncException e) {
      if (String.valueOf(e.getMessage()).startsWith("Another process has taken over")) {
        print("stops");
      }
      throw e;
    }
  }

  private void begin(Phases phases) {
    print("begins " + phases);
    for (String phase : SoakLedger.PHASES) {
      String seen = phases.resultOf(phase).map(SoakMemberMain::payloads).orElse("nothing");
      print("sees %s: %s %s".formatted(phases, phase, seen));
    }
  }

  private static String payloads(SyncResult result) {
    return result.payloads().entrySet().stream()
        .map(it -> it.getKey() + "=" + it.getValue())
        .collect(Collectors.joining(",", "{", "}"));
  }

  private void meet(Phases pair, Phases phases) throws InterruptedException {
    work();
    pauseIfAsked(BEFORE_MEETING);
    print("meets " + phases);
    while (pair.round() <= phases.round()) {
      pair.advance();
    }
    print("met %s: %d".formatted(phases, pair.round() - 1));
  }

  /** Each phase has no payloads in every fourth round, which would expose a stale result. */
  private void finish(Phases phases) throws InterruptedException {
    if ((phases.round() + SoakLedger.PHASES.indexOf(phases.current())) % 4 == 0) {
      print("finished " + phases);
      phases.advance();
    } else {
      String value = PID + "-" + ++attempts;
      print("finished %s: %s".formatted(phases, value));
      phases.advanceWith(value);
    }
  }

  private static void work() throws InterruptedException {
    Thread.sleep(ThreadLocalRandom.current().nextInt(40));
  }

  private void pauseIfAsked(String place) throws InterruptedException {
    if (NEXT_PAUSE.getAndUpdate(next -> next.equals(place) ? "" : next).equals(place)) {
      print("pauses");
      RESUMED.acquire();
    }
  }

  /** Makes one write, so that the lines of different processes do not mix. */
  private void print(String event) {
    try {
      LEDGER.write("%d %s %s\n".formatted(PID, getName(), event).getBytes(UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
