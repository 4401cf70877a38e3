package io.agentsync.testkit;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A service under load, for {@link ServiceContract} and for tests that measure an engine's cost.
 * Its replicas are processes. Each gets every request, and each request is a job with 40 workers,
 * of which a replica runs 16 at a time. The calls are recorded in a file outside the store.
 */
public final class ReplicatedService implements AutoCloseable {

  /** The number of workers in each job. */
  public static final int WORKERS = ReplicaMain.WORKERS;

  private static final Duration SLOW_CALL = Duration.ofSeconds(1);
  private static final Duration QUICK_CALL = Duration.ofMillis(10);
  private static final Duration MAX_WAIT = Duration.ofMinutes(5);

  private record Call(String replica, String thread, String input) {}

  private final Path ledger;
  private final int jobs;
  private final List<Replica> replicas = new ArrayList<>();

  /** Prepares a service without replicas, whose ledger is in the given directory. */
  public ReplicatedService(Path directory, int jobs) throws IOException {
    this.ledger = Files.createTempFile(directory, "ledger", ".txt");
    this.jobs = jobs;
  }

  /** Starts a replica and sends it every request. Its calls take a second. */
  public Replica start(String location) throws IOException, InterruptedException {
    String name = "replica-" + replicas.size();
    List<String> arguments = List.of(location, ledger.toString(), name);
    Replica replica =
        new Replica(name, ClientProcess.start(List.of(), 256, ReplicaMain.class, arguments));
    replicas.add(replica);
    replica.process.ask("pace " + SLOW_CALL.toMillis());
    replica.request(IntStream.range(0, jobs).mapToObj(i -> "job-" + i).collect(joining(" ")));
    return replica;
  }

  /** Returns the inputs that have been called more than once. */
  Set<String> repeatedCalls() {
    Set<String> seen = new HashSet<>();
    Set<String> repeated = new HashSet<>();
    for (Call call : calls()) {
      if (!seen.add(call.input())) {
        repeated.add(call.input());
      }
    }
    return repeated;
  }

  private List<Call> calls() {
    try {
      String text = Files.readString(ledger);
      return text.substring(0, text.lastIndexOf('\n') + 1)
          .lines()
          .map(line -> line.split(" ", -1))
          .map(words -> new Call(words[0], words[1], words[2]))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    replicas.forEach(it -> it.process.close());
  }

  /** One process of the service. */
  public final class Replica {
    private final String name;
    private final ClientProcess process;

    private Replica(String name, ClientProcess process) {
      this.name = name;
      this.process = process;
    }

    void request(String jobIds) throws InterruptedException {
      process.ask("request " + jobIds);
    }

    /** Sends further requests, whose fan-outs have this timeout, and waits until all are queued. */
    public void request(List<String> jobIds, Duration timeout) throws InterruptedException {
      process.ask("deadline " + timeout.toMillis());
      request(String.join(" ", jobIds));
      process.ask("awaitQueued " + jobIds.size() * WORKERS);
    }

    /** Interrupts the thread of a request, as a server does when its client has gone. */
    public void interrupt(String jobId) throws InterruptedException {
      process.ask("interrupt " + jobId);
    }

    /** Waits until only this many requests are open, however the others have ended. */
    public void awaitOpenRequests(int open) throws InterruptedException {
      await("end its requests", () -> Integer.parseInt(process.ask("open")) <= open);
    }

    /** Sends requests again, and forgets the problems that there have been so far. */
    public void retry(List<String> jobIds) throws InterruptedException {
      process.ask("forget");
      process.ask("deadline " + Duration.ofHours(1).toMillis());
      request(String.join(" ", jobIds));
    }

    /** Waits until this replica, which has to be the first, has queued the workers of all jobs. */
    public void awaitAllJobs() throws InterruptedException {
      process.ask("awaitQueued " + jobs * WORKERS);
    }

    /** Waits until some calls have finished on this replica, and others are running. */
    void awaitCalls() throws InterruptedException {
      await("begin its calls", () -> ownCalls().size() > ReplicaMain.AT_A_TIME);
    }

    /** Makes the calls that begin from now on take only a moment. */
    public void speedUp() throws InterruptedException {
      process.ask("pace " + QUICK_CALL.toMillis());
    }

    /** Lets the replica read the whole store regularly, as a health endpoint with details does. */
    void showHealthDetails() throws InterruptedException {
      process.ask("survey");
    }

    /** Sends SIGKILL. */
    public void kill() throws InterruptedException {
      process.kill();
    }

    /** Sends SIGTERM, and waits for the exit, which must not take the whole grace period. */
    void terminate() throws IOException, InterruptedException {
      process.signal("TERM");
      assertThat(process.exits(ReplicaMain.GRACE.dividedBy(2))).as("%s exits", name).isTrue();
    }

    /**
     * Waits for the responses, and checks that all were right and that no health probe has failed.
     */
    public void awaitResponses() throws InterruptedException {
      await("answer its requests", () -> process.ask("open").equals("0"));
      assertThat(process.ask("problems")).as("the problems of %s", name).isEmpty();
    }

    /** Returns the most threads that there have been, apart from one for each request. */
    public int peakThreads() throws InterruptedException {
      return Integer.parseInt(process.ask("threads"));
    }

    /** Returns the input that each thread has called last. No other call can be in flight. */
    Set<String> lastCalls() {
      Map<String, String> last = new HashMap<>();
      ownCalls().forEach(call -> last.put(call.thread(), call.input()));
      return Set.copyOf(last.values());
    }

    private List<Call> ownCalls() {
      return calls().stream().filter(it -> it.replica().equals(name)).toList();
    }

    private void await(String what, Condition condition) throws InterruptedException {
      long end = System.nanoTime() + MAX_WAIT.toNanos();
      while (!condition.holds()) {
        assertThat(end - System.nanoTime()).as("%s did not %s", name, what).isPositive();
        Thread.sleep(100);
      }
    }
  }

  private interface Condition {
    boolean holds() throws InterruptedException;
  }
}
