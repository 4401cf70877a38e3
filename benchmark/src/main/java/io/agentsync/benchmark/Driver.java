package io.agentsync.benchmark;

import static io.agentsync.benchmark.PeerKind.AGENT_SYNC;
import static io.agentsync.benchmark.PeerKind.AGENT_SYNC_AT_NEW_POINTS;
import static io.agentsync.benchmark.PeerKind.AGENT_SYNC_ON_DISK;
import static io.agentsync.benchmark.PeerKind.AGENT_SYNC_ON_ZOOKEEPER;
import static io.agentsync.benchmark.PeerKind.CURATOR;
import static io.agentsync.benchmark.PeerKind.CYCLIC_BARRIER;
import static io.agentsync.benchmark.PeerKind.C_BARRIER;
import static io.agentsync.benchmark.PeerKind.POLLING;
import static io.agentsync.benchmark.PeerKind.REDIS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs the workloads and prints a Markdown table that compares agent-sync with other barriers, or
 * with an earlier revision of itself. {@code scripts/bench} starts it from the repository root.
 */
final class Driver {

  /**
   * How thoroughly it measures.
   *
   * @param turns how often each contender is measured
   * @param warmUp how long each works before its first turn
   * @param span how long a turn is
   * @param javaFlags flags of the JVMs that warm up
   * @param finishedJobs the size of the store for {@link ReportWorkload}
   */
  private record Effort(
      int turns, Duration warmUp, Duration span, List<String> javaFlags, int finishedJobs) {

    static final Effort FULL =
        new Effort(20, Duration.ofSeconds(30), Duration.ofMillis(600), List.of(), 20_000);

    /** Leaves out the JVM's second compiler, which would still be at work after the warm-up. */
    static final Effort QUICK =
        new Effort(
            3,
            Duration.ofSeconds(4),
            Duration.ofMillis(700),
            List.of("-XX:TieredStopAtLevel=1"),
            5_000);
  }

  private static final List<PeerKind> ALL =
      List.of(AGENT_SYNC, AGENT_SYNC_ON_DISK, REDIS, CURATOR, C_BARRIER, POLLING);
  private static final List<PeerKind> FRESH = List.of(AGENT_SYNC, REDIS, CURATOR);
  private static final Path HERE = Path.of("");

  /** A turn beside PostgreSQL has so few rounds that it says little. */
  private static final int SERVER_TURNS = 15;

  private static final int DBOS_TURNS = 5;

  /** A turn of all batches takes more than half a minute. */
  private static final int MOST_FANOUT_TURNS = 7;

  /**
   * Two revisions differ by a few percent, and the speed of a shared machine changes far more from
   * one second to the next. So their turns are cut into so many parts.
   */
  private static final int PARTS = 5;

  /** The start of a JVM cannot be cut into parts, so two revisions start so much more often. */
  private static final int STARTS = 3;

  private final Effort effort;
  private final Contender.Setup setup;
  private final String earlier;

  private Driver(Effort effort, Contender.Setup setup, String earlier) {
    this.effort = effort;
    this.setup = setup;
    this.earlier = earlier;
  }

  /** Runs {@code Driver quick|full MEMORY DISK EARLIER WORKLOAD...}; EARLIER may be empty. */
  public static void main(String[] args) throws IOException {
    Effort effort = args[0].equals("quick") ? Effort.QUICK : Effort.FULL;
    Contender.Setup setup = new Contender.Setup(Path.of(args[1]), Path.of(args[2]));
    Driver driver = new Driver(effort, setup, args[3]);
    System.out.printf(
        "Each figure is the median of interleaved runs. Measured on %s with %d CPUs, %s %s, Java %s.%n%n",
        LocalDate.now(ZoneOffset.UTC),
        Runtime.getRuntime().availableProcessors(),
        System.getProperty("os.name"),
        System.getProperty("os.version"),
        System.getProperty("java.version"));
    System.out.println("| measurement | implementation | median | first row ÷ this row (range) |");
    System.out.println("|---|---|---|---|");
    for (String workload : List.of(args).subList(4, args.length)) {
      driver.run(workload);
    }
  }

