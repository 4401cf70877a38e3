package io.agentsync.internal.session.worker;

import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.SyncResult;
import java.time.Duration;

/** What {@link WaiterGate} or {@link ReplayGate} makes of the step that a call wants to take. */
sealed interface Admission {

  /** The outcomes that need no details. */
  enum Simple implements Admission {
    /** The call takes the step. */
    PASS,
    /** The call decides again, once the gate has withdrawn some arrivals. */
    RETRY
  }

  /** The call appends a record, and then decides again. */
  record Write(SyncRecord record) implements Admission {}

  /** The call decides again in the next turn, which has to come within some time. */
  record Hold(Duration atMost) implements Admission {}

  /** The call withdraws any arrival, and throws an exception. */
  record Refuse(AgentSyncException reason) implements Admission {}

  /** The call ends with a failure of its own, which is not the outcome of any generation. */
  record Fail(SyncResult result) implements Admission {}
}
