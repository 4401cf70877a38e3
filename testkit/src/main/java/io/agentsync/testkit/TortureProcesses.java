package io.agentsync.testkit;

import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.testkit.AgentCall.Result;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The processes of {@link TortureContract}: starts, suspends and kills them, and reads their logs.
 */
final class TortureProcesses implements AutoCloseable {

  private static final Duration MAX_WAIT = Duration.ofMinutes(1);

  private final String location;
  private final Path logs;
  private final Random random;
  private final List<Member> present = new ArrayList<>();
  private final List<TortureLog> past = new ArrayList<>();
  private final List<String> violations = new ArrayList<>();
  private int started;

  private record Member(ClientProcess process, Path log) {}

  TortureProcesses(String location, Path logs, Random random) throws IOException {
    this.location = location;
    this.logs = logs;
    this.random = random;
    for (int number = 0; number < TortureSyncPoint.PROCESSES; number++) {
      present.add(start(number));
    }
  }

  /** Suspends, ends or kills one of the processes, and starts another one in its place. */
  void disturb() throws IOException, InterruptedException {
    pause(2000);
    if (random.nextInt(4) > 0) {
      // Where processes start slowly, they must have time to do some work.
      present.forEach(member -> member.process().hasAnswered(MAX_WAIT));
    }
    int number = random.nextInt(present.size());
    ClientProcess process = present.get(number).process();
    if (random.nextInt(3) == 0) {
      process.signal("STOP");
      pause(4000);
    }
    int how = random.nextInt(3);
    if (how > 0) {
      process.signal("CONT");
    }
    if (how < 2) {
      long now = System.nanoTime();
      process.signal(how == 0 ? "KILL" : "TERM");
      end(present.get(number), now, how == 0 ? 137 : 143);
      present.set(number, start(number));
    }
  }

  /** Waits until all agents have completed a generation of each of their sync points. */
  boolean allComplete() {
    long begin = System.nanoTime();
    int all = TortureSyncPoint.ALL.stream().mapToInt(point -> point.agents().size()).sum();
    while (completedSince(begin).size() < all) {
      if (System.nanoTime() - begin > MAX_WAIT.toNanos()) {
        return false;
      }
      // Reading the logs too often would slow the processes down.
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(500));
    }
    return true;
  }

  /** Lets all processes end after the present calls of their agents. */
  void endAll() throws IOException, InterruptedException {
    present.forEach(member -> member.process().endInput());
    for (Member member : present) {
      end(member, Long.MAX_VALUE, 0);
    }
  }

  /** Returns what went wrong. For use after {@link #endAll}. */
  List<String> violations(JournalStore store) {
    Map<JournalName, List<AgentCall>> calls = new TreeMap<>();
    for (TortureLog life : past) {
      violations.addAll(life.violations());
      for (TortureLog.Call call : life.calls()) {
        calls.computeIfAbsent(call.point(), point -> new ArrayList<>()).add(call.agentCall());
      }
    }
    calls.forEach(
        (point, there) ->
            HistoryChecker.violations(store, point, there)
                .forEach(violation -> violations.add(point + ": " + violation)));
    return violations;
  }

  @Override
  public void close() {
    present.forEach(member -> member.process().close());
  }

  private Set<String> completedSince(long begin) {
    Set<String> completed = new HashSet<>();
    for (Member member : present) {
      for (TortureLog.Call call : new TortureLog(member.log(), begin).calls()) {
        AgentCall made = call.agentCall();
        if (made.begunNanos() - begin > 0 && made.result().filter(Result::success).isPresent()) {
          completed.add(made.agent() + call.point().id());
        }
      }
    }
    return completed;
  }

  /** Waits for the end of a process, and reads its log. */
  private void end(Member member, long ending, int exitCode)
      throws IOException, InterruptedException {
    ClientProcess process = member.process();
    if (!process.exits(MAX_WAIT)) {
      // On this signal it prints its threads.
      process.signal("QUIT");
      process.exits(Duration.ofSeconds(1));
      violations.add(
          "%s did not exit and had to be killed:%n%s".formatted(member.log(), process.output()));
      process.kill();
    } else if (process.exitCode() != exitCode
        || process.output().contains(" ERROR io.agentsync.")) {
      // It ended by itself, or only logged an error.
      violations.add(
          "%s exited with code %d:%n%s"
              .formatted(member.log(), process.exitCode(), process.output()));
    }
    past.add(new TortureLog(member.log(), ending));
  }

  private Member start(int number) throws IOException {
    Path log = logs.resolve("process-" + number + "-life-" + started++);
    List<String> arguments = List.of(location, "" + number, "" + random.nextLong(), "" + log);
    return new Member(ClientProcess.start(List.of(), TortureProcessMain.class, arguments), log);
  }

  private void pause(int millis) {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(random.nextInt(millis)));
  }
}
