package io.agentsync.internal.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.deadlock.WaitingAgents;
import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.diagnosis.facts.TrackRecord;
import io.agentsync.internal.diagnosis.reason.StoredReasons;
import io.agentsync.internal.diagnosis.rules.LastSeenIndex;
import io.agentsync.internal.diagnosis.rules.LastSeenIndex.LastSeen;
import io.agentsync.internal.diagnosis.text.CauseText;
import io.agentsync.internal.registry.ActivityRecord.Sampled;
import io.agentsync.internal.registry.ActivitySample;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.syncpoint.Caller;
import io.agentsync.internal.syncpoint.CauseFacts;
import io.agentsync.internal.syncpoint.CauseFacts.Fact;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.AgentActivity.RejectedArrival;
import io.agentsync.model.AgentActivity.Step;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Liveness;
import io.agentsync.model.Problem;
import io.agentsync.model.ProcessEvidence;
import io.agentsync.model.ProcessEvidence.Blocked;
import io.agentsync.model.ProcessEvidence.Wait;
import io.agentsync.model.Remedy;
import io.agentsync.model.Severity;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.ThreadEvidence;
import io.agentsync.model.ThreadEvidence.State;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.Sleeps;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The diagnosis of agents that are running, while {@code lead} is waiting for them at p. */
class RunningAgentsTest {

  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
  private static final String CALLER = "Reviewer.askModel(Reviewer.java:88)";
  private static final String MORE_TIME = "(?is).*(longer timeout|extend|wait for).*";

  private final Map<String, Worker> workers = new TreeMap<>();
  private final Worker b = worker("b");
  private final List<Map<String, LastSeen>> lastSeenIndex = new ArrayList<>();
  private Duration left = Duration.ofMinutes(5);
  private Optional<Sampled> sample = Optional.empty();
  private TrackRecord past = TrackRecord.NONE;

  @Test
  void aLongCallToAModelIsShownWithoutAnAlarm() {
    b.thread(State.NETWORK);

    assertThat(live().severity()).isEqualTo(Severity.INFO);
    assertThat(live().evidence()).contains("b has shown no progress for 4m", CALLER);
    assertThat(live().summary().get(1)).contains("is slow or hung");
  }

  @ParameterizedTest
  @EnumSource(value = State.class, mode = EnumSource.Mode.EXCLUDE, names = "AT_SYNC_POINT")
  void aThreadIsSaidToWaitOnlyAtASyncPoint(State state) {
    b.thread(state);

    assertThat(String.join(" ", live().summary())).doesNotContain("waiting");
  }

  @ParameterizedTest
  @EnumSource(Wait.class)
  void aBlockedCommandIsNotSaidToWait(Wait wait) {
    b.blocked(wait);

    assertThat(String.join(" ", live().summary())).doesNotContain("waiting");
  }

  @Test
  void aStreamThatReportsItsTokensIsWorking() {
    b.pausing(0);
    calledProgress(true);

    assertThat(stored().evidence()).contains("b was still working; it keeps calling progress()");
  }

  @Test
  void aStalledStreamIsReportedWithTheTimeSinceItsLastToken() {
    b.pausing(12).thread(State.WAITING);
    calledProgress(false);

    assertThat(stored().evidence())
        .contains("no progress for 12s, since its last call to progress()", CALLER);
  }

  private void calledProgress(boolean still) {
    sample =
        Optional.of(
            new Sampled(
                NOW,
                Sleeps.wallOnly(NOW),
                new ActivitySample(
                    Sleeps.wallOnly(b.progress),
                    still,
                    0,
                    Duration.ZERO,
                    b.thread,
                    b.processes,
                    true,
                    false)));
  }

  @Test
  void anUnsampledAgentIsNotSaidToHaveMadeNoProgress() {
    assertThat(live().evidence()).contains("b last showed progress 4m");
  }

  @ParameterizedTest
  @CsvSource({"NETWORK, 301, 0", "NETWORK, 300, 1", "STANDARD_INPUT, 301, 1"})
  void aCallThatMayOnlyBeSlowIsNotLoggedInTheFirstHalfOfAWait(
      Wait wait, int secondsLeft, int lines) {
    b.blocked(wait);
    left = Duration.ofSeconds(secondsLeft);

    assertThat(causes().pauses("p")).hasSize(lines);
  }

