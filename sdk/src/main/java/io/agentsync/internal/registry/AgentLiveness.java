package io.agentsync.internal.registry;

import io.agentsync.internal.registry.SignsOfLife.ProcessLife;
import io.agentsync.model.Domain;
import io.agentsync.model.Liveness;
import io.agentsync.model.Moment;
import java.time.Duration;
import java.util.Optional;

/**
 * The liveness of an agent, and the reason for it. An agent is {@link Liveness#DEAD} only if its
 * session or its process is proven dead; without a heartbeat, it is late and then suspect.
 *
 * @param evidence the reason, in words
 */
public record AgentLiveness(Liveness liveness, String evidence) {

  /** The interval of heartbeats that a session sends for its agents. */
  public static final Duration HEARTBEAT = Duration.ofSeconds(10);

  /** Without a heartbeat for longer than this, an agent is {@link Liveness#LATE}. */
  public static final Duration LATE = HEARTBEAT.multipliedBy(3);

  /** Without a heartbeat for longer than this, an agent is {@link Liveness#SUSPECT}. */
  public static final Duration SUSPECT = HEARTBEAT.multipliedBy(6);

  public static AgentLiveness of(Registration registration, SignsOfLife session, Moment now) {
    Moment lastSeen = session.lastSeen(registration);
    if (session.life().isEmpty()) {
      if (registration.profile().conversation().isPresent() && session.provenAlive()) {
        // One process may serve many conversations, and outlive each of them.
        String client = "its client (%s) runs".formatted(session.process().orElseThrow());
        return byHeartbeatAlone(client, lastSeen, now);
      }
      return registration
          .process()
          .map(process -> byProcess(process, session.named(), lastSeen, now))
          .orElseGet(() -> byHeartbeatAlone("no process holds it", lastSeen, now));
    }
    String process = "its process" + session.process().map(p -> " (" + p + ")").orElse("");
    return switch (session.life().get()) {
      case DEAD -> new AgentLiveness(Liveness.DEAD, process + " is gone");
      case UNKNOWN ->
          new AgentLiveness(
              Liveness.UNKNOWN, "nothing proves that " + process + " lives, or that it is gone");
      case ALIVE ->
          lastSeen
              .until(now)
              .map(age -> byAge(process + " lives", age))
              .orElseGet(
                  () ->
                      new AgentLiveness(
                          Liveness.ALIVE,
                          process + " lives; the clock of its heartbeats cannot be compared"));
    };
  }

  private static AgentLiveness byProcess(
      AgentProcess named, ProcessLife life, Moment lastSeen, Moment now) {
    String process = "its process (" + named.label() + ")";
    return switch (life) {
      case OWN, RUNNING -> new AgentLiveness(Liveness.ALIVE, process + " lives");
      case GONE ->
          named.starter()
              ? byHeartbeatAlone("the process that started it is gone", lastSeen, now)
              : new AgentLiveness(Liveness.DEAD, process + " is gone");
      case UNKNOWN -> byHeartbeatAlone(process + " cannot be seen from here", lastSeen, now);
    };
  }

  private static AgentLiveness byHeartbeatAlone(String alone, Moment lastSeen, Moment now) {
    Optional<Duration> age = lastSeen.until(now);
    if (age.isPresent()) {
      return byAge(alone, age.get());
    }
    return earlierBoot(lastSeen, now)
        ? new AgentLiveness(
            Liveness.SUSPECT, alone + ", and its last heartbeat was before this boot")
        : new AgentLiveness(
            Liveness.UNKNOWN, alone + ", and the clock of its last heartbeat cannot be compared");
  }

  private static AgentLiveness byAge(String process, Duration age) {
    Liveness liveness =
        age.compareTo(LATE) <= 0
            ? Liveness.ALIVE
            : age.compareTo(SUSPECT) <= 0 ? Liveness.LATE : Liveness.SUSPECT;
    return new AgentLiveness(
        liveness, "%s, last heartbeat %d s ago".formatted(process, Math.max(0, age.toSeconds())));
  }

  /** Without time namespaces, another domain may be another process of this boot. */
  private static boolean earlierBoot(Moment lastSeen, Moment now) {
    Optional<Domain> then = lastSeen.domain().filter(d -> d.timeNamespace().isPresent());
    Optional<Domain> present = now.domain().filter(d -> d.timeNamespace().isPresent());
    return then.isPresent()
        && present.isPresent()
        && !then.get().boot().equals(present.get().boot());
  }
}
