package io.agentsync.agents;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SynchronizedAgentRegistry;
import io.agentsync.internal.follow.ActivityJournals;
import io.agentsync.internal.follow.ActivityLog;
import io.agentsync.internal.follow.ActivityReader;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.AgentReader;
import io.agentsync.internal.registry.ActivityRecord.Arrived;
import io.agentsync.internal.registry.ActivityRecord.Rejected;
import io.agentsync.internal.registry.ActivitySample;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.Engines;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.AgentActivity.Step;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Durability;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.ManualTime;
import io.agentsync.model.Moment;
import io.agentsync.model.Proposal;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.ThreadEvidence;
import io.agentsync.model.report.Sleeps;
import io.agentsync.model.text.Scope;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What counts as an agent's progress, and which evidence of its activity is reported. */
class ActivityTest {

  private static final ThreadEvidence THREAD =
      new ThreadEvidence(
          "main",
          ThreadEvidence.State.NETWORK,
          Optional.of("HttpClient.send"),
          Optional.empty(),
          List.of(),
          List.of(),
          Optional.empty(),
          0);

  @TempDir Path directory;

  private final ManualTime time = new ManualTime();
  private AgentSynchronizer sync;
  private SynchronizedAgentRegistry registry;
  private JournalStore store;
  private Instant registered;

  @BeforeEach
  void register() {
    sync = open();
    registry = sync.registry();
    registered = registry.registerAgent("a", "", List.of()).registeredAt();
    store = Engines.open(sync.location(), Durability.PROCESS);
    time.advance(ofSeconds(1));
  }

  @AfterEach
  void close() {
    sync.close();
    store.close();
  }

  private AgentSynchronizer open() {
    return AgentSynchronizer.builder()
        .store(directory)
        .durability(Durability.PROCESS)
        .time(time)
        .build();
  }

  private AgentActivity activity() {
    return registry.activity("a").orElseThrow();
  }

  private Instant now() {
    return time.now().wall();
  }

  /** Runs a step, lets a second pass, and returns when the step ran. */
  private Instant at(Runnable step) {
    Instant then = now();
    step.run();
    time.advance(ofSeconds(1));
    return then;
  }

  private void doing(String action) {
    registry.updateAgentStatus("a", AgentStatus.ACTIVE, action);
  }

  private void sample(boolean progressing) {
    write(
        new ActivitySample(
            Sleeps.wallOnly(now()),
            progressing,
            0,
            Duration.ZERO,
            Optional.of(THREAD),
            Optional.empty(),
            false,
            false));
  }

  private void write(ActivitySample sample) {
    new ActivityLog(store, time).write(AgentJournals.of("a"), registered, sample);
  }

  @Test
  void anAgentThatIsNotRegisteredHasNoActivity() {
    assertThat(registry.activity("b")).isEmpty();
  }

  @Test
  void heartbeatsProposalsAndARepeatedStatusAreNotProgress() {
    Instant since = registry.registerUnattended("b", "", List.of()).registeredAt();
    time.advance(ofSeconds(1));
    registry.heartbeat("b");
    registry.propose("b", new Proposal("p", Optional.empty(), 1, "a", "it is slow"));
    registry.updateAgentStatus("b", AgentStatus.ACTIVE);

    assertThat(registry.activity("b")).map(AgentActivity::lastProgress).hasValue(since);
  }

  @Test
  void anActionIsProgress_evenIfItIsTheSameAgain() {
    at(() -> doing("reading"));
    Instant again = at(() -> doing("reading"));

    assertThat(activity().lastProgress()).isEqualTo(again);
  }

  @Test
  void aChangeOfStatusIsProgress() {
    Instant changed = at(() -> registry.updateAgentStatus("a", AgentStatus.SYNCING));

    assertThat(activity().lastProgress()).isEqualTo(changed);
  }

  @Test
  void aStepHasItsExpectedDurationUntilTheNextAction() {
    Instant first =
        at(() -> registry.updateAgentStatus("a", AgentStatus.ACTIVE, "asking", ofMinutes(2)));
    assertThat(activity().step()).hasValue(new Step("asking", first, Optional.of(ofMinutes(2))));

    Instant second = at(() -> doing("writing"));
    assertThat(activity().step()).hasValue(new Step("writing", second, Optional.empty()));
  }

  @Test
  void anExpectedDurationMustBePositive() {
    assertThatThrownBy(
            () -> registry.updateAgentStatus("a", AgentStatus.ACTIVE, "x", Duration.ZERO))
        .isInstanceOf(InvalidRequestException.class);
  }

