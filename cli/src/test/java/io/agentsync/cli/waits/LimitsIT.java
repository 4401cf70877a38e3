package io.agentsync.cli.waits;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Launcher;
import io.agentsync.cli.testing.McpProcess;
import io.agentsync.cli.testing.Tool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tries the limits in the manual at their value and just past it, through the launcher. {@link
 * FullGatherIT} covers the total size of a gather.
 */
@Tag("full-size-only")
@Timeout(180)
class LimitsIT {

  private static final int KIB = 1024;
  private static final String ARRIVE = "arrive p --agent a --with b";
  private static final String LONGEST_NAME = "n".repeat(128);

  @TempDir Path directory;
  private Launcher tool;

  @BeforeEach
  void chooseAStore() {
    tool = new Launcher(directory, directory.resolve("store").toString());
  }

  @Test
  void aNameHas128Characters() throws Exception {
    assertRejected(tool.run("arrive p --with b --agent", LONGEST_NAME + "n"), "128");
    tool.succeed("arrive %1$s --run %1$s --agent %1$s --with b".formatted(LONGEST_NAME));
  }

  @Test
  void theLongestTimeoutIs3650Days() throws Exception {
    assertRejected(tool.run(ARRIVE + " --timeout 3651d"), "3650");
    tool.succeed(ARRIVE + " --timeout 3650d");
  }

  @Test
  void theShortestTimeoutIsAMillisecond() throws Exception {
    assertRejected(tool.run(ARRIVE + " --timeout 0ms"), "timeout");
    assertThat(tool.run("sync p --agent a --with b --timeout 1ms").out()).contains("TIMED_OUT");
  }

  @Test
  void aPayloadTakes255KiB() throws Exception {
    String payload = Findings.json(255 * KIB);
    assertRejected(tool.run(ARRIVE, payload(Findings.json(256 * KIB))), "256 KiB");
    tool.succeed(ARRIVE, payload(payload));

    assertThat(tool.json("sync p --agent b").at("/payloads/a")).hasToString(payload);
  }

  @Test
  void aPayloadHas31Levels() throws Exception {
    assertRejected(tool.run(ARRIVE, payload(nested(32))), "31 levels");
    tool.succeed(ARRIVE, payload(nested(31)));

    assertThat(tool.json("sync p --agent b").at("/payloads/a")).hasToString(nested(31));
  }

  @Test
  void thePayloadOfAFailureTakes224KiB() throws Exception {
    String payload = Findings.json(224 * KIB);
    String fail = " --agent a --with b --status FAILED --json";

    assertThat(tool.run("sync p" + fail, payload(payload)).out()).contains("ABORTED", payload);
    assertThat(tool.run("sync q" + fail, payload(Findings.json(224 * KIB + 1))).out())
        .contains("ABORTED", "omitted because it is too large");
  }

  @Test
  void aResultTakes255KiB() throws Exception {
    String result = Findings.json(255 * KIB);
    tool.work(LONGEST_NAME, result);
    tool.work("large", Findings.json(256 * KIB));

    JsonNode gathered = tool.json("gather g --agent lead --expect 2 --at-least 1");
    assertThat(gathered.get("results").get(LONGEST_NAME)).hasToString(result);
    assertThat(gathered.at("/failures/large/message").asString()).contains("256 KiB");
  }

  @Test
  void execHasRoomForTheResultThatTakesTheMostMemory() throws Exception {
    Tool.Ran ran = tool.work("w", arrays(255 * KIB));

    assertThat(ran.code()).as(ran.err()).isZero();
  }

  @Test
  void execRejectsALargerResultWithoutRunningOutOfMemory() throws Exception {
    assertThat(tool.work("w", arrays(1024 * KIB)).err()).contains("256 KiB", "path");
  }

  @ParameterizedTest
  @CsvSource({"5000, 20", "900, 128"})
  void theLargestTeamGetsItsOutcome(int agents, int nameLength) throws Exception {
    Tool.Ran ran =
        tool.run("sync p --agent a --timeout 1ms --json", names("--with", agents - 1, nameLength));

    assertThat(JsonMapper.shared().readTree(ran.out()).get("missing").size()).isEqualTo(agents - 1);
    assertThat(Files.readString(directory.resolve("store/syncpoints/p.jsonl")))
        .contains("\"ended\"");
  }

