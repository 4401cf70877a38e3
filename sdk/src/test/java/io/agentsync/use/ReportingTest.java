package io.agentsync.use;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.NullSource;

/** Reporting a problem succeeds, whatever text comes with it. */
@Timeout(60)
@Tag("needs-time")
class ReportingTest {

  @TempDir private Path directory;
  private AgentSynchronizer sync;
  private Agent worker;
  private CompletableFuture<SyncResult> lead;

  @BeforeEach
  void leadWaitsForWorker() {
    sync = AgentSynchronizer.open(directory);
    worker = sync.agent("worker").with("lead").join();
    lead = sync.joinOrCreateSyncPoint("p", "lead", Set.of("worker"));
  }

  @AfterEach
  void close() {
    sync.close();
  }

  /** Each long text takes more than 256 KiB as JSON, so it would not fit into a record. */
  static Stream<Named<String>> awkwardTexts() {
    return Stream.of(
        Named.of("empty", ""),
        Named.of("a long log", "log line\n".repeat(30_000)),
        Named.of("control characters", "\u0001".repeat(50_000)),
        Named.of("emoji", "x" + "💥".repeat(70_000)),
        Named.of("half of an emoji", "\ud83d".repeat(90_000)));
  }

  @ParameterizedTest
  @NullSource
  @MethodSource("awkwardTexts")
  void aFailureReleasesTheOthers(String reason) throws Exception {
    worker.at("p").fail(reason);

    assertThat(lead.get().outcome()).isEqualTo(SyncOutcome.ABORTED);
  }

  @Test
  void theOthersGetTheBeginningOfALongReason() throws Exception {
    worker.at("p").fail("x".repeat(300_000));

    assertThat(lead.get().payloads()).containsEntry("worker", "x".repeat(16_000) + "…");
  }

  @Test
  void aFailedArrivalThatStaysIsTruncatedToo() throws Exception {
    SyncOptions failed =
        SyncOptions.builder().status(ArrivalStatus.FAILED).payload("x".repeat(300_000)).build();
    sync.arrive("p", "worker", Set.of(), failed);

    assertThat(lead.get().outcome()).isEqualTo(SyncOutcome.ABORTED);
  }

  static Stream<Named<Object>> unsendablePayloads() {
    return Stream.of(
        Named.of("too large", Map.of("error", "x".repeat(300_000))),
        Named.of("not JSON", Map.of("loss", Double.NaN)));
  }

  @ParameterizedTest
  @NullSource
  @MethodSource("unsendablePayloads")
  void aFailureIsRecordedEvenIfItsPayloadCannotBeSent(Object payload) throws Exception {
    sync.arrive(
        "p",
        "worker",
        Set.of(),
        SyncOptions.builder().status(ArrivalStatus.FAILED).payload(payload).build());

    assertThat(lead.get().outcome()).isEqualTo(SyncOutcome.ABORTED);
  }

  @ParameterizedTest
  @NullSource
  @MethodSource("awkwardTexts")
  void anAbortReleasesTheOthers(String reason) throws Exception {
    sync.abortSync("p", reason);

    assertThat(lead.get().outcome()).isEqualTo(SyncOutcome.ABORTED);
  }

  @ParameterizedTest
  @NullSource
  @MethodSource("awkwardTexts")
  void theOtherRepairsTakeEffect(String reason) {
    CompletableFuture<SyncResult> other = sync.joinOrCreateSyncPoint("q", "lead", Set.of("worker"));

    assertThat(sync.extendSync("p", Duration.ofMinutes(1), reason)).isTrue();
    assertThat(sync.excuseAgent("p", "worker", reason)).isTrue();
    assertThat(sync.forceCompleteSync("q", reason)).isTrue();
    assertThat(other.join().outcome()).isEqualTo(SyncOutcome.FORCED);
  }

  @ParameterizedTest
  @NullSource
  @MethodSource("awkwardTexts")
  void anErrorStatusIsRecorded(String action) {
    sync.registry().updateAgentStatus("worker", AgentStatus.ERROR, action);

    assertThat(sync.registry().getAgent("worker").orElseThrow().status())
        .isEqualTo(AgentStatus.ERROR);
  }

  @Test
  void aLongActionIsTruncated() {
    worker.doing("x".repeat(70_000));

    assertThat(sync.registry().getAgent("worker").orElseThrow().lastAction())
        .hasValue("x".repeat(4_000) + "…");
  }

  @Test
  void anAgentTakesOverTheNameThatAShellHasRegistered() {
    sync.registry().registerUnattended("tester", "runs tests", List.of("junit"));

    try (Agent tester = sync.agent("tester").join()) {
      assertThat(sync.registry().getAgent(tester.name()).orElseThrow().role())
          .isEqualTo("runs tests");
    }
  }
}
