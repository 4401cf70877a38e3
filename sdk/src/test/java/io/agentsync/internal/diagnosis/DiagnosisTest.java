package io.agentsync.internal.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.deadlock.WaitingAgents;
import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.diagnosis.facts.Facts.Registry;
import io.agentsync.internal.diagnosis.facts.TrackRecord;
import io.agentsync.internal.diagnosis.rules.LastSeenIndex;
import io.agentsync.internal.diagnosis.rules.LastSeenIndex.LastSeen;
import io.agentsync.internal.registry.AgentRecord;
import io.agentsync.internal.registry.AgentState;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.RegisterAgent;
import io.agentsync.internal.registry.SignsOfLife;
import io.agentsync.internal.syncpoint.Caller;
import io.agentsync.internal.syncpoint.SyncRecord.Excuse;
import io.agentsync.internal.syncpoint.SyncRecord.Extend;
import io.agentsync.internal.syncpoint.SyncRecord.Mismatch;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Finding;
import io.agentsync.model.Liveness;
import io.agentsync.model.Moment;
import io.agentsync.model.Participant;
import io.agentsync.model.Problem;
import io.agentsync.model.Proposal;
import io.agentsync.model.Severity;
import io.agentsync.model.SyncDiagnosis;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.Audience;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.Sleeps;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.report.WaitReport;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.CauseTraits;
import io.agentsync.model.text.Scope;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The findings about one sync point: views of its causes, and remarks. */
class DiagnosisTest {

  private static final Moment THEN = new Moment(Instant.EPOCH, Optional.empty(), 0);

  private Duration waited = Duration.ofSeconds(12);

  /** The facts about sync point p: it requires a, b and c; a and b have arrived. */
  private SyncStatus status = status(SyncState.SYNCING, Optional.empty(), "a", "b");

  private boolean cleanedUp;
  private Optional<Duration> left = Optional.of(Duration.ofSeconds(25));
  private Map<String, List<String>> duplicates = Map.of();
  private List<Mismatch> mismatches = List.of();
  private List<Excuse> excuses = List.of();
  private List<Extend> extensions = List.of();
  private List<Problem> problems = List.of();
  private Registry registry = registry(List.of(), Map.of(), List.of());
  private Set<String> died = Set.of();

  @Test
  void everyCauseAndEveryCodeIsOnThePage() throws Exception {
    List<String> names = new ArrayList<>(Stream.of(CauseKind.values()).map(Enum::name).toList());
    Stream.of(CauseTraits.values()).forEach(traits -> traits.code().ifPresent(names::add));
    for (String source : List.of("Diagnosis.java", "Remarks.java")) {
      Pattern.compile("\"([a-z]+(?:-[a-z]+)+|deadlock|overdue|proposal)\"")
          .matcher(
              Files.readString(Path.of("src/main/java/io/agentsync/internal/diagnosis", source)))
          .results()
          .forEach(code -> names.add(code.group(1)));
    }

    assertThat(Set.copyOf(names)).hasSize(CauseKind.values().length + 22);
    assertThat(Path.of("../docs/causes.md"))
        .content()
        .contains(names.stream().map(name -> "`" + name + "`").toList());
  }

  @Test
  void aSyncPointWithTimeLeftIsHealthyAndNamesTheMissingAgent() {
    assertThat(diagnose().healthy()).isTrue();
    assertThat(codes()).containsExactly("missing-agents");
    assertThat(finding("missing-agents").agents()).containsExactly("c");
    assertThat(finding("missing-agents").message()).contains("c", "2 of 3");
  }

  @Test
  void from80PercentOfTheTimeoutOnASyncPointIsNotHealthy() {
    left = Optional.of(Duration.ofMillis(3_001));
    assertThat(diagnose().healthy()).isTrue();
    left = Optional.of(Duration.ofSeconds(3));
    assertThat(diagnose().healthy()).isFalse();
    assertThat(codes()).containsExactly("deadline-near", "missing-agents");
    assertThat(severities()).containsOnly(Severity.WARNING);
  }

