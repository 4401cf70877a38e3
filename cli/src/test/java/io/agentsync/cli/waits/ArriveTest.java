package io.agentsync.cli.waits;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Agents that arrive by one command, and read the outcome by another (SP-17 to SP-19). */
class ArriveTest {

  @TempDir Path directory;

  private Ran arrive(String agent, String... more) {
    return run(Tool.plus(new String[] {"arrive", "p", "--agent", agent, "--with", "a,b"}, more));
  }

  private Ran run(String... words) {
    return Tool.on(directory).run(words);
  }

  @Test
  void sp17_anArrivalIsRecorded_andTheAnswerNamesTheGenerationAndTheMissingAgents() {
    Ran ran = arrive("a");

    assertThat(ran.code()).isZero();
    assertThat(ran.out()).contains("Missing: b", "'p#1'", "--after 0", "Deadline: in 29m");
  }

  @Test
  void sp17_theOutcomeIsReadLater_byItsNumber() {
    arrive("a");
    assertThat(run("wait", "p#1", "--timeout", "1ms").code()).isEqualTo(6);
    assertThat(arrive("b").code()).isZero();

    Ran ran = run("wait", "p#1", "--json");
    assertThat(ran.code()).isZero();
    assertThat(ran.json().get("outcome").asString()).isEqualTo("COMPLETED");
    assertThat(ran.json().get("after").asLong()).isEqualTo(1);
  }

  @Test
  void sp18_anOutcomeIsReadAfterACleanup_alsoOnATerminal() {
    arrive("a");
    arrive("b");
    run("cleanup");

    assertThat(Tool.on(directory).onTerminal().run("wait", "p#1").code()).isZero();
  }

  @Test
  void sp17_anArrivalIsTakenBack() {
    arrive("a");
    assertThat(run("withdraw", "p#2", "--agent", "a").code()).isEqualTo(1);
    assertThat(run("withdraw", "p#1", "--agent", "a").code()).isZero();
    assertThat(run("wait", "p#1", "--json").json().get("outcome").asString()).isEqualTo("ABORTED");
  }

  @Test
  void sp18_aRepeatedCallReturnsTheOutcomeThatItHadMissed() {
    arrive("a", "--after", "0");
    arrive("b", "--payload", "7");

    Ran ran = arrive("a", "--after", "0", "--json");
    assertThat(ran.json().get("generation").asLong()).isEqualTo(1);
    assertThat(ran.json().get("payloads").get("b").asInt()).isEqualTo(7);
    assertThat(arrive("a", "--after", "1", "--json").json().get("generation").asLong())
        .isEqualTo(2);
  }

  @Test
  void sp19_aCallThatCouldMeanTwoGenerationsExitsWith2_andNamesBothNumbers() throws Exception {
    arrive("a");
    arrive("b");
    Path journal = directory.resolve("syncpoints").resolve("p.jsonl");
    String before = Files.readString(journal);

    Ran ran = arrive("a");
    assertThat(ran.code()).isEqualTo(2);
    assertThat(ran.err()).contains("p#1", "--after 1", "--after 0");
    assertThat(Files.readString(journal)).isEqualTo(before);
  }

  @Test
  void theAgentIsNamedByTheEnvironment() {
    Map<String, String> environment =
        Map.of("AGENT_SYNC_STORE", directory.toString(), "AGENT_SYNC_AGENT", "a");
    assertThat(Tool.in(environment).run("arrive", "p", "--with", "b", "--json").json().get("agent"))
        .hasToString("\"a\"");
    assertThat(run("arrive", "p", "--with", "b").code()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"force", "abort"})
  void aGenerationThatIsNotTheNewestIsRefused(String mode) {
    arrive("a");
    arrive("b");
    arrive("a", "--after", "1");

    Ran ran = run(mode, "p#1");
    assertThat(ran.code()).isEqualTo(1);
    assertThat(ran.err()).contains("2");
    assertThat(run("list", "--json").json().get("syncPoints").get(0).get("state").asString())
        .isEqualTo("SYNCING");
  }

  @Test
  void explainShowsOneGeneration() {
    arrive("a");
    arrive("b");
    arrive("a", "--after", "1");

    assertThat(run("explain", "p#1", "-o", "plain").lines())
        .isNotEmpty()
        .allMatch(line -> line.startsWith("p\t1\t"));
    assertThat(run("explain", "p#3").code()).isEqualTo(3);
  }

  @Test
  void aBadNumberIsRefused() {
    Ran ran = run("wait", "p#x");
    assertThat(ran.code()).isEqualTo(2);
    assertThat(ran.err()).contains("p#x");
  }
}
