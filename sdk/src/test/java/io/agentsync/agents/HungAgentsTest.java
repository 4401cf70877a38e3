package io.agentsync.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SynchronizedAgentRegistry;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.Cause;
import io.agentsync.model.Severity;
import io.agentsync.model.ThreadEvidence;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Agents hang in other JVMs, and this one reads from the store what they are doing. */
@Tag("needs-time")
@Timeout(120)
@DisabledOnOs(OS.WINDOWS)
class HungAgentsTest {

  private static final String OWN_CODE = "HungAgentsMain\\S+\\(HungAgentsMain.java:\\d+\\)";

  /** Some of the agents keep their carrier while they are blocked. */
  private static final String CARRIERS = "-Djdk.virtualThreadScheduler.parallelism=4";

  private static FileChannel lockFile;
  private static Both shared;

  /** Has more virtual threads than a full dump may have, and one that keeps running. */
  private static Jvm crowded;

  @TempDir private Path directory;

  @BeforeAll
  static void startAgents(@TempDir Path directory) throws IOException {
    lockFile =
        FileChannel.open(
            directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    lockFile.lock();
    String agents =
        "http url socket future queue latch process pipe stdin file sleep monitors behind held locks"
            + " left right mixed trylock return handover pooled-meet pooled-async pooled-return"
            + " forked-meet stage derived unnamed-sleep saver publisher";
    String commonPool = "-Djava.util.concurrent.ForkJoinPool.common.parallelism=2";
    Path other = Files.createDirectory(directory.resolve("virtual"));
    Files.createLink(other.resolve("lock"), directory.resolve("lock"));
    shared =
        new Both(
            new Jvm(directory, agents + " poll", commonPool),
            new Jvm(other, agents, commonPool, "-Dvirtual", CARRIERS));
    crowded =
        new Jvm(
            Files.createDirectory(directory.resolve("crowded")),
            "poll left right saver publisher",
            "-Dvirtual",
            "-Didle=6000");
  }

  @AfterAll
  static void stopAgents() throws Exception {
    shared.platform().close();
    shared.virtual().close();
    crowded.close();
    lockFile.close();
  }

  @ParameterizedTest
  @CsvSource({
    "http, is blocked on the network in HttpClient.send",
    "url, is blocked on the network in HttpURLConnection.getInputStream",
    "socket, is blocked on the network in Socket\\$SocketInputStream.read",
    "future, is blocked in Future.get",
    "queue, is blocked in LinkedBlockingQueue.take",
    "latch, is blocked in CountDownLatch.await",
    "stage, is waiting for a future in CompletableFuture.get",
    "derived, is waiting at a sync point in CompletableFuture.get",
    "process, is blocked in Process.waitFor",
    "file, is blocked on a lock in FileChannel.lock",
    "sleep, is blocked in Thread.sleep",
    "left, is deadlocked with thread right in ReentrantLock.lock",
    "locks, is deadlocked with thread rival in ReentrantLock.lock",
    "trylock, is blocked on a lock held by thread rival in ReentrantLock.tryLock"
  })
  void namesTheBlockingCallAndItsCaller(String agent, String what) throws Exception {
    shared.awaitDescription(
        agent, "its thread %s %s, called from %s".formatted(agent, what, OWN_CODE));
  }

  @ParameterizedTest
  @CsvSource({"stdin, System.in.read", "pipe, ProcessPipeInputStream.read"})
  void namesTheStreamThatIsBeingRead(String agent, String call) throws Exception {
    shared.awaitDescription(
        agent, ".* is blocked in (%s), called from %s".formatted(call, OWN_CODE));
  }

  @Test
  void reportsADeadlockOfMonitors() throws Exception {
    shared.awaitDescription("monitors", ".* is deadlocked with thread reaper in " + OWN_CODE);
  }

  @Test
  void reportsAThreadThatWaitsBehindADeadlock() throws Exception {
    shared.awaitDescription("behind", ".* held by the deadlocked thread monitors in " + OWN_CODE);
  }

  @Test
  void namesTheVirtualThreadThatHoldsAMonitor() throws Exception {
    shared.awaitDescription("held", ".* is blocked on a lock held by thread holder in " + OWN_CODE);
  }

  @Test
  void reportsAPollingThreadAsSleeping() throws Exception {
    new Both(shared.platform(), crowded)
        .awaitDescription("poll", ".* is blocked in Thread.sleep, called from " + OWN_CODE);
  }

  @Test
  void reportsADeadlockOfALockAndAMonitor() throws Exception {
    shared.awaitDescription("mixed", ".* is deadlocked with thread helper in ReentrantLock.lock.*");
  }

  @Test
  void reportsADeadlockOfLocksBesideManyVirtualThreads() throws Exception {
    crowded.awaitDescription("left", ".* is deadlocked with thread right in .*");
  }

  @Test
  void seesTheWorkOfAVirtualThreadDuringAWait() throws Exception {
    shared.platform().awaitCause("one of them is still working");
    shared.virtual().awaitCause("one of them is still working");
  }

  @Test
  void besideManyVirtualThreadsADeadlockOfWaitsIsOnlyPossible() throws Exception {
    assertThat(crowded.awaitCause("virtual threads that could not be examined").severity())
        .isEqualTo(Severity.INFO);
  }

  @Test
  void reportsAThreadThatHasEnded() throws Exception {
    shared.awaitDescription("return", "its thread return has ended without closing the agent");
  }

  @Test
  void reportsAThreadThatIsBackInItsPool() throws Exception {
    shared.awaitDescription(
        "pooled-return", ".* has finished its task without closing the agent.*");
  }

  @Test
  void followsTheThreadThatLastCalledTheAgent() throws Exception {
    shared.awaitDescription("handover", "its thread successor is blocked in Thread.sleep.*");
  }

  @ParameterizedTest
  @CsvSource({
    "pooled-meet, agents",
    "pooled-async, agents",
    "forked-meet, ForkJoinPool.commonPool"
  })
  void namesThePoolOfAnAgentThatWaitsAtASyncPoint(String agent, String pool) throws Exception {
    for (Jvm jvm : List.of(shared.platform(), shared.virtual())) {
      assertThat(jvm.await(agent, it -> it.state() == ThreadEvidence.State.AT_SYNC_POINT).pool())
          .contains(pool);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"-Dall.modules", "--limit-modules=java.base"})
  @Tag("full-size-only")
  void tellsComputingFromTheNetwork_alsoWithoutJavaManagement(String option) throws Exception {
    try (Jvm jvm = new Jvm(directory, "compute socket", option)) {
      jvm.awaitDescription("compute", "its thread compute is computing.*");
      jvm.awaitDescription("socket", ".* is blocked on the network in .*, called from " + OWN_CODE);
    }
  }

  @Test
  @Tag("full-size-only")
  void reportsTimeLostToGarbageCollection() throws Exception {
    try (Jvm jvm = new Jvm(directory, "gc", "-XX:+UseSerialGC")) {
      jvm.awaitDescription(
          "gc",
          ".*; when last sampled, its JVM was spending \\d+% of its time on garbage collection");
    }
  }

  @Test
  void samplesAgainAfterTheHeapWasFull() throws Exception {
    try (Jvm jvm = new Jvm(directory, "oom", "-Xmx24m", "-XX:+UseSerialGC")) {
      jvm.awaitDescription("oom", ".* is blocked in CountDownLatch.await.*");
    }
  }

  @Test
  void namesAVirtualThreadWithoutANameByItsNumber() throws Exception {
    shared.awaitDescription("unnamed-sleep", "its thread #\\d+ is blocked in Thread.sleep.*");
  }

  /** The same agents on platform threads and on virtual threads, which get the same answers. */
  private record Both(Jvm platform, Jvm virtual) {
    void awaitDescription(String agent, String pattern) throws Exception {
      platform.awaitDescription(agent, pattern);
      virtual.awaitDescription(agent, pattern);
    }
  }

  private static final class Jvm implements AutoCloseable {
    private final Process process;
    private final Path output;
    private final Path store;
    private final SynchronizedAgentRegistry registry;

    Jvm(Path directory, String agents, String... options) throws IOException {
      List<String> command = new ArrayList<>();
      command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
      command.addAll(List.of(options));
      command.addAll(List.of("-cp", System.getProperty("java.class.path")));
      command.addAll(List.of(HungAgentsMain.class.getName(), directory.toString()));
      command.addAll(List.of(agents.split(" ")));
      output = directory.resolve("output");
      ProcessBuilder builder = new ProcessBuilder(command);
      builder.environment().remove("AGENT_SYNC_SAMPLING");
      process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
      store = directory.resolve("store");
      registry = SynchronizedAgentRegistry.open(store);
    }

    void awaitDescription(String agent, String pattern) throws Exception {
      await(agent, it -> it.describe().matches(pattern));
    }

    Cause awaitCause(String words) throws InterruptedException {
      try (AgentSynchronizer sync = AgentSynchronizer.open(store)) {
        while (true) {
          for (Cause cause : sync.diagnoseAll().causes()) {
            if (cause.toString().contains(words)) {
              return cause;
            }
          }
          Thread.sleep(200);
        }
      }
    }

    ThreadEvidence await(String agent, Predicate<ThreadEvidence> expected) throws Exception {
      long end = System.nanoTime() + Duration.ofSeconds(60).toNanos();
      while (true) {
        Optional<ThreadEvidence> evidence = registry.activity(agent).flatMap(AgentActivity::thread);
        if (evidence.filter(expected).isPresent()) {
          return evidence.get();
        }
        assertThat(process.isAlive() && System.nanoTime() - end < 0)
            .withFailMessage("%s has %s%n%s", agent, evidence, Files.readString(output))
            .isTrue();
        Thread.sleep(200);
      }
    }

    @Override
    public void close() {
      registry.close();
      process.destroyForcibly().onExit().join();
    }
  }
}
