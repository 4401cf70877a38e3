package io.agentsync.zookeeper;

import io.agentsync.internal.engine.QueuedNotifier;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore.Session;
import io.agentsync.journal.Space;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.NoNodeException;
import org.apache.zookeeper.KeeperException.NodeExistsException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies sessions by watch events. Each session has a znode with a persistent recursive watch.
 * Other processes write to its child with the name of the journal. The event contains that name, so
 * the session reads nothing, and no other session is woken.
 */
final class ZooKeeperNotifier extends QueuedNotifier {

  private static final Logger LOG = LoggerFactory.getLogger(ZooKeeperNotifier.class);

  /** The name of a znode: kind, run if there is one, and ID. None of them contains a {@code =}. */
  private static final Pattern ZNODE = Pattern.compile("([a-z]+)(?:=([^=]+))?==([^=]+)");

  private static final int MAX_WRITES = 256;

  private final EnsembleClient client;
  private final ZnodePaths paths;
  private final Session session;
  private final Runnable connectionListener = this::watchZnode;
  private final Watcher watcher = this::onEvent;
  private final OneTimeWatches oneTimeWatches;

  /** Znodes that are being written, each with whether it has to be written again. */
  private final Map<String, Boolean> writing = new ConcurrentHashMap<>();

  private volatile String watchedPath = "";

  /** The ID of the ZooKeeper session that holds the watch, or 0 if setting the watch failed. */
  private volatile long watchedIn;

  private volatile boolean closed;

  ZooKeeperNotifier(EnsembleClient client, ZnodePaths paths, Session session) {
    this.client = client;
    this.paths = paths;
    this.session = session;
    this.oneTimeWatches = new OneTimeWatches(client, this::written);
    client.addConnectionListener(connectionListener);
    watchZnode();
  }

  @Override
  public Set<JournalName> await(Duration maxWait) {
    if (!paths.sessionNotifications(session.id()).equals(watchedPath)) {
      watchZnode();
    }
    return super.await(maxWait);
  }

  @Override
  public void close() {
    closed = true;
    client.removeConnectionListener(connectionListener);
  }

  /**
   * Sets the watch unless it is set. ZooKeeper's client itself restores it after a lost connection,
   * but not for a session that replaces an expired one.
   */
  private void watchZnode() {
    if (closed) {
      return;
    }
    String path = paths.sessionNotifications(session.id());
    long present = client.sessionId();
    if (path.equals(watchedPath) && present == watchedIn) {
      return;
    }
    watchedPath = path;
    watchedIn = present;
    client.callAsync(
        ZnodeRequest.watchRecursively(path, watcher),
        (done, failure) -> {
          if (failure instanceof KeeperException refusal
              && !EnsembleClient.isAboutConnection(refusal)) {
            oneTimeWatches.watchChildren(path);
          }
          if (failure != null) {
            watchedIn = 0;
            LOG.info("A persistent watch could not be set on {}: {}", path, failure.getMessage());
          }
        });
  }

  private void onEvent(WatchedEvent event) {
    EventType type = event.getType();
    boolean written = type == EventType.NodeCreated || type == EventType.NodeDataChanged;
    if (written) {
      written(event.getPath());
    }
  }

  private void written(String path) {
    if (!closed) {
      journalIn(path.substring(path.lastIndexOf('/') + 1)).ifPresent(this::changed);
    }
  }

  /** Writes to the znodes of all sessions in one request, and does not wait for it. */
  @Override
  public void notifySessions(Set<String> sessions, JournalName journal) {
    if (closed) {
      return;
    }
    String name = nameOf(journal);
    List<String> znodes =
        sessions.stream()
            .filter(ZnodePaths::isSessionId)
            .map(id -> paths.sessionNotifications(id) + "/" + name)
            .filter(this::beginWrite)
            .toList();
    Znodes.portions(znodes, MAX_WRITES).forEach(this::writeAll);
  }

  /** Returns false if a write is under way, and lets another one follow it. */
  private boolean beginWrite(String znode) {
    return !writing.merge(znode, false, (present, next) -> true);
  }

  private void writeAll(List<String> some) {
    if (some.size() == 1) {
      write(some.get(0));
      return;
    }
    client.callAsync(
        ZnodeRequest.transaction(
            some.stream().map(znode -> Op.setData(znode, new byte[0], -1)).toList()),
        (done, failure) -> {
          if (failure instanceof NoNodeException) {
            some.forEach(this::write);
          } else {
            some.forEach(znode -> writeEnded(znode, failure));
          }
        });
  }

  private void write(String znode) {
    client.callAsync(
        ZnodeRequest.write(znode, new byte[0]),
        (done, failure) -> {
          if (failure instanceof NoNodeException) {
            client.callAsync(
                ZnodeRequest.create(znode, new byte[0], client.acl(), CreateMode.PERSISTENT),
                (created, cause) -> writeEnded(znode, cause));
          } else {
            writeEnded(znode, failure);
          }
        });
  }

  /** Writes again if that was requested meanwhile; gives up after a failure. */
  private void writeEnded(String znode, @Nullable Throwable failure) {
    boolean again = Boolean.TRUE.equals(writing.remove(znode));
    if (failure instanceof NodeExistsException || (again && failure == null)) {
      writing.put(znode, false);
      write(znode);
    }
  }

  private static String nameOf(JournalName journal) {
    Space space = journal.space();
    String run = space.run().map(name -> "=" + ZnodePaths.encode(name)).orElse("");
    return space.kind() + run + "==" + ZnodePaths.encode(journal.id());
  }

  static Optional<JournalName> journalIn(String znode) {
    Matcher parts = ZNODE.matcher(znode);
    if (!parts.matches()) {
      return Optional.empty();
    }
    Optional<String> run = Optional.ofNullable(parts.group(2)).flatMap(ZnodePaths::decode);
    return ZnodePaths.decode(parts.group(3))
        .map(id -> new JournalName(new Space(parts.group(1), run), id));
  }
}
