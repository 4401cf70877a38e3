package io.agentsync.spring;

import static io.agentsync.model.SyncOutcome.COMPLETED;
import static io.agentsync.model.SyncOutcome.WITHDRAWN;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncListener;
import io.agentsync.SynchronizedAgentRegistry;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** A web application without agents reports on its store. */
class ActuatorTest {

  @TempDir private Path directory;
  private Path store;
  private ConfigurableApplicationContext context;
  private AgentSynchronizer synchronizer;

  @BeforeEach
  void begin() {
    store = directory.resolve("store");
    context =
        new SpringApplicationBuilder(WebApplication.class)
            .run(
                "--server.port=0",
                "--management.endpoints.web.exposure.include=health,metrics",
                "--management.endpoint.health.show-details=always",
                "--agent-sync.store=" + store,
                "--agent-sync.run=nightly",
                "--agent-sync.timeout=5m");
    synchronizer = context.getBean(AgentSynchronizer.class);
  }

  @AfterEach
  void end() {
    context.close();
  }

  private HttpResponse<String> get(String path) throws Exception {
    String port = context.getEnvironment().getProperty("local.server.port");
    URI uri = URI.create("http://localhost:%s/actuator/%s".formatted(port, path));
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
  }

  @Test
  void nothingIsWrittenBeforeAnAgentTakesPart() throws Exception {
    assertThat(get("health/agentSync").body())
        .contains(
            "\"status\":\"UP\"", "\"store\":\"" + store + "\"", "\"causes\":[]", "\"ageSeconds\":");
    assertThat(get("metrics/agent.sync.sync.points").body()).contains("\"value\":0.0");
    assertThat(store).doesNotExist();
  }

  @Test
  void aWaitInVainIsExplained_andCounted() throws Exception {
    SynchronizedAgentRegistry registry = context.getBean(SynchronizedAgentRegistry.class);
    registry.registerAgent("b", "", Set.of());
    registry.updateAgentStatus("b", AgentStatus.ERROR, "has no disk");
    CompletableFuture<SyncResult> wait =
        synchronizer.joinOrCreateSyncPoint("p", "a", Set.of("a", "b"));

    assertThat(get("health/agentSync").body())
        .contains("\"status\":\"UP\"", synchronizer.causes().get(0).message());
    assertThat(get("metrics/agent.sync.blocked.agents").body()).contains("\"value\":1.0");
    assertThat(get("metrics/agent.sync.causes?tag=kind:failed").body()).contains("\"value\":1.0");
    assertThat(synchronizer.getSyncStatus("p").run()).contains("nightly");
    assertThat(synchronizer.getSyncStatus("p").timeout()).isEqualTo(Duration.ofMinutes(5));

    context.close();
    assertThat(wait).isCompletedWithValueMatching(result -> result.outcome() == WITHDRAWN);
  }

  @Test
  void aListenerBeanReceivesOutcomes() throws Exception {
    synchronizer.meet("p", "a", Set.of("a"));
    WebApplication application = context.getBean(WebApplication.class);
    assertThat(application.outcomes.poll(1, TimeUnit.MINUTES)).isEqualTo(COMPLETED);
  }

  @Test
  void aStoreThatCannotBeReadIsDown() throws Exception {
    Files.writeString(store, "no directory");
    HttpResponse<String> health = get("health/agentSync");
    assertThat(health.statusCode()).isEqualTo(503);
    assertThat(health.body()).contains("\"status\":\"DOWN\"", "\"error\":");
  }

  @SpringBootConfiguration
  @EnableAutoConfiguration
  static class WebApplication implements SyncListener {
    private final BlockingQueue<SyncOutcome> outcomes = new LinkedBlockingQueue<>();

    @Override
    public void onResult(String agent, SyncResult result) {
      outcomes.add(result.outcome());
    }
  }
}