  @Test
  void theStoredCauseNamesTheCall() {
    b.thread(State.NETWORK);

    assertThat(stored().evidence()).contains("b had shown no progress for 4m", CALLER);
  }

  @Test
  void aDeadlockedThreadIsAnAlarmImmediately() {
    b.pausing(5).thread(State.DEADLOCKED);

    assertThat(live().kind()).isEqualTo(CauseKind.SILENT);
    assertThat(live().severity()).isEqualTo(Severity.ERROR);
  }

  @Test
  void anEndedThreadIsNoAlarm() {
    b.thread(State.ENDED);

    assertThat(live().urgent()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"239, SILENT", "240, BUSY"})
  void aStepThatTakesLongerThanExpectedIsAnAlarm(int expected, CauseKind kind) {
    b.expecting(expected);

    assertThat(live().kind()).isEqualTo(kind);
  }

  @ParameterizedTest
  @CsvSource({"60, 1, BUSY", "61, 1, SILENT", "90, 30, BUSY", "91, 30, SILENT"})
  void aPauseIsAnAlarmAfterAMinuteAndThreeTimesTheLongestStep(
      int pause, int longest, CauseKind kind) {
    b.pausing(pause).longest(longest);

    assertThat(live().kind()).isEqualTo(kind);
  }

  @Test
  void aStepThatWasAnnouncedAsLongIsNoUnusualPause() {
    b.longest(1).expecting(600);

    assertThat(live().urgent()).isFalse();
  }

  @Test
  void anArrivalElsewhereEndsThePauseAndTheStep() {
    b.longest(1).expecting(10);
    lastSeenIndex.add(
        Map.of(
            "b",
            new LastSeen(
                "q",
                Scope.NONE,
                Sleeps.wallOnly(NOW.minusSeconds(20)),
                Caller.UNKNOWN,
                Optional.empty(),
                Optional.empty(),
                Map.of(),
                false)));

    assertThat(live().urgent()).isFalse();
  }

  @Test
  void aDetachedProcessIsNotSaidToBeStuck() {
    b.longest(1).processes =
        Optional.of(new ProcessEvidence(false, Duration.ZERO, 0, 0, 0, List.of(), true));

    assertThat(live().urgent()).isFalse();
    assertThat(live().evidence()).doesNotContain("no progress");
  }

  @Test
  void theMessageOfAnAlarmDoesNotChangeWithTime() {
    b.longest(1);
    String earlier = live().message();
    b.pausing(280);

    assertThat(live().message()).isEqualTo(earlier);
  }

  @Test
  void theTimeOfAnAlarmIsKnownInAdvance() {
    b.expecting(300);

    assertThat(causes().times().turningPoints()).containsExactly(NOW.plusSeconds(60));
  }

  @ParameterizedTest
  @EnumSource(
      value = State.class,
      mode = EnumSource.Mode.EXCLUDE,
      names = {"COMPUTING", "RECEIVING", "DELEGATING"})
  void aBlockedThreadGetsNoMoreTime(State state) {
    b.pausing(6).thread(state);

    assertThat(allAdvice()).noneMatch(advice -> advice.matches(MORE_TIME));
  }

  @ParameterizedTest
  @EnumSource
  void aBlockedProcessGetsNoMoreTime(Wait wait) {
    b.pausing(6).blocked(wait);

    assertThat(allAdvice()).noneMatch(advice -> advice.matches(MORE_TIME));
  }

  @Test
  void withoutEvidenceTheAdviceSaysHowToGetSome() {
    assertThat(allAdvice()).noneMatch(advice -> advice.matches(MORE_TIME));
    assertThat(stored().advice().text()).contains("working or hung", "Agent.doing");
  }

  @Test
  void aWorkingAgentGetsMoreTime() {
    b.pausing(0).thread(State.COMPUTING);
    left = Duration.ofSeconds(10);

    assertThat(live().fix().orElseThrow().command()).contains("extend");
    assertThat(stored().advice().text()).contains("endless loop", "Use a longer timeout");
  }

  @Test
  void anOldSampleOfWorkIsNoSignOfProgress() {
    b.thread(State.COMPUTING);

    assertThat(allAdvice()).noneMatch(advice -> advice.matches(MORE_TIME));
  }

