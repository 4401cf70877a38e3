package io.agentsync.agents;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.model.AgentActivity;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Runs agents that hang, each on a thread with the agent's name. The arguments are a directory and
 * the names of the agents, which say how they hang. With {@code -Dvirtual}, the threads are
 * virtual, and {@code -Didle} adds that many idle virtual threads.
 */
public final class HungAgentsMain {

  private static final Duration LONG = Duration.ofMinutes(10);

  private static final boolean VIRTUAL = System.getProperty("virtual") != null;

  private static final Object PLAN = new Object();
  private static final Object JOB = new Object();
  private static final Phaser MONITORS_TAKEN = new Phaser(3);
  private static final List<ReentrantLock> LOCKS =
      List.of(new ReentrantLock(), new ReentrantLock());
  private static final Phaser LOCKS_TAKEN = new Phaser(2);

  private static volatile List<long[]> hoard = new ArrayList<>();
  private static volatile Object[] chain;
  private static Path directory;
  private static AgentSynchronizer sync;

  private HungAgentsMain() {}

  private interface Work {
    void run() throws Exception;
  }

  public static void main(String[] args) throws Exception {
    directory = Path.of(args[0]);
    sync = AgentSynchronizer.open(directory.resolve("store"));
    for (int i = 0; i < Integer.getInteger("idle", 0); i++) {
      Thread.startVirtualThread(unchecked(() -> Thread.sleep(LONG)));
    }
    for (String name : List.of(args).subList(1, args.length)) {
      Runnable agent =
          name.equals("saver") || name.equals("publisher")
              ? unchecked(() ->
                  sync.agent(name).with("saver", "publisher").run(HungAgentsMain::waitInACycle))
              : unchecked(() -> hang(sync.agent(name).with("absent").join()));
      if (name.startsWith("unnamed")) {
        Thread.startVirtualThread(agent);
      } else if (name.startsWith("pooled")) {
        ExecutorService pool = Executors.newFixedThreadPool(1, thread("agents-1").factory());
        pool.execute(agent);
      } else if (name.startsWith("forked")) {
        ForkJoinPool.commonPool().execute(agent);
      } else {
        thread(name).start(agent);
      }
    }
    Thread.sleep(LONG.toMillis());
  }

  private static Thread.Builder thread(String name) {
    return (VIRTUAL ? Thread.ofVirtual() : Thread.ofPlatform()).name(name);
  }

  private static void hang(Agent agent) throws Exception {
    switch (agent.name().replaceFirst("^(unnamed|pooled|forked)-", "")) {
      case "http" -> Http.send(muteServer());
      case "url" -> muteServer().toURL().openConnection(Proxy.NO_PROXY).getInputStream();
      case "socket" ->
          new Socket(InetAddress.getLoopbackAddress(), muteServer().getPort())
              .getInputStream()
              .read();
      case "future" -> new FutureTask<>(() -> "").get();
      case "queue" -> new LinkedBlockingQueue<>().take();
      case "latch" -> new CountDownLatch(1).await();
      case "stage" ->
          sync.joinOrCreateSyncPoint("alone", agent.name(), Set.of(agent.name()))
              .thenRunAsync(unchecked(() -> Thread.sleep(LONG.toMillis())))
              .get();
      case "derived" ->
          sync.joinOrCreateSyncPoint("other", "other", Set.of("absent"), LONG)
              .thenRun(() -> {})
              .get();
      case "process" -> new ProcessBuilder("cat").start().waitFor();
      case "pipe" -> new ProcessBuilder("cat").start().getInputStream().read();
      case "stdin" ->
          new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine();
      case "file" -> FileChannel.open(directory.resolve("lock"), StandardOpenOption.WRITE).lock();
      case "sleep" -> Thread.sleep(LONG.toMillis());
      case "poll" -> {
        while (true) {
          Thread.sleep(50);
        }
      }
      case "compute" -> {
        while (true) {
          hoard = List.of();
        }
      }
      case "monitors" -> {
        thread("reaper").start(() -> takeMonitors(JOB, PLAN));
        takeMonitors(PLAN, JOB);
      }
      case "behind" -> {
        MONITORS_TAKEN.arriveAndAwaitAdvance();
        synchronized (PLAN) {
          agent.doing("unreachable");
        }
      }
      case "left" -> takeLocks(LOCKS);
      case "right" -> takeLocks(LOCKS.reversed());
      case "mixed" -> crossALockAndAMonitor();
      case "held" -> waitForAMonitorOf(Thread.ofVirtual().name("holder"));
      case "locks" -> crossLocks(ReentrantLock::lock);
      case "trylock" -> crossLocks(lock -> lock.tryLock(10, TimeUnit.MINUTES));
      case "meet" -> agent.at(agent.name()).within(LONG).meet();
      case "async" -> agent.at(agent.name()).within(LONG).meetAsync().get();
      case "handover" -> thread("successor").start(unchecked(() -> takeOver(agent)));
      case "gc" -> {
        for (int i = 0; i < 300_000; i++) {
          hoard.add(new long[1]);
        }
        while (true) {
          System.gc();
        }
      }
      case "oom" -> fillTheHeapForAWhile();
      case "return" -> {}
      default -> throw new IllegalArgumentException(agent.name());
    }
  }

