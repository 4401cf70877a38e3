package io.agentsync.internal.registry;

import io.agentsync.model.Domain;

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
 * @param ended whether its machine has recorded its end, for machines that cannot see it
 */
public record AgentProcess(
    long pid,
    long started,
    Domain domain,
    String pidNamespace,
    String host,
    boolean starter,
    boolean ended) {

  /** Creates a process whose end has not been recorded. */
  public AgentProcess(
      long pid, long started, Domain domain, String pidNamespace, String host, boolean starter) {
    this(pid, started, domain, pidNamespace, host, starter, false);
  }

  AgentProcess asEnded() {
    return new AgentProcess(pid, started, domain, pidNamespace, host, starter, true);
  }

  /** Returns this process as one that only starts the agent. */
  public AgentProcess asStarter() {
    return new AgentProcess(pid, started, domain, pidNamespace, host, true, ended);
  }

  /** Returns the process for people, as {@code pid 42 on host}. */
  public String label() {
    return "pid " + pid + " on " + host;
  }
}
