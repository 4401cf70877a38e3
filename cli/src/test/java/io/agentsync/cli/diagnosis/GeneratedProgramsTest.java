package io.agentsync.cli.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.agentsync.cli.diagnosis.GiveUp.First;
import io.agentsync.cli.diagnosis.GiveUp.Way;
import io.agentsync.cli.diagnosis.RandomProgram.Cut;
import io.agentsync.cli.diagnosis.RandomProgram.Fault;
import io.agentsync.cli.diagnosis.RandomProgram.Style;
import io.agentsync.testing.AgentThreads;
import io.agentsync.testing.TestSize;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Plays random programs whose truth is known. {@link ClaimCheck} compares the diagnosis with that
 * truth, {@link OutcomeCheck} the outcomes, and {@link FailureCheck} what a user sees after a
 * failure. {@link GivingUpCheck} does the same after a wait was given up. {@link ChargeCheck}
 * compares the waiting time that {@code stats} charges to each agent. Every third program chains
 * its work, and every second one runs on {@linkplain AgentThreads virtual threads}. To repeat one
 * program, pass its seed, and {@code -Dagentsync.programs=1}. One program in eight is a chain of
 * waits, unless {@code -Dagentsync.chains} gives their number.
 */
@Tag("needs-time")
@DisabledOnOs(OS.WINDOWS)
class GeneratedProgramsTest {

  private static final int PROGRAMS_IN_CI = 120;
  private static final int PROGRAMS =
      Integer.getInteger("agentsync.programs", TestSize.of(PROGRAMS_IN_CI, 1000));
  private static final int CHAINS = Integer.getInteger("agentsync.chains", (PROGRAMS + 7) / 8);
  private static final int CHAINS_PER_FAULT = 3;

  @TempDir Path directory;

  @Test
  void theDiagnosisIsTrueAndHidesNothing_andEachStartHasTheOutcomesOfAnEmptyStore()
      throws Exception {
    assertThat(violations(PROGRAMS, RandomProgram::runs)).isEmpty();
  }

  @Test
  void theDiagnosisIsTrueAfterGivingUp_andLosesNoCause() throws Exception {
    assertThat(violations(givingUp(PROGRAMS), RandomProgram::runsThatGiveUp)).isEmpty();
  }

  @Test
  void anExcusedAgentIsChargedUntilItIsExcused() throws Exception {
    assertThat(violations((PROGRAMS + 7) / 8, RandomProgram::runsWithAnExcuse)).isEmpty();
  }

  @Test
  void aChainOfWaitsIsBlamedOnItsRoot_andChargedToIt() throws Exception {
    assertThat(violations(CHAINS, RandomProgram::runsWithAChain)).isEmpty();
  }

  /** Few chains have a fault, so the small size would not meet these by chance. */
  @ParameterizedTest
  @EnumSource(names = {"LATE", "KILLED", "KILLED_WHILE_WAITING"})
  void aChainThatLeadsToALateOrKilledAgentIsExplained(Fault fault) throws Exception {
    LongStream seeds =
        LongStream.iterate(TestSize.SEED + CHAINS, seed -> seed + 1)
            .filter(seed -> RandomProgram.runsWithAChain(random(seed), "").get(0).fault() == fault)
            .limit(CHAINS_PER_FAULT);

    assertThat(violations(seeds, RandomProgram::runsWithAChain)).isEmpty();
  }

  /** In these healthy programs, waits form a cycle while a thread is on its way to one of them. */
  @ParameterizedTest
  @ValueSource(longs = {1_610_049, 1_610_181, 1_610_249})
  void aCycleBesideAWorkingThreadIsNoDeadlock(long seed) throws Exception {
    assertThat(violation(seed, RandomProgram::runsWithAChain)).isEmpty();
  }

  /** In these programs, a wait loses an agent that has only timed out waiting for another. */
  @ParameterizedTest
  @ValueSource(longs = {1_610_254, 1_610_373})
  void theLossOfAnAgentThatTimedOutIsBlamedOnTheRoot(long seed) throws Exception {
    assertThat(violation(seed, RandomProgram::runsWithAChain)).isEmpty();
  }

  /**
   * In this program, the late agent goes on to wait for a script that has timed out because of it.
   */
  @Test
  void aLatecomerMayBeToldToRestartAScript() throws Exception {
    assertThat(violation(7_350_444, RandomProgram::runsWithAChain)).isEmpty();
  }

  /** In this program, one of the missing agents has been constructed by the waiting process. */
  @Test
  void aWaitThatIsGivenUpNamesAnAgentThatWasNeverExecuted() throws Exception {
    assertThat(violation(1_612_337, RandomProgram::runsThatGiveUp)).isEmpty();
  }

  /** In this program, an agent's last sign of life is an arrival during another of its waits. */
  @Test
  void aKilledAgentsWaitInTheBackgroundPassesNothingOn() throws Exception {
    assertThat(violation(1_610_134, RandomProgram::runsWithAChain)).isEmpty();
  }

