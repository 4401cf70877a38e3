package io.agentsync.zookeeper;

import io.agentsync.internal.engine.SessionDescription;
import io.agentsync.journal.JournalStore.Life;
import io.agentsync.journal.JournalStore.SessionInfo;
import io.agentsync.model.Moment;
import io.agentsync.zookeeper.ZnodeRequest.Znode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Starts the sessions of this process, and decides whether the sessions of other processes are
 * alive. This is how the engine proves that a process has died.
 *
 * <p>All the znodes of a session are created in one transaction. One of them is ephemeral, so
 * ZooKeeper deletes it when the process has been silent for the session timeout. A session that has
 * lost its ephemeral znode but still has the others is therefore DEAD. A session that is closed
 * cleanly deletes all its znodes and becomes UNKNOWN.
 */
final class ZooKeeperSessions {

  private final Znodes znodes;
  private final ZnodePaths paths;
  private final Set<ZooKeeperSession> own = ConcurrentHashMap.newKeySet();

  ZooKeeperSessions(Znodes znodes, ZnodePaths paths) {
    this.znodes = znodes;
    this.paths = paths;
  }

  ZooKeeperSession open(Moment began) {
    ZooKeeperSession session = new ZooKeeperSession(znodes, paths, began, own::remove);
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

  List<SessionInfo> list() {
    List<String> ids =
        znodes.children(paths.sessions()).stream()
            .filter(ZnodePaths::isSessionId)
            .sorted()
            .toList();
    // Read before the descriptions: a session that ends in between has recorded its end there.
    Map<String, Znode> alive = znodes.readAll(ids.stream().map(paths::sessionAlive).toList());
    Map<String, Znode> described = znodes.readAll(ids.stream().map(paths::session).toList());
    List<SessionInfo> sessions = new ArrayList<>();
    for (String id : ids) {
      Znode found = described.get(paths.session(id));
      if (found != null) {
        SessionDescription description = SessionDescription.read(found.data());
        Life life = alive.containsKey(paths.sessionAlive(id)) ? Life.ALIVE : life(id, description);
        if (life != Life.UNKNOWN) {
          sessions.add(description.info(id, life));
        }
      }
    }
    return sessions;
  }

  Life probe(String id) {
    if (!ZnodePaths.isSessionId(id)) {
      return Life.UNKNOWN;
    }
    if (isAlive(id)) {
      return Life.ALIVE;
    }
    return describe(id).map(description -> life(id, description)).orElse(Life.UNKNOWN);
  }

  /** Returns the state of a session that was not alive before its description was read. */
  private Life life(String id, SessionDescription description) {
    if (description.get(ZooKeeperSession.CLOSED).isPresent()) {
      return Life.UNKNOWN;
    }
    if (description.ended().isPresent()) {
      return Life.DEAD;
    }
    // The session may have started after the first check of its ephemeral znode.
    if (isAlive(id)) {
      return Life.ALIVE;
    }
    return describe(id)
        .map(latest -> latest.get(ZooKeeperSession.CLOSED).isPresent() ? Life.UNKNOWN : Life.DEAD)
        .orElse(Life.UNKNOWN);
  }

  private boolean isAlive(String id) {
    return znodes.read(paths.sessionAlive(id)).isPresent();
  }

  private Optional<SessionDescription> describe(String id) {
    return znodes.read(paths.session(id)).map(found -> SessionDescription.read(found.data()));
  }

  List<byte[]> notes(String id) {
    if (!ZnodePaths.isSessionId(id)) {
      return List.of();
    }
    String notes = paths.sessionNotes(id);
    List<String> names =
        znodes.children(notes).stream().filter(name -> name.matches("[0-9]{1,9}")).toList();
    SortedMap<Integer, byte[]> pages = new TreeMap<>();
    znodes
        .readAll(Znodes.pathsBelow(notes, names))
        .forEach(
            (path, page) ->
                pages.put(Integer.parseInt(path.substring(notes.length() + 1)), page.data()));
    return NotePages.notesOn(pages);
  }

  void delete(String id) {
    if (probe(id) == Life.DEAD) {
      znodes.deleteRecursively(paths.session(id));
    }
  }
}
