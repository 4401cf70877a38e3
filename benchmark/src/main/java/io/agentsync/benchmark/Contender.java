package io.agentsync.benchmark;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.io.Writer;
import java.lang.ProcessBuilder.Redirect;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Scanner;
import java.util.concurrent.locks.LockSupport;

/** Agents that meet by one kind of peer: their processes, and the server if they need one. */
final class Contender implements AutoCloseable {

  /**
   * What all contenders have in common.
   *
   * @param memory a directory in memory, for everything that need not survive a power failure
   * @param disk a directory on a disk
   */
  record Setup(Path memory, Path disk) {}

  static final String DATABASE = "postgresql://agents@127.0.0.1:%s/agents";
  private static final String ENSEMBLE = "zookeeper://127.0.0.1:%s/benchmark-%s";
  private static final Duration MAX_WAIT = Duration.ofMinutes(5);
  private static final long POLL_NANOS = 10_000_000;
  private static final double NANOS_PER_SECOND = 1e9;
  private static final double NANOS_PER_MICRO = 1e3;
  private static final double MILLIS_PER_SECOND = 1e3;

  private final String name;
  private final PeerKind kind;
  private final Path home;
  private final Setup setup;
  private Optional<Server> server = Optional.empty();
  private Optional<Contender> host = Optional.empty();

  /** The first one has agent 0 and takes the orders. */
  private final List<Process> workers = new ArrayList<>();

  /**
   * Describes a contender without starting it.
   *
   * @param home the checkout of this project that it is from
   */
  Contender(String name, PeerKind kind, Path home, Setup setup) {
    this.name = name;
    this.kind = kind;
    this.home = home;
    this.setup = setup;
    Runtime.getRuntime().addShutdownHook(new Thread(this::close));
  }

  /** Uses the ZooKeeper of a contender that starts first: no two servers warm up alike. */
  void useZooKeeperOf(Contender first) {
    host = Optional.of(first);
  }

  /**
   * Starts the processes. Does not wait for them: the first measurement does.
   *
   * @param javaFlags flags of the JVMs
   * @throws IOException if a program is missing or the server does not start
   */
  void start(int agents, int processes, List<String> javaFlags) throws IOException {
    Path directory = Files.createTempDirectory(setup.memory(), "");
    if (kind == PeerKind.C_BARRIER) {
      String program = directory.resolve("barrier").toString();
      run("cc", "-O2", "-pthread", "-o", program, inHome("benchmark/src/main/c/barrier.c"));
      startWorker(List.of(program, "" + agents));
    } else if (kind == PeerKind.POLLING) {
      startWorker(List.of("python3", inHome("benchmark/src/main/python/polling.py"), "" + agents));
    } else {
      String address = address(directory);
      for (int process = 0; process < processes; process++) {
        String first = "" + process * agents / processes;
        String end = "" + (process + 1) * agents / processes;
        String departures = directory.resolve("departures").toString();
        List<String> worker =
            java(Worker.class, kind.name(), address, "" + agents, first, end, departures);
        worker.addAll(1, javaFlags);
        startWorker(worker);
      }
    }
  }

  /** Starts processes that each wait at another sync point of the same store in PostgreSQL. */
  void addWaiting(int processes) throws IOException {
    String store = DATABASE.formatted(server().port()) + "?connect-timeout=1m";
    for (int i = 0; i < processes; i++) {
      String name = Long.toString(new Random(i).nextLong() >>> 1, 36);
      startWorker(
          List.of(
              inHome("scripts/sync-diag"),
              "--store",
              store,
              "sync",
              name,
              "-q",
              "--agent",
              name,
              "--with",
              "absent",
              "--timeout",
              "1h"));
      awaitRest();
    }
  }

  /** Waits until the machine has time for another start, at most ten seconds. */
  private static void awaitRest() {
    OperatingSystemMXBean machine =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    int polls = 0;
    do {
      LockSupport.parkNanos(40 * POLL_NANOS);
    } while (machine.getCpuLoad() > 0.9 && ++polls < 25);
  }

  Server server() {
    return server.orElseThrow();
  }

