package io.agentsync.cli.waits;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.TestStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import io.agentsync.model.WorkerFailure;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** The subcommands {@code deliver} and {@code gather}, and {@code wait} on a gather. */
class GatherCommandTest {

  @TempDir Path directory;

  private Tool tool() {
    return Tool.on(directory.resolve("store")).inDirectory(directory);
  }

  private Ran run(String call, String... more) {
    return tool().run(Tool.plus(call.split(" ", -1), more));
  }

  private void oneSucceedsAndOneFails() {
    run("deliver job --agent a --payload {\"n\":1}");
    run("deliver job --agent b --fail", "no sources");
  }

  @Test
  void g04_aFailedGatherPrintsTheResultsThatCame() {
    oneSucceedsAndOneFails();

    Ran ran = run("gather job --agent lead --from a,b");

    assertThat(ran.code()).isEqualTo(1);
    assertThat(ran.lines())
        .endsWith("Succeeded (1 of 2): a", "FAILED b: no sources", "Result from a: {\"n\":1}");
    assertThat(ran.err()).contains("job ended with ABORTED: 1 of 2 workers succeeded");
  }

  @Test
  void g04_enoughResultsExitWith0() {
    oneSucceedsAndOneFails();

    Ran ran = run("gather job --agent lead --expect 2 --at-least 1 --json");

    assertThat(ran.code()).isZero();
    assertThat(ran.json().get("outcome").asString()).isEqualTo("FORCED");
  }

  @Test
  void g13_jsonLinesComeWhileWorkersAreStillMissing() {
    run("deliver job --agent b --payload 19.90");
    // The other worker delivers only when the first line has been written.
    ByteArrayOutputStream out =
        new ByteArrayOutputStream() {
          @Override
          public synchronized void write(byte[] bytes, int from, int length) {
            if (size() == 0) {
              run("deliver job --agent a");
            }
            super.write(bytes, from, length);
          }
        };

    tool().runInto(out, "gather", "job", "--agent", "lead", "--from", "a,b", "-o", "jsonl");

    assertThat(out.toString(StandardCharsets.UTF_8).lines())
        .satisfiesExactly(
            line -> assertThat(line).endsWith("\"worker\":\"b\",\"result\":19.90}"),
            line -> assertThat(line).endsWith("\"worker\":\"a\",\"result\":null}"),
            line ->
                assertThat(line)
                    .contains("\"kind\":\"outcome\"", "\"success\":true")
                    .doesNotContainPattern("19\\.90\\b"));
  }

  @Test
  void jsonLinesInAFileHaveTheResultsAndTheOutcome() throws Exception {
    oneSucceedsAndOneFails();

    run("gather job --agent lead --from a,b -o jsonl --outfile out.jsonl");

    assertThat(Files.readAllLines(directory.resolve("out.jsonl")))
        .satisfiesExactly(
            line -> assertThat(line).endsWith("\"result\":{\"n\":1}}"),
            line -> assertThat(line).contains("\"success\":false", "no sources"));
  }

  @Test
  void plainOutputHasALineForEachWorker() {
    oneSucceedsAndOneFails();
    run("deliver job --agent typo");

    assertThat(run("gather job --agent lead --from a,b -o plain").lines())
        .containsExactly(
            "job\ta\tSUCCEEDED\t{\"n\":1}\t-\t-",
            "job\tb\tFAILED\t-\t-\tno sources",
            "job\ttypo\tUNEXPECTED\t-\t-\t-");
  }

  @Test
  void g03_workersThatNeverMadeThemselvesKnownAreCounted() {
    run("deliver job --agent a");

    assertThat(run("gather job --agent lead --expect 3 --timeout 1ms").out())
        .contains("Succeeded (1 of 3): a", "Missing: 2 workers");
  }

  @Test
  void g03_aLeadWithOtherWorkersGetsMismatch() {
    run("deliver job --agent a --run r");
    run("gather job --agent lead --from a --run r");

    Ran ran = run("gather job --agent other --from a,b --run r");

    assertThat(ran.code()).isEqualTo(1);
    assertThat(ran.err()).contains("MISMATCH", "the first lead asked for");
    assertThat(ran.out()).doesNotContain("Succeeded");
  }

  @ParameterizedTest
  @ValueSource(strings = {"json", "table", "plain"})
  void numbersStayAsWritten_evenAfterACleanup(String format) {
    String numbers = "[1.10,1e3,-0.0,12345678901234567890123,0.1000000000000000055511]";
    run("deliver job --agent a --payload " + numbers);

    assertThat(run("gather job --agent lead --from a -o " + format).out()).contains(numbers);
    run("cleanup");
    assertThat(run("wait job -o " + format).out()).contains(numbers);
  }