  @Test
  void anOverdueSyncPointIsAnError() {
    left = Optional.of(Duration.ofSeconds(-5));

    assertThat(codes()).containsExactly("overdue", "missing-agents");
    assertThat(finding("overdue").severity()).isEqualTo(Severity.ERROR);
    assertThat(finding("overdue").message()).contains("5s");
    assertThat(finding("overdue").remedy()).contains("sync-diag extend 'p#1' 30m");
  }

  @Test
  void aReadySyncPointIsHealthy() {
    status = status(SyncState.READY, Optional.empty());
    left = Optional.empty();

    assertThat(diagnose().healthy()).isTrue();
    assertThat(codes()).containsExactly("missing-agents");
  }

  @Test
  void aCompletedSyncPointHasNoFindings() {
    ended(SyncOutcome.COMPLETED, "a", "b", "c");

    assertThat(codes()).isEmpty();
  }

  @Test
  void aForcedSyncPointIsHealthyAndNamesTheMissingAgent() {
    ended(SyncOutcome.FORCED, "a", "b");

    assertThat(diagnose().healthy()).isTrue();
    assertThat(codes()).containsExactly("forced-through");
    assertThat(finding("forced-through").message()).contains("ops", "c");
  }

  @Test
  void aCleanedUpSyncPointIsReportedWithItsLastGeneration() {
    ended(SyncOutcome.COMPLETED, "a", "b", "c");
    cleanedUp = true;

    assertThat(codes()).containsExactly("cleaned-up");
    assertThat(finding("cleaned-up").evidence()).contains("generation 1");
  }

  @Test
  void sp16_excusedAgentsAreReportedWithOperatorAndReason() {
    excuses = List.of(excuse("b", Optional.of("ill")), excuse("c", Optional.empty()));

    assertThat(diagnose().healthy()).isTrue();
    assertThat(codes()).contains("excused-agents").doesNotContain("extended-deadline");
    Finding finding = finding("excused-agents");
    assertThat(finding.agents()).containsExactly("b", "c");
    assertThat(finding.message()).contains("ops");
    assertThat(finding.evidence()).contains("b: ill", "c: no reason");
  }

  @Test
  void sp16_extendedDeadlinesAreReportedWithOperatorAndReason() {
    extensions =
        List.of(
            extension(Duration.ofMinutes(5), "ops", Optional.of("a long build")),
            extension(Duration.ofHours(1), "eve", Optional.empty()));

    assertThat(diagnose().healthy()).isTrue();
    assertThat(codes()).contains("extended-deadline").doesNotContain("excused-agents");
    Finding finding = finding("extended-deadline");
    assertThat(finding.message()).contains("ops added 5m", "eve added 1h");
    assertThat(finding.evidence()).contains("a long build", "no reason");
  }

  @Test
  void aMismatchShowsBothSets() {
    ended(SyncOutcome.COMPLETED, "a", "b", "c");
    mismatches =
        List.of(new Mismatch("m", 1, "n", "d", Optional.empty(), Set.of("a", "d"), false, THEN));

    assertThat(codes()).containsExactly("mismatched-sets");
    assertThat(finding("mismatched-sets").agents()).containsExactly("d");
    assertThat(finding("mismatched-sets").evidence()).contains("{a, b, c}", "{a, d}");
  }

  @Test
  void anAgentThatArrivedFromTwoRunningProcessesIsAWarningThatNamesThem() {
    duplicates = Map.of("a", List.of("pid 1 on one", "pid 2 on two"));

    Finding finding = finding("duplicate-agents");
    assertThat(finding.severity()).isEqualTo(Severity.WARNING);
    assertThat(finding.agents()).containsExactly("a");
    assertThat(finding.evidence()).contains("pid 1 on one", "pid 2 on two");
  }

  @Test
  void aDamagedRecordIsReportedWithItsPlace() {
    ended(SyncOutcome.COMPLETED, "a", "b", "c");
    problems = List.of(new Problem("p.jsonl", "the record at byte 7 is not JSON"));

    assertThat(codes()).containsExactly("damaged-records");
    assertThat(finding("damaged-records").evidence()).contains("p.jsonl", "byte 7");
  }

