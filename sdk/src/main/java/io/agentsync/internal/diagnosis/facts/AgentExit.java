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
 */
public record AgentExit(
    Instant began, Instant ended, boolean crashed, Optional<Long> code, ErrorDetail detail) {
  public AgentExit(Instant began, Instant ended, boolean crashed, Optional<Long> code) {
    this(began, ended, crashed, code, ErrorDetail.NONE);
  }
}
