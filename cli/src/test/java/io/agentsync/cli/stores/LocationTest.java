package io.agentsync.cli.stores;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Modes;
import io.agentsync.cli.testing.TestStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** How each mode finds its store, and what happens if the store does not exist. */
@Tag("needs-time")
class LocationTest {

  /** The modes that never create a store, and their exit codes for an empty default store. */
  private static final Map<String, Integer> READ_ONLY =
      Map.ofEntries(
          Map.entry("", 0),
          Map.entry("list", 0),
          Map.entry("jobs", 0),
          Map.entry("stats", 0),
          Map.entry("monitor --count 1", 0),
          Map.entry("diagnose p", 3),
          Map.entry("diagnose --all", 0),
          Map.entry("registry", 0),
          Map.entry("cleanup", 0),
          Map.entry("cancel --job j", 3),
          Map.entry("reopen --job j", 3),
          Map.entry("redo g --job j", 3),
          Map.entry("force p", 3),
          Map.entry("abort p", 3),
          Map.entry("excuse p a", 3),
          Map.entry("extend p 5m", 3),
          Map.entry("heartbeat a", 3),
          Map.entry("status a active", 3),
          Map.entry("deregister a", 3),
          Map.entry("wait p", 3),
          Map.entry("withdraw p#1 --agent a", 3),
          Map.entry("explain p", 3),
          Map.entry("doctor", 0));

  private static final List<String> CREATING =
      List.of(
          "sync p --agent a --with a",
          "arrive p --agent a --with b",
          "register a",
          "exec a true",
          "phases p --agent a --with a --until true true",
          "step s --job j true",
          "fanout f --job j --files /etc/passwd -- true",
          "deliver g --agent a",
          "gather g --agent a --from b --timeout 1ms");

  static final Set<String> READ_ONLY_CALLS = READ_ONLY.keySet();

  @TempDir Path directory;

  private Path nowhere() {
    return directory.resolve("nowhere");
  }

  private static Ran run(Map<String, String> environment, String call, String... options) {
    String[] words = call.isEmpty() ? new String[0] : call.split(" ", -1);
    return Tool.in(environment).run(Tool.plus(options, words));
  }

  @ParameterizedTest
  @FieldSource("READ_ONLY_CALLS")
  void aMissingNamedStoreExitsWith4_andTheErrorSaysWhatToCheck(String call) {
    Ran byOption = run(Map.of(), call, "--store", nowhere().toString());
    assertThat(byOption.code()).isEqualTo(4);
    assertThat(byOption.out()).isEmpty();
    assertThat(byOption.err()).contains(nowhere().toString(), "--store", "Check the location");
    Ran byVariable = run(Map.of("AGENT_SYNC_STORE", nowhere().toString()), call);
    assertThat(byVariable.code()).isEqualTo(4);
    assertThat(byVariable.err()).contains(nowhere().toString(), "AGENT_SYNC_STORE");
    assertThat(nowhere()).doesNotExist();
  }

  @ParameterizedTest
  @FieldSource("READ_ONLY_CALLS")
  void aMissingDefaultStoreIsEmpty(String call) {
    Ran ran = run(Map.of("XDG_STATE_HOME", nowhere().toString()), call);
    assertThat(ran.code()).isEqualTo(READ_ONLY.get(call));
    assertThat(ran.out() + ran.err()).contains(nowhere() + "/agent-sync");
    assertThat(nowhere()).doesNotExist();
  }

  @ParameterizedTest
  @FieldSource("CREATING")
  void modesForAgentsCreateTheStore(String call) {
    Ran named = run(Map.of(), call, "--store", nowhere().toString());
    // A gather in a new store has no results.
    int code = call.startsWith("gather") ? 1 : 0;
    assertThat(named.code()).as(named.err()).isEqualTo(code);
    assertThat(nowhere().resolve("settings")).exists();
    Path home = directory.resolve("home");
    assertThat(run(Map.of("XDG_STATE_HOME", home.toString()), call).code()).isEqualTo(code);
    assertThat(home.resolve("agent-sync").resolve("settings")).exists();
  }

  @Test
  void theOptionComesBeforeTheVariable() {
    try (TestStore points = new TestStore(directory.resolve("store"))) {
      points.ready("p");
      Map<String, String> elsewhere = Map.of("AGENT_SYNC_STORE", nowhere().toString());
      Ran ran = run(elsewhere, "list", "--store", directory.resolve("store").toString());
      assertThat(ran.code()).isZero();
    }
  }

  @Test
  void theToolUsesTheStoreOfTheRepository() throws IOException {
    Path git = Files.createDirectory(directory.resolve(".git"));
    Files.writeString(git.resolve("HEAD"), "ref: refs/heads/main\n");
    Path below = Files.createDirectory(directory.resolve("src"));
    try (TestStore points = new TestStore(git.resolve("agent-sync"))) {
      points.waiting("p");
      Ran ran = Tool.in(Map.of()).inDirectory(below).run("diagnose", "p");
      assertThat(ran.out()).contains("Store: " + git.toRealPath(), " excuse 'p#1' b\n");
    }
  }

  @Test
  void everyModeIsTried() {
    // SetupTest tries the store that setup creates, and ResumeCommandTest a missing one.
    Set<String> tried = new TreeSet<>(Set.of("setup", "resume"));
    READ_ONLY.keySet().forEach(call -> tried.add(call.replaceFirst(" .*", "")));
    CREATING.forEach(call -> tried.add(call.replaceFirst(" .*", "")));
    // Its tools do, in AgentToolsTest.
    tried.add("mcp");
    assertThat(tried).containsAll(Modes.all().keySet());
  }

  /** The quick tier starts no server, so the servers' list of subcommands is checked here. */
  @Test
  void everyModeIsTriedOnServers() {
    // These two are for coding agents, and have tests of their own.
    Set<String> tried = new TreeSet<>(Set.of("mcp", "setup"));
    ZooKeeperToolTest.A_DAY.forEach(call -> tried.add(call.getKey().replaceFirst(" .*", "")));
    assertThat(tried).containsAll(Modes.all().keySet());
  }
}