  @Test
  void aMissingAgentThatIsDeadIsAnError() {
    registered(agent("c", Liveness.DEAD));

    assertThat(codes()).containsExactly("dead-agents", "missing-agents");
    assertThat(severities()).containsExactly(Severity.ERROR, Severity.WARNING);
    Finding finding = finding("dead-agents");
    assertThat(finding.agents()).containsExactly("c");
    assertThat(finding.evidence()).contains("pid 7 on host", "1m ago");
    assertThat(finding.remedy()).contains("Restart c", "sync-diag excuse 'p#1' c");
  }

  @Test
  void anArrivedAgentThatIsDeadIsAWarning_registeredOrNot() {
    registered(agent("a", Liveness.DEAD), agent("c", Liveness.ALIVE));
    died = Set.of("b");

    assertThat(codes()).containsExactly("died-waiting", "missing-agents");
    assertThat(finding("died-waiting").agents()).containsExactly("a", "b");
  }

  @Test
  void aLateAgentIsAnInformationAndASuspectAgentAWarning() {
    registered(agent("c", Liveness.LATE));
    assertThat(codes()).containsExactly("silent-agents", "missing-agents");
    assertThat(diagnose().healthy()).isTrue();

    registered(agent("c", Liveness.SUSPECT));
    assertThat(codes()).containsExactly("silent-agents", "missing-agents");
    assertThat(severities()).containsExactly(Severity.WARNING, Severity.INFO);
    assertThat(finding("silent-agents").evidence()).contains("c", "heartbeat 1m ago");
  }

  @Test
  void aMissingAgentThatMayBeAliveIsOnlyMissing() {
    registered(agent("c", Liveness.ALIVE));
    assertThat(codes()).containsExactly("missing-agents");
    registered(agent("c", Liveness.UNKNOWN));
    assertThat(codes()).containsExactly("missing-agents");
    assertThat(diagnose().healthy()).isTrue();
  }

  @Test
  void anAgentThatWasNeverRegisteredIsAWarningIfAnotherHasASimilarName() {
    registered(agent("a", Liveness.ALIVE), agent("C", Liveness.ALIVE));

    assertThat(codes()).containsExactly("never-registered", "missing-agents");
    assertThat(finding("never-registered").severity()).isEqualTo(Severity.WARNING);
    assertThat(finding("never-registered").evidence()).contains("but C has");
  }

  @Test
  void anAgentThatWasNeverRegisteredIsAWarningOnceAllOthersHaveWaitedLongEnough() {
    waited(29);
    registered(agent("a", Liveness.ALIVE), agent("b", Liveness.ALIVE));
    assertThat(diagnose().healthy()).isTrue();

    waited(30);
    assertThat(severities()).containsExactly(Severity.WARNING, Severity.WARNING);

    registered(agent("a", Liveness.ALIVE));
    assertThat(diagnose().healthy()).isTrue();
  }

  @Test
  void aRequiredAgentIsNotSuggestedAsASimilarName() {
    registered(agent("b", Liveness.ALIVE));

    assertThat(finding("never-registered").message()).doesNotContain("typo");
  }

  @Test
  void agentsAreNotCalledUnregisteredIfNoneIsRegistered() {
    registered();

    assertThat(codes()).containsExactly("missing-agents");
    assertThat(diagnose().participants()).noneMatch(Participant::neverRegistered);
  }

  @Test
  void aMissingAgentThatWasDeregisteredIsAWarning() {
    registry = registry(List.of(agent("a", Liveness.ALIVE)), Map.of("c", Instant.EPOCH), List.of());

    assertThat(codes()).containsExactly("departed-agents", "missing-agents");
    assertThat(severities()).containsExactly(Severity.WARNING, Severity.INFO);
    assertThat(finding("departed-agents").evidence()).contains("c", "1m ago");
  }

