package io.agentsync.internal.follow;

import io.agentsync.internal.registry.SignsOfLife.SessionLife;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.journal.JournalStore.Life;
import io.agentsync.journal.JournalStore.SessionInfo;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decides whether the process of an arrival is alive. An arrival names the session in which it was
 * made. On a server, that session can expire while its process keeps waiting in a new one.
 */
public final class ArrivalProcesses {

  private final SignsOfLifeReader sessions;
  private final boolean sessionsExpire;

  ArrivalProcesses(SignsOfLifeReader sessions, boolean sessionsExpire) {
    this.sessions = sessions;
    this.sessionsExpire = sessionsExpire;
  }

  /** Returns the life of the process that has had a session. */
  public SessionLife lifeOf(String session) {
    return sessions.lifeOf(latest(session));
  }

  public boolean isDead(String session) {
    return lifeOf(session) == SessionLife.DEAD;
  }

  public boolean isAlive(String session) {
    return lifeOf(session) == SessionLife.ALIVE;
  }

  /** Returns the processes of some sessions that are alive, each once. */
  public List<String> living(Collection<String> some) {
    return some.stream()
        .filter(this::isAlive)
        .map(this::latest)
        .distinct()
        .map(session -> sessions.process(session).orElse("session " + session))
        .toList();
  }

  /** Returns the agents of a generation that arrived from several running processes, with these. */
  public Map<String, List<String>> duplicates(Generation generation) {
    if (!generation.hasRepeatedArrivals()) {
      return Map.of();
    }
    Map<String, Set<String>> byAgent = new TreeMap<>();
    for (Arrive claim : generation.claims()) {
      claim
          .session()
          .ifPresent(its -> byAgent.computeIfAbsent(claim.agent(), _ -> new TreeSet<>()).add(its));
    }
    Map<String, List<String>> duplicates = new TreeMap<>();
    byAgent.forEach((agent, its) -> {
      List<String> living = its.size() < 2 ? List.of() : living(its);
      if (living.size() > 1) {
        duplicates.put(agent, living);
      }
    });
    return duplicates;
  }

  /**
   * Returns the session in which a process is still running or has recorded its end, and otherwise
   * the given one. The session that replaces an expired one has the same process and start.
   */
  public String latest(String session) {
    if (!sessionsExpire || sessions.lifeOf(session) != SessionLife.DEAD) {
      return session;
    }
    SessionInfo old = sessions.info(session).orElse(null);
    if (old == null || old.ended().isPresent() || old.began().isEmpty()) {
      return session;
    }
    return sessions.all().values().stream()
        .filter(it -> it.holder().equals(old.holder()) && it.began().equals(old.began()))
        .filter(it -> it.life() != Life.DEAD || it.ended().isPresent())
        .map(SessionInfo::id)
        .findAny()
        .orElse(session);
  }
}
