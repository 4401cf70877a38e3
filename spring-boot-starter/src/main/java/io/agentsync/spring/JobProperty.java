package io.agentsync.spring;

import io.agentsync.SynchronizerBuilder;
import io.agentsync.model.Names;
import org.springframework.core.env.Environment;

/** Reads {@code agent-sync.job}, which the released {@link AgentSyncProperties} cannot hold. */
final class JobProperty {

  static final String NAME = "agent-sync.job";

  private JobProperty() {}

  /**
   * A job takes precedence over a run, as {@code AGENT_SYNC_JOB} does over {@code AGENT_SYNC_RUN}.
   */
  static void configure(SynchronizerBuilder builder, Environment environment) {
    WrittenText.check(environment, NAME);
    String job = environment.getProperty(NAME, "");
    if (!job.isBlank()) {
      builder.job(Names.require("job ID (from agent-sync.job or AGENT_SYNC_JOB)", job));
    }
  }
}