  @Test
  void agentsAreNotCalledUnregisteredIfTheRegistryCannotBeRead() {
    Problem broken = new Problem("agents/x.jsonl", "is a directory");
    registry = registry(List.of(agent("a", Liveness.ALIVE)), Map.of(), List.of(broken));

    assertThat(codes()).containsExactly("unreadable-registry", "missing-agents");
    assertThat(diagnose().problems()).containsExactly(broken);
  }

  @Test
  void aMissingAgentThatNeedsAPersonComesBeforeAllOthers() {
    left = Optional.of(Duration.ofSeconds(-5));
    registered(asking("c", Liveness.ALIVE), agent("a", Liveness.ALIVE));

    assertThat(codes()).startsWith("waits-for-you", "overdue");
    Finding finding = finding("waits-for-you");
    assertThat(finding.message())
        .isEqualTo("c needs input from a person (permission to run npm test)");
    assertThat(finding.agents()).containsExactly("c");
    assertThat(finding.remedy()).contains("Respond to c", "pid 7 on host");
  }

  @Test
  void anAgentThatNeedsAPersonIsNoErrorUnlessItHoldsUpOthers() {
    registered(asking("a", Liveness.ALIVE), asking("c", Liveness.DEAD));
    assertThat(codes()).doesNotContain("waits-for-you");

    registered(agent("a", Liveness.ALIVE), agent("b", Liveness.ALIVE), asking("c", Liveness.ALIVE));
    status = status(SyncState.READY, Optional.empty());
    assertThat(finding("waits-for-you").severity()).isEqualTo(Severity.INFO);
    assertThat(diagnose().healthy()).isTrue();

    ended(SyncOutcome.TIMED_OUT, "a", "b");
    assertThat(codes()).doesNotContain("waits-for-you");
  }

  @Test
  void aProposalIsShownWithTheCommandThatAcceptsIt() {
    registered(proposing("a", 1, "c"), agent("c", Liveness.ALIVE));

    assertThat(codes()).startsWith("proposal");
    Finding finding = finding("proposal");
    assertThat(finding.message()).isEqualTo("a proposes to continue without c");
    assertThat(finding.evidence()).isEqualTo("c is silent");
    assertThat(finding.remedy()).endsWith("sync-diag excuse 'p#1' c");
  }

  @Test
  void aProposalForAnotherGenerationOrAnAgentThatIsNotMissingIsNotShown() {
    registered(proposing("a", 2, "c"), proposing("b", 1, "a"), agent("c", Liveness.ALIVE));

    assertThat(codes()).containsExactly("missing-agents");
  }

  private void waited(int seconds) {
    waited = Duration.ofSeconds(seconds);
    status = status(SyncState.SYNCING, Optional.empty(), "a", "b");
  }

  private static Registry registry(
      List<AgentInfo> agents, Map<String, Instant> departed, List<Problem> problems) {
    return new Registry() {
      @Override
      public Optional<AgentInfo> agent(String id) {
        return agents.stream().filter(agent -> agent.agentId().equals(id)).findFirst();
      }

      @Override
      public Biography biography(String id) {
        AgentState journal = new AgentState();
        if (departed.containsKey(id)) {
          Moment left = new Moment(departed.get(id), Optional.empty(), 0);
          journal.accept(
              RegisterAgent.first(it -> it, new RegisterAgent.Holder("s", 0), left, "s-1"));
          journal.accept(new AgentRecord.Deregister("s-2", "s-1", left));
        }
        return Biography.of(id, Scope.NONE, List.of(journal), _ -> SignsOfLife.ProcessLife.UNKNOWN);
      }

      @Override
      public boolean isStopped(AgentInfo agent) {
        return false;
      }

      @Override
      public Set<String> names() {
        return agents.stream().map(AgentInfo::agentId).collect(Collectors.toSet());
      }

      @Override
      public List<AgentInfo> proposing() {
        return agents.stream().filter(agent -> agent.proposal().isPresent()).toList();
      }

      @Override
      public List<Problem> problems() {
        return problems;
      }
    };
  }

  private void registered(AgentInfo... agents) {
    registry = registry(List.of(agents), Map.of(), List.of());
  }

