package io.agentsync.cli.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.Agents;
import io.agentsync.InternalAccess;
import io.agentsync.SynchronizedAgent;
import io.agentsync.SynchronizerBuilder;
import io.agentsync.cli.testing.LocalEnsemble;
import io.agentsync.cli.testing.LocalPostgres;
import io.agentsync.cli.testing.Tool;
import io.agentsync.internal.agent.ExecutionGroup;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * One failure under {@code Agents.executeAll} is one problem and one mail, and the next call starts
 * afresh, on every engine, in a job, in a run and in neither.
 */
@Tag("needs-time")
@Timeout(120)
class ExecuteAllMailsTest {

  private static final Set<String> TEAM = Set.of("alice", "bob", "carol");

  private static final Map<String, String> DRAFTS =
      Map.of("", "drafted", "nightly", "edited", "monday", "checked");

  @TempDir private Path directory;

  /** Bob is the one who fails, once the others are waiting for him. */
  private static final class Member extends SynchronizedAgent {
    private final AgentSynchronizer sync;
    private final boolean fails;

    Member(String name, AgentSynchronizer sync, boolean fails) {
      super(name, sync);
      this.sync = sync;
      this.fails = fails;
    }

    @Override
    protected boolean validateConfig() {
      return true;
    }

    @Override
    protected Map<String, Object> run() throws Exception {
      if (!fails) {
        // The same failure at the same ID is mailed only once for all jobs and runs.
        String id = DRAFTS.get(InternalAccess.admin(sync).scope().run().orElse(""));
        return Map.of("met", meet(id, TEAM).orThrow().success());
      }
      while (sync.listActiveSyncPoints().stream()
          .noneMatch(it -> it.open() && it.arrived().size() == 2)) {
        Thread.sleep(10);
      }
      throw new IllegalStateException("no quota");
    }
  }

  @Test
  void inADirectory() throws Exception {
    checkEachScope(directory.resolve("store").toString());
  }

  @Test
  void onPostgres() throws Exception {
    LocalPostgres.run(this::checkEachScope);
  }

  @Test
  void onZooKeeper() throws Exception {
    checkEachScope(LocalEnsemble.freshLocation());
  }

  private void checkEachScope(String store) throws Exception {
    check(store, it -> it);
    check(store, it -> it.job("nightly"));
    check(store, it -> it.run("monday"));
  }

  private void check(String store, UnaryOperator<SynchronizerBuilder> scope) throws Exception {
    Tool cron = Tool.in(Map.of("AGENT_SYNC_STORE", store, "XDG_STATE_HOME", directory.toString()));
    SynchronizerBuilder builder = AgentSynchronizer.builder().environment(Map.of()).store(store);
    try (AgentSynchronizer sync = scope.apply(builder.timeout(Duration.ofHours(1))).build()) {
      for (int call = 0; call < 2; call++) {
        assertThatThrownBy(() -> executeWithoutInterrupts(team(sync, true)))
            .hasMessage("no quota")
            .satisfies(it ->
                assertThat(it.getSuppressed())
                    .hasSize(2)
                    .allSatisfy(its ->
                        assertThat(its)
                            .hasMessageContainingAll(
                                "bob has failed", "then run the program again")));
        assertThat(
                cron.run("stats", "--check", "-q")
                    .err()
                    .lines()
                    .filter(it -> !it.contains("what to do")))
            .singleElement()
            .asString()
            .contains("bob", "no quota");
      }
      assertThat(cron.run("stats", "--changes").lines())
          .filteredOn(it -> it.startsWith("New"))
          .singleElement()
          .asString()
          .contains("bob", "no quota");

      assertThat(Agents.executeAll(team(sync, false)).values()).containsOnly(Map.of("met", true));
      assertThat(cron.run("stats", "--check").code()).isZero();
    }
  }

  /** Never interrupts an agent, so that a busy machine cannot change how its wait ends. */
  private static void executeWithoutInterrupts(List<Member> agents) throws Exception {
    Map<String, Callable<Map<String, Object>>> executions = new LinkedHashMap<>();
    agents.forEach(it -> executions.put(it.getName(), it::execute));
    var _ = ExecutionGroup.execute(executions, Duration.ofHours(1));
  }

  private static List<Member> team(AgentSynchronizer sync, boolean bobFails) {
    return TEAM.stream().map(it -> new Member(it, sync, bobFails && it.equals("bob"))).toList();
  }
}
