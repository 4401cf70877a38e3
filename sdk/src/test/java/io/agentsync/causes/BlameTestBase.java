package io.agentsync.causes;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SynchronizerBuilder;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Cause;
import io.agentsync.model.ManualTime;
import io.agentsync.model.SyncOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A store with a clock that stands still, for tests of the cause of a wait at sync point p. */
@Timeout(120)
public abstract class BlameTestBase {

  public static final Duration TIMEOUT = Duration.ofMinutes(5);

  @TempDir Path directory;
  public final ManualTime time = new ManualTime();
  public AgentSynchronizer sync;

  @BeforeEach
  void open() {
    sync = builder().build();
  }

  @AfterEach
  void close() {
    sync.close();
  }

  SynchronizerBuilder builder() {
    return AgentSynchronizer.builder().environment(Map.of()).store(directory).time(time);
  }

  void arrive(long after, String agent, String... others) {
    sync.arrive(
        "p", agent, Set.of(others), SyncOptions.builder().timeout(TIMEOUT).after(after).build());
  }

  void later(int seconds) {
    time.advance(Duration.ofSeconds(seconds));
  }

  void start(String agent) {
    sync.registry().registerUnattended(agent, "", List.of());
  }

  void exit(String agent, int code) {
    sync.registry().updateAgentStatus(agent, AgentStatus.ERROR, "exit code " + code);
  }

  Cause cause() {
    return sync.diagnoseSyncIssues("p").causes().get(0);
  }

  /** Lets the wait time out, and returns the cause of that. */
  Cause causeOfTimeout() {
    time.advance(
        Duration.between(time.now().wall(), sync.getSyncStatus("p").deadline().orElseThrow()));
    // Every operation ends an overdue generation first.
    sync.withdraw("p", sync.getSyncStatus("p").generation(), "nobody");
    return cause();
  }

  static String advice(Cause cause) {
    return cause.remedies().get(0).advice();
  }
}
