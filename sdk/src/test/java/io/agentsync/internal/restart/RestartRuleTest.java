package io.agentsync.internal.restart;

import static io.agentsync.internal.restart.TestEvidence.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.internal.registry.AgentStop;
import io.agentsync.internal.registry.Boots;
import io.agentsync.internal.registry.SignsOfLife.SessionLife;
import io.agentsync.internal.syncpoint.Barrier;
import io.agentsync.internal.syncpoint.CompletionRule;
import io.agentsync.internal.syncpoint.ExpectedSpec;
import io.agentsync.internal.syncpoint.Spec;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.internal.syncpoint.SyncRecord.Withdraw;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.Domain;
import io.agentsync.model.Moment;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The conditions of SP-26, one in each row. The team is a, b and c, and b calls with the session
 * b2, which began at second 50.
 *
 * <p>A step such as {@code a1 arrives 10} names a session of agent a, and a time in seconds. The
 * first step of a session is its start. Sessions with the number 1 are dead unless a step says
 * otherwise, and all others are alive.
 */
class RestartRuleTest {

  enum Verdict {
    WITHDRAWS,
    WARNS,
    SILENT
  }

  private static final Spec TEAM =
      new Spec(Set.of("a", "b", "c"), CompletionRule.ALL, Duration.ofMinutes(10));

