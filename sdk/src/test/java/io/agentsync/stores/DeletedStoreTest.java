package io.agentsync.stores;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.SynchronizedAgentRegistry;
import io.agentsync.internal.follow.JobJournals;
import io.agentsync.internal.session.PrintedWarnings;
import io.agentsync.journal.Engines;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Durability;
import io.agentsync.model.Liveness;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The store is deleted once under a process with all kinds of agents. */
@Tag("needs-time")
class DeletedStoreTest {

  @TempDir static Path directory;
  private static Path store;
  private static Process program;
  private static AgentSynchronizer sync;
  private static Instant commandRegistered;
  private static String log = "";

  static final class Program {
    private Program() {}

    public static void main(String[] args) throws Exception {
      BufferedReader test = new BufferedReader(new InputStreamReader(System.in, UTF_8));
      try (AgentSynchronizer sync =
          AgentSynchronizer.builder().store(args[0]).sampling(false).build()) {
        sync.agent("silent").role("critic").capabilities("review").join();
        sync.inRun("r").agent("in-run").join();
        sync.job("j").agent("in-job").join();
        sync.agent("taken").join();
        sync.registry().registerAgent("listed", "", List.of());
        sync.registry()
            .registerProcess("command", "", List.of(), Map.of(), ProcessHandle.current());
        sync.registry().registerAgent("deregistered", "", List.of());
        Agent busy = sync.agent("busy").join();
        Agent closed = sync.agent("closed").join();
        System.out.println("registered");
        test.readLine();
        busy.doing("writing");
        closed.close();
        sync.registry().deregisterAgent("deregistered");
        System.out.println("reported");
        test.readLine();
      }
    }
  }

  @BeforeAll
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  static void deleteTheStore() throws Exception {
    store = directory.resolve("store");
    program =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dslf4j.provider=" + PrintedWarnings.class.getName(),
                "-cp",
                System.getProperty("java.class.path"),
                Program.class.getName(),
                store.toString())
            .redirectErrorStream(true)
            .start();
    BufferedReader output = program.inputReader(UTF_8);
    readUntil(output, "registered");
    try (SynchronizedAgentRegistry before = SynchronizedAgentRegistry.open(store)) {
      commandRegistered = before.getAgent("command").orElseThrow().registeredAt();
    }
    // The new store is prepared elsewhere, so that the name is taken before the program notices.
    Path next = directory.resolve("next");
    try (SynchronizedAgentRegistry other = SynchronizedAgentRegistry.open(next)) {
      other.registerUnattended("taken", "newcomer", List.of());
    }
    replaceStore(next, output);
    readUntil(output, "could not register");
    sync = AgentSynchronizer.open(store);
  }

  private static void replaceStore(Path next, BufferedReader output) throws Exception {
    Files.move(store, directory.resolve("deleted"));
    program.getOutputStream().write('\n');
    program.getOutputStream().flush();
    readUntil(output, "reported");
    Files.move(next, store);
  }

  private static void readUntil(BufferedReader output, String text) throws Exception {
    while (!log.contains(text)) {
      String line = output.readLine();
      assertThat(line).as(log).isNotNull();
      log += line + "\n";
    }
  }

  @AfterAll
  static void stop() throws Exception {
    program.destroyForcibly().waitFor();
    if (sync != null) {
      sync.close();
    }
  }

  private static AgentInfo agent(String name) {
    return sync.registry().getAgent(name).orElseThrow();
  }

  @Test
  void r08_theAgentsThatAreStillRunningAreRegisteredAgain() {
    assertThat(sync.registry().agents())
        .allMatch(it -> it.liveness() == Liveness.ALIVE)
        .extracting(AgentInfo::agentId)
        .containsExactly("busy", "command", "in-run", "listed", "silent", "taken");
  }

  @Test
  void r08_anAgentKeepsItsProfile() {
    assertThat(agent("silent").role()).isEqualTo("critic");
    assertThat(agent("silent").syncCapabilities()).isEqualTo(Set.of("review"));
  }

  @Test
  void r08_anActionFromWhileTheStoreWasGoneIsKept() {
    assertThat(agent("busy").lastAction()).contains("writing");
  }

  @Test
  void r08_aCommandKeepsTheTimeByWhichExecRecognizesIt() {
    assertThat(agent("command").registeredAt()).isEqualTo(commandRegistered);
  }

  @Test
  void r08_aJobBecomesCurrentAgain_withItsAgents() {
    try (JournalStore files = Engines.open(store.toString(), Durability.PROCESS)) {
      assertThat(files.list(JobJournals.CURRENT)).containsExactly(JobJournals.CURRENT.journal("j"));
    }
    assertThat(sync.job("j").synchronizer().registry().getAgent("in-job")).isPresent();
  }

  @Test
  void r08_aNameThatWasTakenStaysWithItsNewHolder() {
    assertThat(agent("taken").role()).isEqualTo("newcomer");
  }

  @Test
  void r08_theLogSaysWhatWasLost() {
    assertThat(log).contains("in-job of job j", "history is lost", "could not register taken");
  }
}
