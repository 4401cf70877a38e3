package io.agentsync.internal.syncpoint;

/** What a job's program has made of a wait that did not go well (JOB-12). */
public enum Dismissal {
  /** The program has received the outcome, and has returned. A failure still fails the job. */
  ACCEPTED,
  /** The program has caught the failure, and has got a result from a later wait. */
  HANDLED,
  /** The wait is left from an earlier run, and the program has returned without using it. */
  UNUSED
}
