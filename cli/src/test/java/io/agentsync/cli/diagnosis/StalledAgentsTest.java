package io.agentsync.cli.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.testing.Tool;
import io.agentsync.internal.follow.ActivityLog;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.registry.ActivitySample;
import io.agentsync.journal.Engines;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Durability;
import io.agentsync.model.ManualTime;
import io.agentsync.model.ProcessEvidence;
import io.agentsync.model.ThreadEvidence;
import io.agentsync.model.report.Sleeps;
import io.agentsync.testing.StoredCauses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The story and the registry describe a stalled agent in the words of the diagnosis. */
class StalledAgentsTest {

  @TempDir private Path directory;
  private final ManualTime time = new ManualTime();
  private AgentSynchronizer sync;
  private Instant started;

  @BeforeEach
  void startWorker() {
    sync =
        AgentSynchronizer.builder()
            .store(directory)
            .durability(Durability.PROCESS)
            .time(time)
            .run("one")
            .build();
    sync.registry().registerAgent("w", "", List.of());
    started = time.now().wall();
    time.advance(Duration.ofSeconds(5));
  }

  @AfterEach
  void close() {
    sync.close();
  }

  private String run(String line) {
    return Tool.on(directory).by(time).run(line.split(" ", -1)).out().replaceAll("\\s+", " ");
  }

  private void sample(
      boolean progressing, Optional<ThreadEvidence> thread, Optional<ProcessEvidence> processes) {
    try (JournalStore store = Engines.open(directory.toString(), Durability.PROCESS)) {
      new ActivityLog(store, time)
          .write(
              AgentJournals.of("w"),
              started,
              new ActivitySample(
                  Sleeps.wallOnly(started),
                  progressing,
                  0,
                  Duration.ZERO,
                  thread,
                  processes,
                  false,
                  false));
    }
    time.advance(Duration.ofSeconds(6));
  }

  private String block(ProcessEvidence.Wait on) {
    ProcessEvidence found =
        new ProcessEvidence(
            false,
            Duration.ofSeconds(5),
            0,
            0,
            0,
            List.of(new ProcessEvidence.Blocked("python3", 7, on, "")),
            false);
    sample(false, Optional.empty(), Optional.of(found));
    return found.describe();
  }

  private void compute() {
    sample(
        true,
        Optional.empty(),
        Optional.of(new ProcessEvidence(true, Duration.ofSeconds(5), 93, 0, 0, List.of(), false)));
  }

  private void missTheDeadline() {
    run("arrive p --agent lead --with w --timeout 1s --run one");
    time.advance(Duration.ofSeconds(2));
    run("wait p --run one");
  }

  @ParameterizedTest
  @ValueSource(strings = {"diagnose", "diagnose p"})
  void theVerdictSaysThatAnAgentWhichMissedItsDeadlineIsStillRunning(String command) {
    block(ProcessEvidence.Wait.NETWORK);
    missTheDeadline();

    assertThat(run(command + " --run one")).contains("(w is still running)");
  }

  @ParameterizedTest
  @EnumSource(names = {"NETWORK", "STANDARD_INPUT", "FILE_LOCK"})
  void theStorySaysWhatAMissingCommandWasWaitingFor(ProcessEvidence.Wait on) {
    String evidence = block(on);
    missTheDeadline();
    assertThat(run("explain --run one")).contains(evidence).doesNotContain("working");
  }

  @Test
  void theStorySaysWhatAThreadIsWaitingFor() {
    ThreadEvidence thread =
        new ThreadEvidence(
            "main",
            ThreadEvidence.State.LOCK,
            Optional.empty(),
            Optional.of("A.run(A.java:3)"),
            List.of(),
            List.of("other"),
            Optional.empty(),
            0);
    sample(false, Optional.of(thread), Optional.empty());
    assertThat(run("explain --run one")).contains(thread.describe());
  }

  @Test
  void aHangIsOneError_evenIfOnlyOneOfItsTimeoutsHasAStoredCause() throws IOException {
    block(ProcessEvidence.Wait.NETWORK);
    missTheDeadline();
    Path journal;
    try (Stream<Path> files = Files.walk(directory)) {
      journal = files.filter(it -> it.endsWith("p.jsonl")).findFirst().orElseThrow();
    }
    assertThat(journal).content().contains("\"observed\"");
    StoredCauses.copyWithout(journal, journal.resolveSibling("q.jsonl"));

    assertThat(run("diagnose --run one")).contains("p and q timed out", "1 error");
  }

  @Test
  void theWaterfallSaysTheSame() {
    String evidence = block(ProcessEvidence.Wait.NETWORK);
    assertThat(run("explain --run one -o html")).contains(evidence, "<span class='QUIET'");
  }

  @Test
  void aWorkerThatIsComputingAgainIsWorking() {
    block(ProcessEvidence.Wait.NETWORK);
    compute();
    missTheDeadline();
    assertThat(run("explain --run one")).contains("working").doesNotContain("quiet");
  }

  @Test
  void theStoryKeepsTheEvidenceOfAWorkerThatResumedTooLate() {
    String evidence = block(ProcessEvidence.Wait.NETWORK);
    missTheDeadline();
    compute();
    assertThat(run("explain --run one")).contains(evidence);
  }

  @Test
  void aWorkerThatArrivedInTimeHasNotStalled() {
    block(ProcessEvidence.Wait.NETWORK);
    run("arrive p --agent w --with lead --run one");
    run("arrive p --agent lead --with w --run one");
    sync.registry().deregisterAgent("w");
    assertThat(run("explain --run one")).contains("working").doesNotContain("quiet");
  }

  @Test
  void aStalledAgentGetsNoCheckMark() {
    block(ProcessEvidence.Wait.NETWORK);
    assertThat(run("registry")).containsPattern("[◐~] ALIVE w");
  }

  @Test
  void aBusyAgentKeepsItsCheckMark() {
    compute();
    assertThat(run("registry")).containsPattern("[✓+] ALIVE w");
  }
}