  @Test
  void theNamesOfATeamTake256KiB() throws Exception {
    assertRejected(tool.run("arrive p --agent a", names("--with", 2002, 128)), "256 KiB");
    tool.succeed("arrive p --agent a", names("--with", 1995, 128));
  }

  @Test
  void theNamesOfWorkersTake256KiB() throws Exception {
    String gather = "gather g --agent lead --timeout 1ms --json";
    assertRejected(tool.run(gather, names("--from", 2002, 128)), "--expect");

    JsonNode outcome =
        JsonMapper.shared().readTree(tool.run(gather, names("--from", 1995, 128)).out());
    assertThat(outcome.get("failures").size()).isEqualTo(1995);
  }

  @Test
  void aGatherStoresEvidenceAboutAtMost50WorkersAndNamesTheOthers() throws Exception {
    Tool.Ran ran = tool.run("gather g --agent lead --timeout 3s --json", names("--from", 51, 8));

    assertThat(JsonMapper.shared().readTree(ran.out()).get("failures").size()).isEqualTo(51);
    assertThat(Files.readAllLines(directory.resolve("store/gathers/g.jsonl")))
        .filteredOn(line -> line.contains("\"kind\":\"evidence\""))
        .hasSizeLessThanOrEqualTo(50);
  }

  @Test
  void theProfileOfAnAgentTakes63KiB() throws Exception {
    assertRejected(tool.run("register a", metadata(64 * KIB)), "64 KiB");
    tool.succeed("register " + LONGEST_NAME, metadata(63 * KIB));
  }

  @Test
  void anActionIsTruncatedAfter4000Characters() throws Exception {
    tool.succeed("register a");
    tool.succeed("status a ACTIVE --action", "\u0001".repeat(4001));

    assertThat(tool.succeed("registry --json")).contains('"' + "\\u0001".repeat(4000) + "…");
  }

  @Test
  void aReasonIsTruncatedAfter16000Characters() throws Exception {
    String longest = "\u0001".repeat(15_999) + "x";
    tool.succeed(ARRIVE);
    tool.succeed("force p --reason", longest + "x");

    assertThat(tool.json("wait p").get("reason").asString()).isEqualTo(longest + "…");
  }

  @Test
  void theReasonForAProposalHas500Characters() throws Exception {
    tool.succeed(ARRIVE);
    try (McpProcess server = tool.mcp()) {
      assertThat(server.ask("propose", proposal(501))).contains("500");
      assertThat(server.ask("propose", proposal(500))).contains("was recorded");
    }
  }

  private static void assertRejected(Tool.Ran ran, String limit) {
    assertThat(ran.err()).contains(limit).hasSizeLessThan(1000);
    assertThat(ran.code()).isEqualTo(2);
  }

  private String payload(String json) throws Exception {
    return "--payload=@" + Files.writeString(directory.resolve("payload.json"), json);
  }

  private static String nested(int levels) {
    return "[".repeat(levels) + "]".repeat(levels);
  }

  /** Returns JSON with an array for every two bytes. */
  private static String arrays(int bytes) {
    String element = nested(30) + ",";
    return "[" + element.repeat((bytes - 3) / element.length()) + "0]";
  }

  /** Repeats the option, because Linux limits one argument to 128 KiB. */
  private static String[] names(String option, int count, int length) {
    List<String> options = new ArrayList<>();
    for (int from = 0; from < count; from += 500) {
      options.add(
          IntStream.range(from, Math.min(count, from + 500))
              .mapToObj(i -> "n".repeat(length - 4) + "%04d".formatted(i))
              .collect(joining(",", option + "=", "")));
    }
    return options.toArray(String[]::new);
  }

  /** Returns options whose entries take 128 bytes each as JSON. */
  private static String[] metadata(int bytes) {
    return IntStream.range(0, bytes / 128)
        .mapToObj(i -> "--meta=k%03d=%s".formatted(i, "v".repeat(118)))
        .toArray(String[]::new);
  }

  private static Map<String, String> proposal(int length) {
    return Map.of("sync_point", "p", "agent", "a", "without", "b", "reason", "r".repeat(length));
  }
}
