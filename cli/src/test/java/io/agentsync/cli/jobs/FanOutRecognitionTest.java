package io.agentsync.cli.jobs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.SyncJob;
import io.agentsync.cli.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The lead's record says whether a gather is a fan-out, whatever its agents are called. */
class FanOutRecognitionTest {

  private static final String WORKER = "style-0123456789ab";

  @TempDir Path store;

  private String run(String words) {
    return Tool.in(Map.of("AGENT_SYNC_STORE", store.toString(), "COLUMNS", "200"))
        .run((words + " --job j").split(" ", -1))
        .out();
  }

  private void gatherAs(String lead) {
    try (AgentSynchronizer sync = AgentSynchronizer.open(store.toString());
        SyncJob job = sync.job("j")) {
      job.synchronizer().gathers().deliver("review", WORKER, "fine");
    }
    run("gather review --agent %s --from %s".formatted(lead, WORKER));
  }

  private boolean isFanOut() {
    try (AgentSynchronizer sync = AgentSynchronizer.open(store.toString());
        SyncJob job = sync.job("j")) {
      return InternalAccess.admin(job.synchronizer()).reports().stage("review").isPresent();
    }
  }

  private Path journal() throws IOException {
    try (Stream<Path> files = Files.walk(store)) {
      return files.filter(it -> it.endsWith("jobgathers/review.jsonl")).findAny().orElseThrow();
    }
  }

  @Test
  void job14_aUsersGatherIsNoFanOut_althoughItHasTheNamesOfOne() {
    gatherAs("review-lead");

    assertThat(isFanOut()).isFalse();
    assertThat(run("explain review")).contains("led by review-lead", WORKER);
    assertThat(run("diagnose review")).contains("led by review-lead").doesNotContain("the program");
  }

  @Test
  void job14_theRecordOfAnEarlierVersionIsJudgedByItsNames() throws IOException {
    gatherAs("review-lead");
    Files.writeString(journal(), Files.readString(journal()).replace(",\"fanOut\":false", ""));

    assertThat(isFanOut()).isTrue();
    assertThat(run("explain review")).contains("1 of 1 delivered").doesNotContain("led by");
  }

  @Test
  void aLeadWithAnyOtherNameSpendsNoBytesOnIt() throws IOException {
    gatherAs("editor");

    assertThat(journal()).content(UTF_8).contains("editor").doesNotContain("fanOut");
  }

  @Test
  void job14_aFanOutSaysThatItIsOne() throws Exception {
    try (AgentSynchronizer sync = AgentSynchronizer.open(store.toString());
        SyncJob job = sync.job("j")) {
      job.fanOut("review", List.of("a", "b"), String.class, (me, input) -> input)
          .within(Duration.ofMinutes(1))
          .await();
    }

    assertThat(journal()).content(UTF_8).contains("\"fanOut\":true");
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void job14_soDoesAStepOfTheTool() throws IOException {
    Tool.in(Map.of("AGENT_SYNC_STORE", store.toString()))
        .run("step", "review", "--job", "j", "--", "echo", "fine");

    assertThat(journal()).content(UTF_8).contains("\"fanOut\":true");
  }
}