  @Test
  void anArrivalEndsAStepWithAnExpectedDuration() throws InterruptedException {
    at(() -> registry.updateAgentStatus("a", AgentStatus.ACTIVE, "asking", ofMinutes(2)));

    sync.meet("p", "a", Set.of("a"));

    assertThat(activity().step().flatMap(Step::expected)).isEmpty();
  }

  @Test
  void otherArrivalsOfAHeldAgentWriteNothingMore() throws InterruptedException {
    doing("asking");
    sync.meet("p", "a", Set.of("a"));

    assertThat(ActivityJournals.agents(StoreView.of(store), Scope.NONE)).isEmpty();
  }

  @Test
  void theArrivalOfAnAgentThatNoProcessHoldsIsProgress() {
    registry.registerUnattended("b", "", List.of());
    time.advance(ofSeconds(1));

    Instant arrived = at(() -> sync.joinOrCreateSyncPoint("p", "b", Set.of("b")).join());

    assertThat(registry.activity("b").orElseThrow().lastProgress()).isAfterOrEqualTo(arrived);
  }

  @Test
  void anArrivalOfAnAgentThatIsNotRegisteredLeavesNoActivity() {
    sync.arrive("p", "b", Set.of("c"), SyncOptions.none());

    assertThat(ActivityJournals.agents(StoreView.of(store), Scope.NONE)).isEmpty();
  }

  @Test
  @Tag("needs-time")
  void progressSurvivesTheRotationOfTheAgentsJournal() {
    registry.registerUnattended("b", "", List.of());
    String action = "x".repeat(4_000);
    Path journal = directory.resolve("agents/b.jsonl");
    while (journal.toFile().length() < 250 * 1024) {
      at(() -> registry.updateAgentStatus("b", AgentStatus.ACTIVE, action, ofMinutes(2)));
    }
    Optional<AgentActivity> before = registry.activity("b");
    while (!Files.exists(directory.resolve("history/agents/b"))) {
      at(() -> registry.heartbeat("b"));
    }

    assertThat(registry.activity("b")).isEqualTo(before);
  }

  @Test
  void theLongestEarlierStepIsKnownAfterFiveSteps() {
    for (int seconds : List.of(2, 9, 3, 4)) {
      doing("step");
      time.advance(ofSeconds(seconds));
    }
    assertThat(activity().longestEarlierStep()).isEmpty();

    doing("step");
    assertThat(activity().longestEarlierStep()).hasValue(ofSeconds(9));
  }

  @Test
  void theLongestEarlierStepIsTheLongerOfTheSampledAndTheReported() {
    time.advance(ofSeconds(19));
    doing("step");
    write(
        new ActivitySample(
            Sleeps.wallOnly(now()),
            false,
            5,
            ofSeconds(7),
            Optional.empty(),
            Optional.empty(),
            false,
            false));

    assertThat(activity().longestEarlierStep()).hasValue(ofSeconds(20));
  }

  @Test
  void theSampleOfAThreadLeavesWaitsOutOfTheLongestEarlierStep() {
    time.advance(Duration.ofMinutes(10));
    doing("the step after a long wait");
    write(
        new ActivitySample(
            Sleeps.wallOnly(now()),
            false,
            5,
            ofSeconds(7),
            Optional.of(THREAD),
            Optional.empty(),
            false,
            false));

    assertThat(activity().longestEarlierStep()).hasValue(ofSeconds(7));
  }

  @Test
  void recordingAnArrivalDoesNotKeepItFromBeingWithdrawn() {
    registry.updateAgentStatus("a", AgentStatus.ACTIVE, "step", ofSeconds(20));
    var arrival = sync.joinOrCreateSyncPoint("p", "a", Set.of("b"));

    arrival.thenApply(result -> result).cancel(false);

    assertThat(arrival).isCancelled();
  }

  @Test
  void aLaterActionMakesTheEvidenceObsolete() {
    at(() -> sample(false));
    assertThat(activity().thread()).hasValue(THREAD);

    doing("something else");
    assertThat(activity().thread()).isEmpty();
  }

  @Test
  void aSampleFromAnEarlierRegistrationIsIgnored() {
    registry.deregisterAgent("a");
    Instant again = at(() -> registry.registerAgent("a", "", List.of()));
    sample(true);

    assertThat(activity().thread()).isEmpty();
    assertThat(activity().lastProgress()).isEqualTo(again);
  }

  @Test
  void continuingProgressLastsUntilNow_alsoAfterALaterAction() {
    at(() -> sample(true));
    at(() -> doing("something else"));

    assertThat(activity().lastProgress()).isEqualTo(now());
  }

