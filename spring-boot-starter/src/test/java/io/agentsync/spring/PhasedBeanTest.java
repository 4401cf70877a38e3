package io.agentsync.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.Phases;
import io.agentsync.SynchronizedAgent;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** An agent bean that uses {@link Phases}, as the guide advises. */
class PhasedBeanTest {

  @TempDir Path store;

  @Test
  void aBeanThatHasFailedContinuesInItsPhaseWhenTheApplicationIsRestarted() throws Exception {
    assertThat(workUntilTheFailure()).containsExactly("collect 1", "process 1", "publish 1");
    assertThat(workUntilTheFailure()).containsExactly("publish 1", "collect 2", "process 2");
  }

  private List<String> workUntilTheFailure() throws Exception {
    try (ConfigurableApplicationContext context =
        Applications.of(Application.class, Bare.class)
            .run("--agent-sync.store=" + store, "--logging.level.root=off")) {
      return context.getBean(Scorer.class).ended.get(1, TimeUnit.MINUTES);
    }
  }

  static class Application {
    @Bean
    Scorer scorer(AgentSynchronizer synchronizer) {
      return new Scorer(synchronizer);
    }
  }

  /** Fails in the third phase that it works on. */
  static final class Scorer extends SynchronizedAgent {
    private static final Set<String> TEAM = Set.of("scorer");

    final CompletableFuture<List<String>> ended = new CompletableFuture<>();
    private final List<String> begun = new CopyOnWriteArrayList<>();

    Scorer(AgentSynchronizer synchronizer) {
      super("scorer", synchronizer);
    }

    @Override
    protected boolean validateConfig() {
      return true;
    }

    @Override
    protected Map<String, Object> run() throws InterruptedException {
      Phases phases = joinPhases(TEAM, "collect", "process", "publish");
      while (true) {
        work(phases.current(), phases.round());
        phases.advance();
      }
    }

    private void work(String phase, long round) {
      begun.add(phase + " " + round);
      if (begun.size() == 3) {
        throw new IllegalStateException("no disk");
      }
    }

    @Override
    protected void cleanup() {
      ended.complete(begun);
    }
  }
}
