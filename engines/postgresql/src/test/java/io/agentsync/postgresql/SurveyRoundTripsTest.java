package io.agentsync.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Cause;
import io.agentsync.model.Check;
import io.agentsync.model.Liveness;
import io.agentsync.model.StoreSurvey;
import io.agentsync.model.SyncStatistics;
import io.agentsync.model.report.Crashes;
import io.agentsync.model.report.PhaseStatus;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.Team;
import io.agentsync.model.report.WaitHistory;
import io.agentsync.model.text.Scope;
import io.agentsync.postgresql.LargeStore.Layout;
import io.agentsync.testing.TestSize;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Reading a store takes few round trips, however many sync points, runs and agents it has. */
@Timeout(120)
class SurveyRoundTripsTest {

  private static final int MANY = 150;
  private static final int SYNC_POINTS = 3 * MANY + 1;
  private static final Map<Layout, LargeStore> TROUBLED = new EnumMap<>(Layout.class);

  /** Returns a store with completed, failed and blocked sync points, which no test changes. */
  private static synchronized LargeStore troubled(Layout layout) {
    Set<String> missing = new HashSet<>(names("dead-"));
    missing.addAll(names("unknown-"));
    return TROUBLED.computeIfAbsent(
        layout,
        any ->
            new LargeStore(layout)
                .withDeadAgents(MANY)
                .withCompleted(MANY)
                .withFailed(MANY)
                .withOpen(MANY, "dead-1")
                .withCrowd(missing));
  }

  private static Set<String> names(String prefix) {
    return IntStream.range(0, MANY).mapToObj(i -> prefix + i).collect(Collectors.toSet());
  }

  @ParameterizedTest
  @EnumSource
  void list(Layout layout) {
    StoreSurvey survey = troubled(layout).within(50, AgentSynchronizer::survey);

    assertThat(survey.syncPoints()).hasSize(SYNC_POINTS);
    assertThat(survey.causes()).anyMatch(cause -> isAlarmAbout(cause, "dead-1"));
  }

  private static boolean isAlarmAbout(Cause cause, String agent) {
    return cause.urgent() && !cause.over() && cause.agents().contains(agent);
  }

  @ParameterizedTest
  @EnumSource
  void theCheckOfCron(Layout layout) {
    troubled(layout)
        .within(
            50,
            sync -> {
              assertThat(sync.diagnoseAll().syncPoints()).hasSize(SYNC_POINTS);
              return InternalAccess.admin(sync).reports().registry();
            });
  }

  @ParameterizedTest
  @EnumSource
  void diagnoseOneSyncPoint(Layout layout) {
    LargeStore store = troubled(layout);

    assertThat(store.within(50, store.firstRun(), it -> it.diagnoseSyncIssues("crowd")).causes())
        .anyMatch(cause -> isAlarmAbout(cause, "dead-7"));
  }

  @ParameterizedTest
  @EnumSource
  void stats(Layout layout) {
    SyncStatistics statistics = troubled(layout).within(100, SurveyRoundTripsTest::stats);

    assertThat(statistics.store().journals()).isEqualTo(SYNC_POINTS);
  }

  @Test
  void theCrashesOfManyMembers() {
    Set<String> members = names("dead-");
    LargeStore store = new LargeStore(Layout.ONE_SPACE).withDeadAgents(MANY).restarted(members);
    PhaseStatus phase =
        new PhaseStatus(
            List.of("a"),
            members,
            0,
            Optional.empty(),
            true,
            1,
            Optional.empty(),
            Set.of(),
            Set.of(),
            Optional.empty(),
            Set.of(),
            Set.of(),
            Optional.empty(),
            Duration.ZERO);
    List<Team> teams = List.of(Team.of(Scope.NONE, List.of("a"), Map.of("a", phase)));
    WaitHistory history =
        store.within(50, sync -> InternalAccess.admin(sync).reports().statistics());

    List<Crashes> crashes =
        store.within(
            20, sync -> InternalAccess.admin(sync).reports().crashes(teams, history, Instant.MIN));

    assertThat(crashes).hasSize(MANY).allMatch(it -> it.count() == 2);
  }

