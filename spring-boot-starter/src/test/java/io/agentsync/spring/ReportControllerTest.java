package io.agentsync.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import io.agentsync.spring.ReportController.Finding;
import io.agentsync.spring.ReportController.Plan;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.MDC;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;

/** Runs the manual's controller in a real web server. */
@Timeout(60)
class ReportControllerTest {

  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  private static ConfigurableApplicationContext context;

  private final FakeAnalyst analyst = context.getBean(FakeAnalyst.class);

  @BeforeAll
  static void start() {
    context =
        Applications.of(
                Application.class,
                ReportController.class,
                BackgroundController.class,
                FakeAnalyst.class)
            .web(WebApplicationType.SERVLET)
            .run(
                "--agent-sync.result-mapper=application",
                "--server.address=127.0.0.1",
                "--server.port=0");
  }

  @AfterAll
  static void stop() {
    context.close();
  }

  @BeforeEach
  void forget() {
    analyst.calls.clear();
    analyst.traces.clear();
  }

  @Test
  void aRepeatedRequestGetsTheSameReportWithoutAnyCall() throws Exception {
    String first = post("repeated", "solar wind").get().body();
    analyst.calls.clear();

    assertThat(post("repeated", "solar wind").get().body())
        .isEqualTo(first)
        .isEqualTo("On solar. On wind");
    assertThat(analyst.calls).isEmpty();
  }

  @Test
  void aDuplicateSharesTheWork() throws Exception {
    var first = post("duplicate", "slow");
    analyst.slowBegun.await();
    var second = post("duplicate", "slow");
    analyst.slowMayEnd.countDown();

    assertThat(List.of(first.get().body(), second.get().body())).containsOnly("On slow");
    assertThat(analyst.calls).containsExactly("plan", "slow", "summary");
  }

  @Test
  void aRetryAfterAFailureRepeatsOnlyWhatIsMissing() throws Exception {
    assertThat(post("retried", "solar flaky").get().statusCode()).isEqualTo(502);
    analyst.calls.clear();
    analyst.recovered = true;

    assertThat(post("retried", "solar flaky").get().body()).isEqualTo("On solar. On flaky");
    assertThat(analyst.calls).containsExactly("flaky", "summary");
  }

  @Test
  void anInvalidKeyIsABadRequest() throws Exception {
    assertThat(post("two words", "solar").get().statusCode()).isEqualTo(400);
  }

  @Test
  void aCanceledJobIsAConflict() throws Exception {
    try (SyncJob job = context.getBean(AgentSynchronizer.class).job()) {
      job.cancel();

      assertThat(post(job.id(), "solar").get().statusCode()).isEqualTo(409);
    }
  }

  @Test
  void everyCallIsLoggedInTheRequestsTrace() throws Exception {
    post("traced", "solar wind").get();

    assertThat(analyst.traces).hasSize(4).containsOnly(analyst.traces.get(0)).doesNotContainNull();
  }

  @Test
  void anAcceptedJobCanBeAskedForAndCanceledImmediately() throws Exception {
    assertThat(send("PUT", "accepted", "endless").statusCode()).isEqualTo(202);

    assertThat(send("GET", "accepted/status", "").body()).contains("RUNNING");
    assertThat(send("DELETE", "accepted", "").statusCode()).isEqualTo(200);
    assertThat(send("GET", "accepted/status", "").body()).contains("CANCELED");
  }

  @Test
  void theReportOfAnAcceptedJobCanBeReadLater() throws Exception {
    send("PUT", "later", "solar wind");
    // A duplicate returns when the first request has ended.
    post("later", "solar wind").get();

    assertThat(send("GET", "later/status", "").body()).contains("COMPLETED", "findings");
    assertThat(send("GET", "later", "").body()).isEqualTo("On solar. On wind");
  }

  @Test
  void anUnknownJobHasNoStatus() throws Exception {
    assertThat(send("GET", "unknown/status", "").statusCode()).isEqualTo(404);
  }

  private static HttpResponse<String> send(String method, String path, String body)
      throws Exception {
    String port = context.getEnvironment().getRequiredProperty("local.server.port");
    return CLIENT.send(
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/reports/" + path))
            .header("Content-Type", "text/plain")
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  private static CompletableFuture<HttpResponse<String>> post(String key, String question) {
    String port = context.getEnvironment().getRequiredProperty("local.server.port");
    return CLIENT.sendAsync(
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/reports"))
            .header("Idempotency-Key", key)
            .header("Content-Type", "text/plain")
            .POST(HttpRequest.BodyPublishers.ofString(question))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  @EnableAutoConfiguration
  static class Application {}

  static class FakeAnalyst implements ReportController.Analyst {
    final List<String> calls = new CopyOnWriteArrayList<>();
    final List<String> traces = new CopyOnWriteArrayList<>();
    final CountDownLatch slowBegun = new CountDownLatch(1);
    final CountDownLatch slowMayEnd = new CountDownLatch(1);
    volatile boolean recovered;

    @Override
    public Plan plan(String question) throws InterruptedException {
      if (question.equals("endless")) {
        new CountDownLatch(1).await();
      }
      note("plan");
      return new Plan(List.of(question.split(" ", -1)));
    }

    @Override
    public Finding research(String topic) throws Exception {
      note(topic);
      if (topic.equals("flaky") && !recovered) {
        throw new IOException("overloaded");
      }
      if (topic.equals("slow")) {
        slowBegun.countDown();
        slowMayEnd.await();
      }
      return new Finding(topic, "On " + topic);
    }

    @Override
    public String summarize(List<Finding> findings) {
      note("summary");
      return findings.stream().map(Finding::text).collect(Collectors.joining(". "));
    }

    private void note(String call) {
      calls.add(call);
      traces.add(MDC.get("traceId"));
    }
  }
}
