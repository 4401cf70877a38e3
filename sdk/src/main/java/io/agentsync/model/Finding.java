package io.agentsync.model;

import java.util.Set;

/**
 * One observation in the diagnosis of a sync point.
 *
 * @param code the stable name of the rule that produced it, such as {@code missing-agents}
 * @param severity how serious it is
 * @param message a one-sentence description
 * @param evidence the facts that support it
 * @param remedy what to do about it, including a command if there is one
 * @param agents the agents involved, if any, sorted
 */
public record Finding(
    String code,
    Severity severity,
    String message,
    String evidence,
    String remedy,
    Set<String> agents) {

  public Finding {
    agents = Names.sorted(agents);
  }
}