  /** These programs have phases, and a generator of their own. */
  @ParameterizedTest
  @MethodSource
  void aTeamHasTheGuestsThatItShould_andOnlyALateMemberIsBlamed(long seed) throws Exception {
    try (RandomTeam team = new RandomTeam(directory, random(seed))) {
      assertThatCode(team::play).as(team::log).doesNotThrowAnyException();
    }
  }

  static LongStream aTeamHasTheGuestsThatItShould_andOnlyALateMemberIsBlamed() {
    return LongStream.range(0, (PROGRAMS + 49) / 50).map(i -> TestSize.SEED + i);
  }

  /** Returns how many further programs give up. Their checks call the tool more often. */
  private static int givingUp(int programs) {
    return (programs + 3) / 4;
  }

  private List<String> violations(
      int programs, BiFunction<Random, String, List<RandomProgram>> runs) throws Exception {
    return violations(LongStream.range(0, programs).map(i -> TestSize.SEED + i), runs);
  }

  private List<String> violations(
      LongStream seeds, BiFunction<Random, String, List<RandomProgram>> runs) throws Exception {
    List<Callable<Optional<String>>> plays = new ArrayList<>();
    seeds.forEach(seed -> plays.add(() -> violation(seed, runs)));
    ExecutorService threads = Executors.newFixedThreadPool(3);
    List<String> violations = new ArrayList<>();
    try {
      for (Future<Optional<String>> play : threads.invokeAll(plays)) {
        play.get().ifPresent(violations::add);
      }
    } finally {
      threads.shutdown();
    }
    return violations;
  }

  /** In this program, an agent whose wait timed out in the first start is killed in the second. */
  @Test
  void anEarlierTimeoutDoesNotHideADeath() throws Exception {
    assertThat(violation(7_320_214, RandomProgram::runs)).isEmpty();
  }

  /** In this program, an agent is missing from two waits, and has timed out at one of them. */
  @Test
  void eachWaitThatIsGivenUpKeepsItsOwnReason() throws Exception {
    assertThat(violation(7_330_031, RandomProgram::runsThatGiveUp)).isEmpty();
  }

  /** In this program, a script waits under the name of an agent that was killed while it waited. */
  @Test
  void aLaterWaitUnderItsNameIsNoSignOfLifeOfAKilledAgent() throws Exception {
    assertThat(violation(98, RandomProgram::runs)).isEmpty();
  }

  /** In this program, the deadlock overlaps a cycle that may still resolve itself. */
  @Test
  void aDeadlockOfAnAgentWithTwoWaitsIsAnError() throws Exception {
    assertThat(violation(150_354, RandomProgram::runs)).isEmpty();
  }

  /** In this program, an agent with two waits is held up in one of them, as its sample shows. */
  @Test
  void anAgentWithTwoWaitsIsNotBlamedWhileItIsBlocked() throws Exception {
    assertThat(violation(170_237, RandomProgram::runs)).isEmpty();
  }

  /** In this program, other agents lose one that {@code executeAll} has stopped after a failure. */
  @Test
  void theLossOfAStoppedTeammateIsBlamedOnTheFailure() throws Exception {
    assertThat(violation(270_475, RandomProgram::runs)).isEmpty();
  }

  /**
   * In this program, an agent fails, and is started again without registering. Its failure ends
   * another agent's wait only if it wins a race, so {@link EarlierFailureTest} sets that order.
   */
  @Test
  void theFailureOfAnEarlierStartIsNotPassedOn() throws Exception {
    assertThat(violation(1_040_850, RandomProgram::runs)).isEmpty();
  }

  /** In this program, an agent leaves a short wait for one that has only been stopped. */
  @Test
  void theAdviceForAWaitWithoutACauseBlamesNoAgent() throws Exception {
    assertThat(violation(350_038, RandomProgram::runsThatGiveUp)).isEmpty();
  }

  /** In this program, agents are still waiting for a quorum after their teammate has thrown. */
  @Test
  void aWaitThatIsGivenUpAfterAFailureUnderExecuteAllHasThatCause() throws Exception {
    assertThat(violation(350_080, RandomProgram::runsThatGiveUp)).isEmpty();
  }

  /** Each of these programs gives up or fails in a way that few others do. */
  @ParameterizedTest
  @ValueSource(
      longs = {
        114, 569, 410_026, 530_002, 540_148, 540_934, 540_966, 541_052, 541_181, 910_014, 1_040_123
      })
  void aRareWayOfGivingUpIsExplained(long seed) throws Exception {
    assertThat(violation(seed, RandomProgram::runsThatGiveUp)).isEmpty();
  }

