package io.agentsync.internal.synchronizer;

/** The names of the environment variables that select a store and a scope. */
public final class EnvironmentVariables {

  public static final String STORE = "AGENT_SYNC_STORE";
  public static final String RUN = "AGENT_SYNC_RUN";
  public static final String JOB = "AGENT_SYNC_JOB";

  private EnvironmentVariables() {}
}