  private void run(String workload) throws IOException {
    switch (workload) {
      case "rounds" -> {
        measure(8, 4, ALL, "rounds", "wakeups");
        measure(32, 4, ALL, "rounds");
        measure(128, 4, ALL, "rounds");
      }
      case "wakeup" -> measure(2, 2, ALL, "wakeups");
      case "first" ->
          measureFresh(
              "seconds to run a JVM in which 2 agents meet once",
              FRESH,
              each -> each.runBriefly(newDirectory(), 2, 1));
      case "fresh" ->
          measureFresh(
              "rounds/s in the first 5s" + where(8, 4),
              List.of(AGENT_SYNC, AGENT_SYNC_ON_DISK, REDIS, CURATOR),
              each -> firstRounds(each, 8, Duration.ofSeconds(5)));
      case "new" ->
          measureFresh(
              "seconds to pass 1,000 new sync points" + where(4, 4),
              List.of(AGENT_SYNC_AT_NEW_POINTS),
              each -> 1 / firstRounds(each, 4, Duration.ZERO));
      case "jvm" -> measure(32, 1, List.of(AGENT_SYNC, CYCLIC_BARRIER), "rounds");
      case "zookeeper" ->
          measure(8, 4, List.of(AGENT_SYNC_ON_ZOOKEEPER, CURATOR), "rounds", "wakeups");
      case "jobs" -> jobs();
      case "fanout" ->
          new FanoutWorkload(setup.disk(), Math.min(MOST_FANOUT_TURNS, effort.turns()))
              .measure(1_000, earlier);
      case "files" -> new FilesWorkload(setup.disk()).measure(Effort.QUICK.turns());
      case "prompts" -> new PromptsWorkload(setup.disk()).measure(Effort.QUICK.turns());
      case "phases" -> new PhasesWorkload(setup.disk()).measure(Effort.QUICK.turns(), earlier);
      case "guests" -> new GuestsWorkload(setup.disk()).measure(Effort.QUICK.turns());
      case "results" -> new ResultsWorkload(setup.disk()).measure(Effort.QUICK.turns());
      case "nightly" -> nightly();
      case "postgresql" -> postgres();
      case "dbos" -> DbosWorkload.measure(setup.disk(), Math.max(DBOS_TURNS, effort.turns()));
      case "list" -> list(10_000);
      case "report" ->
          new ReportWorkload(setup.disk(), effort.finishedJobs())
              .measure(Effort.QUICK.turns(), earlier);
      default -> throw new IllegalArgumentException("Unknown workload: " + workload + ".");
    }
  }

  private void nightly() throws IOException {
    NightlyWorkload workload = new NightlyWorkload(setup.disk(), NightlyWorkload.NIGHTS);
    workload.measureRuns().forEach(System.out::println);
    workload.measureCheck(Effort.QUICK.turns()).forEach(System.out::println);
  }

  /** Measures processes that have worked for a while. */
  private void measure(int agents, int processes, List<PeerKind> kinds, String... orders)
      throws IOException {
    List<Contender> all = contenders(kinds);
    List<Contender> contenders = new ArrayList<>(all);
    warmUp(contenders, agents, processes);
    int parts = earlier.isEmpty() ? 1 : PARTS;
    for (String order : orders) {
      String unit = order.equals("rounds") ? "rounds/s" : "wake-up time in µs";
      print(
          effort.turns() * parts,
          unit + where(agents, processes),
          contenders,
          each -> each.measure(order, effort.span().dividedBy(parts)));
    }
    if (!earlier.isEmpty()) {
      // Other work on the machine changes it less than the number of rounds.
      print(
          "µs of CPU time per round" + where(agents, processes),
          contenders,
          each -> each.measureProcessorTime(effort.span()));
    }
    all.forEach(Contender::close);
  }

  /** In turn, too: agents that wait while all others warm up would lose their compiled code. */
  private void warmUp(List<Contender> contenders, int agents, int processes) throws IOException {
    Comparison.inTurn(
        1,
        contenders,
        each -> {
          each.start(agents, processes, effort.javaFlags());
          return each.measure("rounds", effort.span());
        });
    int turns = (int) effort.warmUp().dividedBy(effort.span());
    Comparison.inTurn(turns, contenders, each -> each.measure("rounds", effort.span()));
  }

  private void jobs() throws IOException {
    if (!earlier.isEmpty()) {
      System.err.println("bench: skipping jobs, which is compared only with invokeAll");
      return;
    }
    for (int workers : List.of(5, 50)) {
      JobWorkload.measure(setup.memory(), setup.disk(), workers, effort.turns(), effort.span())
          .forEach(System.out::println);
    }
  }

