package io.agentsync.internal.diagnosis.facts;

import io.agentsync.model.ErrorDetail;
import java.time.Instant;
import java.util.Optional;

/**
 * The end of one run of an agent.
 *
 * @param began when that run was registered
 * @param ended when it ended or, if that was not recorded, when the agent was registered again
 * @param crashed whether it failed or was killed, as opposed to being deregistered
 * @param code the exit code of its command, if that was recorded
 * @param replaced whether it has died without a record, so that {@code ended} is the restart
 */
public record AgentExit(
    Instant began,
    Instant ended,
    boolean crashed,
    Optional<Long> code,
    ErrorDetail detail,
    boolean replaced) {
  public AgentExit(
      Instant began, Instant ended, boolean crashed, Optional<Long> code, ErrorDetail detail) {
    this(began, ended, crashed, code, detail, false);
  }
}