  /** The small size is too small to meet each common fault in each style by chance. */
  @ParameterizedTest
  @MethodSource
  void aCommonFaultIsExplained(Style style, Fault fault) throws Exception {
    assertThat(
            violation(
                TestSize.SEED,
                (random, suffix) ->
                    List.of(RandomProgram.inOneStyle(style, fault, random, suffix))))
        .isEmpty();
  }

  static Stream<Arguments> aCommonFaultIsExplained() {
    return Stream.of(Style.values())
        .flatMap(style -> Stream.of(Fault.THROWS, Fault.LATE).map(it -> Arguments.of(style, it)));
  }

  /** The small size is too small to give up in each way in each style by chance. */
  @ParameterizedTest
  @MethodSource
  void aHangIsExplainedAfterGivingUp(Style style, Way way) throws Exception {
    GiveUp how =
        new GiveUp(
            way,
            First.ALL_WAITING,
            Integer.MAX_VALUE,
            Duration.ofSeconds(5),
            false,
            Optional.of(Duration.ZERO));

    assertThat(
            violation(
                TestSize.SEED,
                (random, suffix) ->
                    List.of(RandomProgram.inOneStyle(style, Fault.LATE, random, suffix).with(how))))
        .isEmpty();
  }

  static Stream<Arguments> aHangIsExplainedAfterGivingUp() {
    return Stream.of(Style.values())
        .flatMap(style ->
            Stream.of(Way.values())
                .filter(way -> style.isJava() || way == Way.SIGNAL)
                .map(way -> Arguments.of(style, way)));
  }

  /** Without a registry, no wait loses an agent in real time, so a seed decides every outcome. */
  @ParameterizedTest
  @EnumSource(names = {"NONE", "NEVER_STARTED", "LATE", "THROWS", "LEAVES", "WRONG_ORDER"})
  void aProgramHasTheSameOutcomes_whetherItBlocksOrChains(Fault fault) throws Exception {
    for (long seed = TestSize.SEED; seed <= TestSize.SEED + PROGRAMS / 100; seed++) {
      assertThat(outcomes(seed, fault, true))
          .as("seed %d", seed)
          .isEqualTo(outcomes(seed, fault, false));
    }
  }

  private List<String> outcomes(long seed, Fault fault, boolean chains) throws Exception {
    Random random = random(seed);
    try (ProgramPlayer player =
        new ProgramPlayer(directory.resolve(seed + "-" + chains), random, random(~seed), chains)) {
      player.play(RandomProgram.inOneStyle(Style.PLAIN, fault, random, ""));
      return player.outcomes();
    }
  }

  /** A change to the generator changes every program, and could leave CI without some fault. */
  @Test
  void theProgramsOfCiHaveEveryFault_afterAnEarlierRun() {
    assertThat(
            LongStream.rangeClosed(1, PROGRAMS_IN_CI)
                .mapToObj(seed -> RandomProgram.runs(random(seed), ""))
                .filter(runs -> runs.size() > 1)
                .map(runs -> runs.get(runs.size() - 1).fault()))
        .contains(Fault.values());
  }

  @ParameterizedTest
  @EnumSource
  void theProgramsOfCiAreCutShortInEveryWay(Style style) {
    assertThat(
            LongStream.rangeClosed(1, PROGRAMS_IN_CI)
                .boxed()
                .flatMap(seed -> RandomProgram.runs(random(seed), "").stream())
                .filter(run -> run.scripts().values().stream().anyMatch(it -> it.style() == style))
                .flatMap(run -> run.cut().map(Cut::kind).stream()))
        .contains(Cut.Kind.values());
  }

  @Test
  void theProgramsOfCiGiveUpInEveryWay() {
    List<RandomProgram> runs =
        LongStream.rangeClosed(1, givingUp(PROGRAMS_IN_CI))
            .boxed()
            .flatMap(seed -> RandomProgram.runsThatGiveUp(random(seed), "").stream())
            .filter(run -> run.giveUp().isPresent())
            .toList();

    assertThat(runs).map(run -> run.giveUp().orElseThrow().way()).contains(Way.values());
    assertThat(runs).map(run -> run.giveUp().orElseThrow().first()).contains(First.values());
  }

  private Optional<String> violation(
      long seed, BiFunction<Random, String, List<RandomProgram>> runs) throws Exception {
    Random random = random(seed);
    try (ProgramPlayer player =
        new ProgramPlayer(directory.resolve("s" + seed), random, random(~seed), seed % 3 == 0)) {
      try {
        for (RandomProgram run :
            runs.apply(random, "_%04d".formatted(Math.floorMod(seed, 10_000)))) {
          player.play(run);
        }
        return Optional.empty();
      } catch (AssertionError e) {
        Throwable cause = e.getCause() == null ? e : e.getCause();
        return Optional.of("%n%nSeed %d: %s%s".formatted(seed, cause, player.log()));
      }
    }
  }

  /** The first numbers of {@link Random} are alike for similar seeds. */
  private static Random random(long seed) {
    return new Random(new SplittableRandom(seed).nextLong());
  }
}
