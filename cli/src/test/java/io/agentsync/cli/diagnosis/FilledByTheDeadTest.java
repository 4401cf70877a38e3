package io.agentsync.cli.diagnosis;

import static io.agentsync.testing.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.diagnosis.PlayedAgent.Client;
import io.agentsync.cli.testing.SwitchedEngine;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.ManualTime;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * An agent that is killed while it waits fills no minimum and no quorum (SP-26). The agents {@code
 * a} and {@code a2} share a process, and each other agent has its own.
 */
@Tag("needs-time")
@Timeout(60)
class FilledByTheDeadTest {

  private static final Set<String> TEAM = Set.of("a", "a2", "b", "c", "d");
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  @TempDir Path store;
  private final ManualTime time = new ManualTime();
  private final Map<String, Client> processes = new HashMap<>();
  private final Map<String, Process> scripts = new HashMap<>();
  private final Map<String, CompletableFuture<SyncResult>> calls = new HashMap<>();
  private final SyncOptions.Builder options = SyncOptions.builder().timeout(TIMEOUT);

  @AfterEach
  void close() {
    processes.values().forEach(Client::end);
    scripts.values().forEach(Process::destroyForcibly);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a minimum                  | min 2, wait b, wait a, kill b, check                           | TIMED_OUT | a     | b
          a quorum                   | quorum 3, wait b, wait a, kill b, arrive c, check              | TIMED_OUT | a c   | b
          a quorum without it        | quorum 3, wait b, wait a, kill b, arrive c, arrive d           | COMPLETED | a c d |
          a registered agent         | min 2, join b, wait b, wait a, kill b, check                   | TIMED_OUT | a     | b
          two waiters in one process | min 3, wait b, wait a, wait a2, kill b, check                  | TIMED_OUT | a a2  | b
          after a healthy check      | min 2, wait b, wait a, check, check, kill b, check             | TIMED_OUT | a     | b
          just before the deadline   | min 2, wait b, wait a, check, last, kill b                     | TIMED_OUT | a     | b
          before the waiter arrives  | min 2, wait b, kill b, wait a, check                           | TIMED_OUT | a     | b
          two deaths                 | min 2, wait b, wait c, wait a, kill b, kill c, check           | TIMED_OUT | a     | b c
          beside an older death      | min 2, wait b, kill b, wait a, wait c, kill c, check           | TIMED_OUT | a     | b c
          a minimum that is met late | min 3, wait b, wait a, kill b, check, arrive c, check          | TIMED_OUT | a c   | b
          a spare agent that leaves  | min 2, wait b, wait a, wait a2, kill b, check, leave a2, check | TIMED_OUT | a     | b
          everyone is needed         | wait b, wait a, kill b, check                                  | TIMED_OUT | a     | b
          enough without it          | min 2, wait b, wait a, arrive c, kill b, check                 | FORCED    | a c   | b
          it does not count          | quorum 3, abstain b, wait a, kill b, check                     | TIMED_OUT | a     | b
          no death                   | min 2, wait b, wait a, check                                   | FORCED    | a b   |
          restarted                  | min 2, join b, wait b, wait a, kill b, join b, check           | TIMED_OUT | a     |
          restarted, waiting again   | min 2, wait b, wait a, kill b, wait b, check                   | FORCED    | a b   |
          killed after arrive        | min 2, join b, arrive b, wait a, kill b, check                 | FORCED    | a b   |
          failed after arrive        | min 2, script b, arrive b, wait a, fail b, finish b, check     | FORCED    | a b   |
          exited after arrive        | min 2, arrive b, wait a, exit b, check                         | FORCED    | a b   |
          the same, registered       | min 2, join b, arrive b, wait a, exit b, check                 | FORCED    | a b   |
          the same, as a script      | min 2, script b, arrive b, wait a, finish b, check             | FORCED    | a b   |
          """)
  void sp26_onlyTheLivingCount_andTheCauseNamesTheDead(
      String situation, String steps, SyncOutcome outcome, String arrived, String dead)
      throws Exception {
    play(steps);
    if (outcome != SyncOutcome.COMPLETED) {
      play("last");
      time.advance(Duration.ofSeconds(1));
    }
    SwitchedEngine.poll(processOf("a").location);

    SyncResult result = callOf("a").get();

    assertThat(result)
        .returns(outcome, SyncResult::outcome)
        .returns(Set.of(arrived.split(" ", -1)), SyncResult::arrived);
    assertThat(
            result
                .cause()
                .filter(it -> it.kind() == CauseKind.DIED)
                .filter(it -> it.message().contains("died while waiting at p"))
                .map(Cause::agents))
        .as("the dead in %s", result.cause())
        .isEqualTo(Optional.ofNullable(dead).map(it -> Set.of(it.split(" ", -1))));
  }

  private void play(String steps) throws Exception {
    for (String step : steps.split(", ", -1)) {
      String[] words = step.split(" ", -1);
      take(words[0], words[words.length - 1]);
    }
  }

  private void take(String step, String word) throws Exception {
    switch (step) {
      case "min" -> options.atLeast(Integer.parseInt(word));
      case "quorum" -> options.quorum(Integer.parseInt(word));
      case "join" -> clientOf(word).registry().registerAgent(word, "", List.of());
      case "wait" -> await(word, ArrivalStatus.OK);
      case "abstain" -> await(word, ArrivalStatus.ABSTAIN);
      case "arrive" -> clientOf(word).arrive("p", word, TEAM, options.build());
      case "leave" -> leave(word);
      case "kill" -> {
        processOf(word).kill();
        take("exit", word);
        time.advance(Duration.ofMillis(untilDeadline().toSeconds() > 2 ? 2_000 : 0));
      }
      case "exit" -> Objects.requireNonNull(processes.remove(word)).end();
      case "script" -> startScript(word);
      case "fail" ->
          clientOf(word).registry().updateAgentStatus(word, AgentStatus.ERROR, "exit code 1");
      case "finish" -> {
        Process script = Objects.requireNonNull(scripts.get(word));
        script.getOutputStream().close();
        script.waitFor();
      }
      case "check" -> checkAfter(Duration.ofSeconds(4));
      case "last" -> checkAfter(untilDeadline().minusMillis(1));
      default -> throw new IllegalArgumentException(step);
    }
  }

  private void await(String agent, ArrivalStatus status) throws Exception {
    AgentSynchronizer sync = clientOf(agent);
    calls.put(agent, sync.joinOrCreateSyncPoint("p", agent, TEAM, options.status(status).build()));
    until(() -> SwitchedEngine.poll(processOf(agent).location));
    until(() -> !sync.listActiveSyncPoints().isEmpty() && arrived().contains(agent));
    time.advance(Duration.ofMillis(10));
  }

  /** Registers a process without a session, which runs until its input is closed. */
  private void startScript(String agent) throws IOException {
    Process script = new ProcessBuilder(Tool.command(store, "mcp")).start();
    scripts.put(agent, script);
    clientOf(agent).registry().registerProcess(agent, "", List.of(), Map.of(), script.toHandle());
  }

  private void leave(String agent) {
    callOf(agent).cancel(false);
    until(() -> !arrived().contains(agent));
  }

  private void checkAfter(Duration pause) throws Exception {
    time.advance(pause);
    SwitchedEngine.poll(processOf("a").location);
    PlayedSession.of(processOf("a")).orElseThrow().awaitCauses();
  }

  private Set<String> arrived() {
    return clientOf("observer").getSyncStatus("p").arrived();
  }

  private Duration untilDeadline() {
    return Duration.between(
        time.now().wall(), clientOf("observer").getSyncStatus("p").deadline().orElseThrow());
  }

  private CompletableFuture<SyncResult> callOf(String agent) {
    return Objects.requireNonNull(calls.get(agent));
  }

  private AgentSynchronizer clientOf(String agent) {
    return processOf(agent).synchronizer();
  }

  private Client processOf(String agent) {
    return processes.computeIfAbsent(agent.substring(0, 1), any -> new Client(store, time));
  }
}
