package io.agentsync.internal.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.AgentReader;
import io.agentsync.internal.inspect.cleanup.AgentCleanup;
import io.agentsync.internal.machine.ProcessTable;
import io.agentsync.internal.registry.AgentProcess;
import io.agentsync.internal.registry.Profile;
import io.agentsync.internal.session.context.Ticker;
import io.agentsync.internal.session.watch.AgentLives;
import io.agentsync.internal.session.watch.AgentLives.AgentLife;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Liveness;
import io.agentsync.model.Moment;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Agents that are processes of their own. */
@EnabledOnOs(OS.LINUX)
class AgentStartTest {

  private static final Profile PROFILE = new Profile("role", Set.of(), Map.of());
  private static final Duration DAY = Duration.ofDays(1);

  private final ManualClock time = new ManualClock("here");
  private final ScriptedStore store = new ScriptedStore();
  private final AgentReader reader = new AgentReader(store.plain(), time);
  private final TestRegistry registry = new TestRegistry(store.plain(), time);
  private final List<Process> started = new ArrayList<>();

  @AfterEach
  void close() {
    started.forEach(Process::destroyForcibly);
    registry.close();
  }

  @Test
  void r02_theAgentIsAliveWithoutHeartbeats_andDeadWithItsProcess() throws Exception {
    Process process = start("sleep", "60");
    time.advance(DAY);

    assertThat(info().liveness()).isEqualTo(Liveness.ALIVE);
    assertThat(info().process().orElseThrow()).startsWith("pid " + process.pid() + " on ");
    process.destroyForcibly().waitFor();
    assertThat(info().liveness()).isEqualTo(Liveness.DEAD);
  }

  @Test
  void r02_aProcessThatEndsAtOnceIsDead() throws Exception {
    start("true").waitFor();

    assertThat(info().liveness()).isEqualTo(Liveness.DEAD);
  }

  @Test
  void r01_aRunningProcessKeepsItsName() throws Exception {
    start("sleep", "60");
    time.advance(DAY);

    assertThatThrownBy(() -> start("sleep", "60"))
        .isInstanceOfSatisfying(
            AgentConflictException.class,
            conflict -> assertThat(conflict.process()).isEqualTo(info().process()));
    assertThatThrownBy(() -> registry.register("a")).isInstanceOf(AgentConflictException.class);
    assertThat(started).hasSize(1);
  }

  @Test
  void r01_theNextProcessBeginsAnew() throws Exception {
    start("true").waitFor();
    registry
        .agents
        .updates()
        .update(AgentJournals.of("a"), AgentStatus.ERROR, Optional.of("fails"));
    time.advance(DAY);
    start("sleep", "60");

    assertThat(info().status()).isEqualTo(AgentStatus.ACTIVE);
    assertThat(info().lastAction()).isEmpty();
    assertThat(info().registeredAt()).isEqualTo(time.now().wall());
  }

  @Test
  void r01_anUpdateWithoutASessionKeepsTheProcess_whileItRuns() throws Exception {
    Process process = start("sleep", "60");
    AgentInfo before = info();
    registry.registerUnattended("a");

    assertThat(info().process()).isEqualTo(before.process());
    process.destroyForcibly().waitFor();
    registry.registerUnattended("a");
    assertThat(info().process()).isEmpty();
    assertThat(info().liveness()).isEqualTo(Liveness.ALIVE);
  }

  @Test
  void r01_aProcessKeepsWhatItsAgentWasRegisteredWith() throws Exception {
    Profile profile = new Profile("role", Set.of("x"), Map.of("k", "v"));
    registry.agents.unheld().registerUnattended(AgentJournals.of("a"), profile);
    started.add(
        registry
            .agents
            .unheld()
            .start(
                AgentJournals.of("a"),
                new Profile("", Set.of(), Map.of()),
                new ProcessBuilder("sleep", "60"),
                Optional.empty()));

    assertThat(info().role()).isEqualTo("role");
    assertThat(info().syncCapabilities()).containsExactly("x");
    assertThat(info().metadata()).containsExactly(Map.entry("k", "v"));
  }

  @Test
  void r01_aProcessMayRegisterInPlaceOfTheOneThatStartedIt() {
    long parent = ProcessHandle.current().parent().orElseThrow().pid();
    AgentProcess named = ProcessTable.describe(parent).orElseThrow();
    registry.agents.unheld().register(AgentJournals.of("a"), Optional.of(named), any -> PROFILE);

    assertThat(registry.register("a").session()).hasValue(registry.session.id());
  }

  @Test
  void aProcessThatCannotBeStartedIsNoAgent() {
    assertThatThrownBy(() -> start("/no/such/program")).isInstanceOf(IOException.class);

    assertThat(reader.info("a")).isEmpty();
  }

  @Test
  void r04_anAgentStaysWhileItsProcessRuns() throws Exception {
    Process process = start("sleep", "60");
    time.advance(DAY);

    assertThat(stale()).isZero();
    process.destroyForcibly().waitFor();
    assertThat(stale()).isEqualTo(1);
  }

  @Test
  void sp13_anAgentIsGoneWithItsProcess() throws Exception {
    AgentLives lives = new AgentLives(store.plain(), time, Ticker.SYSTEM);
    Process process = start("sleep", "60");
    time.advance(DAY);
    Moment opening = time.now();
    assertThat(lives.of(AgentJournals.of("a"), opening).goneSince()).isEmpty();

    process.destroyForcibly().waitFor();
    AgentLife gone = lives.of(AgentJournals.of("a"), opening);
    assertThat(gone.goneSince()).isPresent();
    assertThat(gone.livedAfter()).isTrue();
  }

  private Process start(String... command) throws IOException {
    Process process =
        registry
            .agents
            .unheld()
            .start(AgentJournals.of("a"), PROFILE, new ProcessBuilder(command), Optional.empty());
    started.add(process);
    return process;
  }

  private int stale() {
    GroupRemoval unused = new GroupRemoval(store.plain(), Assertions::fail);
    return new AgentCleanup(store.plain(), () -> registry.agents, unused, DAY, time.now()).run();
  }

  private AgentInfo info() {
    return reader.info("a").orElseThrow();
  }
}
