package io.agentsync.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SynchronizedAgent;
import io.agentsync.model.AgentInfo;
import io.agentsync.spring.example.ReviewApplication;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;

/** Applications in processes of their own execute their agents. */
class AgentBeansTest {

  @TempDir private Path directory;

  @Test
  void threeAgentsWorkAndMeet_thenTheApplicationEnds() throws Exception {
    Path store = directory.resolve("store");
    Path sources = Files.createDirectory(directory.resolve("src"));
    Files.writeString(sources.resolve("A.java"), "// TODO\n\tint a;\n");
    Files.writeString(sources.resolve("B.java"), "// TODO " + "x".repeat(100));
    try (ApplicationProcess application =
            ApplicationProcess.start(
                ReviewApplication.class, store, "--review.sources=" + sources);
        AgentSynchronizer observer = AgentSynchronizer.open(store)) {
      assertThat(application.ended(0).lines())
          .filteredOn(line -> line.endsWith("all have finished: {long-lines=1, tabs=1, todos=2}"))
          .hasSize(3);
      assertThat(observer.registry().agents()).isEmpty();
    }
  }

  @Test
  void aStoppedApplicationWithdrawsItsWaits_andAFailureWasLogged() throws Exception {
    Path store = directory.resolve("store");
    try (ApplicationProcess application =
            ApplicationProcess.start(UnluckyApplication.class, store);
        AgentSynchronizer observer = AgentSynchronizer.open(store)) {
      application.await(() -> application.said().contains("Agent broken failed"));
      application.await(
          () -> observer.registry().getAgent("early").flatMap(AgentInfo::waitingAt).isPresent());
      application.process().destroy();

      assertThat(application.ended(143))
          .contains("IllegalStateException: no disk", "early cleans up")
          .doesNotContain("Agent early failed");
      assertThat(observer.registry().agents())
          .extracting(AgentInfo::agentId)
          .containsOnly("broken");
      assertThat(observer.getSyncStatus("p").arrived()).isEmpty();
    }
  }

  /** One agent waits for another one that never comes, and one fails. */
  @SpringBootConfiguration
  @EnableAutoConfiguration
  static class UnluckyApplication {

    public static void main(String[] args) {
      SpringApplication.run(UnluckyApplication.class, args);
    }

    @Bean
    TestAgent early(AgentSynchronizer synchronizer) {
      return new TestAgent(
          "early", synchronizer, () -> synchronizer.meet("p", "early", Set.of("early", "late")));
    }

    @Bean
    TestAgent broken(AgentSynchronizer synchronizer) {
      return new TestAgent(
          "broken",
          synchronizer,
          () -> {
            throw new IllegalStateException("no disk");
          });
    }
  }

  static final class TestAgent extends SynchronizedAgent {
    private final Callable<Object> work;

    TestAgent(String name, AgentSynchronizer synchronizer, Callable<Object> work) {
      super(name, synchronizer);
      this.work = work;
    }

    @Override
    protected boolean validateConfig() {
      return true;
    }

    @Override
    protected Map<String, Object> run() throws Exception {
      return Map.of("result", work.call());
    }

    @Override
    protected void cleanup() {
      System.out.println(getName() + " cleans up");
    }
  }
}