  private void ended(SyncOutcome outcome, String... arrived) {
    SyncState state = outcome.success() ? SyncState.COMPLETED : SyncState.ERROR;
    status = status(state, Optional.of(outcome), arrived);
    left = Optional.empty();
  }

  private SyncDiagnosis diagnose() {
    Facts facts =
        new Facts(
            status,
            cleanedUp,
            left,
            Map.of("a", Instant.EPOCH),
            duplicates,
            mismatches,
            excuses,
            extensions,
            problems,
            registry,
            Optional.of(
                    new WaitingAgents(
                        "p", "n", status.arrived(), Set.of(), status.missing(), 0, Set.of()))
                .filter(any -> status.state() == SyncState.SYNCING),
            false,
            TrackRecord.NONE,
            died,
            Sleeps.wallOnly(Instant.EPOCH.plusSeconds(60)),
            Optional.empty(),
            List.of(),
            Scope.NONE,
            any -> false);
    LastSeen here =
        new LastSeen(
            "p",
            Scope.NONE,
            Sleeps.wallOnly(Instant.EPOCH),
            Caller.UNKNOWN,
            Optional.empty(),
            Optional.empty(),
            Map.of(),
            false);
    LastSeenIndex seen =
        new LastSeenIndex(died.stream().map(it -> Map.of(it, here)).toList(), id -> List.of());
    List<Explanation> causes = new RootCauses(List.of(facts), seen, Instant.MAX).all();
    WaitDiagnosis found =
        Diagnosis.of(
            facts, WaitStatus.barrier(status), causes, List.of(), List.of(), Audience.ANYONE);
    return WaitReport.of(found, Optional.empty()).toSyncDiagnosis();
  }

  private List<String> codes() {
    return diagnose().findings().stream().map(Finding::code).toList();
  }

  private List<Severity> severities() {
    return diagnose().findings().stream().map(Finding::severity).toList();
  }

  private Finding finding(String code) {
    return diagnose().findings().stream()
        .filter(finding -> finding.code().equals(code))
        .findFirst()
        .orElseThrow();
  }

  private SyncStatus status(SyncState state, Optional<SyncOutcome> outcome, String... arrived) {
    Set<String> required = new TreeSet<>(Set.of("a", "b", "c"));
    Set<String> missing = new TreeSet<>(required);
    missing.removeAll(Set.of(arrived));
    return new SyncStatus(
        "p",
        Optional.empty(),
        state,
        1,
        required,
        new TreeSet<>(Set.of(arrived)),
        missing,
        Set.of(),
        Optional.of(Instant.EPOCH),
        Optional.empty(),
        Optional.empty(),
        outcome,
        Duration.ofSeconds(30),
        waited,
        Optional.of("because"),
        Optional.of("ops"));
  }

  private static AgentInfo agent(String id, Liveness liveness) {
    return agent(id, liveness, Optional.empty(), Optional.empty());
  }

  private static AgentInfo asking(String id, Liveness liveness) {
    return agent(id, liveness, Optional.of("permission to run npm test"), Optional.empty());
  }

  private static AgentInfo proposing(String id, long generation, String without) {
    Proposal proposal = new Proposal("p", Optional.empty(), generation, without, "c is silent");
    return agent(id, Liveness.ALIVE, Optional.empty(), Optional.of(proposal));
  }

  private static AgentInfo agent(
      String id, Liveness liveness, Optional<String> needs, Optional<Proposal> proposal) {
    return new AgentInfo(
        id,
        "",
        AgentStatus.ACTIVE,
        liveness,
        "so it seems",
        Instant.EPOCH,
        Instant.EPOCH,
        Optional.empty(),
        Optional.empty(),
        Optional.of("pid 7 on host"),
        Set.of(),
        Map.of(),
        needs,
        needs.map(what -> Instant.EPOCH),
        proposal);
  }

  private static Excuse excuse(String agent, Optional<String> reason) {
    return new Excuse("e-" + agent, 1, "n", agent, "ops", reason, THEN);
  }

  private static Extend extension(Duration by, String actor, Optional<String> reason) {
    return new Extend("x", 1, "n", "spec:a1", false, by, actor, reason, THEN);
  }
}
