package io.agentsync.internal.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.machine.Machine;
import io.agentsync.internal.machine.ProcessTable;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Life;
import io.agentsync.journal.JournalStore.Session;
import io.agentsync.model.Durability;
import io.agentsync.model.Moment;
import io.agentsync.testing.Eventually;
import io.agentsync.testing.NeedsProc;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a free lock proves, since a running process may have dropped it. */
@NeedsProc
@Tag("needs-time")
@Timeout(60)
class LivenessProbeTest {

  private static final Moment BEGAN = new Moment(Instant.EPOCH, Optional.empty(), 0);
  private static final String ELSEWHERE = "process=another-boot - 1 7 7\n";
  private static final Duration GRACE = Duration.ofSeconds(2);

  /** Opens a session, and prints its ID. It reads its lock file for each line of input. */
  static final class Owner {
    private Owner() {}

    public static void main(String[] args) throws IOException {
      Path directory = Path.of(args[0]);
      String id = storeIn(directory).openSession(BEGAN).id();
      Path lock = new DirectoryLayout(directory).sessions().resolve(id + ".lock");
      System.out.println(id);
      for (int order = System.in.read(); order >= 0; order = System.in.read()) {
        Files.readAllBytes(lock);
        System.out.println("read");
        while (order == 'l' && System.in.available() == 0) {
          Files.readAllBytes(lock);
        }
      }
    }
  }

  @TempDir Path directory;

  private final List<Process> processes = new ArrayList<>();
  private JournalStore store;
  private Path sessions;

  @BeforeEach
  void createStore() {
    store = storeIn(directory);
    store.openSession(BEGAN).close();
    sessions = new DirectoryLayout(directory).sessions();
  }

  @AfterEach
  void killProcesses() {
    processes.forEach(it -> it.destroyForcibly().onExit().join());
  }

  @Test
  void r02_aRunningProcessOverrulesAFreeLock() throws IOException {
    freeLock("a", of(start("sleep", "60").pid()), 60);

    assertThat(store.probe("a")).isEqualTo(Life.ALIVE);
  }

  @Test
  void r02_soDoesTheParentOfTheProbingProcess() throws IOException {
    freeLock("a", of(ProcessHandle.current().parent().orElseThrow().pid()), 60);

    assertThat(store.probe("a")).isEqualTo(Life.ALIVE);
  }

  @Test
  void r02_aProcessThatIsSeenToBeGoneIsDeadImmediately() throws IOException {
    freeLock("a", of(start("sleep", "60").pid()), 0);
    killProcesses();

    assertThat(timeToProveDead(() -> store.probe("a"))).isLessThan(GRACE);
  }

  @Test
  void r02_aReusedProcessIdIsDead() throws IOException {
    freeLock("a", of(start("sleep", "60").pid()).replace("\n", "0\n"), 0);

    assertThat(store.probe("a")).isEqualTo(Life.DEAD);
  }

  @Test
  void r02_anEndedSessionIsDeadImmediately_althoughItsProcessIsRunning() throws IOException {
    freeLock("a", of(start("sleep", "60").pid()) + "ended=2025-01-01T00:01:00Z\n", 0);

    assertThat(timeToProveDead(() -> store.probe("a"))).isLessThan(GRACE);
  }

  @Test
  void r02_aSessionThatCouldNotRecordItsEndIsDead_althoughItsProcessIsRunning() throws IOException {
    freeLock("a", of(start("sleep", "60").pid()), 0);
    Path lock = sessions.resolve("a.lock");

    LivenessLock.take(lock, lock).release();

    assertThat(store.probe("a")).isEqualTo(Life.DEAD);
  }

  @Test
  void r02_aSessionOfAnEarlierBootIsDeadImmediately() throws IOException {
    freeLock("a", ELSEWHERE + "kernel=boot-1\nhost=" + Machine.hostName() + "\n", 0);

    assertThat(timeToProveDead(() -> store.probe("a"))).isLessThan(GRACE);
  }

  @ParameterizedTest
  @ValueSource(strings = {ELSEWHERE, "", "kernel=own-boot\nhost=a-container\n"})
  void r02_aFreeLockOfAnUnseenProcessIsProofAfterTwoSeconds(String process) throws IOException {
    freeLock("a", process, 0);

    assertThat(timeToProveDead(() -> store.probe("a"))).isGreaterThanOrEqualTo(GRACE);
  }

  @Test
  void r02_aProcessWaitsOnlyOnceForADeath() throws IOException {
    freeLock("once", ELSEWHERE, -1);
    assertThat(store.probe("once")).isEqualTo(Life.DEAD);

    assertThat(timeToProveDead(() -> store.probe("once"))).isLessThan(GRACE.dividedBy(2));
  }

  /** A negative age is left when the clock is set back. */
  @ParameterizedTest
  @ValueSource(ints = {3, -60})
  void r02_aLockThatIsLongOverdueIsProofImmediately(int age) throws IOException {
    freeLock("a", ELSEWHERE, age);

    assertThat(timeToProveDead(() -> store.probe("a"))).isLessThan(GRACE);
  }

