package io.agentsync.internal.syncpoint;

/** Why agent-sync has withdrawn an arrival although its caller had not given up. */
public sealed interface WithdrawalReason {

  WithdrawalReason RESTART = new Restart();

  /** The arrival's process is dead, and its team has been started again (SP-26). */
  record Restart() implements WithdrawalReason {}

  /** {@code executeAll} has ended the wait after a failure. This decides no outcome (SP-21). */
  record Failure(CauseFacts cause) implements WithdrawalReason {}
}