  @Test
  void continuingProgressEndsWithTheLastHeartbeat() {
    Instant since = registry.registerUnattended("b", "", List.of()).registeredAt();
    new ActivityLog(store, time)
        .write(
            AgentJournals.of("b"),
            since,
            new ActivitySample(
                Sleeps.wallOnly(since),
                true,
                0,
                Duration.ZERO,
                Optional.empty(),
                Optional.empty(),
                false,
                false));
    time.advance(ofSeconds(10));
    Instant heard = at(() -> registry.heartbeat("b"));
    time.advance(ofSeconds(30));

    assertThat(registry.activity("b")).map(AgentActivity::lastProgress).hasValue(heard);
  }

  @Test
  void aDeadAgentMakesNoProgress() {
    Instant sampled = at(() -> sample(true));
    sync.close();

    try (AgentSynchronizer other = open()) {
      assertThat(other.registry().activity("a")).map(AgentActivity::lastProgress).hasValue(sampled);
    }
  }

  @Test
  void theActivityAtAnEarlierTimeHasNoLaterEvidence() {
    Instant before = at(() -> {});
    sample(false);
    ActivityReader reader = new ActivityReader(store, time, Scope.NONE);

    assertThat(
            reader
                .asOf(
                    before,
                    registry.getAgent("a").orElseThrow(),
                    new AgentReader(store, time).registration("a").orElseThrow())
                .thread())
        .isEmpty();
  }

  @Test
  void aReaderNoticesANewSample_butNoHeartbeat() {
    ActivityReader reader = new ActivityReader(store, time, Scope.NONE);
    reader.read("a");
    registry.heartbeat("a");
    assertThat(reader.areUnchanged()).isTrue();

    sample(false);
    assertThat(reader.areUnchanged()).isFalse();
  }

  private void writeEndOfWait(Moment at) {
    new ActivityLog(store, time).append(AgentJournals.of("a"), new Arrived(registered, at));
  }

  @Test
  void aStepOutlastsAWaitThatEndedEarlierInTheSameMillisecond() {
    Moment end = time.now();
    time.advance(Duration.ofNanos(1_000));
    time.setWall(end.wall());
    registry.updateAgentStatus("a", AgentStatus.ACTIVE, "revising", ofMinutes(1));

    writeEndOfWait(end);

    assertThat(activity().step().flatMap(Step::expected)).hasValue(ofMinutes(1));
  }

  @Test
  void aLateRecordOfAWaitDoesNotReviveAStepThatTheNextArrivalHasEnded() {
    Moment end = time.now();
    time.advance(ofSeconds(1));
    at(() -> registry.updateAgentStatus("a", AgentStatus.ACTIVE, "revising", ofMinutes(1)));
    writeEndOfWait(time.now());

    writeEndOfWait(end);

    assertThat(activity().step().flatMap(Step::expected)).isEmpty();
  }

  @Test
  void aLateRecordOfAWaitDoesNotHideTheRejectionOfTheNextArrival() {
    Moment end = time.now();
    time.advance(ofSeconds(1));
    new ActivityLog(store, time)
        .append(AgentJournals.of("a"), new Rejected(registered, now(), "p", "it is too large"));

    writeEndOfWait(end);

    assertThat(activity().rejectedArrival()).isPresent();
  }

  @Test
  void damagedRecordsAreSkipped() throws IOException {
    sample(false);
    Files.write(
        directory.resolve("activity/a.jsonl"),
        "\n{\"kind\":\"sample\"}\n{oops\n".getBytes(UTF_8),
        StandardOpenOption.APPEND);

    assertThat(activity().thread()).hasValue(THREAD);
  }

  @Test
  void anUnusableActivityJournalFailsNeitherWriterNorReader() throws IOException {
    Files.writeString(directory.resolve("activity"), "a file in place of the directory");

    sample(false);

    assertThat(activity().lastProgress()).isEqualTo(registered);
  }

  @Test
  void aCleanupKeepsTheActivityOfAnAgentThatIsStillRegistered() {
    sample(false);
    registry.cleanupStaleAgents(Duration.ZERO);

    assertThat(activity().thread()).hasValue(THREAD);
  }

  @Test
  void readingManyAgentsOpensFewActivityJournals() {
    List<String> ids = IntStream.range(0, 50).mapToObj(i -> "agent" + i).toList();
    ids.forEach(id -> registry.registerUnattended(id, "", List.of()));
    List<String> opened = new ArrayList<>();
    JournalStore counting =
        (JournalStore)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {JournalStore.class},
                (proxy, method, arguments) -> {
                  if (method.getName().equals("open")) {
                    opened.add(arguments[0].toString());
                  }
                  return method.invoke(store, arguments);
                });

    assertThat(new ActivityReader(counting, time, Scope.NONE).readAll(ids)).hasSize(50);
    assertThat(opened).filteredOn(name -> name.contains("activity")).hasSizeBetween(1, 10);
  }
}
