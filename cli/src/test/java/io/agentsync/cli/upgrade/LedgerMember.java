package io.agentsync.cli.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.agentsync.AgentSynchronizer;
import io.agentsync.Phases;
import io.agentsync.SynchronizedAgent;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/** A member of a {@link MixedTeam}, which appends its work to the {@link TeamLedger}. */
final class LedgerMember extends SynchronizedAgent {

  static final List<String> TEAM = List.of("crawler", "scorer", "publisher");
  static final List<String> PHASES = List.of("collect", "process", "publish");

  /** The phase in which the test can hold a member. It is neither the first nor the last. */
  static final String HELD_AT = "process";

  /** In a container, every member has the same process ID, so the test passes on another one. */
  private static final String PID =
      System.getenv().getOrDefault("HOST_PID", Long.toString(ProcessHandle.current().pid()));

  private final Path directory;

  /** Takes the member's name, the store, and the directory of the ledger. */
  private LedgerMember(String[] arguments) {
    super(
        arguments[0],
        AgentSynchronizer.builder().store(arguments[1]).timeout(Duration.ofMinutes(10)).build());
    this.directory = Path.of(arguments[2]);
  }

  public static void main(String[] arguments) throws Exception {
    new LedgerMember(arguments).runAsProcess();
  }

  private void runAsProcess() throws Exception {
    Thread orphanGuard = new Thread(LedgerMember::endWithTheTest);
    orphanGuard.setDaemon(true);
    orphanGuard.start();
    waitForName(refusal -> System.err.println(refusal.getMessage()));
    execute();
  }

  @Override
  protected boolean validateConfig() {
    return TEAM.contains(getName());
  }

  @Override
  protected Map<String, Object> run() throws IOException, InterruptedException {
    Files.createFile(directory.resolve(PID + ".registered"));
    Phases phases = joinPhases(Set.copyOf(TEAM), PHASES.toArray(String[]::new));
    while (true) {
      log("begins", phases);
      work(phases.current());
      log("finished", phases);
      phases.advance();
    }
  }

  private void work(String phase) throws IOException, InterruptedException {
    Thread.sleep(ThreadLocalRandom.current().nextInt(20));
    Path request = directory.resolve(getName() + ".hold");
    if (phase.equals(HELD_AT) && Files.exists(request)) {
      Path held = Files.move(request, directory.resolve(getName() + ".held"));
      while (Files.exists(held)) {
        Thread.sleep(10);
      }
    }
  }

  /** Makes one write, so that the lines of different processes do not mix. */
  private void log(String event, Phases phases) throws IOException {
    String line =
        PID + " " + getName() + " " + event + " " + phases.current() + " " + phases.round() + "\n";
    Files.write(directory.resolve("ledger"), line.getBytes(UTF_8), StandardOpenOption.APPEND);
  }

  private static void endWithTheTest() {
    try {
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      // The input has ended either way.
    }
    Runtime.getRuntime().halt(1);
  }
}
