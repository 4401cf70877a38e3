package io.agentsync.cli.coding.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.SyncJob;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.text.Scope;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The tools in the job j, with the workers a and b at the gather g. */
class JobToolsTest {

  @TempDir Path directory;
  private TestClient client;

  @BeforeEach
  void connect() {
    client = new TestClient(directory);
  }

  @AfterEach
  void close() {
    client.close();
  }

  private AgentSynchronizer job(String id) {
    return InternalAccess.in(client.synchronizer(), Scope.ofJob(id));
  }

  private JsonNode gather(Object... more) {
    Map<String, Object> arguments =
        new HashMap<>(
            Map.of(
                "job", "j", "sync_point", "g", "agent", "lead", "from", "a,b", "wait_seconds", 0));
    for (int i = 0; i < more.length; i += 2) {
      arguments.put((String) more[i], more[i + 1]);
    }
    return client.call("gather", arguments);
  }

  private String deliver(String worker, String field, String value) {
    return client.ask(
        "deliver", Map.of("job", "j", "sync_point", "g", "agent", worker, field, value));
  }

  private void oneOfTwoFails() {
    deliver("a", "result", "A");
    deliver("b", "failure", "broken");
  }

  private void reopen() {
    InternalAccess.admin(job("j")).job().reopen(Optional.empty(), false);
  }

  private static String cursor(JsonNode answer) {
    return answer.at("/structuredContent/cursor").asString("");
  }

  @Test
  void job14_theResultsOfAFanOutAreInTheOrderOfItsInputs() throws Exception {
    List<String> workers;
    try (SyncJob job = client.synchronizer().job("j")) {
      workers = job.fanOut("g", List.of("z", "a"), String.class, (me, it) -> it).await().workers();
    }

    assertThat(TestClient.text(gather("from", String.join(",", workers))))
        .containsSubsequence("\"z\"", "\"a\"");
  }

  /** Follows "Using results as they arrive" in the guide to coding agents. */
  @Test
  void withAGatherForEachWorker_theLeadGetsAResultWhileAnotherIsMissing() {
    JsonNode first = gatherFrom("api");
    JsonNode second = gatherFrom("web");

    deliverToOwnGather("web");
    JsonNode stillOpen = gatherFrom("api", "cursor", cursor(first));
    assertThat(TestClient.text(stillOpen)).contains("Still waiting");
    assertThat(TestClient.text(gatherFrom("web", "cursor", cursor(second), "wait_seconds", 30)))
        .contains("Go on", "findings of web");

    deliverToOwnGather("api");
    assertThat(TestClient.text(gatherFrom("api", "cursor", cursor(stillOpen), "wait_seconds", 30)))
        .contains("Go on", "findings of api");
  }

  private JsonNode gatherFrom(String worker, Object... more) {
    List<Object> arguments =
        new ArrayList<>(List.of("sync_point", "audit-" + worker, "from", worker, "timeout", "1h"));
    arguments.addAll(List.of(more));
    return gather(arguments.toArray());
  }

  private void deliverToOwnGather(String worker) {
    String result = "findings of " + worker;
    client.ask(
        "deliver",
        Map.of("job", "j", "sync_point", "audit-" + worker, "agent", worker, "result", result));
  }

  @Test
  void job01_twoJobsUseTheSameNames() {
    deliver("a", "result", "for j");
    client.ask("deliver", Map.of("job", "k", "sync_point", "g", "agent", "a", "result", "for k"));
    assertThat(TestClient.text(gather("from", "a"))).contains("Go on", "for j");
    assertThat(TestClient.text(gather("from", "a", "job", "k"))).contains("Go on", "for k");
  }

  @Test
  void theDefaultIsTheJobOfTheServer() {
    try (TestClient inJob = new TestClient(job("j"), Duration.ofSeconds(10))) {
      inJob.ask("deliver", Map.of("sync_point", "g", "agent", "a", "result", "A"));
    }
    assertThat(TestClient.text(gather("quorum", 1))).contains("Go on");
  }

  @Test
  void job03_failFastEndsTheGather_andTheAdviceNamesResume() {
    deliver("a", "failure", "broken");
    assertThat(TestClient.text(gather("fail_fast", true))).contains("sync-diag resume --job j");
  }