  private static SyncStatistics stats(AgentSynchronizer sync) {
    InternalAccess.admin(sync).reports().registry();
    sync.diagnoseAll();
    return sync.statistics();
  }

  @ParameterizedTest
  @EnumSource
  void timeline(Layout layout) {
    assertThat(
            troubled(layout)
                .within(50, it -> InternalAccess.admin(it).reports().timeline(Optional.empty()))
                .timeline())
        .isNotEmpty();
  }

  /** This store has dead sessions, so the check-up includes the dry run of a cleanup. */
  @ParameterizedTest
  @EnumSource
  void doctor(Layout layout) {
    assertThat(troubled(layout).within(50 + 50, AgentSynchronizer::checkUp))
        .filteredOn(check -> check.name().equals("journals"))
        .extracting(Check::grade)
        .containsExactly(Check.Grade.OK);
  }

  @ParameterizedTest
  @EnumSource
  void waitingAgents(Layout layout) {
    troubled(layout)
        .within(
            50,
            sync ->
                InternalAccess.admin(sync).reports().waitingAgents(Set.of(Scope.NONE)).waiting());
  }

  @ParameterizedTest
  @EnumSource
  void twoThousandGathers(Layout layout) {
    int gathers = TestSize.of(2 * MANY, 2_000);
    LargeStore store =
        new LargeStore(layout)
            .withCollectedGathers(gathers / 2)
            .withUncollectedGathers(gathers / 2);

    assertThat(store.within(50, AgentSynchronizer::survey).syncPoints()).hasSize(gathers);
    assertThat(store.within(50, AgentSynchronizer::diagnoseAll).syncPoints()).hasSize(gathers);
    assertThat(store.within(100, SurveyRoundTripsTest::stats).store().journals())
        .isEqualTo(gathers);
    assertThat(store.within(50, AgentSynchronizer::checkUp).toString())
        .contains(gathers + " gathers");
  }

  @Test
  void findInAllRuns() {
    int found = troubled(Layout.A_RUN_EACH).within(50, sync -> sync.findInAllRuns("open-0")).size();

    assertThat(found).isEqualTo(MANY);
  }

  @Test
  void registry() {
    assertThat(
            troubled(Layout.ONE_SPACE)
                .within(50, sync -> InternalAccess.admin(sync).reports().registry())
                .agents())
        .extracting(AgentInfo::liveness)
        .hasSize(MANY)
        .containsOnly(Liveness.DEAD);
  }

  @Test
  void activities() {
    LargeStore store = troubled(Layout.ONE_SPACE);

    assertThat(
            store
                .within(
                    50,
                    it ->
                        InternalAccess.admin(it)
                            .reports()
                            .activities(
                                names("dead-").stream()
                                    .map(id -> new ScopedName(id, Scope.NONE))
                                    .toList()))
                .byAgent())
        .hasSize(MANY);
  }

  @ParameterizedTest
  @EnumSource
  void listAfterACleanup(Layout layout) {
    LargeStore store = new LargeStore(layout).withCompleted(MANY).cleanedUp();

    assertThat(store.within(50, AgentSynchronizer::survey).syncPoints()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void statsAfterACleanup(Layout layout) {
    LargeStore store = new LargeStore(layout).withCompleted(MANY).cleanedUp();

    assertThat(store.within(100, SurveyRoundTripsTest::stats).store().tombstones()).isEqualTo(MANY);
  }

  @ParameterizedTest
  @EnumSource
  void anUnreadableJournalIsAProblemOfThatJournalOnly(Layout layout) {
    LargeStore store = new LargeStore(layout).withCompleted(MANY);
    store.sql(
        "DELETE FROM records WHERE journal IN (SELECT id FROM journal WHERE 'done-7' IN (name, run))");

    StoreSurvey survey = store.within(50, AgentSynchronizer::survey);

    assertThat(survey.syncPoints()).hasSize(MANY - 1);
    assertThat(survey.problems()).singleElement().matches(it -> it.path().contains("done-7"));
  }
}