  /** Keeps {@code java.net.http} out of the main class, which also runs without that module. */
  private static final class Http {
    static void send(URI server) throws Exception {
      HttpClient client = HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build();
      client.send(HttpRequest.newBuilder(server).build(), BodyHandlers.discarding());
    }
  }

  private static final List<ServerSocket> SERVERS = new ArrayList<>();

  private static synchronized URI muteServer() throws Exception {
    ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
    SERVERS.add(server);
    return new URI(
        "http",
        null,
        server.getInetAddress().getHostAddress(),
        server.getLocalPort(),
        "/",
        null,
        null);
  }

  private static void waitInACycle(Agent agent) throws Exception {
    if (agent.name().equals("saver")) {
      Thread.startVirtualThread(unchecked(() -> Thread.sleep(LONG)));
    }
    agent.at(agent.name().equals("saver") ? "left" : "right").within(LONG).meetAsync().get();
  }

  private static void takeOver(Agent agent) throws InterruptedException {
    agent.doing("continuing");
    Thread.sleep(LONG.toMillis());
  }

  private static void takeMonitors(Object first, Object second) {
    synchronized (first) {
      MONITORS_TAKEN.arriveAndAwaitAdvance();
      synchronized (second) {
        throw new AssertionError("not deadlocked");
      }
    }
  }

  @SuppressWarnings("LockNotBeforeTry") // The locks are meant to stay taken.
  private static void takeLocks(List<ReentrantLock> locks) {
    locks.getFirst().lock();
    LOCKS_TAKEN.arriveAndAwaitAdvance();
    locks.getLast().lock();
  }

  @SuppressWarnings("LockNotBeforeTry") // The lock is meant to stay taken.
  private static void crossALockAndAMonitor() {
    ReentrantLock lock = new ReentrantLock();
    Object monitor = new Object();
    Phaser taken = new Phaser(2);
    Runnable helper =
        () -> {
          lock.lock();
          taken.arriveAndAwaitAdvance();
          synchronized (monitor) {
            throw new AssertionError("not deadlocked");
          }
        };
    synchronized (monitor) {
      thread("helper").start(helper);
      taken.arriveAndAwaitAdvance();
      lock.lock();
    }
  }

  private static void waitForAMonitorOf(Thread.Builder holder) {
    Object monitor = new Object();
    Phaser taken = new Phaser(2);
    Work hold =
        () -> {
          synchronized (monitor) {
            taken.arriveAndAwaitAdvance();
            Thread.sleep(LONG);
          }
        };
    holder.start(unchecked(hold));
    taken.arriveAndAwaitAdvance();
    synchronized (monitor) {
      throw new AssertionError("not blocked");
    }
  }

  private interface Locking {
    void take(ReentrantLock lock) throws InterruptedException;
  }

  @SuppressWarnings("LockNotBeforeTry") // The locks are meant to stay taken.
  private static void crossLocks(Locking locking) throws InterruptedException {
    ReentrantLock mine = new ReentrantLock();
    ReentrantLock theirs = new ReentrantLock();
    Phaser taken = new Phaser(2);
    mine.lock();
    Work rival =
        () -> {
          theirs.lock();
          taken.arriveAndAwaitAdvance();
          mine.lock();
        };
    Thread.ofPlatform().name("rival").start(unchecked(rival));
    taken.arriveAndAwaitAdvance();
    locking.take(theirs);
  }

  private static void fillTheHeapForAWhile() throws InterruptedException {
    while (sync.registry().activity("oom").flatMap(AgentActivity::thread).isEmpty()) {
      Thread.sleep(500);
    }
    Thread.sleep(1);
    for (int size = 1 << 16; size > 0; ) {
      try {
        Object[] link = new Object[size];
        link[0] = chain;
        chain = link;
      } catch (OutOfMemoryError full) {
        size /= 4;
      }
    }
    Thread.sleep(6_000);
    chain = null;
    new CountDownLatch(1).await();
  }

  private static Runnable unchecked(Work work) {
    return () -> {
      try {
        work.run();
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
    };
  }
}
