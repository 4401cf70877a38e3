package io.agentsync.internal.registry;

import static io.agentsync.internal.registry.TestRecords.PROFILE;
import static io.agentsync.internal.registry.TestRecords.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.registry.AgentRecord.Deregister;
import io.agentsync.internal.registry.AgentRecord.Head;
import io.agentsync.internal.registry.AgentRecord.Register;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.ErrorDetail;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Which registration is an {@link AgentStart}. An operation ID begins with the name of its writer,
 * and times are seconds.
 */
class LatestStartTest {

  private final Set<Long> running = new HashSet<>();
  private AgentState agent = AgentState.startingAt(Head.FIRST);

  @Test
  void sp28_anUnregisteredAgentHasNoStart() {
    assertThat(AgentStart.latestIn(agent, any -> true)).isEmpty();
  }

  @Test
  void sp28_aStartOutlastsItsDeregistration() {
    inSession("one-1", "one", 10);
    agent.accept(new Deregister("one-2", "one-1", at(20)));

    assertThat(start()).isEqualTo(new AgentStart(at(10), "one-1"));
  }

  @Test
  void sp28_aRegistrationAfterADeregistrationIsAStart_evenInOneProcess() {
    inSession("one-1", "one", 10);
    agent.accept(new Deregister("one-2", "one-1", at(20)));
    inSession("one-3", "one", 30);

    assertThat(start()).isEqualTo(new AgentStart(at(30), "one-3"));
  }

  @Test
  void sp28_anUpdateIsNoStart() {
    inSession("one-1", "one", 10);
    inSession("one-2", "one", 20);

    assertThat(start().at()).isEqualTo(at(10));
  }

  @Test
  void sp28_aReconnectionIsNoStart() {
    inSession("one-1", "one", 10);
    inSession("one-2", "restored", 20);

    assertThat(start().at()).isEqualTo(at(10));
  }

  @Test
  void sp28_theTakeoverOfAKilledProcessIsAStart() {
    inSession("one-1", "one", 10);
    inSession("two-1", "two", 20);

    assertThat(start()).isEqualTo(new AgentStart(at(20), "two-1"));
  }

  @Test
  void sp28_theHandoverFromExecToItsCommandIsNoStart() {
    execStartsCommand();

    assertThat(start().at()).isEqualTo(at(10));
  }

  @Test
  void sp28_theHandoverFromACommandToItsChildIsNoStart() {
    execStartsCommand();
    running.add(2L);
    inSession("child-1", "child", 20);

    assertThat(start().at()).isEqualTo(at(10));
  }

  @Test
  void sp28_theTakeoverOfAKilledCommandIsAStart() {
    execStartsCommand();
    asProcess("next-1", process(3).asStarter(), PROFILE, 20);

    assertThat(start()).isEqualTo(new AgentStart(at(20), "next-1"));
  }

  @Test
  void sp28_whatACommandLeavesRunningIsNoStart() {
    execStartsCommand();
    asProcess("exec-3", process(3), PROFILE.detached(), 20);

    assertThat(start().at()).isEqualTo(at(10));
  }

  @Test
  void sp28_takingTheNameFromSuchAProcessIsAStart() {
    execStartsCommand();
    asProcess("exec-3", process(3), PROFILE.detached(), 20);
    running.add(3L);
    inSession("next-1", "next", 30);

    assertThat(start().at()).isEqualTo(at(30));
  }

  @Test
  void sp28_executingAFailedAgentAgainIsAStart() {
    inSession("one-1", "one", 10);
    throwIn("one-1");
    inSession("one-3", "one", 30);

    assertThat(start()).isEqualTo(new AgentStart(at(30), "one-3"));
  }

  @Test
  void sp28_anUpdateOfAnAgentThatOnlyReportsAnErrorIsNoStart() {
    inSession("one-1", "one", 10);
    agent.accept(TestRecords.status("one-2", "one-1", AgentStatus.ERROR));
    inSession("one-3", "one", 30);

    assertThat(start().at()).isEqualTo(at(10));
  }

  @Test
  void sp28_aRotationKeepsTheStart() {
    inSession("one-1", "one", 10);
    inSession("one-2", "one", 20);
    rotate();

    assertThat(start().at()).isEqualTo(at(10));
  }

  private AgentStart start() {
    return AgentStart.latestIn(agent, it -> running.contains(it.process().orElseThrow().pid()))
        .orElseThrow();
  }

  private void execStartsCommand() {
    asProcess("exec-1", process(1).asStarter(), PROFILE, 10);
    asProcess("exec-2", process(2), PROFILE, 11);
  }

  private void throwIn(String registration) {
    ErrorDetail thrown = ErrorDetail.ofException(new IllegalStateException("no luck"), List.of());
    agent.accept(TestRecords.status("one-2", registration, AgentStatus.ERROR).with(thrown));
  }

  private void rotate() {
    agent.accept(agent.closing(true, any -> true, "one-9", at(90)).orElseThrow());
    agent = AgentState.startingAt(agent.successor());
  }

  private static AgentProcess process(long pid) {
    return new AgentProcess(pid, pid, at(0).domain().orElseThrow(), "1", "host", false);
  }

  private void inSession(String op, String session, int second) {
    register(op, Optional.of(session), Optional.empty(), PROFILE, second);
  }

  private void asProcess(String op, AgentProcess process, Profile profile, int second) {
    register(op, Optional.empty(), Optional.of(process), profile, second);
  }

  private void register(
      String op,
      Optional<String> session,
      Optional<AgentProcess> process,
      Profile profile,
      int second) {
    agent.accept(
        new Register(
            op,
            agent.nextNumber(),
            agent.registration().map(Registration::op),
            session,
            session.map(any -> 0),
            process,
            profile,
            at(second)));
  }
}
