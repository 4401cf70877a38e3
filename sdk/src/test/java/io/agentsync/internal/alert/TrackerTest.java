package io.agentsync.internal.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.alert.Changes.AllClear;
import io.agentsync.internal.alert.Changes.News;
import io.agentsync.internal.alert.Changes.Standing;
import io.agentsync.internal.inspect.health.AgentProblems;
import io.agentsync.model.Severity;
import io.agentsync.model.report.AgentTrouble;
import io.agentsync.model.report.Culprit;
import io.agentsync.model.report.Culprit.Condition;
import io.agentsync.model.report.FailureOrigin;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.ProblemBuilder;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.StoreReport;
import io.agentsync.model.report.TeamTies;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import io.agentsync.testing.TestSize;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The promises of {@code --changes}, for random verdicts and without a store. */
class TrackerTest {

  private static final int STORIES = TestSize.of(300, 10_000);
  private static final int CHECKS_IN_A_DAY = 144;
  private static final Duration CRON = Duration.ofMinutes(10);

  /** Cron's check of a store that has only a verdict. */
  private static final class Cron {
    /** The problems that count, by subject. */
    final Map<String, HealthProblem> counting = new TreeMap<>();

    final List<HealthProblem> vanished = new ArrayList<>();

    /** Whether the last mail about each subject and reason was an alarm. */
    final Map<ProblemKey, Boolean> lastWordIsAlarm = new HashMap<>();

    final Map<ProblemKey, HealthProblem> alarms = new HashMap<>();
    final List<AllClear> allClears = new ArrayList<>();
    Memory memory = Memory.EMPTY;
    Instant now = Instant.EPOCH;
    long owed;
    int mails;
    int failures;

    Cron() {
      checkAfter(CRON);
    }

    /** The job is a run, so that it shares its agents with the others. */
    void fail(String job, String id, String agent) {
      repair(job);
      Scope scope = new Scope(Optional.of(job), false);
      counting.put(
          job,
          problem(HealthProblem.Type.CAUSE, id, scope, Severity.ERROR)
              .agents(Set.of(agent))
              .marks(Set.of(HealthProblem.mark(new ScopedName(id, scope), ++failures)))
              .blamed(Set.of(agent))
              .endedAt(Optional.of(now))
              .culprits(counting.containsKey(agent) ? counting.get(agent).culprits() : List.of())
              .build());
    }

    void down(String agent, Condition condition, String error, Severity severity) {
      ScopedName name = new ScopedName(agent, Scope.NONE);
      counting.put(
          agent,
          problem(HealthProblem.Type.AGENT_DOWN, agent, Scope.NONE, severity)
              .marks(Set.of(agent + " @" + ++failures))
              .blamed(Set.of(agent))
              .culprits(List.of(new Culprit(name, condition, error, true, Optional.empty())))
              .build());
    }

    void repair(String subject) {
      HealthProblem over = counting.remove(subject);
      if (over != null && over.isEvent()) {
        vanished.add(over.toBuilder().culprits(List.of()).build());
      }
      // An agent that has recovered is no longer the culprit of a failure.
      counting.replaceAll((key, it) ->
          it.blamed().contains(subject) ? it.toBuilder().culprits(List.of()).build() : it);
    }

    void checkAfter(Duration pause) {
      now = now.plus(pause);
      Tracker tracker = new Tracker(memory, Pace.CRON, now);
      Changes changes =
          tracker.compare(
              new CheckResult(
                  now,
                  StoreReport.ofWaits(List.of(), List.of(), List.of(), List.of())
                      .with(List.copyOf(counting.values())),
                  List.of(),
                  List.of(),
                  (since, problems) -> vanished,
                  agents -> Map.of()),
              it -> new Memory.Words(it.name().toString(), ""));
      memory = tracker.memory();
      vanished.clear();
      receive(changes);
    }

    private void receive(Changes changes) {
      for (News news : changes.news()) {
        if (news.standing() == Standing.COUNTS) {
          topics(news.problem()).forEach(it -> lastWordIsAlarm.put(it, true));
        }
        if (news.standing() == Standing.COUNTS && !news.worse()) {
          owed++;
          alarms.put(ProblemKey.subjectOf(news.problem()), news.problem());
        }
      }
      for (AllClear end : changes.allClears()) {
        owed -= end.earlier() + 1;
        allClears.add(end);
        assertThat(alarms).containsKey(end.subject());
        topics(alarms.get(end.subject())).forEach(it -> lastWordIsAlarm.put(it, false));
        // A relapse may have kept another alarm about the same subject open.
        if (memory.alarms().stream().noneMatch(it -> it.alarm().subject().equals(end.subject()))) {
          alarms.remove(end.subject());
        }
      }
      if (changes.news().size() + changes.repeats().size() + changes.allClears().size() > 0) {
        mails++;
      }
    }

    void repairAll() {
      List.copyOf(counting.keySet()).forEach(this::repair);
      checkAfter(CRON);
      checkAfter(Duration.ofHours(12));
    }
  }

