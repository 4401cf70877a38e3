package io.agentsync.internal.registry;

import static io.agentsync.internal.registry.TestRecords.beat;
import static io.agentsync.internal.registry.TestRecords.deregister;
import static io.agentsync.internal.registry.TestRecords.fold;
import static io.agentsync.internal.registry.TestRecords.register;
import static io.agentsync.internal.registry.TestRecords.removed;
import static io.agentsync.internal.registry.TestRecords.replacing;
import static io.agentsync.internal.registry.TestRecords.status;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.internal.registry.AgentRecord.Heartbeat;
import io.agentsync.internal.registry.AgentRecord.StatusChange;
import io.agentsync.internal.registry.AgentState.Fate;
import io.agentsync.internal.registry.Registration.Need;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Proposal;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Which records of an agent's journal count, and what they change (R-1, R-3, J-7). */
class RegistrationRulesTest {

  @Test
  void r01_aRegistrationHasToNameTheCurrentOne() {
    AgentState agent = fold(register("a", 1, "s"), register("b", 2, "t"));

    assertThat(agent.fate("b")).isEqualTo(Fate.IGNORED);
    assertThat(holder(agent)).hasValue("s");
  }

  @Test
  void r01_aRegistrationReplacesTheOneThatItNames() {
    AgentState agent = fold(register("a", 1, "s"), replacing("b", 2, "t", "a"));

    assertThat(agent.fate("b")).isEqualTo(Fate.COUNTED);
    assertThat(holder(agent)).hasValue("t");
  }

  @Test
  void r01_aRegistrationThatNamesAnOldOneIsIgnored() {
    AgentState agent =
        fold(register("a", 1, "s"), replacing("b", 2, "t", "a"), replacing("c", 3, "u", "a"));

    assertThat(agent.fate("c")).isEqualTo(Fate.IGNORED);
    assertThat(holder(agent)).hasValue("t");
  }

  @Test
  void r01_aRegistrationWithAnOldNumberIsIgnored() {
    AgentState agent =
        fold(
            register("a", 1, "s"),
            deregister("b", "a"),
            register("c", 2, "t"),
            deregister("d", "c"),
            register("e", 2, "u"));

    assertThat(agent.fate("e")).isEqualTo(Fate.IGNORED);
    assertThat(agent.registration()).isEmpty();
    assertThat(agent.nextNumber()).isEqualTo(3);
  }

  @Test
  void r01_aRegistrationNamesNoneAfterADeregistration() {
    AgentState agent = fold(register("a", 1, "s"), deregister("b", "a"), register("c", 2, "t"));

    assertThat(holder(agent)).hasValue("t");
    assertThat(
            fold(register("a", 1, "s"), deregister("b", "a"), replacing("c", 2, "t", "a"))
                .registration())
        .isEmpty();
  }

  @Test
  void r01_anUpdateByTheSameSessionKeepsStatusActionAndBeginning() {
    AgentState agent =
        fold(
            register("a", 1, "s"),
            status("b", "a", AgentStatus.ERROR),
            replacing("c", 2, "s", "a"));

    Registration updated = agent.registration().orElseThrow();
    assertThat(updated.op()).isEqualTo("c");
    assertThat(updated.status()).isEqualTo(AgentStatus.ERROR);
    assertThat(updated.action()).hasValue("does b");
    assertThat(updated.since()).isEqualTo(TestRecords.at(1));
    assertThat(updated.lastSeen()).isEqualTo(TestRecords.at(2));
  }

  @Test
  void r03_aStatusReplacesNeedAndProposal() {
    Proposal proposal = new Proposal("p", Optional.empty(), 1, "z", "is silent");
    StatusChange asking =
        new StatusChange(
            "b",
            "a",
            AgentStatus.ACTIVE,
            Optional.of("builds"),
            Optional.of("an answer"),
            Optional.of(proposal),
            TestRecords.at(5),
            Optional.empty());
    Registration asked =
        fold(register("a", 1, "s"), asking, beat("c", "a", 30), replacing("d", 2, "s", "a"))
            .registration()
            .orElseThrow();
    assertThat(asked.need()).hasValue(new Need("an answer", TestRecords.at(5)));
    assertThat(asked.proposal()).hasValue(proposal);

    Registration answered =
        fold(register("a", 1, "s"), asking, status("c", "a", AgentStatus.ACTIVE))
            .registration()
            .orElseThrow();
    assertThat(answered.need()).isEmpty();
    assertThat(answered.proposal()).isEmpty();
  }

  @Test
  void r01_aTakeoverResetsStatusActionAndBeginning() {
    AgentState agent =
        fold(
            register("a", 1, "s"),
            status("b", "a", AgentStatus.ERROR),
            replacing("c", 2, "t", "a"));

    Registration taken = agent.registration().orElseThrow();
    assertThat(taken.status()).isEqualTo(AgentStatus.ACTIVE);
    assertThat(taken.action()).isEmpty();
    assertThat(taken.since()).isEqualTo(TestRecords.at(2));
  }

  @Test
  void j05_theSameOperationTwiceCountsOnce() {
    AgentState agent =
        fold(
            register("a", 1, "s"),
            status("b", "a", AgentStatus.ERROR),
            status("c", "a", AgentStatus.INACTIVE),
            status("b", "a", AgentStatus.ERROR),
            register("a", 1, "s"));

    assertThat(agent.registration().orElseThrow().status()).isEqualTo(AgentStatus.INACTIVE);
    assertThat(agent.nextNumber()).isEqualTo(2);
    assertThat(agent.last()).hasValue("c");
  }

