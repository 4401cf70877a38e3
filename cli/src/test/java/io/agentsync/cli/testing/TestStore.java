package io.agentsync.cli.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.model.SyncResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/** A store with sync points in any state, created by the SDK. */
public final class TestStore implements AutoCloseable {

  public static final Set<String> AB = Set.of("a", "b");

  private final Path directory;
  private final AgentSynchronizer synchronizer;

  public TestStore(Path directory) {
    this.directory = directory;
    this.synchronizer = AgentSynchronizer.open(directory);
  }

  public TestStore ready(String id) {
    synchronizer.createSyncPoint(id, AB);
    return this;
  }

  /** Agent a waits for agent b, for ten minutes. */
  public TestStore waiting(String id) {
    var _ = synchronizer.joinOrCreateSyncPoint(id, "a", AB, Duration.ofMinutes(10));
    awaitArrival(id, "a");
    return this;
  }

  public void awaitArrival(String id, String agent) {
    long maxWait = System.nanoTime() + Duration.ofSeconds(30).toNanos();
    long pauseMillis = 1;
    while (synchronizer.survey().syncPoints().stream()
        .noneMatch(point -> point.syncId().equals(id) && point.arrived().contains(agent))) {
      if (System.nanoTime() > maxWait) {
        throw new AssertionError(agent + " has not arrived at " + id + " in 30 s");
      }
      // Frequent surveys would take the processor from an agent whose JVM is still starting.
      LockSupport.parkNanos(Duration.ofMillis(pauseMillis).toNanos());
      pauseMillis = Math.min(2 * pauseMillis, 50);
    }
  }

  /** Agent a waits for agent b past the deadline, and no process has ended the generation. */
  public TestStore overdue(String id) throws IOException {
    waiting("waits");
    String tenMinutes = "\"timeoutMillis\":600000";
    String waits = Files.readString(journal("waits"));
    assertThat(waits).contains(tenMinutes);
    Files.writeString(journal(id), waits.replace(tenMinutes, "\"timeoutMillis\":1"));
    return this;
  }

  public TestStore completed(String id) {
    CompletableFuture<SyncResult> a = synchronizer.joinOrCreateSyncPoint(id, "a", AB);
    synchronizer.joinOrCreateSyncPoint(id, "b", AB).join();
    a.join();
    return this;
  }

  public TestStore timedOut(String id) {
    synchronizer.joinOrCreateSyncPoint(id, "a", AB, Duration.ofMillis(1)).join();
    return this;
  }

  public TestStore aborted(String id, String reason) {
    ready(id);
    synchronizer.abortSync(id, reason);
    return this;
  }

  /** The journal has a line that is no record. */
  public TestStore damaged(String id) throws IOException {
    ready(id);
    Files.writeString(journal(id), "no record\n", StandardOpenOption.APPEND);
    return this;
  }

  /** No line of the journal is a record. */
  public TestStore ruined(String id) throws IOException {
    ready(id);
    Files.writeString(journal(id), "\nno record\n\0\0\0\n");
    return this;
  }

  /** The path of the journal is a directory. */
  public TestStore unreadable(String id) throws IOException {
    Files.createDirectories(journal(id));
    return this;
  }

  public AgentSynchronizer synchronizer() {
    return synchronizer;
  }

  private Path journal(String id) {
    return directory.resolve("syncpoints").resolve(id + ".jsonl");
  }

  @Override
  public void close() {
    synchronizer.close();
  }
}
