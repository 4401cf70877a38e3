package io.agentsync.zookeeper;

import io.agentsync.internal.engine.SessionDescription;
import io.agentsync.journal.JournalStore.Session;
import io.agentsync.journal.NoteRules;
import io.agentsync.model.Moment;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.NoNodeException;
import org.apache.zookeeper.KeeperException.NodeExistsException;
import org.apache.zookeeper.Op;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A session of this process in the store. It is alive for as long as its ephemeral znode exists,
 * which is until the process's ZooKeeper session ends. After that it stays dead, and the process
 * starts a new session with the same notes.
 */
final class ZooKeeperSession implements Session {

  /** The property of a session that its process is deleting, and that leaves no trace. */
  static final String CLOSED = "closed";

  /** The property with the session timeout that the ensemble has granted, in milliseconds. */
  static final String TIMEOUT = "timeoutMillis";

  private static final Logger LOG = LoggerFactory.getLogger(ZooKeeperSession.class);

  private final EnsembleClient client;
  private final Znodes znodes;
  private final ZnodePaths paths;
  private final Consumer<ZooKeeperSession> onEnd;
  private final SessionDescription description;
  private final NotePages notes;
  private final ReentrantLock lock = new ReentrantLock();
  private volatile String id = Znodes.newToken();

  /** The ID of the ZooKeeper session that keeps this one alive. */
  private volatile long zooKeeperSession;

  private boolean ended;

  /**
   * Creates a session that {@link #begin} begins.
   *
   * @param onEnd runs when the session ends
   */
  ZooKeeperSession(
      Znodes znodes, ZnodePaths paths, Moment began, Consumer<ZooKeeperSession> onEnd) {
    this.client = znodes.client();
    this.znodes = znodes;
    this.paths = paths;
    this.onEnd = onEnd;
    this.description =
        SessionDescription.ofThisProcess(began)
            .with(TIMEOUT, Optional.of(Long.toString(client.sessionTimeout().toMillis())));
    this.notes = new NotePages(client);
  }

  @Override
  public String id() {
    return id;
  }

  void begin() {
    zooKeeperSession = create(id);
  }

  /**
   * Begins another session if this one has expired.
   *
   * @param present the ID of the current ZooKeeper session
   */
  void renewIfExpired(long present) {
    if (present == zooKeeperSession) {
      return;
    }
    lock.lock();
    try {
      if (!ended && client.sessionId() != zooKeeperSession) {
        String expired = id;
        String next = Znodes.newToken();
        long createdIn = create(next);
        id = next;
        zooKeeperSession = createdIn;
        notes.copyTo(paths.sessionNotes(next));
        // The ensemble may not have noticed yet that the old ZooKeeper session is over.
        znodes.delete(paths.sessionAlive(expired));
        LOG.warn(
            "Session {} expired in ZooKeeper and has been replaced by session {}.", expired, next);
      }
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void note(SortedMap<Integer, byte[]> changed) {
    NoteRules.require(changed);
    lock.lock();
    try {
      if (!ended) {
        renewIfExpired(client.sessionId());
        notes.write(paths.sessionNotes(id), changed);
      }
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void end(Moment at) {
    end(description.endedAt(at));
  }

  @Override
  public void close() {
    end(description.with(CLOSED, Optional.of("yes")));
  }

  private void end(SessionDescription last) {
    lock.lock();
    try {
      if (!ended) {
        ended = true;
        onEnd.accept(this);
        znodes.change(
            Op.setData(paths.session(id), last.bytes(), -1), Op.delete(paths.sessionAlive(id), -1));
        if (last.get(CLOSED).isPresent()) {
          znodes.deleteRecursively(paths.session(id));
        }
      }
    } catch (NoNodeException e) {
      LOG.debug("Session {} had already expired when this process ended it.", id, e);
    } catch (KeeperException e) {
      throw client.failure(paths.session(id), e);
    } finally {
      lock.unlock();
    }
  }

  /** Creates the znodes of a session; returns the ID of the ZooKeeper session that did it. */
  private long create(String newId) {
    while (true) {
      long present = client.sessionId();
      try {
        znodes.change(
            znodes.creation(paths.session(newId), description.bytes(), CreateMode.PERSISTENT),
            znodes.creation(paths.sessionAlive(newId), new byte[0], CreateMode.EPHEMERAL),
            znodes.creation(paths.sessionNotifications(newId), new byte[0], CreateMode.PERSISTENT),
            znodes.creation(paths.sessionNotes(newId), new byte[0], CreateMode.PERSISTENT),
            // Changes nothing, but its result reveals the ensemble's time.
            Op.setData(paths.sessionNotes(newId), new byte[0], -1));
      } catch (NodeExistsException e) {
        LOG.debug("Session {} was already created by a request whose response was lost.", newId, e);
      } catch (NoNodeException e) {
        znodes.createWithParents(paths.sessions());
        continue;
      } catch (KeeperException e) {
        throw client.failure(paths.session(newId), e);
      }
      if (ownerOf(newId) == present) {
        return present;
      }
      // The ZooKeeper session has expired meanwhile, and takes the ephemeral znode with it.
      znodes.deleteRecursively(paths.session(newId));
    }
  }

  private long ownerOf(String session) {
    return znodes
        .read(paths.sessionAlive(session))
        .map(alive -> alive.stat().getEphemeralOwner())
        .orElse(0L);
  }
}