  @Test
  void r02_theWaitsForManySessionsOverlap() throws IOException {
    for (int i = 0; i < 50; i++) {
      freeLock("s" + i, ELSEWHERE, 0);
    }
    Duration total = Duration.ZERO;
    for (int i = 0; i < 50; i++) {
      String id = "s" + i;
      total = total.plus(timeToProveDead(() -> store.probe(id)));
    }

    assertThat(total).isLessThan(GRACE.multipliedBy(3));
  }

  @Test
  void r02_aWaitDelaysNoReadOfAnotherSession() throws Exception {
    freeLock("old", ELSEWHERE, 60);
    freeLock("recent", ELSEWHERE, 0);
    CompletableFuture<Life> waiting = CompletableFuture.supplyAsync(() -> store.probe("recent"));
    Thread.sleep(100);

    assertThat(timeToProveDead(() -> store.readSessions(Set.of("old")).get("old").info().life()))
        .isLessThan(GRACE.minusMillis(500));
    waiting.join();
  }

  @Test
  void r02_anOwnerTakesADroppedLockAgain_evenIfAProbeWasInTheWay() throws Exception {
    Process owner = startOwner();
    Path lock = sessions.resolve(owner.inputReader().readLine() + ".lock");
    try (FileChannel channel = FileChannel.open(lock)) {
      FileLock probe = null;
      while (probe == null) {
        order(owner, 'r');
        probe = channel.tryLock(0, Long.MAX_VALUE, true);
      }
      Thread.sleep(LivenessLock.RENEWAL_MILLIS * 3 / 2);
      probe.release();

      assertThat(Eventually.so(() -> isHeld(channel))).isTrue();
    }
  }

  @Test
  void r02_aRenewalNeverFreesTheLock() throws Exception {
    Path lock = sessions.resolve(startOwner().inputReader().readLine() + ".lock");
    long end = System.nanoTime() + Duration.ofMillis(2_500).toNanos();
    try (FileChannel channel = FileChannel.open(lock)) {
      while (System.nanoTime() - end < 0) {
        assertThat(isHeld(channel)).isTrue();
      }
    }
  }

  @Test
  void r02_anUnseenOwnerThatKeepsReadingItsLockIsAlive() throws Exception {
    Process owner = startOwner();
    String id = owner.inputReader().readLine();
    Path properties = sessions.resolve(id + ".properties");
    Files.writeString(properties, Files.readString(properties) + ELSEWHERE);
    order(owner, 'l');

    for (int i = 0; i < 4; i++) {
      assertThat(store.probe(id)).isEqualTo(Life.ALIVE);
    }
  }

  @Test
  void theRenewalsEndWithTheSession() {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    Session session = store.openSession(BEGAN);
    List<Thread> started =
        Thread.getAllStackTraces().keySet().stream()
            .filter(it -> it.getName().equals("agent-sync-lock") && !before.contains(it))
            .toList();

    session.close();

    // The others belong to tests that run at the same time.
    assertThat(Eventually.so(() -> started.stream().anyMatch(it -> !it.isAlive()))).isTrue();
  }

  private static boolean isHeld(FileChannel channel) {
    try (FileLock lock = channel.tryLock(0, Long.MAX_VALUE, true)) {
      return lock == null;
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private static Duration timeToProveDead(Supplier<Life> probe) {
    long start = System.nanoTime();
    assertThat(probe.get()).isEqualTo(Life.DEAD);
    return Duration.ofNanos(System.nanoTime() - start);
  }

  private static String of(long pid) {
    return "process=" + ProcessTable.identity(pid).orElseThrow() + "\n";
  }

  private void freeLock(String id, String properties, int secondsSinceRenewal) throws IOException {
    Files.writeString(
        sessions.resolve(id + ".properties"), "began=2025-01-01T00:00:00Z\npid=7\n" + properties);
    Files.setLastModifiedTime(
        Files.createFile(sessions.resolve(id + ".lock")),
        FileTime.from(Instant.now().minusSeconds(secondsSinceRenewal)));
  }

  private static void order(Process owner, char order) throws IOException {
    owner.getOutputStream().write(order);
    owner.getOutputStream().flush();
    assertThat(owner.inputReader().readLine()).isEqualTo("read");
  }

  private Process startOwner() throws IOException {
    return start(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:TieredStopAtLevel=1",
        "-cp",
        System.getProperty("java.class.path"),
        Owner.class.getName(),
        directory.toString());
  }

  private Process start(String... command) throws IOException {
    Process process = new ProcessBuilder(command).start();
    processes.add(process);
    return process;
  }

  private static JournalStore storeIn(Path directory) {
    return new DirectoryStore(
        new DirectoryLayout(directory), Durability.PROCESS, Optional.of("boot-2"));
  }
}
