package io.agentsync.cli.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.testing.AnswerSchema;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Diagnoses the generations of a sync point: 1 timed out, 2 completed, and 3 is open. */
class EarlierGenerationTest {

  @TempDir private Path directory;

  private Ran run(String... args) {
    return Tool.on(directory).run(args);
  }

  @BeforeEach
  void meetThreeTimes() {
    run("sync", "p", "--agent", "a", "--with", "b", "--timeout", "1ms");
    run("arrive", "p", "--agent", "a", "--with", "b", "--after", "1", "--timeout", "10m");
    run("arrive", "p", "--agent", "b", "--with", "a", "--after", "1", "--timeout", "10m");
    run("arrive", "p", "--agent", "b", "--with", "a", "--after", "2", "--timeout", "10m");
  }

  @Test
  void aFailedGenerationHasItsOwnCauseAndParticipants() {
    Ran ran = run("diagnose", "p#1", "--json");
    JsonNode answer = ran.json();
    new AnswerSchema("diagnose").assertDescribes(answer);
    assertThat(answer.at("/syncPoint/outcome").asString()).isEqualTo("TIMED_OUT");
    assertThat(answer.at("/causes/0/agents")).hasToString("[\"b\"]");
    assertThat(answer.get("participants").findValues("arrived")).hasToString("[true, false]");
    assertThat(ran.code()).isEqualTo(1);
  }

  @Test
  void aCompletedGenerationIsHealthy() {
    Ran ran = run("diagnose", "p#2");
    assertThat(ran.lastLine()).isEqualTo("HEALTHY");
    assertThat(ran.code()).isZero();
  }

  @Test
  void theLatestGenerationHasTheUsualDiagnosis() {
    assertThat(run("diagnose", "p#3", "--json").json().at("/causes/0/agents"))
        .hasToString("[\"a\"]");
  }

  @Test
  void aFailureIsStillDiagnosedAfterADesertedGeneration() {
    desertAfterAFailure();

    assertThat(run("diagnose", "p", "-o", "plain").out()).contains("\tABORTED\t3\t", "UNHEALTHY");
  }

  @Test
  void aDesertedGenerationIsStillTheLatest() {
    desertAfterAFailure();

    assertThat(run("diagnose", "p#5").err()).contains("the latest generation is 4");
  }

  @Test
  void aFailureIsStillDiagnosedIfTheDesertedGenerationWasDeclared() {
    declareAfterAFailure();
    run("arrive", "p", "--agent", "a", "--with", "b", "--after", "3");
    assertThat(run("withdraw", "p#4", "--agent", "a").code()).isZero();

    assertThat(run("diagnose", "p").out())
        .contains("READY", "out of credit")
        .doesNotContain("cleanup");
  }

  @Test
  void aDeclarationAloneStartsAfresh() {
    declareAfterAFailure();

    assertThat(run("diagnose", "p").out()).contains("READY").doesNotContain("out of credit");
  }

  private void declareAfterAFailure() {
    assertThat(run("abort", "p", "--reason", "out of credit").code()).isZero();
    try (AgentSynchronizer sync = AgentSynchronizer.builder().store(directory).build()) {
      sync.createSyncPoint("p", Set.of("a", "b"));
    }
  }

  private void desertAfterAFailure() {
    run("abort", "p");
    run("arrive", "p", "--agent", "a", "--with", "b", "--after", "3");
    assertThat(run("withdraw", "p#4", "--agent", "a").code()).isZero();
  }

  @Test
  void aFutureGenerationIsUnknown() {
    Ran ran = run("diagnose", "p#4");
    assertThat(ran.err()).contains("p#4 does not exist", "the latest generation is 3");
    assertThat(ran.code()).isEqualTo(3);
  }

  @Test
  void aGenerationIsFoundInTheHistoryAfterItsIdWasUsedAgain() {
    run("force", "p");
    assertThat(run("cleanup").code()).isZero();
    run("arrive", "p", "--agent", "c", "--with", "d");

    assertThat(run("diagnose", "p#1", "-o", "plain").lines().get(0)).contains("\tTIMED_OUT\t1\t");
  }

  @Test
  void noCommandIsSuggestedThatWouldActOnTheLatestGeneration() {
    assertThat(run("diagnose", "p#1", "--json").out()).doesNotContain("cleanup");
  }

  @Test
  void fixLeavesTheLatestGenerationAlone() {
    assertThat(run("diagnose", "p#1", "--fix", "--yes").code()).isEqualTo(1);
    assertThat(run("list", "-o", "plain").out()).startsWith("p\tSYNCING");
  }
}