  @Test
  void anAgentThatKeepsItsPaceBetweenCallsGetsMoreTime() {
    b.pausing(20).longest(30).thread(State.NETWORK);

    assertThat(stored().advice().text()).startsWith("Use a longer timeout");
  }

  @ParameterizedTest
  @EnumSource(names = {"NETWORK", "DEADLOCKED"})
  void fixNeverDropsARunningAgent(State state) {
    b.thread(state);
    left = Duration.ofSeconds(10);

    assertThat(live().urgent()).isTrue();
    assertThat(live().fix()).isEmpty();
  }

  @Test
  void aRejectedArrivalIsReportedWithItsReason() {
    b.rejected = Optional.of(new RejectedArrival("p", NOW, "its payload is too large"));

    assertThat(stored().message()).hasToString("b tried to arrive, but was rejected");
    assertThat(stored().evidence()).contains("its payload is too large");
  }

  @Test
  void aStuckAgentAndAWorkingAgentAreSeparateCauses() {
    b.pausing(0).thread(State.COMPUTING);
    worker("c").thread(State.NETWORK);

    assertThat(Explanation.toCauses(CauseRanking.worstFirst(causes().all(), NOW)))
        .extracting(Cause::agents)
        .containsExactly(Set.of("c"), Set.of("b"));
  }

  @Test
  void theStoredCauseBlamesTheStuckAgentAndMentionsTheOther() {
    b.pausing(0).thread(State.COMPUTING);
    worker("c").thread(State.NETWORK);

    assertThat(stored().message()).startsWith("c did not arrive");
    assertThat(stored().evidence()).contains("also missing: b (its thread main is computing");
  }

  @Test
  void agentsThatWaitInTheSameCallAreOneCause() {
    b.thread("pool-1-thread-1", State.NETWORK);
    worker("c").thread("pool-1-thread-2", State.NETWORK);

    assertThat(live().agents()).containsExactly("b", "c");
  }

  @ParameterizedTest
  @CsvSource({"2, 1, FAILS_REPEATEDLY", "0, 60, TIMEOUT_TOO_SHORT"})
  void thePastDoesNotHideTheEvidence(int failures, int usualMinutes, CauseKind kind) {
    b.thread(State.LOCK);
    past =
        new TrackRecord(
            failures,
            Set.of("b"),
            Optional.of(Duration.ofMinutes(usualMinutes)),
            Optional.empty(),
            Map.of(),
            TrackRecord.Lag.NONE,
            TrackRecord.Usage.NONE);

    assertThat(stored().cause().kind()).isEqualTo(kind);
    assertThat(stored().evidence()).contains(CALLER);
    assertThat(stored().advice().text()).contains("holds the lock");
  }

  @Test
  void aDescriptionThatIsTooLongKeepsTheCallersFrame() {
    CauseFacts cause =
        CauseFacts.of(CauseKind.BUSY, Set.of("b"))
            .withDescription(Fact.OBSERVED, "😀".repeat(200) + CALLER);

    assertThat(cause.get(Fact.OBSERVED).orElseThrow()).endsWith(CALLER).hasSizeLessThan(200);
  }

  @Test
  void aCauseThatIsTooLargeKeepsWhatWasObserved() {
    CauseFacts cause = CauseFacts.of(CauseKind.BUSY, Set.of("b"));
    for (Fact fact : List.of(Fact.OBSERVED, Fact.OTHERS, Fact.ACTION, Fact.REJECTED)) {
      cause = cause.withDescription(fact, "é".repeat(500));
    }

    assertThat(cause.shortened().facts()).containsOnlyKeys(Fact.OBSERVED, Fact.REJECTED);
  }

  /** Returns the advice early in the wait, near its deadline, and after it has timed out. */
  private List<String> allAdvice() {
    List<Remedy> remedies = new ArrayList<>(live().remedies());
    left = Duration.ofSeconds(10);
    remedies.addAll(live().remedies());
    remedies.add(new Remedy(stored().advice().text().toString(), List.of()));
    return remedies.stream().map(Remedy::advice).toList();
  }

  private Cause live() {
    return causes().all().get(0).toCause();
  }

  private CauseText stored() {
    return new CauseText(
        StoredReasons.read(StoredReasons.write(causes().ofFailure("p").orElseThrow())),
        Severity.ERROR,
        Scope.NONE,
        NOW,
        CauseText.Occasion.ENDED_BARRIER);
  }

