package io.agentsync.cli.waits;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.TestStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

@Timeout(60)
@Tag("needs-time")
class SyncTest {

  @TempDir Path directory;
  private final ExecutorService threads = Executors.newCachedThreadPool();

  @AfterEach
  void stop() {
    threads.shutdownNow();
  }

  private Tool tool() {
    return Tool.on(directory.resolve("store"));
  }

  private Future<Ran> begin(String... args) {
    return threads.submit(() -> tool().run(args));
  }

  @Test
  void threeAgentsCompleteASyncPoint() throws Exception {
    List<Future<Ran>> calls =
        List.of(
            begin("sync", "p", "--agent", "a", "--with", "b,c", "--json"),
            begin("sync", "p", "--agent", "b", "--with", "a,b,c", "--json"),
            begin("--json", "--sync", "p", "--agent", "c", "--with", "c,a", "--with", "b"));
    for (Future<Ran> call : calls) {
      Ran ran = call.get();
      assertThat(ran.err()).isEmpty();
      assertThat(ran.code()).isZero();
      JsonNode answer = ran.json();
      assertThat(answer.propertyNames())
          .containsExactly(
              "schemaVersion",
              "store",
              "syncId",
              "agent",
              "success",
              "outcome",
              "generation",
              "late",
              "arrived",
              "missing",
              "excused",
              "payloads",
              "reason",
              "waitedSeconds",
              "run",
              "actor",
              "deadline",
              "after",
              "cause");
      assertThat(answer.get("success").asBoolean()).isTrue();
      assertThat(answer.get("outcome").asString()).isEqualTo("COMPLETED");
      assertThat(answer.get("generation").asLong()).isEqualTo(1);
      assertThat(answer.get("arrived").toString()).isEqualTo("[\"a\",\"b\",\"c\"]");
      assertThat(answer.get("missing").toString()).isEqualTo("[]");
      assertThat(answer.get("payloads").toString()).isEqualTo("{}");
      assertThat(answer.get("reason").isNull()).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"sync", "arrive"})
  void anAgentThatNamesOnlyItselfCompletes_withANote(String mode) {
    Ran ran = tool().run(mode, "p", "--agent", "a", "--with", "a");

    assertThat(ran.code()).isZero();
    assertThat(ran.err()).isEqualTo("a did not wait, because --with names no other agent\n");
  }

  @Test
  void aTimeoutExitsWith1_andNamesTheMissingAgents() {
    Ran ran = tool().run("sync", "p", "--agent", "a", "--with", "b", "--timeout", "50ms");
    assertThat(ran.code()).isEqualTo(1);
    assertThat(ran.out()).contains("TIMED_OUT", "Missing: b", "Store: ");
    assertThat(ran.err())
        .matches(
            "sync-diag: p timed out after \\d+m?s; missing: b\n  b was .*\n  Make sure that b .*\n");
    Ran quiet = tool().run("sync", "q", "--agent", "a", "--with", "b", "--timeout", "50ms", "-q");
    assertThat(quiet.out()).isEmpty();
    assertThat(quiet.err()).contains("missing: b");
  }

  @Test
  void withoutOtherAgentsItJoinsAsDeclared() throws Exception {
    try (TestStore points = new TestStore(directory.resolve("store"))) {
      points.ready("p");
      Future<Ran> a = begin("sync", "p", "--agent", "a");
      points.awaitArrival("p", "a");
      Ran b = tool().run("sync", "p", "--agent", "b", "-o", "plain");
      assertThat(b.out()).startsWith("p\tb\ttrue\tCOMPLETED\t1\tfalse\ta,b\t-\t-\t");
      assertThat(a.get().code()).isZero();
      assertThat(a.get().out()).contains("p  generation 1  ✓ COMPLETED", "Arrived: a, b");
    }
  }

  @Test
  void anUnknownSyncPointExitsWith3() {
    try (TestStore points = new TestStore(directory.resolve("store"))) {
      points.ready("phase1");
      Ran ran = tool().run("sync", "phase2", "--agent", "a");
      assertThat(ran.code()).isEqualTo(3);
      assertThat(ran.err()).contains("did you mean \"phase1\"?");
    }
  }

  @Test
  void anArrivalAtAnUnknownSyncPointIsToldHowToCreateIt() {
    for (String subcommand : List.of("sync", "arrive")) {
      assertThat(tool().run(subcommand, "p", "--agent", "a").err())
          .contains("To create it, name the other agents with --with.");
    }
  }

