package io.agentsync.cli.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.admin.HealthCheck;
import io.agentsync.admin.Reports;
import io.agentsync.cli.live.NewProblems.Notification;
import io.agentsync.internal.alert.ProblemKey;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Problem;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.StoreReport;
import io.agentsync.model.text.Scope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes a store between the polls of a monitor. */
class NewProblemsTest {

  private static final Scope JOB = Scope.ofJob("j");

  @TempDir Path directory;
  private Instant now = Instant.now();
  private final NewProblems problems = new NewProblems();
  private AgentSynchronizer store;

  @BeforeEach
  void open() {
    store = AgentSynchronizer.open(directory);
  }

  @AfterEach
  void close() {
    store.close();
  }

  private List<Notification> poll() {
    Reports reports = InternalAccess.admin(store).reports().inOnePass();
    HealthCheck check = HealthCheck.usual(now);
    StoreReport found = reports.report(check);
    return problems.check(reports.checkResult(check, found, found.hidden()));
  }

  private void fail(Scope job, String agent) {
    InternalAccess.in(store, job).registry().registerAgent(agent, "", Set.of());
    InternalAccess.in(store, job).registry().updateAgentStatus(agent, AgentStatus.ERROR, "no key");
  }

  private void timeOut(String id) {
    store.joinOrCreateSyncPoint(id, "a", Set.of("a", "b"), Duration.ofMillis(1)).join();
  }

  private void complete(String id) {
    store.joinOrCreateSyncPoint(id, "a", Set.of("a")).join();
  }

  @Test
  void anAgentThatNobodyWaitsForIsReportedOnce() {
    fail(JOB, "w");
    String message = "agent w (job j): reported status ERROR: no key";
    assertThat(poll())
        .containsExactly(
            new Notification(
                JOB,
                message,
                Optional.of(CauseKind.FAILED),
                Set.of("w"),
                Set.of(),
                "",
                Set.of(ProblemKey.of(ProblemKey.Kind.AGENT, new ScopedName("w", JOB)))));
    assertThat(poll()).isEmpty();
  }

  @Test
  void theSameFailureInAnotherJobIsNew() {
    fail(JOB, "w");
    poll();
    fail(Scope.ofJob("k"), "w");
    assertThat(poll()).extracting(Notification::scope).containsExactly(Scope.ofJob("k"));
  }

  @Test
  void aFailureThatWasRetriedBetweenTwoPollsIsReportedOnce() {
    poll();
    timeOut("p");
    complete("p");
    assertThat(poll()).extracting(Notification::syncIds).containsExactly(Set.of("p"));
    assertThat(poll()).isEmpty();
  }

  @Test
  void aRetryDoesNotRepeatTheReportOfItsFailure() {
    poll();
    timeOut("p");
    assertThat(poll()).hasSize(1);
    complete("p");
    assertThat(poll()).isEmpty();
  }

  @Test
  void aFailureThatWasRetriedBeforeTheFirstPollIsNotReported() {
    timeOut("p");
    complete("p");
    assertThat(poll()).isEmpty();
    assertThat(poll()).isEmpty();
  }

  @Test
  void anUnreadableJournalIsReportedOnce() throws IOException {
    complete("p");
    Files.createDirectories(directory.resolve("syncpoints/q.jsonl"));
    assertThat(poll()).singleElement().matches(it -> it.message().contains("q.jsonl"));
    assertThat(poll()).isEmpty();
  }

  @Test
  void anOutageIsReportedOnce_andRepeatsNoOtherReport() {
    fail(JOB, "w");
    poll();
    Instant later = now.plus(Duration.ofHours(1));
    assertThat(problems.failed(new Problem("db", "refused"), now)).hasSize(1);
    assertThat(problems.failed(new Problem("db", "timed out"), later)).isEmpty();
    now = later;
    assertThat(poll()).isEmpty();
  }

  @Test
  void aProblemIsNotRepeatedAfterItsJournalWasUnreadable() throws IOException {
    fail(Scope.NONE, "w");
    poll();
    Path journal = directory.resolve("agents/w.jsonl");
    Path away = Files.move(journal, directory.resolve("away"));
    Files.writeString(journal, "\n{\"kind\":\"journal\",\"version\":99}\n");
    now = now.plus(Duration.ofMinutes(5));
    assertThat(poll()).singleElement().matches(it -> it.message().contains("w.jsonl"));
    Files.delete(journal);
    Files.move(away, journal);

    assertThat(poll()).isEmpty();
  }
}
