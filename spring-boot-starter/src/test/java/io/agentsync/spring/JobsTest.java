package io.agentsync.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import io.agentsync.SynchronizedAgent;
import io.agentsync.model.Gathered;
import io.agentsync.model.SyncOutcome;
import io.agentsync.spring.ResearchController.Finding;
import io.agentsync.spring.ResearchController.Researcher;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** Runs the manual's endpoint in a real web server. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class JobsTest {

  private static final CountDownLatch HANGING = new CountDownLatch(1);
  private static final CountDownLatch STOPPED = new CountDownLatch(1);

  private static ConfigurableApplicationContext context;

  @EnableAutoConfiguration
  @Import(ResearchController.class)
  static class Application {
    @Bean
    Researcher researcher() {
      return topic -> {
        if (topic.equals("coal")) {
          throw new IOException("no sources");
        }
        if (topic.equals("fusion")) {
          HANGING.countDown();
          try {
            new CountDownLatch(1).await();
          } finally {
            STOPPED.countDown();
          }
        }
        return new Finding(topic, "All about " + topic);
      };
    }

    @Bean
    SynchronizedAgent writer(AgentSynchronizer sync) {
      return new SynchronizedAgent("writer", sync) {
        @Override
        protected boolean validateConfig() {
          return true;
        }

        @Override
        protected Map<String, Object> run() throws Exception {
          deliverToGather("drafts", () -> "a draft");
          return Map.of();
        }
      };
    }
  }

  @BeforeAll
  static void start() {
    context =
        SpringApplication.run(
            Application.class,
            "--agent-sync.store=memory://" + UUID.randomUUID(),
            "--agent-sync.job=nightly",
            "--agent-sync.run=ignored",
            "--spring.main.web-application-type=servlet",
            "--spring.main.banner-mode=off",
            "--logging.level.root=error",
            "--server.address=127.0.0.1",
            "--server.port=0");
  }

  @AfterAll
  static void stop() {
    context.close();
  }

  @Test
  void anAgentBeanDeliversInTheConfiguredJob() throws Exception {
    try (SyncJob job = context.getBean(AgentSynchronizer.class).job("nightly")) {
      Gathered<String> drafts =
          job.agent("lead").call(me -> me.gather("drafts", String.class).from("writer").await());

      assertThat(drafts.values()).containsEntry("writer", "a draft");
    }
  }

  @Test
  void theEndpointSendsResultsFailuresAndTheOutcome() throws Exception {
    try (Socket client = request("solar,coal")) {
      assertThat(new String(client.getInputStream().readAllBytes(), UTF_8))
          .containsSubsequence("All about solar", "event:failure", "no sources", "event:done");
    }
  }

  @Test
  void aClientThatLeavesAfterTheFirstResultCancelsTheJobAndStopsItsWorkers() throws Exception {
    String id;
    try (Socket client = request("solar,fusion");
        Scanner events = new Scanner(client.getInputStream(), UTF_8)) {
      id = events.findWithinHorizon("(?<=data: ?)\\w{12}", 0);
      assertThat(events.findWithinHorizon("All about solar", 0)).isNotNull();
      HANGING.await();
    }

    STOPPED.await();
    try (SyncJob job = context.getBean(AgentSynchronizer.class).job(id)) {
      assertThat(job.synchronizer().awaitSyncPoint("findings").outcome())
          .isEqualTo(SyncOutcome.ABORTED);
      assertThat(job.isCanceled()).isTrue();
    }
  }

  @Test
  void aRetryGivesTheSameJobAnotherAttempt() throws Exception {
    try (SyncJob job = context.getBean(AgentSynchronizer.class).job()) {
      job.fanOut("findings", List.of("solar"), String.class, (me, topic) -> null).awaitOutcome();

      try (Socket client = request("solar&retry=" + job.id())) {
        assertThat(new String(client.getInputStream().readAllBytes(), UTF_8))
            .containsSubsequence(job.id(), "All about solar", "COMPLETED");
      }
    }
  }

  @Test
  void aCanceledJobIsNotReportedAsAFailure() throws Exception {
    try (SyncJob job = context.getBean(AgentSynchronizer.class).job()) {
      job.cancel();

      try (Socket client = request("solar&retry=" + job.id())) {
        assertThat(new String(client.getInputStream().readAllBytes(), UTF_8))
            .contains("CANCELED")
            .doesNotContain("event:failure");
      }
    }
  }

  /** HTTP/1.0 keeps the response free of chunk headers. */
  private static Socket request(String topics) throws IOException {
    int port = context.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
    Socket client = new Socket(InetAddress.getLoopbackAddress(), port);
    client.setSoTimeout(30_000);
    client
        .getOutputStream()
        .write(("GET /research?topic=" + topics + " HTTP/1.0\r\n\r\n").getBytes(UTF_8));
    return client;
  }
}
