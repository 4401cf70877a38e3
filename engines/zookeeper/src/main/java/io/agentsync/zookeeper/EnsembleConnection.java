package io.agentsync.zookeeper;

import io.agentsync.internal.thread.Threads;
import io.agentsync.model.StoreException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.api.CuratorEvent;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.ZooKeeper.States;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A store's connection to its ensemble. It is opened on first use, and Curator restores it after a
 * loss. Callers wait here until it is available.
 *
 * <p>A ZooKeeper client stops permanently if the ensemble rejects its credentials. After a backoff
 * period, the next caller creates a new client.
 */
final class EnsembleConnection implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(EnsembleConnection.class);
  private static final long NANOS_BETWEEN_CHECKS = Duration.ofSeconds(1).toNanos();
  private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);

  private final EnsembleLocation location;
  private final ClientSettings settings;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private volatile @Nullable CuratorFramework curator;
  private volatile boolean closed;
  private volatile boolean refused;

  /** When {@link #curator} was made, by {@link System#nanoTime}. */
  private long madeAt;

  /** When a refused client may be replaced, by {@link System#nanoTime}. */
  private volatile long retryAt;

  private Duration pause = Duration.ZERO;

  private final AtomicInteger stateChanges = new AtomicInteger();
  private volatile long stateChangedAt = System.nanoTime();

  /** The connected client; null while there is no connection. */
  private volatile @Nullable ZooKeeper client;

  EnsembleConnection(EnsembleLocation location, ClientSettings settings) {
    this.location = location;
    this.settings = settings;
  }

  /** Adds a listener that runs on every connection and reconnection. */
  void addListener(Runnable listener) {
    listeners.add(listener);
  }

  void removeListener(Runnable listener) {
    listeners.remove(listener);
  }

  /** Returns a number that changes whenever a connection is made or lost. */
  int stateChanges() {
    return stateChanges.get();
  }

  Duration sinceStateChange() {
    return Duration.ofNanos(System.nanoTime() - stateChangedAt);
  }

  boolean closed() {
    return closed;
  }

  /** Returns whether the ensemble has refused the credentials of this client. */
  boolean refused() {
    return refused;
  }

  /**
   * Returns the reason why the ZooKeeper client cannot be created, such as an invalid setting, or
   * null if it can.
   */
  @Nullable Exception failureToStart() {
    CuratorFramework present = curator;
    try {
      if (present != null && !closed) {
        present.getZookeeperClient().getZooKeeper();
      }
      return null;
    } catch (Exception e) {
      return e;
    }
  }

  /** Returns the client; null if it is not connected now. */
  @Nullable ZooKeeper client() {
    start();
    return client;
  }

  /**
   * Waits for a connection. An interrupt does not end the wait, and stays set.
   *
   * @param nanosLeft how long the wait may take
   * @return the client; null if there is no connection in time, or never will be
   */
  @Nullable ZooKeeper awaitClient(LongSupplier nanosLeft) {
    ZooKeeper connected = client();
    return connected == null ? awaitChange(nanosLeft) : connected;
  }

  private @Nullable ZooKeeper awaitChange(LongSupplier nanosLeft) {
    lock.lock();
    try {
      long end = System.nanoTime() + nanosLeft.getAsLong();
      while (client == null && !closed && !refused) {
        long nanos = end - System.nanoTime();
        if (nanos <= 0) {
          return null;
        }
        Threads.uninterruptibly(
            Math.min(nanos, NANOS_BETWEEN_CHECKS),
            (time, unit) -> client != null || closed || changed.await(time, unit));
        noteRefusal();
      }
      return client;
    } finally {
      lock.unlock();
    }
  }

  /** Drops a client after a failed request if it is disconnected: Curator may not know that yet. */
  void dropIfDisconnected(ZooKeeper failed) {
    lock.lock();
    try {
      if (failed.equals(client) && !failed.getState().isConnected()) {
        client = null;
        noteRefusal();
      }
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void close() {
    lock.lock();
    try {
      closed = true;
      client = null;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
    CuratorFramework open = curator;
    if (open != null) {
      open.close();
    }
  }

  /** Returns the backoff after a rejected login. It doubles with each consecutive rejection. */
  static Duration pauseAfter(Duration lastPause, Duration lifeOfClient) {
    Duration longer = lastPause.multipliedBy(2);
    if (longer.isZero() || lifeOfClient.compareTo(LONGEST_PAUSE) > 0) {
      return FIRST_PAUSE;
    }
    return longer.compareTo(LONGEST_PAUSE) < 0 ? longer : LONGEST_PAUSE;
  }

  private boolean needsClient() {
    return !closed && (curator == null || (refused && System.nanoTime() - retryAt >= 0));
  }

  private void start() {
    if (!needsClient()) {
      return;
    }
    CuratorFramework replaced = null;
    lock.lock();
    try {
      if (needsClient()) {
        replaced = curator;
        refused = false;
        madeAt = System.nanoTime();
        // An interrupt would end the client's event thread, and with it all responses.
        curator = Threads.startingDaemons(this::startClient);
      }
    } finally {
      lock.unlock();
    }
    if (replaced != null) {
      replaced.close();
    }
  }

  private CuratorFramework startClient() {
    CuratorFramework made = settings.newClient(location);
    made.getConnectionStateListenable().addListener(this::stateChanged);
    made.getCuratorListenable().addListener(this::onEvent);
    made.start();
    return made;
  }

  private void stateChanged(CuratorFramework from, ConnectionState state) {
    boolean connected = false;
    lock.lock();
    try {
      if (from.equals(curator)) {
        stateChanges.incrementAndGet();
        stateChangedAt = System.nanoTime();
        ZooKeeper present = state.isConnected() && !closed ? clientOf(from) : null;
        connected = present != null && present.getState().isConnected();
        client = connected ? present : null;
        changed.signalAll();
      }
    } finally {
      lock.unlock();
    }
    if (connected) {
      listeners.forEach(this::run);
    }
  }

  private @Nullable ZooKeeper clientOf(CuratorFramework from) {
    try {
      return from.getZookeeperClient().getZooKeeper();
    } catch (Exception e) {
      LOG.debug("No ZooKeeper client is available for {}.", location, e);
      return null;
    }
  }

  private void run(Runnable listener) {
    try {
      listener.run();
    } catch (StoreException e) {
      LOG.warn(
          "Reconnected to {}, but recovery failed and will be retried: {}", location, e.reason());
    }
  }

  private void onEvent(CuratorFramework from, CuratorEvent event) {
    WatchedEvent watched = event.getWatchedEvent();
    if (watched != null && watched.getState() == KeeperState.AuthFailed) {
      noteRefusal();
    }
  }

  /**
   * Records whether the client has stopped because its login was rejected. Only the client's state
   * is reliable: the {@code AuthFailed} event also fires when the client finds no login
   * configuration and continues without one, and some rejections fire no event.
   */
  private void noteRefusal() {
    lock.lock();
    try {
      CuratorFramework from = curator;
      ZooKeeper present = from == null || refused ? null : clientOf(from);
      if (present != null && present.getState() == States.AUTH_FAILED) {
        long now = System.nanoTime();
        pause = pauseAfter(pause, Duration.ofNanos(now - madeAt));
        retryAt = now + pause.toNanos();
        client = null;
        refused = true;
        changed.signalAll();
      }
    } finally {
      lock.unlock();
    }
  }
}