  @ParameterizedTest
  @ValueSource(strings = {"json", "table", "plain"})
  void textStaysText(String format) {
    run("deliver job --agent a --payload \"x\\u001b[31m%s\"");
    run("deliver job --agent b --fail", "y\u001b[31m%s\nz");

    Ran ran = run("gather job --agent lead --from a,b -o " + format);

    assertThat(ran.out())
        .containsIgnoringCase("x\\u001b[31m%s")
        .contains(format.equals("table") ? "[31m%s z" : "[31m%s\\");
    assertThat(ran.out() + ran.err()).doesNotContain("\u001b", "\nz");
  }

  @Test
  void hundredsOfWorkersFitOneScreen() {
    List<String> workers = new ArrayList<>();
    try (TestStore store = new TestStore(directory.resolve("store"))) {
      for (int i = 0; i < 200; i++) {
        workers.add("worker-" + i);
        if (i % 2 == 0) {
          store.synchronizer().gathers().deliver("job", "worker-" + i, null);
        } else {
          store
              .synchronizer()
              .gathers()
              .fail("job", "worker-" + i, WorkerFailure.reported("error " + i % 40));
        }
      }
    }
    Tool narrow =
        Tool.in(Map.of("AGENT_SYNC_STORE", directory.resolve("store").toString(), "COLUMNS", "80"))
            .onTerminal();

    Ran ran =
        narrow.run(
            "gather",
            "job",
            "--agent",
            "lead",
            "--from",
            String.join(",", workers),
            "--no-input",
            "--color",
            "never");

    assertThat(ran.lines().subList(1, ran.lines().size()))
        .hasSizeLessThan(24)
        .allMatch(line -> line.length() <= 80);
    assertThat(ran.out()).contains("Succeeded (100 of 200)", "+90", "Also without a result");
    assertThat(ran.err()).hasSizeLessThan(1_000);
    assertThat(run("wait job -o plain").lines()).hasSize(200);
  }

  @Test
  void g07_waitPrintsWhatTheLeadGot_evenAfterACleanup() {
    oneSucceedsAndOneFails();
    ObjectNode lead =
        (ObjectNode)
            run("gather job --agent lead --from a,b,c --at-least 1 --timeout 1ms --json").json();
    assertThat(run("cleanup").out()).contains("job");

    Ran ran = run("wait job --json");

    assertThat(ran.code()).isZero();
    List<String> ofTheCall = List.of("agent", "waitedSeconds");
    assertThat(((ObjectNode) ran.json()).remove(ofTheCall)).isEqualTo(lead.remove(ofTheCall));
  }

  @Test
  void waitExitsWith6WhileThereIsNoLead() {
    run("deliver job --agent a");

    Ran ran = run("wait job --timeout 1ms");

    assertThat(ran.code()).isEqualTo(6);
    assertThat(ran.err()).contains("no lead");
  }

  @Test
  void g07_outsideARunASecondLeadIsRefused() {
    run("deliver job --agent a");
    run("gather job --agent lead --from a");

    Ran ran = run("gather job --agent lead --from a");

    assertThat(ran.code()).isEqualTo(2);
    assertThat(ran.err()).contains("AGENT_SYNC_JOB", "sync-diag wait job");
  }

  @Test
  void aFailedOutputFileSaysHowToGetTheResults() {
    run("deliver job --agent a --run r");

    Ran ran = run("gather job --agent lead --from a --run r --outfile nowhere/out");

    assertThat(ran.code()).isEqualTo(4);
    assertThat(ran.err()).contains("cannot write", " wait job --run r`");
  }

  @ParameterizedTest
  @CsvSource({"Broken pipe, 1", "No space left on device, 4"})
  void lostOutputSaysHowToGetTheResults(String error, int code) {
    oneSucceedsAndOneFails();
    OutputStream failing =
        new OutputStream() {
          @Override
          public void write(int b) throws IOException {
            throw new IOException(error);
          }
        };

    Ran ran = tool().runInto(failing, "gather job --agent lead --from a,b".split(" ", -1));

    assertThat(ran.code()).isEqualTo(code);
    assertThat(ran.err()).contains(error, " wait job`");
  }

  @Test
  void g02_theWorkerAndItsPayloadMayComeFromTheEnvironmentAndStdin() {
    Tool worker =
        Tool.in(
            Map.of(
                "AGENT_SYNC_STORE",
                directory.resolve("store").toString(),
                "AGENT_SYNC_AGENT",
                "a"));

    Ran ran =
        worker.reading(
            new ByteArrayInputStream("[7]".getBytes(StandardCharsets.UTF_8)),
            "deliver",
            "job",
            "--payload",
            "-");

    assertThat(ran.code()).isZero();
    assertThat(run("gather job --agent lead --from a").out()).contains("Result from a: [7]");
  }

