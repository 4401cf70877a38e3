package io.agentsync.benchmark;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares jobs with the workflows of DBOS Transact. Each side is a {@link JobService} with a new
 * database of its own, on one server. Autovacuum is off, so no plan is repaired along the way.
 */
final class DbosWorkload {

  private static final String DBOS_CLASSES =
      "benchmark/target/classes:benchmark/dbos/target/classes:benchmark/dbos/target/lib/*";

  private static final int WARM_UP_TURNS = 2;
  private static final Load WARM_UP = new Load(1_000, 8);
  private static final List<Load> MEASURED = List.of(new Load(150, 1), new Load(400, 16));

  /** The work of one turn. */
  private record Load(int jobs, int callers) {
    double jobsPerSecond(Side side) throws IOException {
      return jobs / side.secondsFor("run " + jobs + " " + callers);
    }
  }

  private record Side(String title, Process process) implements AutoCloseable {
    static Side start(String title, String classPath, String main, int port) throws IOException {
      return new Side(
          title,
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-Dorg.slf4j.simpleLogger.defaultLogLevel=error",
                  "-cp",
                  classPath,
                  JobService.class.getPackageName() + "." + main,
                  Integer.toString(port))
              .redirectError(Redirect.INHERIT)
              .start());
    }

    double secondsFor(String order) throws IOException {
      Writer orders = process.outputWriter();
      orders.write(order + "\n");
      orders.flush();
      BufferedReader answers = process.inputReader();
      String answer = answers.readLine();
      if (answer == null) {
        throw new IOException("its process exited unexpectedly");
      }
      return Double.parseDouble(answer);
    }

    @Override
    public void close() {
      process.destroyForcibly().onExit().join();
    }

    @Override
    public String toString() {
      return title;
    }
  }

  private DbosWorkload() {}

  /** Prints the rows of the table. */
  static void measure(Path disk, int turns) throws IOException {
    String ownClasses = System.getProperty("java.class.path");
    try (Server server = Server.postgres("scripts/postgresql", disk, "-c", "autovacuum=off");
        Side ours = Side.start("agent-sync", ownClasses, "AgentSyncJobs", server.port());
        Side theirs = Side.start("DBOS Transact", DBOS_CLASSES, "DbosJobs", server.port())) {
      List<Side> sides = new ArrayList<>(List.of(ours, theirs));
      Comparison.inTurn(WARM_UP_TURNS, sides, WARM_UP::jobsPerSecond);
      int finished = WARM_UP_TURNS * WARM_UP.jobs();
      for (Load load : MEASURED) {
        String callers = load.callers() == 1 ? "1 caller" : load.callers() + " callers";
        print("jobs/s in PostgreSQL, " + callers, turns, sides, load::jobsPerSecond);
        finished += turns * load.jobs();
      }
      Comparison.inTurn(1, sides, side -> side.secondsFor("hold"));
      String listing =
          "ms to list %d running jobs among %,d".formatted(JobService.HELD_JOBS, finished);
      Comparison.Reading<Side> millis = side -> 1_000 * side.secondsFor("list");
      print(listing + ", the first time (one run)", 1, sides, millis);
      print(listing + ", repeated", turns, sides, millis);
    }
  }

  private static void print(
      String measured, int turns, List<Side> sides, Comparison.Reading<Side> reading)
      throws IOException {
    Comparison.inTurn(turns, sides, reading).rows(measured).forEach(System.out::println);
  }
}