  @Test
  void r03_aHeartbeatChangesNeitherStatusNorAction() {
    AgentState before = fold(register("a", 1, "s"), status("b", "a", AgentStatus.ERROR));
    AgentState after =
        fold(register("a", 1, "s"), status("b", "a", AgentStatus.ERROR), beat("c", "a", 30));

    Registration beaten = after.registration().orElseThrow();
    assertThat(beaten.lastSeen()).isEqualTo(TestRecords.at(30));
    assertThat(beaten).isEqualTo(before.registration().orElseThrow().seenAt(TestRecords.at(30)));
  }

  @Test
  void r04_aRemovalIsIgnoredIfAnotherRecordCountedMeanwhile() {
    AgentState agent = fold(register("a", 1, "s"), beat("b", "a", 3), removed("c", "a", false));

    assertThat(agent.fate("c")).isEqualTo(Fate.IGNORED);
    assertThat(agent.removed()).isEmpty();
  }

  @Test
  void j07_recordsAfterARemovalAreIgnored_andNumbersContinue() {
    AgentState agent =
        fold(
            register("a", 1, "s"),
            deregister("b", "a"),
            removed("c", "b", false),
            register("d", 2, "t"));

    assertThat(agent.fate("d")).isEqualTo(Fate.UNSEEN);
    AgentState next = AgentState.startingAt(agent.successor());
    assertThat(next.newest()).isEmpty();
    assertThat(next.nextNumber()).isEqualTo(2);
    assertThat(agent.successor().epoch()).isEqualTo(2);
  }

  @Test
  void j08_aRotationKeepsTheRegistration() {
    AgentState agent =
        fold(register("a", 1, "s"), status("b", "a", AgentStatus.ERROR), removed("c", "b", true));

    AgentState next = AgentState.startingAt(agent.successor());
    assertThat(next.registration()).isEqualTo(agent.registration());
    next.accept(beat("d", "a", 30));
    assertThat(next.fate("d")).isEqualTo(Fate.COUNTED);
    next.accept(replacing("e", 2, "t", "a"));
    assertThat(holder(next)).hasValue("t");
  }

  @Test
  void j07_onlyAClosedJournalHasASuccessor() {
    assertThatThrownBy(() -> fold(register("a", 1, "s")).successor())
        .isInstanceOf(IllegalStateException.class);
  }

  /** Returns every kind of record that names the registration {@code a}. */
  static Stream<AgentRecord> about() {
    return Stream.of(
        replacing("z", 2, "s", "a"),
        replacing("z", 2, "t", "a"),
        status("z", "a", AgentStatus.INACTIVE),
        beat("z", "a", 40),
        deregister("z", "a"),
        removed("z", "a", false));
  }

  @ParameterizedTest
  @MethodSource("about")
  void r01_recordsCountWhileTheirRegistrationIsCurrent(AgentRecord about) {
    assertThat(fold(register("a", 1, "s"), about).fate("z")).isEqualTo(Fate.COUNTED);
  }

  @ParameterizedTest
  @MethodSource("about")
  void r01_recordsBeforeTheirRegistrationAreIgnored(AgentRecord about) {
    assertThat(fold(about).fate("z")).isEqualTo(Fate.IGNORED);
  }

  @ParameterizedTest
  @MethodSource("about")
  void r01_recordsAfterTheDeregistrationAreIgnored(AgentRecord about) {
    AgentState left = fold(register("a", 1, "s"), deregister("b", "a"), about);

    assertThat(left.fate("z")).isEqualTo(Fate.IGNORED);
    assertThat(left.registration()).isEmpty();
    assertThat(left.removed()).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("about")
  void r01_recordsForAReplacedRegistrationAreIgnored(AgentRecord about) {
    AgentState untouched = fold(register("a", 1, "s"), replacing("b", 2, "u", "a"));
    AgentState agent = fold(register("a", 1, "s"), replacing("b", 2, "u", "a"), about);

    assertThat(agent.fate("z")).isEqualTo(Fate.IGNORED);
    assertThat(agent.registration()).isEqualTo(untouched.registration());
  }

  @ParameterizedTest
  @MethodSource("about")
  void j07_recordsInAClosedJournalAreIgnored(AgentRecord about) {
    AgentState agent = fold(register("a", 1, "s"), removed("b", "a", true), about);

    assertThat(agent.fate("z")).isEqualTo(Fate.UNSEEN);
    assertThat(AgentState.startingAt(agent.successor()).registration())
        .isEqualTo(fold(register("a", 1, "s")).registration());
  }

  @ParameterizedTest
  @MethodSource("about")
  void r01_theFirstOfTwoCompetingRecordsCounts(AgentRecord record) {
    AgentState before = fold(register("a", 1, "s"), record, deregister("d", "a"));
    boolean leavesItStanding = record instanceof StatusChange || record instanceof Heartbeat;

    assertThat(before.fate("d") == Fate.COUNTED).isEqualTo(leavesItStanding);
  }

  private static Optional<String> holder(AgentState agent) {
    return agent.registration().flatMap(Registration::session);
  }
}