  @Test
  void anotherSetOfAgentsIsAMismatch() {
    try (TestStore points = new TestStore(directory.resolve("store"))) {
      points.waiting("p");
      Ran ran = tool().run("sync", "p", "--agent", "b", "--with", "c", "--json");
      assertThat(ran.code()).isEqualTo(1);
      assertThat(ran.json().get("outcome").asString()).isEqualTo("MISMATCH");
      assertThat(ran.err()).startsWith("sync-diag: the arrival at p was refused with MISMATCH");
    }
  }

  @Test
  void aForcedSyncPointExitsWith0() throws Exception {
    try (TestStore points = new TestStore(directory.resolve("store"))) {
      Future<Ran> a = begin("sync", "p", "--agent", "a", "--with", "b", "--json");
      points.awaitArrival("p", "a");
      points.synchronizer().forceCompleteSync("p", "enough");
      assertThat(a.get().code()).isZero();
      assertThat(a.get().json().get("outcome").asString()).isEqualTo("FORCED");
      assertThat(a.get().json().get("missing").toString()).isEqualTo("[\"b\"]");
      assertThat(a.get().json().get("reason").asString()).isEqualTo("enough");
      assertThat(a.get().json().get("actor").asString()).isEqualTo(System.getProperty("user.name"));
    }
  }

  @Test
  void sp16_theResultNamesOperatorAndReason() throws Exception {
    try (TestStore points = new TestStore(directory.resolve("store"))) {
      Future<Ran> a = begin("sync", "p", "--agent", "a", "--with", "b");
      points.awaitArrival("p", "a");
      points.synchronizer().forceCompleteSync("p", "enough");
      assertThat(a.get().lines())
          .contains("By: " + System.getProperty("user.name"), "Reason: enough");
    }
  }

  @Test
  void sp13_aLostAgentEndsTheWaitAfterTheGrace() throws Exception {
    try (TestStore points = new TestStore(directory.resolve("store"))) {
      points.synchronizer().registry().registerAgent("b", "worker", Set.of());
      Future<Ran> soon = begin("sync", "p", "--agent", "a", "--with", "b", "--loss-grace", "0s");
      Future<Ran> never =
          begin(
              "sync", "q", "--agent", "a", "--with", "b", "--loss-grace", "OFF", "--timeout", "3s");
      points.awaitArrival("p", "a");
      points.awaitArrival("q", "a");
      points.synchronizer().registry().deregisterAgent("b");

      assertThat(soon.get().code()).isEqualTo(1);
      assertThat(soon.get().err()).contains("AGENT_LOST: b was lost: it was deregistered");
      assertThat(never.get().code()).isEqualTo(1);
      assertThat(never.get().err()).contains("timed out after");
    }
  }

  @Test
  void aTerminalShowsTheMissingAgents() throws Exception {
    Tool terminal = tool().onTerminal();
    Ran ran = terminal.run("sync", "p", "--agent", "a", "--with", "b,c", "--timeout", "1500ms");
    assertThat(ran.err()).containsOnlyOnce("Waiting at p for b, c\n");
    Ran quiet =
        terminal.run("sync", "q", "--agent", "a", "--with", "b", "--timeout", "1500ms", "-q");
    assertThat(quiet.err()).doesNotContainIgnoringCase("waiting");
  }

  @Test
  void theOthersGetThePayload() throws Exception {
    Future<Ran> a =
        begin(
            "sync", "p", "--agent", "a", "--with", "b", "--payload", "{\"files\":[1,\"\\u001b\"]}");
    Ran b = tool().run("sync", "p", "--agent", "b", "--with", "a", "--json");
    assertThat(b.json().get("payloads").toString())
        .isEqualTo("{\"a\":{\"files\":[1,\"\\u001B\"]}}");
    assertThat(a.get().out()).contains("\nPayload from a: {\"files\":[1,").doesNotContain("\u001b");
  }

  @Test
  void sp08_aQuorumCompletes_andAFailureAborts() {
    Ran enough = tool().run("sync", "p", "--agent", "a", "--with", "b,c", "--quorum", "1");
    assertThat(enough.code()).isZero();
    Ran failed = tool().run("sync", "q", "--agent", "a", "--with", "b,c", "--status", "failed");
    assertThat(failed.code()).isEqualTo(1);
    assertThat(failed.out()).contains("ABORTED");
  }

  @Test
  void sp04_aReplayedRunReturnsItsCompletedGenerations() {
    String[] call = {"--run", "nightly", "sync", "p", "--agent", "a", "--with", "a"};
    assertThat(tool().run(call).out()).contains("p  run nightly  generation 1");
    assertThat(tool().run(call).out()).contains("p  run nightly  generation 1");
    Ran second = tool().run(Tool.plus(call, "--round", "2", "--json"));
    assertThat(second.json().get("generation").asLong()).isEqualTo(2);
    assertThat(second.json().get("run").asString()).isEqualTo("nightly");
  }
}
