package io.agentsync.reruns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.Agents;
import io.agentsync.SynchronizedAgent;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncResult;
import io.agentsync.testing.JobProcesses;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A job whose agents have failed after their last barrier is run again. */
@Tag("needs-time")
class ExecuteAllAgainTest {

  private JobProcesses processes;

  @BeforeEach
  void open(@TempDir Path directory) {
    processes = new JobProcesses(directory, Duration.ofMinutes(2));
  }

  @AfterEach
  void close() {
    processes.close();
  }

  @ParameterizedTest
  @CsvSource({"2, 1, false", "2, 1, true", "200, 2, false", "3, 1000, true"})
  @Timeout(120)
  void sp28_noAgentPassesARoundBeforeAllHaveRedoneIt(int size, int rounds, boolean newProcess)
      throws Exception {
    AgentSynchronizer process = processes.in("job");
    Start failing = new Start(size, rounds, true);
    assertThatThrownBy(() -> failing.runIn(process)).hasStackTraceContaining("no luck");
    if (newProcess) {
      process.close();
    }
    processes.time.advance(Duration.ofSeconds(1));
    Start again = new Start(size, rounds, false);

    again.runIn(newProcess ? processes.in("job") : process);

    assertThat(again.replays).hasValue(size * rounds);
    assertThat(again.early).hasValue(0);
  }

  /** One execution of the whole team. */
  private static final class Start {
    final AtomicInteger early = new AtomicInteger();
    final AtomicInteger replays = new AtomicInteger();

    private final Set<String> team;
    private final AtomicIntegerArray worked;
    private final CountDownLatch finished;
    private final boolean fails;

    Start(int size, int rounds, boolean fails) {
      this.team = IntStream.range(0, size).mapToObj(i -> "agent-" + i).collect(Collectors.toSet());
      this.worked = new AtomicIntegerArray(rounds);
      this.finished = new CountDownLatch(size);
      this.fails = fails;
    }

    void runIn(AgentSynchronizer process) throws Exception {
      List<Member> members = team.stream().map(it -> new Member(it, process)).toList();
      Agents.executeAll(members);
    }

    private final class Member extends SynchronizedAgent {

      Member(String name, AgentSynchronizer process) {
        super(name, process);
      }

      @Override
      protected boolean validateConfig() {
        return true;
      }

      @Override
      protected Map<String, Object> run() throws InterruptedException {
        if (!fails && getName().equals("agent-0")) {
          // Gives the others the time to pass early.
          Thread.sleep(200);
        }
        for (int round = 0; round < worked.length(); round++) {
          worked.incrementAndGet(round);
          SyncResult result = meet("p", team, SyncOptions.builder().payload(round).build());
          assertThat(result.success()).as("%s", result).isTrue();
          early.addAndGet(worked.get(round) < team.size() ? 1 : 0);
          replays.addAndGet(result.late() ? 1 : 0);
        }
        finished.countDown();
        if (fails) {
          finished.await();
          throw new IllegalStateException("no luck");
        }
        return Map.of();
      }
    }
  }
}
