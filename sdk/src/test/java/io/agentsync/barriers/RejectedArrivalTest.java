package io.agentsync.barriers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.SynchronizerBuilder;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.AgentActivity.RejectedArrival;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Durability;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.ManualTime;
import io.agentsync.model.SyncOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The store says why the arrival of a registered agent was rejected. */
class RejectedArrivalTest {

  private static final SyncOptions TOO_LARGE = bringing("x".repeat(400_000));

  @TempDir Path directory;

  private final ManualTime time = new ManualTime();
  private AgentSynchronizer sync;

  @BeforeEach
  void register() {
    sync = builder(directory).build();
    sync.registry().registerAgent("a", "", List.of());
  }

  @AfterEach
  void close() {
    sync.close();
  }

  private SynchronizerBuilder builder(Path store) {
    return AgentSynchronizer.builder().store(store).durability(Durability.PROCESS).time(time);
  }

  private static SyncOptions bringing(Object payload) {
    return SyncOptions.builder().payload(payload).build();
  }

  private void reject(AgentSynchronizer by, SyncOptions options) {
    assertThatThrownBy(() -> by.meet("p", "a", Set.of("b"), options))
        .isInstanceOf(InvalidRequestException.class);
    time.advance(Duration.ofSeconds(1));
  }

  private Optional<RejectedArrival> rejection() {
    return sync.registry().activity("a").flatMap(AgentActivity::rejectedArrival);
  }

  @Test
  void aPayloadThatIsTooLargeIsRecordedWithItsSize() {
    reject(sync, TOO_LARGE);

    assertThat(rejection()).map(RejectedArrival::syncId).hasValue("p");
    assertThat(rejection().orElseThrow().reason())
        .startsWith("its payload is too large (400002 bytes");
  }

  @Test
  void aPayloadThatOnlyTheRestOfTheRecordMakesTooLargeIsRecordedForAFuture() {
    SyncOptions barely = bringing("x".repeat(256 * 1024 - 20));

    assertThatThrownBy(() -> sync.joinOrCreateSyncPoint("p", "a", Set.of("b"), barely).join())
        .hasMessageContaining("too large");

    assertThat(rejection().orElseThrow().reason()).contains("too large");
  }

  @Test
  void theReasonQuotesNothingOfThePayload() {
    reject(sync, bringing(Map.of("secret", Double.NaN)));

    assertThat(rejection())
        .map(RejectedArrival::reason)
        .hasValue("its payload cannot be written as JSON");
  }

  @Test
  void anInvalidOptionIsRecorded() {
    assertThatThrownBy(
            () -> sync.arrive("p", "a", Set.of("b"), SyncOptions.builder().round(2).build()))
        .isInstanceOf(InvalidRequestException.class);

    assertThat(rejection())
        .map(RejectedArrival::reason)
        .hasValue("round 2 was specified, but rounds require a job or a run");
  }

  static Stream<Consumer<Agent.Arrival>> mistakes() {
    return Stream.of(
        arrival -> arrival.bring(null),
        arrival -> arrival.within(Duration.ofSeconds(-1)),
        arrival -> arrival.only("not a name"),
        arrival -> arrival.only().meetAsync().join(),
        arrival -> arrival.bring("x".repeat(400_000)).meetAsync().join());
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void aMistakeInTheArrivalOfAnAgentIsRecorded(Consumer<Agent.Arrival> mistake) {
    try (Agent agent = sync.agent("c").with("b").join()) {
      assertThatThrownBy(() -> mistake.accept(agent.at("p")))
          .isInstanceOf(InvalidRequestException.class);

      assertThat(sync.registry().activity("c").flatMap(AgentActivity::rejectedArrival))
          .map(RejectedArrival::syncId)
          .hasValue("p");
    }
  }

  @Test
  void aLaterArrivalClearsTheRejection() throws InterruptedException {
    reject(sync, TOO_LARGE);
    sync.meet("p", "a", Set.of("a"));

    assertThat(rejection()).isEmpty();
  }

  @Test
  void aLaterActionClearsTheRejection() {
    reject(sync, TOO_LARGE);
    sync.registry().updateAgentStatus("a", AgentStatus.ACTIVE, "shrinking the payload");

    assertThat(rejection()).isEmpty();
  }

  @Test
  void nothingIsRecordedWithSamplingOff() {
    try (AgentSynchronizer off =
        builder(directory).environment(Map.of("AGENT_SYNC_SAMPLING", "off")).build()) {
      reject(off, TOO_LARGE);
    }

    assertThat(directory.resolve("activity")).doesNotExist();
  }

  @Test
  void anInvalidCallStillCreatesNoStore() {
    try (AgentSynchronizer other = builder(directory.resolve("other")).build()) {
      reject(other, SyncOptions.builder().round(2).build());
    }

    assertThat(directory.resolve("other")).doesNotExist();
  }
}