  @Test
  void job02_aFailedWorkerIsAwaitedForTheGracePeriod() {
    oneOfTwoFails();
    assertThat(TestClient.text(gather("retry_grace", "1h")))
        .contains("Still waiting for a retry at g");
  }

  @ParameterizedTest
  @CsvSource({"quorum, 1", "fail_fast, true", "retry_grace, 1m"})
  void theNewOptionsAreRefusedOutsideAJob(String option, String value) {
    assertThat(TestClient.text(gather("job", "", option, value))).contains("work only in a job");
  }

  @ParameterizedTest
  @CsvSource({"a b, job ID", "other, no job"})
  void anInvalidOrUnknownJobIsAnError(String id, String says) {
    assertThat(client.ask("status", Map.of("job", id))).contains(says);
  }

  @Test
  void job04_aSecondRoundIsRefused_untilTheGatherIsReopened() {
    oneOfTwoFails();
    gather();
    assertThat(TestClient.text(gather())).contains("Nothing was done", "put the round into the ID");
    assertThat(deliver("b", "result", "B")).contains("will count after");
    reopen();
    assertThat(TestClient.text(gather())).contains("Go on");
  }

  @Test
  void job04_aResumedWaitGetsTheAttemptThatItJoined() {
    String cursor = cursor(gather());
    oneOfTwoFails();
    reopen();
    assertThat(TestClient.text(gather("cursor", cursor))).contains("The gather failed", "broken");
  }

  @Test
  void job04_pagingContinuesAfterAReopenAndARestart() {
    job("j").gathers().deliver("g", "a", "x".repeat(100_000));
    deliver("b", "failure", "broken");
    String cursor = cursor(gather());
    reopen();
    close();
    connect();
    assertThat(TestClient.text(gather("cursor", cursor))).contains("This is page 2");
  }

  @Test
  void aCursorIsRefusedIfTheJobWasForgotten() {
    assertThat(TestClient.text(gather("cursor", cursor(gather()), "job", "")))
        .contains("Pass the same `job`");
  }

  @ParameterizedTest
  @ValueSource(strings = {"check_in", "meet", "gather", "deliver"})
  void job05_eachToolSaysThatTheJobIsCanceled(String tool) {
    deliver("a", "result", "A");
    InternalAccess.admin(job("j")).job().cancel(Optional.of("obsolete"), false);
    assertThat(
            client.ask(
                tool,
                Map.of(
                    "job",
                    "j",
                    "agent",
                    "b",
                    "sync_point",
                    "new",
                    "with",
                    "a",
                    "from",
                    "a",
                    "result",
                    "B")))
        .contains("j was canceled", "obsolete")
        .doesNotContain("Go on", "reopen", "To retry");
  }

  @Test
  void job06_aWorkerWhoseGatherHasEndedIsToldNotToStart() {
    deliver("a", "result", "A");
    gather("quorum", 1);
    assertThat(client.ask("check_in", Map.of("job", "j", "agent", "b", "deliver_to", "g")))
        .contains("Do not start working");
  }

  @Test
  void theAgentsOfAJobBecomeInactiveWhenTheClientDisconnects() {
    client.ask("check_in", Map.of("job", "j", "agent", "a"));
    client.end();
    assertThat(job("j").registry().getAgent("a").orElseThrow().status())
        .isEqualTo(AgentStatus.INACTIVE);
  }

  @Test
  void aServerLeavesTheJobThatItHasNotUsedForTheLongestTime() {
    client.ask("check_in", Map.of("job", "j", "agent", "a"));
    for (int i = 0; i < ToolRouter.MOST_JOBS; i++) {
      client.ask("status", Map.of("job", "other" + i));
    }
    assertThat(job("j").registry().getAgent("a").orElseThrow().status())
        .isEqualTo(AgentStatus.INACTIVE);
  }

  @Test
  void aDiagnosisWithoutAJobNamesTheJobsThatHaveTheId() {
    job("j").gathers().deliver("g", "a", "A");
    job("k").gathers().deliver("g", "a", "A");

    assertThat(TestClient.text(client.call("diagnose", Map.of("sync_point", "g"))))
        .contains("the jobs j and k", "`job`");
  }
}
