package io.agentsync.cli.screens;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.invocation.Format;
import io.agentsync.cli.testing.Modes;
import io.agentsync.cli.testing.TestStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import io.agentsync.model.AgentStatus;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import tools.jackson.databind.json.JsonMapper;

/** What users write stays text in all forms: it changes neither lines, fields nor markup. */
class UserTextTest {

  private static final String HARMLESS = "text";

  /** Tab, line ends, quotes, markup, a mark that reverses text, and a name of the HTML template. */
  private static final String ODD =
      "a\tb\nc\rd\u2028e\"f'g|h<script>i</script>&amp;j\\k\u202el\u001b[2Jm{table}$1ü";

  @TempDir static Path directory;
  private static final Map<String, TestStore> STORES = new HashMap<>();

  /** Makes two stores in which a user has written a text wherever it is possible. */
  @BeforeAll
  static void write() {
    for (String text : List.of(HARMLESS, ODD)) {
      TestStore points = new TestStore(store(text)).aborted("p", text);
      points.synchronizer().registry().registerAgent("a", text, Set.of(text), Map.of("k", text));
      points.synchronizer().registry().updateAgentStatus("a", AgentStatus.ERROR, text);
      STORES.put(text, points);
    }
  }

  @AfterAll
  static void close() {
    STORES.values().forEach(TestStore::close);
  }

  private static Path store(String text) {
    // A location with a variable in it is refused.
    return directory.resolve(text.replace('/', '_').replace('$', '_'));
  }

  /** All forms of the modes that show text of users. */
  static Stream<Arguments> answers() {
    List<Arguments> answers = new ArrayList<>(List.of(Arguments.of("explain", Format.HTML)));
    Map<String, CommandLine> subcommands = Modes.all();
    for (String call :
        List.of(
            "list",
            "stats --check",
            "registry",
            "monitor --count 1",
            "diagnose p",
            "diagnose --all",
            "explain p",
            "wait p",
            "cleanup --state error --dry-run")) {
      for (Format format : Format.offeredBy(subcommands.get(call.split(" ", -1)[0]))) {
        answers.add(Arguments.of(call, format));
      }
    }
    return answers.stream();
  }

  @ParameterizedTest
  @MethodSource("answers")
  void textStaysText(String call, Format format) {
    Ran odd = answer(ODD, call, format);
    Ran harmless = answer(HARMLESS, call, format);
    assertThat(odd.code()).isEqualTo(harmless.code());
    assertThat(odd.out())
        .isNotEmpty()
        .matches(out -> out.chars().noneMatch(c -> c < ' ' && c != '\n' && c != '\t'), "controls")
        .doesNotContain("\u202e", "\u2028");
    switch (format) {
      case JSON, JSONL -> odd.out().lines().forEach(JsonMapper.shared()::readTree);
      default ->
          assertThat(structure(odd.out(), format)).isEqualTo(structure(harmless.out(), format));
    }
  }

  @Test
  void programsGetTheTextAsItWas() {
    assertThat(answer(ODD, "explain p", Format.JSON).json().get("store").asString())
        .isEqualTo(store(ODD).toString());
    assertThat(answer(ODD, "list", Format.JSON).json().at("/syncPoints/0/reason").asString())
        .isEqualTo(ODD);
  }

  private static Ran answer(String text, String call, Format format) {
    return Tool.on(store(text)).run(Tool.plus(call.split(" ", -1), "-o", format.toString()));
  }

  /** Returns the characters that separate lines, fields and elements in a form. */
  private static String structure(String out, Format format) {
    return switch (format) {
      case PLAIN -> out.replaceAll("[^\n\t]", "");
      case PROMETHEUS ->
          out.replaceAll("\\\\.", "").replaceAll("\"[^\"]*\"", "=").replaceAll("[^\n={}]", "");
      case NAGIOS -> out.replaceAll("[^\n|]", "");
      case HTML -> out.replaceAll("(?s)[^<>]*(</?[a-z0-9]+)?", "$1");
      default -> out.replaceAll("[^\n]", "");
    };
  }
}