  private void postgres() throws IOException {
    List<Contender> all =
        contenders(
            List.of(
                PeerKind.AGENT_SYNC_ON_POSTGRESQL,
                PeerKind.AGENT_SYNC_ON_DURABLE_ZOOKEEPER,
                PeerKind.DURABLE_CURATOR,
                AGENT_SYNC_ON_ZOOKEEPER,
                CURATOR));
    List<Contender> contenders = new ArrayList<>(all);
    Comparison.Reading<Contender> rounds = each -> each.measure("rounds", effort.span());
    warmUp(contenders, 8, 4);
    int turns = Math.max(SERVER_TURNS, effort.turns());
    print(turns, "rounds/s" + where(8, 4), contenders, rounds);
    if (earlier.isEmpty()) {
      all.get(0).addWaiting(100);
      // At first they read each other's new sync points, and look for a cause.
      LockSupport.parkNanos(Duration.ofMinutes(1).toNanos());
      print(
          "server CPU in % of a core, with 100 other processes waiting",
          contenders.subList(0, 1), each -> each.server().measureLoad(Duration.ofSeconds(10)));
      print(turns, "rounds/s with 100 other processes waiting", contenders, rounds);
    }
    all.forEach(Contender::close);
  }

  /** Measures processes from their start on. */
  private void measureFresh(
      String measured, List<PeerKind> kinds, Comparison.Reading<Contender> reading)
      throws IOException {
    print(
        effort.turns() * (earlier.isEmpty() ? 1 : STARTS),
        measured,
        contenders(kinds),
        each -> {
          try (each) {
            return reading.take(each);
          }
        });
  }

  private static double firstRounds(Contender contender, int agents, Duration span)
      throws IOException {
    contender.start(agents, 4, List.of());
    return contender.measure("rounds", span);
  }

  private static String where(int agents, int processes) {
    return ", %d agents in %s".formatted(agents, processes == 1 ? "one JVM" : processes + " JVMs");
  }

  private void list(int points) throws IOException {
    List<Contender> contenders = contenders(List.of(AGENT_SYNC_AT_NEW_POINTS));
    Path directory = newDirectory();
    // The last is the earlier revision, if there is one. The present one reads what it has written.
    Contender last = contenders.getLast();
    last.runBriefly(directory, 1, points / AgentSyncPeer.NEW_POINTS);
    String listed = "seconds for `sync-diag list` of %,d sync points".formatted(points);
    print(
        listed,
        contenders,
        each -> {
          each.run("rm", "-rf", copy(directory, each));
          each.run("cp", "-r", directory.toString(), copy(directory, each));
          return list(each, copy(directory, each));
        });
    print(listed + ", repeated", contenders, each -> list(each, copy(directory, each)));
  }

  private static String copy(Path directory, Contender reader) {
    return directory + " for " + reader;
  }

  private static double list(Contender contender, String directory) throws IOException {
    String tool = contender.inHome("scripts/sync-diag");
    return contender.run(tool, "--store", directory + "/store", "list", "--json");
  }

  private Path newDirectory() throws IOException {
    return Files.createTempDirectory(setup.memory(), "");
  }

  /**
   * Returns each kind of peer, or the first kind as the present and the earlier revision have it.
   */
  private List<Contender> contenders(List<PeerKind> kinds) {
    List<Contender> contenders = new ArrayList<>();
    if (earlier.isEmpty()) {
      for (PeerKind kind : kinds) {
        contenders.add(new Contender(kind.title(), kind, HERE, setup));
      }
    } else {
      PeerKind kind = kinds.get(0);
      Path home = Path.of(earlier);
      contenders.add(new Contender(kind.title(), kind, HERE, setup));
      contenders.add(new Contender(kind.title() + ", " + home.getFileName(), kind, home, setup));
      contenders.get(1).useZooKeeperOf(contenders.get(0));
    }
    return contenders;
  }

  private void print(
      String measured, List<Contender> contenders, Comparison.Reading<Contender> reading)
      throws IOException {
    print(effort.turns(), measured, contenders, reading);
  }

  private static void print(
      int turns, String measured, List<Contender> contenders, Comparison.Reading<Contender> reading)
      throws IOException {
    Comparison.inTurn(turns, contenders, reading).rows(measured).forEach(System.out::println);
  }
}
