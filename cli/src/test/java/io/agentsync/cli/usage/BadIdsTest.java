package io.agentsync.cli.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.TestStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import io.agentsync.testing.TestSize;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Ids that break the rule are refused with the rule quoted, and never reach terminal or disk. */
class BadIdsTest {

  private static final List<String> BAD =
      List.of(
          "",
          "../../etc/x",
          "/etc/passwd",
          ".hidden",
          "a".repeat(129),
          "a".repeat(10_000),
          "a\0b",
          "a\nb",
          "a\u001b]0;x\u0007",
          "a\u009b31m",
          "a\ud800",
          "a\u202eb",
          "caf\u00e9",
          "cafe\u0301",
          "a b",
          "a*");

  private static final List<String> CALLS =
      List.of(
          "diagnose %s",
          "explain %s",
          "wait %s",
          "force %s",
          "abort %s",
          "excuse %s a",
          "excuse p %s --dry-run",
          "extend %s 5m",
          "extend %s 5m --dry-run",
          "sync %s --agent a --with b",
          "sync p --agent %s --with b",
          "sync p --agent a --with %s",
          "list --agent %s",
          "register %s --role r",
          "heartbeat %s",
          "deregister %s");

  @TempDir Path directory;

  /**
   * All calls share one rule, so the small size gives each call only two of the ids, in turn. Every
   * call also gets the empty id, which it might take for a missing one.
   */
  static List<Arguments> calls() {
    List<Arguments> calls = new ArrayList<>();
    for (int call = 0; call < CALLS.size(); call++) {
      for (int id = 0; id < BAD.size(); id++) {
        if (BAD.get(id).isEmpty() || (call + id) % TestSize.of(8, 1) == 0) {
          calls.add(Arguments.of(CALLS.get(call), BAD.get(id)));
        }
      }
    }
    return calls;
  }

  @ParameterizedTest
  @MethodSource("calls")
  void aBadIdIsRefusedWithTheRule_andShownEscaped(String call, String id) {
    String[] words =
        Stream.of(call.split(" ", -1))
            .map(word -> word.equals("%s") ? id : word)
            .toArray(String[]::new);
    Ran ran = Tool.on(directory).run(words);
    assertThat(ran.code()).isEqualTo(2);
    assertThat(ran.out()).isEmpty();
    assertThat(ran.err()).matches("[\\x20-\\x7e\u00e9\u0301]+\\R").hasSizeLessThan(400);
    if (!id.isEmpty()) {
      assertThat(ran.err()).contains("A-Z a-z 0-9");
    }
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void aListWithSpacesGetsTheCommandWithCommas() {
    assertThat(Tool.on(directory).run("arrive", "p", "--agent", "a", "--with", "b c,d").err())
        .endsWith("separate them with commas: sync-diag arrive p --agent a --with b,c,d\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"AGENT_SYNC_JOB", "AGENT_SYNC_RUN", "AGENT_SYNC_AGENT"})
  void aBadNameFromTheEnvironmentNamesItsVariable(String variable) {
    Map<String, String> environment =
        new HashMap<>(Map.of("AGENT_SYNC_STORE", directory.toString(), "AGENT_SYNC_AGENT", "a"));
    environment.put(variable, "my name");
    assertThat(Tool.in(environment).run("arrive", "p", "--with", "b").err())
        .contains("\"my name\"", "variable " + variable, "\"my-name\"");
  }

  @Test
  void everyCharacterOfTheRuleIsAccepted() {
    String longest = "a" + ".-:/@+_Z9".repeat(15).substring(0, 127);
    for (String id : List.of("_", "9", "Z", "a.-:/@+_Z9", longest)) {
      Tool tool = Tool.on(directory);
      assertThat(tool.run("register", id).code()).as(id).isZero();
      assertThat(tool.run("sync", id, "--agent", id, "--with", id).code()).as(id).isZero();
      assertThat(tool.run("diagnose", id, "--json").json().get("syncPoint").get("id").asString())
          .isEqualTo(id);
    }
  }

  @Test
  void idsThatDifferInCaseAreDifferent() {
    try (TestStore points = new TestStore(directory)) {
      points.ready("build").ready("Build").ready("CON").ready("a.").ready("a");
      assertThat(Tool.on(directory).run("list", "-o", "plain").lines()).hasSize(5);
      assertThat(Tool.on(directory).run("diagnose", "Build").out()).contains("\nBuild  ");
      assertThat(Tool.on(directory).run("explain", "CON").code()).isZero();
    }
  }

  /** The options share their converter, so at the small size they take turns. */
  static List<Arguments> badDurations() {
    List<String> calls = List.of("wait p --timeout", "cleanup --older-than");
    List<Arguments> cases = new ArrayList<>();
    for (String time :
        List.of("-5s", "PT", "1x", "s", "99999999999999999999d", "1s1h", "", "P1Y")) {
      for (int i = 0; i < TestSize.of(1, calls.size()); i++) {
        cases.add(Arguments.of(calls.get(cases.size() % calls.size()), time));
      }
    }
    return cases;
  }

  @ParameterizedTest
  @MethodSource("badDurations")
  void badDurationsAreRefused(String call, String time) {
    Ran ran = Tool.on(directory).run(Tool.plus(call.split(" ", -1), time));
    assertThat(ran.code()).isEqualTo(2);
    assertThat(ran.out()).isEmpty();
    assertThat(ran.err().lines()).hasSize(1);
    assertThat(ran.err()).contains("such as 500ms, 90s").doesNotContain("java");
  }
}
