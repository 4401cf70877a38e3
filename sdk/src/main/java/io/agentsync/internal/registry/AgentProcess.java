package io.agentsync.internal.registry;

import io.agentsync.model.Domain;
import java.util.Optional;

/**
 * The process of an agent that has no session. The processes of its machine can tell whether it
 * runs.
 *
 * @param pid its ID in its pid namespace
 * @param started when it started, in ticks since the boot; no other process with this ID has the
 *     same. 0 if it had ended before
 * @param domain the boot and the time namespace that {@code started} is counted in
 * @param pidNamespace the namespace of {@code pid}
 * @param host the name of its machine, for people
 * @param starter whether it only starts the agent, so that its end does not prove the agent dead
 * @param ended whether its end has been recorded, for machines and containers that cannot see it
 * @param exec the {@code sync-diag exec} that has started it, in a store on one machine
 */
public record AgentProcess(
    long pid,
    long started,
    Domain domain,
    String pidNamespace,
    String host,
    boolean starter,
    boolean ended,
    Optional<Exec> exec) {

  /**
   * The parent of a command. Other containers cannot see either process, but can probe this
   * session.
   *
   * @param first whether it is the first process of its PID namespace. When that process ends, the
   *     kernel kills all others.
   */
  public record Exec(String session, boolean first) {}

  /** Creates a process whose end has not been recorded. */
  public AgentProcess(
      long pid, long started, Domain domain, String pidNamespace, String host, boolean starter) {
    this(pid, started, domain, pidNamespace, host, starter, false, Optional.empty());
  }

  AgentProcess asEnded() {
    return new AgentProcess(pid, started, domain, pidNamespace, host, starter, true, exec);
  }

  /** Returns this process as one that only starts the agent. */
  public AgentProcess asStarter() {
    return new AgentProcess(pid, started, domain, pidNamespace, host, true, ended, exec);
  }

  /** Returns this process as the command of an {@code exec}, or of none. */
  public AgentProcess under(Optional<Exec> parent) {
    return new AgentProcess(pid, started, domain, pidNamespace, host, starter, ended, parent);
  }

  /** Returns whether both are one process in one role, whatever is known of its end and parent. */
  public boolean isSameAs(AgentProcess other) {
    return pid == other.pid
        && started == other.started
        && domain.equals(other.domain)
        && pidNamespace.equals(other.pidNamespace)
        && host.equals(other.host)
        && starter == other.starter;
  }

  /** Like {@link #isSameAs}, and also true if there is no process on either side. */
  static boolean areSame(Optional<AgentProcess> one, Optional<AgentProcess> other) {
    return (one.isPresent() && other.isPresent())
        ? one.get().isSameAs(other.get())
        : (one.isEmpty() && other.isEmpty());
  }

  /** Returns the process for people, as {@code pid 42 on host}. */
  public String label() {
    return "pid " + pid + " on " + host;
  }
}
