package io.agentsync.cli.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.invocation.Format;
import io.agentsync.cli.testing.Modes;
import io.agentsync.cli.testing.Page;
import io.agentsync.cli.testing.TestStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The output formats that only some modes have. */
@Tag("needs-time")
class FormatsTest {

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "cleanup -o prometheus      | cleanup does not support -o prometheus; supported formats: table, plain, json",
        "cleanup -o jsonl           | cleanup does not support -o jsonl; supported formats: table, plain, json",
        "diagnose p -o prometheus   | diagnose does not support -o prometheus; supported formats: table, plain, json",
        "explain p -o prometheus    | explain does not support -o prometheus; supported formats: table, plain, json, jsonl",
        "sync p --agent a -o jsonl  | sync does not support -o jsonl; supported formats: table, plain, json",
        "wait p -o prometheus       | wait does not support -o prometheus; supported formats: table, plain, json",
        "force p -o jsonl           | force does not support -o jsonl; supported formats: table, plain, json",
        "excuse p a -o prometheus   | excuse does not support -o prometheus; supported formats: table, plain, json",
        "extend p 1m -o jsonl       | extend does not support -o jsonl; supported formats: table, plain, json",
        "doctor -o jsonl            | doctor does not support -o jsonl; supported formats: table, plain, json",
        "stats -o jsonl             | stats does not support -o jsonl; supported formats: table, plain, json, prometheus",
        "registry -o prometheus     | registry does not support -o prometheus; supported formats: table, plain, json, jsonl",
        "-o prometheus              | the overview does not support -o prometheus; supported formats: table, plain, json",
      })
  void anUnavailableFormatIsRefusedBeforeAnythingHappens(String call, String says) {
    try (TestStore points = new TestStore(directory)) {
      points.completed("p");
      Ran ran = Tool.on(directory).run(call.split(" "));
      assertThat(ran.code()).isEqualTo(2);
      assertThat(ran.out()).isEmpty();
      assertThat(ran.err().lines()).hasSize(1);
      assertThat(ran.err()).contains(says);
      assertThat(points.synchronizer().syncPointIds()).containsExactly("p");
    }
  }

  @Test
  void everyModeAnswersInItsFormats_andRefusesTheOthers() {
    Modes.all()
        .forEach((name, mode) -> {
          Set<Format> offered = Format.offeredBy(mode);
          for (Format format : Format.values()) {
            String[] output = {"-o", format.toString()};
            Ran ran = Tool.on(directory).run(Tool.plus(output, call(name)));
            assertThat((ran.out() + ran.err()).contains(name + " does not support -o "))
                .as("%s -o %s", name, format)
                .isEqualTo(!offered.contains(format));
          }
        });
  }

  /** A valid call that has no effect. */
  private static String[] call(String mode) {
    return switch (mode) {
      case "sync" -> "sync p --agent a".split(" ", -1);
      case "arrive" -> "arrive p --agent a".split(" ", -1);
      case "deliver" -> "deliver g --agent !".split(" ", -1);
      case "gather" -> "gather g --agent a".split(" ", -1);
      case "withdraw" -> "withdraw p#1 --agent a".split(" ", -1);
      case "status" -> "status a active".split(" ", -1);
      case "monitor" -> "monitor --count 1".split(" ", -1);
      case "register" -> "register !".split(" ", -1);
      case "exec" -> "exec ! true".split(" ", -1);
      case "phases" -> "phases ! true".split(" ", -1);
      case "step" -> "step ! true".split(" ", -1);
      case "fanout" -> "fanout ! true".split(" ", -1);
      case "setup" -> "setup codex --dry-run".split(" ", -1);
      case "force", "abort", "redo", "diagnose", "explain", "wait" -> new String[] {mode, "p"};
      case "excuse" -> "excuse p a".split(" ", -1);
      case "extend" -> "extend p 5m".split(" ", -1);
      case "heartbeat", "deregister" -> new String[] {mode, "a"};
      default -> new String[] {mode};
    };
  }

  @Test
  void jsonLinesAreTheElementsOfTheAnswer() throws Exception {
    try (TestStore points = new TestStore(directory)) {
      points.completed("p").timedOut("q").unreadable("broken");
      Ran ran = Tool.on(directory).run("list", "-o", "jsonl");
      assertThat(ran.code()).isEqualTo(4);
      assertThat(ran.err()).isEmpty();
      assertThat(ran.lines()).hasSize(3);
      assertThat(ran.lines().get(0))
          .startsWith("{\"schemaVersion\":1,\"kind\":\"syncPoint\",\"id\":\"q\"");
      assertThat(ran.lines().get(2))
          .startsWith("{\"schemaVersion\":1,\"kind\":\"problem\",\"path\":");
    }
  }

  @Test
  void agentsArePrintedAsJsonLines() {
    Tool tool = Tool.on(directory);
    tool.run("register", "a", "--role", "r");
    assertThat(tool.run("registry", "-o", "jsonl").lines())
        .singleElement()
        .asString()
        .startsWith("{\"schemaVersion\":1,\"kind\":\"agent\",\"id\":\"a\"");
  }

  @ParameterizedTest
  @ValueSource(strings = {"list", "stats"})
  void metricsHaveTheFormatOfPrometheus(String mode) {
    try (TestStore points = new TestStore(directory)) {
      points.completed("p").timedOut("q").waiting("r");
      Ran ran = Tool.on(directory).run(mode, "-o", "prometheus");
      assertThat(ran.code()).isZero();
      assertThat(ran.lines()).filteredOn(line -> line.startsWith("# TYPE")).doesNotHaveDuplicates();
      assertThat(ran.lines())
          .allMatch(line ->
              line.matches("# (HELP|TYPE) agent_sync_[a-z_]+ .+")
                  || line.matches("agent_sync_[a-z_]+(\\{[^}]*})? [0-9.]+"));
      assertThat(families(ran.lines())).isSubsetOf(typed(ran.lines()));
    }
  }

  @Test
  void theDashboardShowsMetricsThatExist() throws IOException {
    String dashboard =
        Files.readString(Page.ROOT.resolve("examples").resolve("grafana-dashboard.json"));
    try (TestStore points = new TestStore(directory)) {
      points.completed("p");
      assertThat(Pattern.compile("agent_sync_[a-z_]+").matcher(dashboard).results())
          .isNotEmpty()
          .extracting(MatchResult::group)
          .isSubsetOf(typed(Tool.on(directory).run("stats", "-o", "prometheus").lines()));
    }
  }

  @Test
  void noTwoModesShareAMetric() {
    try (TestStore points = new TestStore(directory)) {
      points.completed("p").timedOut("q").waiting("r");
      Tool tool = Tool.on(directory);

      assertThat(typed(tool.run("list", "-o", "prometheus").lines()))
          .isNotEmpty()
          .doesNotContainAnyElementsOf(
              typed(tool.run("stats", "--check", "-o", "prometheus").lines()));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"list", "stats"})
  void noTwoStoresOrRunsShareASample(String mode) {
    Path other = directory.resolve("other");
    try (TestStore points = new TestStore(directory);
        TestStore others = new TestStore(other)) {
      points.completed("p");
      others.completed("p");
      assertThat(
              Stream.of(
                      Tool.on(directory).run(mode, "-o", "prometheus"),
                      Tool.on(directory).run(mode, "-o", "prometheus", "--run", "r"),
                      Tool.on(other).run(mode, "-o", "prometheus"))
                  .flatMap(ran -> ran.out().lines())
                  .filter(line -> !line.startsWith("#"))
                  .map(line -> line.replaceFirst(" [^ ]+$", "")))
          .isNotEmpty()
          .doesNotHaveDuplicates();
    }
  }

  @Test
  void eachSyncPointHasASample() {
    try (TestStore points = new TestStore(directory)) {
      points.completed("p").timedOut("q");
      assertThat(Tool.on(directory).run("list", "-o", "prometheus").lines())
          .contains(
              "agent_sync_failed{id=\"p\",store=\"%s\"} 0".formatted(directory),
              "agent_sync_failed{id=\"q\",store=\"%s\"} 1".formatted(directory),
              "agent_sync_sync_points{state=\"error\",store=\"%s\"} 1".formatted(directory),
              "agent_sync_unreadable_sync_points{store=\"%s\"} 0".formatted(directory));
    }
  }

  private static List<String> families(List<String> lines) {
    return lines.stream()
        .filter(line -> !line.startsWith("#"))
        .map(line -> line.replaceFirst("[{ ].*", ""))
        .distinct()
        .toList();
  }

  private static List<String> typed(List<String> lines) {
    return lines.stream()
        .filter(line -> line.startsWith("# TYPE "))
        .map(line -> line.replaceFirst("# TYPE (\\S+) .*", "$1"))
        .toList();
  }
}
