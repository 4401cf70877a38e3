package io.agentsync.internal.diagnosis.reason;

/**
 * What has become of the process in which an unregistered agent last arrived. It never proves the
 * agent dead, because the agent may continue in another process, as a script does at every call.
 */
public enum LastProcess {
  UNKNOWN,
  RUNNING,
  /** It may have been a script's call, or have ended with an exception or normally. */
  ENDED,
  /** It died without ending its session, while a process that it had met is still waiting. */
  KILLED
}
