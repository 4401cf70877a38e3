package io.agentsync.cli.origin;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Tool.Ran;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Workers under {@code exec} whose commands have changed, and their lead (JOB-16). */
@Tag("needs-time")
@DisabledOnOs(OS.WINDOWS)
@Timeout(120)
class ChangedWorkersTest {

  @TempDir Path directory;
  private Project project;

  @BeforeEach
  void createProject() throws IOException {
    project = new Project(directory);
  }

  private void deliver(String worker, String text) {
    assertThat(project.exec(worker, List.of("echo", text)).code()).isZero();
  }

  private static String resultOf(Ran lead, String worker) {
    return lead.json().get("results").path(worker).asString("none").strip();
  }

  private CompletableFuture<Ran> waitingLead(String format) throws InterruptedException {
    CompletableFuture<Ran> lead =
        CompletableFuture.supplyAsync(() ->
            project
                .tool()
                .run("gather", "s", "--agent=lead", "--from=a,b", "--timeout=2m", "-o", format));
    while (!project.tool().run("explain", "s").out().contains("began to wait")) {
      Thread.sleep(20);
    }
    return lead;
  }

  @Test
  void job16_anotherCommandLineReplacesTheResult() {
    deliver("a", "old");
    deliver("b", "old");
    project.gather("a,b");

    deliver("a", "new");

    Ran lead = project.gather("a,b");
    assertThat(List.of(resultOf(lead, "a"), resultOf(lead, "b"))).containsExactly("new", "old");
  }

  @Test
  void theFailureOfOneChangedWorkerOutlastsTheChangeOfAnother() {
    deliver("a", "old");
    deliver("b", "old");
    project.gather("a,b");

    project.exec("a", List.of("false"));
    deliver("b", "new");

    assertThat(project.gather("a,b").json().at("/failures/a/message").asString())
        .contains("exited with code 1");
  }

  @Test
  void job16_aLeadDoesNotGetTheResultOfAWorkerThatHasStopped() {
    project.exec("a", List.of("sh", project.script("echo old")));
    project.gather("a");
    project.exec("a", List.of("sh", project.script("echo new")));

    Ran lead = project.gather("a");

    assertThat(lead.code()).isOne();
    assertThat(resultOf(lead, "a")).isEqualTo("none");
  }

  @Test
  void aLeadThatIsWaitingForAnotherWorkerGetsTheNewResult() throws Exception {
    deliver("a", "old");
    CompletableFuture<Ran> lead = waitingLead("json");

    deliver("a", "new");
    deliver("b", "new");

    assertThat(resultOf(lead.get(), "a")).isEqualTo("new");
  }

  @Test
  void aLeadThatHasStreamedTheOldResultFails() throws Exception {
    deliver("a", "old");
    CompletableFuture<Ran> lead = waitingLead("jsonl");

    deliver("a", "new");
    deliver("b", "new");

    assertThat(lead.get().code()).isOne();
    assertThat(resultOf(project.gather("a,b"), "a")).isEqualTo("new");
  }

  @Test
  void aFallbackKeepsItsResult_whileTheFirstChoiceFails() {
    List<String> fallback = List.of("sh", project.script("echo second"));
    project.exec("a", fallback);
    project.gather("a");

    project.exec("a", List.of("false"));

    assertThat(project.exec("a", fallback).calls()).isEmpty();
    assertThat(resultOf(project.gather("a"), "a")).isEqualTo("second");
  }

  @Test
  void aWorkerFailsTheJob_ifTheLeadOfItsRunHasAlreadyReceivedItsOldResult() {
    deliver("a", "old");
    project.gather("a");
    project.beginRun();
    project.gather("a");

    assertThat(project.exec("a", List.of("echo", "new")).code()).isEqualTo(2);
    assertThat(project.isHealthy()).isFalse();

    project.beginRun();
    deliver("a", "new");
    assertThat(resultOf(project.gather("a"), "a")).isEqualTo("new");
  }

  @Test
  void aFallbackDoesNotHideThatTheLeadWasFirst() {
    deliver("a", "old");
    project.gather("a");
    project.beginRun();
    project.gather("a");

    project.exec("a", List.of("echo", "new"));
    deliver("a", "old");

    assertThat(project.isHealthy()).isFalse();
  }

  @Test
  void theSecondRoundOfAWorkerMayBeRetried() {
    project.beginRun();
    deliver("a", "draft");
    project.gather("a");
    project.exec("a", List.of("false"));

    deliver("a", "final");

    assertThat(resultOf(project.gather("a"), "a")).isEqualTo("final");
  }

  @Test
  void aResultThatIsHeldBackRemembersItsEnvironment() {
    project.beginRun();
    deliver("a", "answer");
    project.exec("a", List.of("false"));
    project.environment.put("MODEL", "large");

    assertThat(project.exec("a", List.of("echo", "answer")).err()).contains("another environment");
  }

  @Test
  void oneRunMayGatherOneWorkerTwice() {
    project.beginRun();
    deliver("a", "first");
    project.gather("a");

    deliver("a", "second");

    assertThat(resultOf(project.gather("a"), "a")).isEqualTo("second");
  }

  @Test
  void aResultThatNoCommandHasMadeStays() {
    project.tool().run("deliver", "s", "--agent=a", "--payload=\"by hand\"");

    deliver("a", "new");

    assertThat(resultOf(project.gather("a"), "a")).isEqualTo("by hand");
  }
}