  private final SyncPoint point = SyncPoint.startingAt(Head.FIRST);
  private final TestEvidence evidence = new TestEvidence("b2");

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      a newcomer               | WARNS     | b2 registers 51
      a was replaced           | WITHDRAWS | a2 registers 40, b2 registers 51
      a was replaced by exec   | WITHDRAWS | a2 execs 40, b2 registers 51
      a updated its profile    | WARNS     | a1 registers 20, b2 registers 51
      a retried, and then died | WARNS     | a1 throws 20, a1 registers 21, b2 registers 51
      b was killed             | WITHDRAWS | b1 registers 1, b2 registers 51
      b's command was killed   | WITHDRAWS | b1 execs 1, b3 execs 40
      b took over its command  | WITHDRAWS | b1 execs 1, b2 registers 51
      b updated its profile    | WARNS     | b2 registers 51, b2 registers 52
      b retried in its session | WARNS     | b2 registers 51, b2 throws 52, b2 registers 53
      b reconnected            | WARNS     | b2 registers 51, b2 reconnects 52
      exec handed b over       | WARNS     | b3 execs 40, b2 registers 51
      a restart and a retry    | WITHDRAWS | b1 registers 1, b2 registers 51, b2 throws 52, b2 registers 53
      a restart, reconnected   | WITHDRAWS | b1 registers 1, b2 registers 51, b2 reconnects 52
      a restart and a handover | WITHDRAWS | b1 execs 1, b1 registers 3, b3 execs 40, b2 registers 51
      only c was restarted     | WARNS     | c1 registers 1, c2 registers 40, b2 registers 51
      withdrawals have begun   | WITHDRAWS | c1 arrives 11, a2 withdraws 40, b2 registers 51
      """)
  void sp26_theRecordsHaveToShowARestart(String name, Verdict expected, String steps) {
    assertThat(verdictAfter("a1 registers 1, a1 arrives 10, " + steps))
        .as(name)
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "registers, finishes, 9, WARNS",
    "registers, finishes, 11, WARNS",
    "registers, stops, 9, WARNS",
    "registers, stops, 11, WITHDRAWS",
    "registers, throws, 9, WARNS",
    "registers, throws, 11, WITHDRAWS",
    "registers, fails, 9, WARNS",
    "registers, fails, 11, WITHDRAWS",
    "execs, finishes, 11, WARNS",
    "execs, fails, 9, WARNS",
    "execs, fails, 11, WITHDRAWS",
    "execs, terminates, 9, WARNS",
    "execs, terminates, 11, WITHDRAWS"
  })
  void sp26_aPredecessorCountsIfItWasCutShortAfterTheFirstArrival(
      String start, String end, int second, Verdict expected) {
    play("a1 arrives 10, c1 arrives 20, b1 %s 1, b1 %s %d".formatted(start, end, second));

    assertThat(verdictAfter("b2 registers 51")).isEqualTo(expected);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      dead                      | WITHDRAWS | a1 arrives 10
      alive                     | SILENT    | a2 arrives 10
      not proven dead           | SILENT    | a1 arrives 10, a1 vanishes 11
      reconnected               | SILENT    | a1 arrives 10, a1 reconnects 11
      without a session         | SILENT    | a1 posts 10
      at the caller's start     | WARNS     | a1 arrives 50
      another one is alive      | WARNS     | a1 arrives 10, c2 arrives 11
      another has no session    | WARNS     | a1 arrives 10, c1 posts 11
      another follows the start | WARNS     | a1 arrives 10, c1 arrives 60
      """)
  void sp26_everyArrivalHasToBeDeadAndOld(String name, Verdict expected, String steps) {
    assertThat(verdictAfter(steps + ", b1 registers 1, b2 registers 51"))
        .as(name)
        .isEqualTo(expected);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      dead                       | WITHDRAWS | c1 registers 1
      alive                      | WARNS     | c2 registers 1
      not proven dead            | WARNS     | c1 registers 1, c1 vanishes 30
      began between the arrivals | WARNS     | c2 registers 15
      began after them           | WITHDRAWS | c2 registers 21
      registered late            | WARNS     | c2 begins 1, c2 registers 30
      reconnected                | WARNS     | c1 registers 1, c1 reconnects 30
      a running command          | WARNS     | c2 execs 1
      a killed command           | WITHDRAWS | c1 execs 1
      a command's first program  | WARNS     | c2 execs 1, c3 registers 30
      between its programs       | WARNS     | c2 execs 1, c1 registers 3, c1 finishes 4
      its second program         | WARNS     | c2 execs 1, c1 registers 3, c1 finishes 4, c3 registers 30
      killed between programs    | WITHDRAWS | c1 execs 1, c1 registers 3, c1 finishes 4
      it restarted its program   | WARNS     | c2 execs 1, c1 registers 3, c3 registers 30
      not a member               | WITHDRAWS | d2 registers 1
      in the previous generation | WARNS     | a1 arrives 1, b1 arrives 2, c2 arrives 3
      dead since that generation | WITHDRAWS | a1 arrives 1, b1 arrives 2, c1 arrives 3
      """)
  void sp26_noTeammateMayHaveSurvived(String name, Verdict expected, String steps) {
    assertThat(verdictAfter(steps + ", a1 arrives 10, b1 arrives 20, b2 registers 51"))
        .as(name)
        .isEqualTo(expected);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      never registered            | WARNS     | b2 begins 50
      only its predecessor was    | WARNS     | b1 registers 1
      deregistered                | WARNS     | b2 registers 51, b2 finishes 52
      under a new exec            | WITHDRAWS | b3 execs 40
      under an old exec           | SILENT    | b3 execs 1
      that exec's first program   | SILENT    | b3 execs 1, b2 registers 51
      that exec's second program  | WARNS     | b3 execs 1, b1 registers 3, b1 finishes 20, b2 registers 51
      new beside a live arrival   | SILENT    | c2 arrives 45, b2 registers 51
      plain, with its old arrival | WARNS     | b1 arrives 11, a2 arrives 45
      """)
  void sp26_theCallerHasToBeRegisteredAndNew(String name, Verdict expected, String steps) {
    assertThat(verdictAfter("a1 arrives 10, a2 registers 40, " + steps))
        .as(name)
        .isEqualTo(expected);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      both objects          | WITHDRAWS | a1 arrives 10, a1 embodies 50, b2 embodies 50
      its own old arrival   | WITHDRAWS | a1 arrives 10, b1 arrives 11, b2 embodies 50
      only the caller's     | WARNS     | a1 arrives 10, b2 embodies 50
      a plain call          | WARNS     | a1 arrives 10, a1 embodies 50
      a teammate survives   | WARNS     | c2 registers 1, a1 arrives 10, a1 embodies 50, b2 embodies 50
      beside a live arrival | WARNS     | a1 arrives 10, c2 arrives 11, a1 embodies 50, b2 embodies 50
      """)
  void sp26_agentObjectsStandInForRegistrations(String name, Verdict expected, String steps) {
    assertThat(verdictAfter(steps)).as(name).isEqualTo(expected);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      killed                   | WITHDRAWS | b1 registers 1, b1 evicted 20
      before the first arrival | WARNS     | b1 registers 1, b1 evicted 9
      it has ended properly    | WARNS     | b1 registers 1, b1 evicted 20, b1 exits 21
      it is still running      | WARNS     | b3 registers 1, b3 evicted 20
      it has left no trace     | WARNS     | b1 registers 1, b1 evicted 20, b1 vanishes 21
      """)
  void sp26_aPredecessorThatAnOperatorHasDeregisteredMayHaveDied(
      String name, Verdict expected, String steps) {
    assertThat(verdictAfter("a1 arrives 10, " + steps + ", b2 registers 51"))
        .as(name)
        .isEqualTo(expected);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      it was refused             | WITHDRAWS | b1 registers 1, b2 waits 51, b2 registers 70
      its predecessor arrived    | WITHDRAWS | b1 registers 1, b1 arrives 61, b2 registers 70
      its predecessor was seen   | WITHDRAWS | b1 registers 1, b1 beats 55, b2 registers 70
      its predecessor registered | WITHDRAWS | b1 registers 55, b2 registers 70
      the death has no time      | WARNS     | b1 registers 1, b2 registers 70
      its predecessor had left   | SILENT    | b1 registers 1, b1 finishes 40, b2 registers 70
      it has no predecessor      | SILENT    | b2 registers 70
      it took over earlier       | SILENT    | b1 registers 1, b2 waits 51, b2 registers 55
      a teammate has waited too  | WITHDRAWS | b1 registers 55, b2 registers 70, c1 registers 1, c2 waits 50, c2 registers 70
      a teammate is waiting      | WITHDRAWS | b1 registers 55, b2 registers 70, c1 registers 1, c2 waits 50
      a teammate was only slow   | WARNS     | b1 registers 55, b2 registers 70, c1 registers 1, c2 begins 50, c2 registers 70
      """)
  void sp26_aSuccessorStartsWhenItTakesTheName(String name, Verdict expected, String steps) {
    assertThat(verdictAfter("a1 arrives 60, " + steps)).as(name).isEqualTo(expected);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      an unexpired arrival      | a2    | b1 registers 1, a2 arrives 10
      an unexpired teammate     | c2    | b1 registers 1, c2 registers 1, a1 arrives 10
      both                      | a2 c2 | b1 registers 1, c2 registers 1, a2 arrives 10
      the previous generation   | c2    | b1 registers 1, a1 arrives 1, b1 arrives 2, c2 arrives 3, a1 arrives 10
      an evicted predecessor    | b3    | b3 registers 1, a1 arrives 10, b3 evicted 20
      all have expired          |       | b1 registers 1, a1 arrives 10
      no restart                |       | a2 arrives 10
      a newer arrival           |       | b1 registers 1, a2 arrives 60
      an arrival that stays     |       | b1 registers 1, a2 arrives 10, c1 posts 11
      a visible command         |       | b1 registers 1, c2 execs 1, a2 arrives 10
      a teammate that is new    | a2    | b1 registers 1, a2 arrives 10, c2 registers 30
      """)
  void sp26_onlyUnexpiredSessionsLeaveADoubt(String name, @Nullable String sessions, String steps) {
    play("b2 begins 50, " + steps + ", b2 registers 51");

    assertThat(
            new RestartRule(point, open(), at(50), evidence)
                .doubt(List.of("b"))
                .map(it -> String.join(" ", it.sessions())))
        .as(name)
        .isEqualTo(Optional.ofNullable(sessions));
  }

  static Stream<Arguments> clocks() {
    Domain here = TestEvidence.HERE;
    Domain other = new Domain("boot-2", Optional.empty());
    return Stream.of(
        Arguments.of("one clock", here, at(11), Verdict.WITHDRAWS),
        Arguments.of("a reboot", other, at(11), Verdict.WITHDRAWS),
        Arguments.of("a mounted boot ID", Boots.mountedIn("box", other), at(50), Verdict.WARNS),
        Arguments.of("a private clock", Domain.ofProcess("1"), at(50), Verdict.WARNS),
        Arguments.of(
            "a time namespace", new Domain(here.boot(), Optional.of("7")), at(50), Verdict.WARNS),
        Arguments.of(
            "a server, 1 s", other.withServerTime(), at(11, here.withServerTime()), Verdict.WARNS),
        Arguments.of(
            "a server, 2 s",
            other.withServerTime(),
            at(12, here.withServerTime()),
            Verdict.WITHDRAWS),
        Arguments.of(
            "another machine's time", other, at(50, here.withServerTime()), Verdict.WARNS));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("clocks")
  void sp26_theClocksHaveToProveTheOrder(String name, Domain old, Moment began, Verdict expected) {
    step("b1", "arrives", at(10, old));
    step("b2", "registers", began);

    assertThat(verdict(began)).as(name).isEqualTo(expected);
  }

  @Test
  void sp26_theOldestArrivalIsWithdrawnFirst() {
    play("b1 arrives 10, a1 arrives 11, b1 arrives 12, b2 registers 51");

    assertThat(new RestartRule(point, open(), at(50), evidence).toWithdraw(List.of("b")))
        .extracting(Arrive::at)
        .containsExactly(at(10), at(11), at(12));
  }

  private Verdict verdictAfter(String steps) {
    play("b2 begins 50, " + steps);
    return verdict(at(50));
  }

  private Verdict verdict(Moment began) {
    RestartRule rule = new RestartRule(point, open(), began, evidence);
    if (!rule.toWithdraw(List.of("b")).isEmpty()) {
      return Verdict.WITHDRAWS;
    }
    return rule.toWarnOf("b").isEmpty() ? Verdict.SILENT : Verdict.WARNS;
  }

  private void play(String steps) {
    for (String step : steps.split(", ", -1)) {
      String[] words = step.split(" ", -1);
      step(words[0], words[1], at(Long.parseLong(words[2])));
    }
  }

  private void step(String session, String verb, Moment at) {
    String agent = session.substring(0, 1);
    long second = at.wall().getEpochSecond();
    String op = session + "-" + second;
    if (evidence.startOf(session).isEmpty()) {
      evidence.session(session, at, session.endsWith("1") ? SessionLife.DEAD : SessionLife.ALIVE);
    }
    switch (verb) {
      case "begins" -> {}
      case "registers" -> evidence.register(agent, session, at);
      case "execs" -> evidence.exec(agent, second, evidence.lifeOf(session));
      case "vanishes" ->
          evidence.session(session, evidence.startOf(session).orElseThrow(), SessionLife.UNKNOWN);
      case "reconnects" -> {
        evidence.reconnect(session, session + "again");
        evidence.register(agent, session + "again", at);
      }
      case "waits" -> evidence.refuse(session);
      case "beats" -> evidence.beat(session, at);
      case "exits" -> evidence.endProperly(session);
      case "embodies" -> evidence.createObject(agent);
      case "evicted" -> evidence.deregisterAsOperator(agent, at);
      case "finishes" -> evidence.deregister(agent, at, Optional.empty(), Optional.empty());
      case "stops" ->
          evidence.deregister(
              agent, at, Optional.empty(), Optional.of(new AgentStop(List.of(), false)));
      case "throws" -> {
        AgentFailure failure = new AgentFailure("IOException", Optional.empty(), Optional.empty());
        evidence.deregister(agent, at, Optional.of(failure), Optional.empty());
      }
      case "fails" -> evidence.reportError(agent, at, false);
      case "terminates" -> evidence.reportError(agent, at, true);
      case "arrives" -> arrive(op, agent, Optional.of(session), at);
      case "posts" -> arrive(op, agent, Optional.empty(), at);
      case "withdraws" ->
          point.accept(Withdraw.afterRestart(open(), open().first().orElseThrow(), op, at));
      default -> throw new IllegalArgumentException(verb);
    }
  }

  private void arrive(String op, String agent, Optional<String> session, Moment at) {
    long number = point.open().isPresent() ? open().number() : point.nextNumber();
    point.accept(
        new Arrive(
            op,
            number,
            agent,
            session,
            new ExpectedSpec(Optional.of(TEAM), Optional.empty()),
            Optional.empty(),
            Optional.empty(),
            ArrivalStatus.OK,
            Optional.empty(),
            true,
            at));
  }

  private Barrier open() {
    return (Barrier) point.open().orElseThrow();
  }
}
