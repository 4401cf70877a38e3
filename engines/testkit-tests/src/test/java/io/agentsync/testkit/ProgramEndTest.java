package io.agentsync.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import io.agentsync.internal.thread.Threads;
import io.agentsync.journal.Engines;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Life;
import io.agentsync.model.Durability;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs programs as {@code mvn exec:java} does, in their own thread group and class loader. */
@Tag("needs-time")
@Timeout(120)
class ProgramEndTest {

  /** Less than the idle time of a pool, and than the interval between heartbeats. */
  private static final long PROMPTLY_NANOS = Duration.ofSeconds(7).toNanos();

  @TempDir Path store;

  private final List<Throwable> uncaught = new CopyOnWriteArrayList<>();

  /** Stands for the group "main", so that the threads of other tests are not in it. */
  private final ThreadGroup launcher =
      new ThreadGroup(systemGroup(), "launcher") {
        @Override
        public void uncaughtException(Thread thread, Throwable error) {
          uncaught.add(error);
        }
      };

  private final ThreadGroup group = new ThreadGroup(launcher, "program");
  private URLClassLoader loader;
  private Function<String, Callable<?>> program;

  @BeforeEach
  @SuppressWarnings("unchecked")
  void load() throws Exception {
    List<URL> urls = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      urls.add(Path.of(entry).toUri().toURL());
    }
    loader = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    program =
        (Function<String, Callable<?>>)
            loader.loadClass(Program.class.getName()).getConstructor(Path.class).newInstance(store);
  }

  @AfterEach
  void close() throws IOException {
    ((Closeable) program).close();
    loader.close();
  }

  @Test
  void closingEndsAllThreads() throws Exception {
    run("job");
    run("close");

    assertThat(survivors(launcher)).isEmpty();
  }

  @Test
  void theThreadOfAStageEndsWithTheProgram() throws Exception {
    assertThat(run("stage")).isEqualTo("agent-sync-stages");
    run("close");
    group.interrupt();

    assertThat(survivors(group)).isEmpty();
  }

  @Test
  void anUnclosedSessionEndsWithTheProgram() throws Exception {
    run("agent");

    group.interrupt();

    assertThat(survivors(group)).isEmpty();
    assertThat(hasLiveSession()).isFalse();
    assertThat(uncaught).isEmpty();
  }

  @Test
  void theSessionStaysUntilAnAgentOnADaemonThreadHasEnded() throws Exception {
    run("daemon agent");

    group.interrupt();
    Thread.sleep(300);

    assertThat(hasLiveSession()).isTrue();
    program.apply("release").call();
    assertThat(survivors(group)).isEmpty();
    assertThat(hasLiveSession()).isFalse();
  }

  @Test
  void anInterruptDoesNotEndTheSessionOfAProgramThatIsStillRunning() throws Exception {
    run("agent");

    run("interrupt");

    assertThat(hasLiveSession()).isTrue();
  }

  @Test
  void anInterruptEndsIdleThreads_andALaterWaitStillEnds() throws Exception {
    runIn(launcher, "agent");

    launcher.interrupt();

    assertThat(survivors(launcher)).isEmpty();
    assertThat(runIn(launcher, "wait")).hasToString("TIMED_OUT");
  }

  @Test
  void anInterruptLeavesARunningAgentItsThreads() throws Exception {
    run("daemon agent");

    launcher.interrupt();
    Thread.sleep(500);

    assertThat(threads(launcher))
        .extracting(Thread::getName)
        .contains("agent-sync-heartbeats", "agent-sync-notifications");
  }

  @Test
  void aThreadThatOutlivesTheClassLoaderEndsSilently() throws Exception {
    Thread late = (Thread) run("late thread");
    loader.close();

    late.start();
    late.join();

    assertThat(uncaught).isEmpty();
  }

  private Object run(String step) throws Exception {
    return runIn(group, step);
  }

  private Object runIn(ThreadGroup in, String step) throws Exception {
    FutureTask<?> task = new FutureTask<>(program.apply(step));
    Thread main = new Thread(in, task);
    main.setDaemon(false);
    main.setContextClassLoader(loader);
    main.start();
    main.join();
    return task.get();
  }

  private boolean hasLiveSession() {
    try (JournalStore reader = Engines.open(store.toString(), Durability.PROCESS)) {
      return reader.sessions().stream().anyMatch(it -> it.life() == Life.ALIVE);
    }
  }

  private static List<Thread> survivors(ThreadGroup of) throws InterruptedException {
    long end = System.nanoTime() + PROMPTLY_NANOS;
    for (Thread thread : threads(of)) {
      TimeUnit.NANOSECONDS.timedJoin(thread, end - System.nanoTime());
    }
    return threads(of);
  }

  private static List<Thread> threads(ThreadGroup of) {
    Thread[] threads = new Thread[100];
    return Arrays.stream(threads, 0, of.enumerate(threads))
        .filter(it -> it.getName().startsWith("agent-sync-"))
        .toList();
  }

  private static ThreadGroup systemGroup() {
    ThreadGroup system = Thread.currentThread().getThreadGroup();
    while (system.getParent() != null) {
      system = system.getParent();
    }
    return system;
  }

  /** The steps of a program. It has its own class loader, so the test uses only the JDK's types. */
  public static final class Program implements Function<String, Callable<?>>, Closeable {
    private final Path store;
    private final CountDownLatch released = new CountDownLatch(1);
    private final List<AgentSynchronizer> opened = new CopyOnWriteArrayList<>();

    public Program(Path store) {
      this.store = store;
    }

    @Override
    public Callable<?> apply(String step) {
      return () -> take(step);
    }

    private Object take(String step) throws Exception {
      switch (step) {
        case "agent" -> sync().agent("a").run(me -> Thread.sleep(1200));
        case "daemon agent" -> startAgent();
        case "release" -> released.countDown();
        case "job" -> runJob();
        case "close" -> close();
        case "interrupt" -> {
          Thread.currentThread().getThreadGroup().interrupt();
          Threads.pause(Duration.ofMillis(300).toNanos());
        }
        case "wait" -> {
          return sync()
              .joinOrCreateSyncPoint("p", "a", Set.of("a", "b"), Duration.ofMillis(100))
              .get(30, TimeUnit.SECONDS)
              .outcome();
        }
        case "stage" -> {
          return sync()
              .joinOrCreateSyncPoint("p", "a", Set.of("a"))
              .thenApplyAsync(any -> Thread.currentThread().getName())
              .get();
        }
        case "late thread" -> {
          return Threads.daemon("late", this::sync);
        }
        default -> throw new IllegalArgumentException(step);
      }
      return step;
    }

    private AgentSynchronizer sync() {
      if (opened.isEmpty()) {
        opened.add(AgentSynchronizer.open(store));
      }
      return opened.get(0);
    }

    private void startAgent() {
      Agent agent = sync().agent("a").join();
      Threads.child(
              "agent",
              () -> {
                Threads.uninterruptibly(Long.MAX_VALUE, released::await);
                agent.close();
              })
          .start();
    }

    private void runJob() throws Exception {
      try (SyncJob job = sync().job("j")) {
        job.fanOut("f", List.of("a", "b"), String.class, (me, input) -> input).await();
      }
    }

    @Override
    public void close() {
      released.countDown();
      for (AgentSynchronizer sync : opened) {
        sync.close();
      }
    }
  }
}