  private RootCauses causes() {
    Duration waited = Duration.ofMinutes(5);
    Set<String> team = new TreeSet<>(workers.keySet());
    team.add("lead");
    SyncStatus status =
        new SyncStatus(
            "p",
            Optional.empty(),
            SyncState.SYNCING,
            1,
            team,
            Set.of("lead"),
            workers.keySet(),
            Set.of(),
            Optional.of(NOW.minus(waited)),
            Optional.empty(),
            Optional.of(NOW.plus(left)),
            Optional.empty(),
            waited.plus(left),
            waited,
            Optional.empty(),
            Optional.empty());
    Facts facts =
        new Facts(
            status,
            false,
            Optional.of(left),
            Map.of(),
            Map.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            new Workers(),
            Optional.of(
                new WaitingAgents(
                    "p", "nonce", Set.of("lead"), Set.of(), workers.keySet(), 0, Set.of())),
            false,
            past,
            Set.of(),
            Sleeps.wallOnly(NOW),
            Optional.empty(),
            List.of(),
            Scope.NONE,
            any -> false);
    return new RootCauses(
        List.of(facts), new LastSeenIndex(lastSeenIndex, id -> List.of()), Instant.MAX);
  }

  private Worker worker(String id) {
    return workers.computeIfAbsent(id, any -> new Worker());
  }

  /** An agent that reported its last step four minutes ago, unless a test says otherwise. */
  private static final class Worker {
    Instant progress = NOW.minusSeconds(240);
    Optional<Duration> expected = Optional.empty();
    Optional<Duration> longest = Optional.empty();
    Optional<ThreadEvidence> thread = Optional.empty();
    Optional<ProcessEvidence> processes = Optional.empty();
    Optional<RejectedArrival> rejected = Optional.empty();

    Worker pausing(int seconds) {
      progress = NOW.minusSeconds(seconds);
      return this;
    }

    void expecting(int seconds) {
      expected = Optional.of(Duration.ofSeconds(seconds));
    }

    Worker longest(int seconds) {
      longest = Optional.of(Duration.ofSeconds(seconds));
      return this;
    }

    void thread(State state) {
      thread("main", state);
    }

    void thread(String name, State state) {
      thread =
          Optional.of(
              new ThreadEvidence(
                  name,
                  state,
                  Optional.of("HttpClient.send"),
                  Optional.of(CALLER),
                  List.of(),
                  List.of(),
                  Optional.empty(),
                  0));
    }

    void blocked(Wait on) {
      List<Blocked> blocked = List.of(new Blocked("python", 42, on, ""));
      processes =
          Optional.of(new ProcessEvidence(false, Duration.ofSeconds(5), 0, 0, 0, blocked, false));
    }
  }

  private final class Workers implements Facts.Registry {
    @Override
    public Optional<AgentInfo> agent(String id) {
      return Optional.ofNullable(workers.get(id))
          .map(any ->
              new AgentInfo(
                  id,
                  "",
                  AgentStatus.ACTIVE,
                  Liveness.ALIVE,
                  "",
                  NOW.minusSeconds(3600),
                  NOW,
                  Optional.of("reviewing"),
                  Optional.empty(),
                  Optional.empty(),
                  Set.of(),
                  Map.of(),
                  Optional.empty(),
                  Optional.empty(),
                  Optional.empty()));
    }

    @Override
    public Optional<AgentActivity> activity(String id) {
      return Optional.ofNullable(workers.get(id))
          .map(it ->
              new AgentActivity(
                  id,
                  it.progress,
                  Optional.of(new Step("reviewing", it.progress, it.expected)),
                  it.longest,
                  it.thread,
                  it.processes,
                  it.rejected));
    }

    @Override
    public Optional<Sampled> sample(String id) {
      return sample;
    }

    @Override
    public Biography biography(String id) {
      return new Biography(id, Scope.NONE, List.of());
    }

    @Override
    public boolean isStopped(AgentInfo agent) {
      return false;
    }

    @Override
    public Set<String> names() {
      return workers.keySet();
    }

    @Override
    public List<AgentInfo> proposing() {
      return List.of();
    }

    @Override
    public List<Problem> problems() {
      return List.of();
    }
  }
}
