package io.agentsync.zookeeper;

import io.agentsync.model.Moment;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Starts the sessions of this process, and replaces them when they expire. */
final class ZooKeeperSessions {

  private final Znodes znodes;
  private final ZnodePaths paths;
  private final Set<ZooKeeperSession> own = ConcurrentHashMap.newKeySet();

  ZooKeeperSessions(Znodes znodes, ZnodePaths paths) {
    this.znodes = znodes;
    this.paths = paths;
  }

  ZooKeeperSession open(Moment began) {
    // The caller gets the full timeout to connect. The session's later work is in the background.
    znodes.client().sessionId();
    ZooKeeperSession session =
        new ZooKeeperSession(znodes.withSharedTimeout(), paths, began, own::remove);
    session.begin();
    own.add(session);
    return session;
  }

  /**
   * Replaces the expired sessions of this process.
   *
   * @param present the ID of the current ZooKeeper session
   */
  void renewExpired(long present) {
    own.forEach(session -> session.renewIfExpired(present));
  }
}