  @Test
  void g05_aDifferentSecondResultExitsWith2_andTheFirstCounts() {
    run("deliver job --agent a --payload 1");

    Ran ran = run("deliver job --agent a --payload 2");

    assertThat(ran.code()).isEqualTo(2);
    assertThat(ran.err()).contains("different result");
    assertThat(run("gather job --agent lead --from a").out()).contains("Result from a: 1");
  }

  @Test
  void g07_aLateDeliveryExitsWith1() {
    run("gather job --agent lead --from a --timeout 1ms");

    Ran ran = run("deliver job --agent a");

    assertThat(ran.code()).isEqualTo(1);
    assertThat(ran.err()).contains("a is too late");
    assertThat(run("wait job --json").json().get("lateWorkers")).hasToString("[\"a\"]");
  }

  @Test
  void g08_anUnexpectedDeliveryExitsWith3() throws InterruptedException {
    try (TestStore store = new TestStore(directory.resolve("store"))) {
      store
          .synchronizer()
          .gathers()
          .gather("job", "lead", Object.class)
          .from("a")
          .within(Duration.ofHours(1))
          .poll(Duration.ofMillis(1));
    }

    Ran ran = run("deliver job --agent typo");

    assertThat(ran.code()).isEqualTo(3);
    assertThat(ran.err()).contains("did not ask for typo");
  }

  @ParameterizedTest
  @ValueSource(strings = {"{", "null", "@missing.json", "words", "1e400", "1 --fail why"})
  void aBadPayloadRecordsNothing(String payload) {
    run("register other");

    assertThat(run("deliver job --agent a --payload " + payload).code()).isEqualTo(2);
    assertThat(run("wait job").code()).isEqualTo(3);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "gather job --agent lead | --from A,B,C",
        "gather job --agent lead --from a --expect 1 | --from conflicts with --expect",
        "gather job --agent lead --from a --at-least 2 | not possible with 1 worker",
        "gather job --agent lead --expect -1 | at least one worker",
        "gather job --agent lead --from= | --from is empty",
        "gather job --agent lead --from a;b | --from a,b",
        "gather job --agent lead --with a | --from a",
        "gather job --from a | --agent",
        "deliver job --agent a --payload out.json | --payload @out.json",
        "exec a --payload @out.json -- true | needs --deliver-to",
        "exec a --deliver-to job --payload out.json -- true | as in @result.json",
      })
  void aMistakeSaysWhatToDo(String call, String advice) {
    Ran ran = run(call);

    assertThat(ran.code()).isEqualTo(2);
    assertThat(ran.err()).contains(advice);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --payload "Aa"          | --payload "Aa"            | 0
          --payload {"a":1,"b":2} | --payload {"b":2.0,"a":1} | 0
          -q                      | -v                        | 0
          --fail no               | --payload 1               | 0
          --payload "Aa"          | --payload "BB"            | 2
          --payload [1,2]         | --payload [2,1]           | 2
          --payload 1             | -q                        | 2
          --payload 1             | --fail no                 | 2
          """)
  void g12_onlyADifferentSecondDeliveryIsAnError(String first, String second, int code) {
    run("deliver job --agent a " + first);

    assertThat(run("deliver job --agent a " + second).code()).isEqualTo(code);
  }

  @Test
  void g12_theAdviceForARefusedDeliveryReplacesTheResult() {
    run("deliver g --job j --agent a --payload 1");

    String advice = run("deliver g --job j --agent a --payload 2").err().split("`", -1)[1];
    run(advice + " --job j");

    assertThat(run("deliver g --job j --agent a --payload 2").code()).isZero();
  }

  @Test
  void theWarningsOfALeadAreOnStderrAndInJson() {
    oneSucceedsAndOneFails();

    Ran ran = run("gather job --agent lead --expect 1 -q --json");

    assertThat(ran.err()).contains("leaves out b");
    assertThat(ran.json().at("/warnings/0").asString()).contains("leaves out b");
  }

  @Test
  void numbersMayHaveSpacesAroundThem() {
    oneSucceedsAndOneFails();

    assertThat(run("gather job --agent lead --expect", "       2", "--at-least= 1\n").code())
        .isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"\\ud83d\"", "[{\"a\":\"\\ud83dx\"}]"})
  void aLoneSurrogateCausesAWarning(String result) {
    assertThat(run("deliver job --agent a -q --payload", result).err()).contains("U+D83D");
  }

  @Test
  void aWholeEmojiCausesNoWarning() {
    assertThat(run("deliver job --agent a --payload", "\"\\ud83d\\ude00\"").err()).isEmpty();
  }

  @Test
  void aLargeResultIsRecognizedAsARepetitionAfterACleanup() {
    String large = '"' + "x".repeat(100_000) + '"';
    run("deliver job --run r --agent a --payload", large);
    run("gather job --run r --agent lead --from a");
    run("cleanup");

    assertThat(run("deliver job --run r --agent a --payload", large).err()).isEmpty();
  }
}
