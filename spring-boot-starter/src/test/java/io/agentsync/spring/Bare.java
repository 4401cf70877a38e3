package io.agentsync.spring;

import org.springframework.boot.SpringApplication;
import org.springframework.context.annotation.Import;

/** An application with no auto-configuration but the synchronizer's. */
@Import(AgentSyncAutoConfiguration.class)
class Bare {
  public static void main(String[] args) {
    SpringApplication.run(Bare.class, args).close();
  }
}
