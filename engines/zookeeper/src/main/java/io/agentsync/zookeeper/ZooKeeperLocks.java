package io.agentsync.zookeeper;

import io.agentsync.internal.machine.Machine;
import io.agentsync.journal.JournalStore.Holder;
import io.agentsync.journal.JournalStore.StoreLock;
import io.agentsync.model.StoreBusyException;
import io.agentsync.model.StoreException;
import io.agentsync.zookeeper.EnsembleClient.UnansweredException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.NoNodeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Locks between processes, by ZooKeeper's usual recipe: a queue of ephemeral sequential znodes, of
 * which the first one holds the lock. Each process watches only the znode before its own.
 *
 * <p>Curator's mutex follows the same recipe, but an interrupt ends its wait, an outage can make it
 * wait longer than the caller allows, and only the locking thread can release it.
 */
final class ZooKeeperLocks {

  private static final Logger LOG = LoggerFactory.getLogger(ZooKeeperLocks.class);

  private final EnsembleClient client;
  private final Znodes znodes;
  private final ZnodePaths paths;

  /** Tokens of znodes that could not be deleted yet, with the purposes of their locks. */
  private final Map<String, String> unreleased = new ConcurrentHashMap<>();

  ZooKeeperLocks(Znodes znodes, ZnodePaths paths) {
    this.client = znodes.client();
    this.znodes = znodes;
    this.paths = paths;
  }

  /**
   * Takes a lock.
   *
   * @throws StoreBusyException if another process holds it for all of the time
   */
  StoreLock take(String purpose, Duration maxWait) {
    return take(purpose, maxWait, Znodes.newToken());
  }

  /** Takes a lock with a token that no other caller uses. */
  StoreLock take(String purpose, Duration maxWait, String token) {
    releaseLeftovers();
    long deadline = System.nanoTime() + maxWait.toNanos();
    String lock = paths.lock(purpose);
    List<String> queue = queue(lock);
    if (!queue.isEmpty() && (maxWait.isZero() || maxWait.isNegative())) {
      throw busy(lock, queue.get(0));
    }
    boolean taken = false;
    try {
      while (!taken) {
        taken = tryTake(lock, token, deadline);
      }
    } finally {
      if (!taken) {
        release(purpose, token);
      }
    }
    return () -> release(purpose, token);
  }

  /** Deletes znodes that could not be deleted during an outage. */
  void releaseLeftovers() {
    unreleased.forEach((token, purpose) -> release(purpose, token));
  }

  /** Joins the queue, or waits for a change in front. Returns whether the lock is taken. */
  private boolean tryTake(String lock, String token, long deadline) {
    List<String> queue = queue(lock);
    int index = indexOf(token, queue);
    if (index < 0) {
      enqueue(lock, token);
      return false;
    }
    if (index == 0) {
      return keepsOwn(token, lock + "/" + queue.get(0));
    }
    if (deadline - System.nanoTime() <= 0) {
      throw busy(lock, queue.get(0));
    }
    awaitChange(lock + "/" + queue.get(index - 1), deadline);
    return false;
  }

  /**
   * Returns whether the present ZooKeeper session owns a znode of this process. One of an earlier
   * session, which the ensemble has not ended yet, would soon be gone, so it is deleted.
   */
  private boolean keepsOwn(String token, String znode) {
    long owner = znodes.read(znode).map(found -> found.stat().getEphemeralOwner()).orElse(0L);
    if (owner == client.sessionId()) {
      client.locks().add(token, znode);
      return true;
    }
    znodes.delete(znode);
    return false;
  }

  private void enqueue(String lock, String token) {
    try {
      Holder holder = new Holder(Machine.pid(), Machine.hostName());
      String text = "process %d on %s".formatted(holder.pid(), holder.host());
      client.callOnce(
          ZnodeRequest.create(
              lock + "/" + token + "-",
              text.getBytes(StandardCharsets.UTF_8),
              client.acl(),
              CreateMode.EPHEMERAL_SEQUENTIAL),
          System.nanoTime());
    } catch (NoNodeException e) {
      znodes.createWithParents(lock);
    } catch (KeeperException e) {
      throw client.failure(lock, e);
    } catch (UnansweredException e) {
      LOG.debug(
          "The request to queue for the lock {} got no response. Checking the queue again.",
          lock,
          e);
    }
  }

  /** Waits until a znode is deleted, or the connection changes. */
  private void awaitChange(String znode, long deadline) {
    CompletableFuture<Boolean> changed = new CompletableFuture<>();
    try {
      client.call(ZnodeRequest.exists(znode, event -> changed.complete(true)));
      EnsembleClient.await(changed, () -> deadline - System.nanoTime());
    } catch (NoNodeException | TimeoutException e) {
      // The caller checks the queue and its deadline again.
    } catch (KeeperException e) {
      throw client.failure(znode, e);
    }
  }

  private void release(String purpose, String token) {
    String lock = paths.lock(purpose);
    client.locks().remove(token);
    unreleased.put(token, purpose);
    try {
      Znodes tidying = znodes.withSharedTimeout();
      for (String znode : tidying.children(lock)) {
        if (tokenIn(znode).equals(token)) {
          tidying.delete(lock + "/" + znode);
        }
      }
      unreleased.remove(token);
    } catch (StoreException e) {
      LOG.warn(
          "The lock {} will be released when the connection is restored or the session expires. It could not be released now: {}",
          lock,
          e.reason());
    }
  }

  private List<String> queue(String lock) {
    return znodes.children(lock).stream()
        .sorted(Comparator.comparing(znode -> znode.substring(znode.lastIndexOf('-') + 1)))
        .toList();
  }

  /** Returns the token in the name of a znode; ZooKeeper has added a number to it. */
  private static String tokenIn(String znode) {
    return znode.substring(0, Math.max(0, znode.lastIndexOf('-')));
  }

  private static int indexOf(String token, List<String> queue) {
    for (int index = 0; index < queue.size(); index++) {
      if (tokenIn(queue.get(index)).equals(token)) {
        return index;
      }
    }
    return -1;
  }

  private StoreBusyException busy(String lock, String first) {
    String holder =
        znodes
            .read(lock + "/" + first)
            .map(znode -> new String(znode.data(), StandardCharsets.UTF_8))
            .orElse("another process");
    return new StoreBusyException(
        client.addressOf(lock),
        "the lock is held by %s. Try again, and if it is still held, check whether that process is suspended"
            .formatted(holder));
  }
}
