package io.agentsync.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.thread.Threads;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Life;
import io.agentsync.journal.JournalStore.SessionInfo;
import io.agentsync.testkit.TortureContract;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The torture, while the server restarts or crashes every 90 s, and new processes judge all. */
@Tag("full-size-only")
@Tag("needs-idle-machine")
class PostgresTortureTest implements TortureContract {

  private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(2);
  private final List<SessionInfo> wronglyDead = new CopyOnWriteArrayList<>();
  private final AtomicInteger restarts = new AtomicInteger();
  private List<Future<?>> tasks;
  private TestServer server;
  private String location;

  @Override
  public String location() {
    return location;
  }

  @BeforeEach
  void start(@TempDir Path data) {
    server = new TestServer(data);
    // Short enough for a kill on another machine to be proven within a wait of 5 s.
    location = server.newLocation() + "&session-timeout=2s";
    tasks =
        List.of(
            threads.scheduleAtFixedRate(this::restart, 12, 90, TimeUnit.SECONDS),
            threads.scheduleWithFixedDelay(this::judge, 0, 300, TimeUnit.MILLISECONDS));
  }

  private void restart() {
    if (restarts.incrementAndGet() % 2 == 0) {
      server.crash();
    } else {
      server.restart();
    }
  }

  private void judge() {
    try (JournalStore observer = TestServer.open(TestServer.apart(location))) {
      List<SessionInfo> all = observer.sessions();
      all.stream()
          .filter(it -> it.life() == Life.DEAD && it.ended().isEmpty() && runs(it))
          .forEach(wronglyDead::add);
    }
  }

  /** A zombie has no command. */
  private static boolean runs(SessionInfo session) {
    return ProcessHandle.of(session.holder().orElseThrow().pid())
        .flatMap(it -> it.info().command())
        .isPresent();
  }

  @AfterEach
  void noLivingProcessWasDead() throws Exception {
    List<Future<?>> failed = tasks.stream().filter(Future::isDone).toList();
    Threads.stop(threads);
    server.close();
    for (Future<?> task : failed) {
      task.get();
    }
    assertThat(restarts).hasPositiveValue();
    assertThat(wronglyDead).isEmpty();
  }
}