  @Test
  void aReportedProgramIsNoRepeat_althoughAnOlderReleaseHasDroppedItsMark() {
    Cron cron = new Cron();
    Scope job = Scope.ofJob("poll");
    AgentTrouble threw =
        new AgentTrouble(
            "program",
            job,
            HealthProblem.Type.AGENT_DOWN,
            AgentTrouble.Concern.FAILS_ITS_JOB,
            cron.now,
            Optional.of(cron.now),
            false,
            0,
            Severity.ERROR,
            "threw",
            "threw",
            Optional.empty(),
            Optional.empty(),
            false,
            "no input",
            Map.of(),
            FailureOrigin.OWN,
            Optional.empty(),
            false,
            new TeamTies(cron.now, List.of(), Optional.empty()));
    HealthProblem failure = AgentProblems.of(threw);
    cron.counting.put("poll", failure);
    cron.checkAfter(Duration.ofMinutes(1));
    cron.counting.clear();
    cron.checkAfter(Duration.ofMinutes(1));
    int mailsOfRelease = cron.mails;

    cron.vanished.add(failure);
    cron.checkAfter(Duration.ofMinutes(1));
    cron.checkAfter(Duration.ofHours(13));

    assertThat(cron.mails).isEqualTo(mailsOfRelease);
  }

  @Test
  void theLastWordAboutAProblemThatCountsIsAnAlarm() {
    forEachStory(
        (seed, cron) -> {
          for (HealthProblem each : cron.counting.values()) {
            assertThat(topics(each).map(cron.lastWordIsAlarm::get))
                .as("seed %d, %s at %s", seed, each.name(), cron.now)
                .contains(true);
          }
        },
        (seed, cron) -> {});
  }

  @Test
  void everyAlarmGetsItsAllClear() {
    forEachStory(
        (seed, cron) -> assertThat(cron.owed).as("seed %d", seed).isNotNegative(),
        (seed, cron) -> {
          cron.repairAll();
          assertThat(cron.owed).as("seed %d", seed).isZero();
        });
  }

  @Test
  void aJobThatIsRepairedBetweenAllChecksSendsTwoMailsADay() {
    Cron cron = new Cron();
    for (int i = 0; i < 3 * CHECKS_IN_A_DAY; i++) {
      cron.fail("hourly", "review", "alice");
      cron.repair("hourly");
      cron.checkAfter(CRON);
    }

    assertThat(cron.mails).isEqualTo(6);
  }

  @Test
  void aJobThatFailsAndSucceedsInTurnSendsTwoMailsADay_afterItsFirstAllClear() {
    Cron cron = new Cron();
    for (int i = 0; i < 3 * CHECKS_IN_A_DAY / 2; i++) {
      cron.fail("hourly", "review", "alice");
      cron.checkAfter(CRON);
      cron.repair("hourly");
      cron.checkAfter(CRON);
    }

    assertThat(cron.mails).isEqualTo(2 + 6);
  }

  @Test
  void theAlarmsOfAReasonThatLastsForMonthsAreCountedInsteadOfKept() {
    Cron cron = new Cron();
    for (int night = 0; night < 100; night++) {
      cron.repair("night-" + (night - 1));
      cron.fail("night-" + night, "review", "alice");
      cron.checkAfter(Duration.ofDays(1));
    }
    cron.repairAll();

    assertThat(cron.allClears).map(AllClear::earlier).containsExactly(94L, 0L, 0L, 0L, 0L, 0L);
  }

  private static void forEachStory(
      BiConsumer<Long, Cron> afterCheck, BiConsumer<Long, Cron> atEnd) {
    for (long seed = TestSize.SEED; seed < TestSize.SEED + STORIES; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      Cron cron = new Cron();
      for (int check = 0; check < 20; check++) {
        for (int i = random.nextInt(4); i > 0; i--) {
          change(cron, random);
        }
        cron.checkAfter(Duration.ofSeconds(pick(random, List.of(10, 120, 600, 4000, 50_000))));
        afterCheck.accept(seed, cron);
      }
      atEnd.accept(seed, cron);
    }
  }

  private static void change(Cron cron, SplittableRandom random) {
    String job = pick(random, List.of("monday", "tuesday", "friday"));
    String agent = pick(random, List.of("alice", "bob"));
    switch (random.nextInt(6)) {
      case 0, 1 -> cron.fail(job, pick(random, List.of("review", "review", "draft")), agent);
      case 2, 3 -> cron.repair(job);
      case 4 -> cron.repair(agent);
      default ->
          cron.down(
              agent,
              pick(random, List.of(Condition.values())),
              pick(random, List.of("", "401", "503")),
              pick(random, List.of(Severity.WARNING, Severity.ERROR)));
    }
  }

  private static <T> T pick(SplittableRandom random, List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** Returns what a line about an incident is about: its subject, its reason and its culprits. */
  private static Stream<ProblemKey> topics(HealthProblem incident) {
    return Stream.of(
            Stream.of(ProblemKey.subjectOf(incident)),
            ProblemKey.sharedBy(incident).stream(),
            incident.culprits().stream().map(it -> ProblemKey.of(ProblemKey.Kind.AGENT, it.name())))
        .flatMap(it -> it);
  }

  private static ProblemBuilder problem(
      HealthProblem.Type type, String id, Scope scope, Severity severity) {
    return new ProblemBuilder(type, new ScopedName(id, scope), severity, Text.of(id)).code("");
  }
}