  /**
   * Lets the agents meet for a time.
   *
   * @param order {@code rounds} or {@code wakeups}
   * @return rounds per second, or the median time of a wake-up in microseconds
   * @throws IOException if a process has ended or there is no answer
   */
  double measure(String order, Duration span) throws IOException {
    Process first = workers.get(0);
    Writer orders = first.outputWriter();
    orders.write(order + " " + span.toMillis() + "\n");
    orders.flush();
    long end = System.nanoTime() + span.plus(MAX_WAIT).toNanos();
    while (first.getInputStream().available() == 0) {
      if (!workers.stream().allMatch(Process::isAlive)) {
        throw new IOException("a worker process exited unexpectedly");
      }
      if (System.nanoTime() - end > 0) {
        throw new IOException("no response within " + MAX_WAIT.toMinutes() + "m");
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
    return Double.parseDouble(new Scanner(first.getInputStream(), UTF_8).next());
  }

  /** Lets the agents meet for a time, and returns the processor time of a round in microseconds. */
  double measureProcessorTime(Duration span) throws IOException {
    double before = processorMicros();
    double rounds = measure("rounds", span) * span.toMillis() / MILLIS_PER_SECOND;
    return (processorMicros() - before) / rounds;
  }

  /**
   * Runs a JVM that ends when its agents have met a number of times.
   *
   * @param directory where they meet, or their server works
   * @return how many seconds it took from its start to its end
   */
  double runBriefly(Path directory, int agents, int rounds) throws IOException {
    List<String> command =
        java(BriefWorker.class, kind.name(), address(directory), "" + agents, "" + rounds);
    return run(command.toArray(String[]::new));
  }

  /**
   * Runs a program to its end.
   *
   * @return how many seconds it took
   * @throws IOException if it is missing or fails
   */
  double run(String... command) throws IOException {
    long start = System.nanoTime();
    Process process =
        new ProcessBuilder(command)
            .redirectOutput(Redirect.DISCARD)
            .redirectError(Redirect.INHERIT)
            .start();
    if (process.onExit().join().exitValue() != 0) {
      throw new IOException(String.join(" ", command) + " failed");
    }
    return (System.nanoTime() - start) / NANOS_PER_SECOND;
  }

  /** Returns the command for a class of this module with the SDK of this contender's checkout. */
  List<String> java(Class<?> main, String... arguments) {
    String sdk = inHome("cli/target/sync-diag.jar");
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("-Dorg.slf4j.simpleLogger.defaultLogLevel=error");
    command.addAll(List.of("-cp", sdk + ":" + System.getProperty("java.class.path")));
    command.add(main.getName());
    command.addAll(List.of(arguments));
    return command;
  }

  String inHome(String path) {
    return home.resolve(path).toString();
  }

  /** Ends the processes; the contender can be started again. */
  @Override
  public void close() {
    workers.forEach(Process::destroyForcibly);
    workers.forEach(worker -> worker.onExit().join());
    workers.clear();
    server.ifPresent(Server::close);
    server = Optional.empty();
  }

  @Override
  public String toString() {
    return name;
  }

  private double processorMicros() {
    return workers.stream()
        .flatMap(worker -> worker.info().totalCpuDuration().stream())
        .mapToDouble(used -> used.toNanos() / NANOS_PER_MICRO)
        .sum();
  }

  private void startWorker(List<String> command) throws IOException {
    workers.add(new ProcessBuilder(command).redirectError(Redirect.INHERIT).start());
  }

  /** Returns the store in which the agents meet, or the port of their server, which it starts. */
  private String address(Path directory) throws IOException {
    return switch (kind) {
      case REDIS -> portOf(Server.redis(directory));
      case CURATOR -> zooKeeper(directory, false);
      case DURABLE_CURATOR -> zooKeeper(setup.disk(), true);
      case AGENT_SYNC_ON_ZOOKEEPER ->
          ENSEMBLE.formatted(zooKeeper(directory, false), directory.getFileName());
      case AGENT_SYNC_ON_DURABLE_ZOOKEEPER ->
          ENSEMBLE.formatted(zooKeeper(setup.disk(), true), directory.getFileName());
      case AGENT_SYNC_ON_POSTGRESQL ->
          DATABASE.formatted(portOf(Server.postgres(inHome("scripts/postgresql"), setup.disk())));
      case AGENT_SYNC_ON_DISK -> Files.createTempDirectory(setup.disk(), "").toString();
      default -> directory.resolve("store").toString();
    };
  }

  private String zooKeeper(Path directory, boolean durable) throws IOException {
    if (host.isPresent()) {
      return Integer.toString(host.get().server().port());
    }
    return portOf(Server.zooKeeper(inHome("scripts/zookeeper"), directory, durable));
  }

  private String portOf(Server started) {
    server = Optional.of(started);
    return Integer.toString(started.port());
  }
}
