package io.agentsync.spring;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;

/** Small applications, each with a store of its own. */
final class Applications {

  private Applications() {}

  static SpringApplicationBuilder of(Class<?>... sources) {
    return new SpringApplicationBuilder(sources)
        .web(WebApplicationType.NONE)
        .properties(
            "agent-sync.store=memory://" + UUID.randomUUID(),
            "spring.main.banner-mode=off",
            "logging.level.root=error");
  }

  /** Runs the work as the only step of a new job. */
  static <T> T step(AgentSynchronizer sync, Class<T> type, Callable<T> work)
      throws InterruptedException {
    try (SyncJob job = sync.job()) {
      return job.step("step", "input", type, Duration.ofSeconds(30), (me, input) -> work.call());
    }
  }

  static boolean onBoot4() {
    return SpringBootVersion.getVersion().startsWith("4.");
  }
}
