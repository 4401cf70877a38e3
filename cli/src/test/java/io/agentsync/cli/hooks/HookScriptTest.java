package io.agentsync.cli.hooks;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.InternalAccess;
import io.agentsync.cli.testing.Page;
import io.agentsync.cli.testing.TestStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Proposal;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.text.ShellWord;
import io.agentsync.testing.NeedsProc;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The hook for clients of coding agents, called by a shell that is agent c as a client is. */
@EnabledOnOs(OS.LINUX)
@Tag("needs-time")
class HookScriptTest {

  private static final Path SCRIPT =
      Page.ROOT.resolve("cli/src/main/resources/io/agentsync/cli/setup/agent-sync-hook.sh");
  private static final String NPM_TEST =
      "{\"tool_name\":\"Bash\",\"tool_input\":{\"command\":\"npm test\"}}";

  @TempDir private Path directory;
  private Path store;
  private TestStore points;
  private Tool tool;
  private Process client;

  @BeforeEach
  void startClient() throws IOException {
    store = directory.resolve(".git").resolve("agent-sync");
    points = new TestStore(store);
    tool = Tool.on(store);
    Path program = Files.createSymbolicLink(directory.resolve("client"), Path.of("/bin/sh"));
    ProcessBuilder shell = new ProcessBuilder(program.toString()).redirectErrorStream(true);
    shell.environment().put("CLIENT", program.toString());
    shell.environment().put("CLAUDE_CONFIG_DIR", directory.toString());
    shell.environment().put("AGENT_SYNC_STORE", store.toString());
    shell.environment().put("HOOK", SCRIPT.toString());
    client = points.synchronizer().registry().startAgent("c", "", shell);
  }

  @AfterEach
  void endClient() {
    client.descendants().forEach(ProcessHandle::destroyForcibly);
    client.destroyForcibly();
    points.close();
  }

  @Test
  void thePasswordOfAServerIsInNoArgument() throws IOException {
    Path awk = Files.createDirectories(directory.resolve("bin")).resolve("awk");
    Path arguments = directory.resolve("arguments");
    Files.writeString(awk, "#!/bin/sh\necho \"$@\" >>" + arguments + "\n");
    Files.setPosixFilePermissions(awk, PosixFilePermissions.fromString("rwx------"));

    call(
        "PATH=%s:$PATH AGENT_SYNC_STORE=postgres://me:hunter2@db/a sh \"$HOOK\" Stop"
            .formatted(awk.getParent()),
        new byte[0]);

    assertThat(arguments).content().doesNotContain("hunter2");
  }

  /** Has the client run a command with the event on its stdin; returns its output and exit code. */
  private String call(String command, byte[] event) throws IOException {
    Path input = Files.write(directory.resolve("event"), event);
    BufferedWriter in = client.outputWriter();
    in.write("{ %s\n} <%s; echo \" exit $?\"\n".formatted(command, input));
    in.flush();
    String line = client.inputReader().readLine();
    return line.startsWith(" exit") ? line : line + client.inputReader().readLine();
  }

  /** Calls the hook, and returns its line for the person. */
  private String report(String event, String json) throws IOException {
    return output(event, json).path("systemMessage").asString("");
  }

  private JsonNode output(String event, String json) throws IOException {
    String output = call("sh \"$HOOK\" " + event, json.getBytes(StandardCharsets.UTF_8));
    assertThat(output).endsWith(" exit 0");
    return JsonMapper.shared().readTree(output.replace(" exit 0", ""));
  }

  private boolean reminds(String event, String json) throws IOException {
    return output(event, json).has("decision");
  }

  private List<String> toolCalls() throws IOException {
    return Files.readAllLines(store.resolve("agents/c.jsonl")).stream()
        .filter(line -> line.contains("tool call: "))
        .toList();
  }

  /** Calls the hook with a {@code date} that runs a command instead of reading the clock. */
  private void reportWithDate(String command, String event, String json) throws IOException {
    Path date = Files.createDirectories(directory.resolve("bin")).resolve("date");
    Files.writeString(date, "#!/bin/sh\n" + command + "\n");
    Files.setPosixFilePermissions(date, PosixFilePermissions.fromString("rwx------"));
    call(
        "PATH=%s:$PATH sh \"$HOOK\" %s".formatted(date.getParent(), event),
        json.getBytes(StandardCharsets.UTF_8));
  }

  private void callTool(String name, Instant at) throws IOException {
    reportWithDate("echo " + at, "PreToolUse", NPM_TEST.replace("Bash", name));
  }

  private void converse(String agent, Optional<String> id) {
    InternalAccess.admin(points.synchronizer())
        .localAgents()
        .registerConversation(agent, id, "client", client.toHandle());
  }

  private List<String> needing() {
    return points.synchronizer().registry().agents().stream()
        .filter(agent -> agent.needs().isPresent())
        .map(AgentInfo::agentId)
        .toList();
  }

  private void awaitNeeds(String text) {
    long maxWait = System.nanoTime() + Duration.ofSeconds(30).toNanos();
    while (!agent().get("needs").asString("").equals(text)) {
      assertThat(System.nanoTime()).as("seen in time").isLessThan(maxWait);
    }
  }

  private static String with(String name, Object value, String event) {
    return "{\"%s\":\"%s\",%s".formatted(name, value, event.substring(1));
  }

  private JsonNode agent() {
    JsonNode answer = tool.run("registry", "--json").json();
    assertThat(answer.get("problems")).isEmpty();
    return answer.get("agents").get(0);
  }

  private String firstFinding(Tool.Ran diagnosis) {
    return diagnosis.lines().stream().filter(line -> line.startsWith("✗ ")).findFirst().orElse("");
  }

  private void waitForC() {
    var _ =
        points
            .synchronizer()
            .joinOrCreateSyncPoint("p", "a", Set.of("a", "c"), Duration.ofHours(1));
    points.awaitArrival("p", "a");
  }

  @ParameterizedTest
  @ValueSource(strings = {"sh", "bash"})
  void aPermissionRequestIsTheFirstFinding_untilTheNextEvent(String shell) throws IOException {
    waitForC();
    points.timedOut("late");
    byte[] event = NPM_TEST.getBytes(StandardCharsets.UTF_8);
    assertThat(call(shell + " \"$HOOK\" PermissionRequest", event)).endsWith(" exit 0");

    String request = "c needs input from a person (permission to run npm test): 1 agent waiting";
    assertThat(firstFinding(tool.run("diagnose", "p"))).contains(request);
    assertThat(firstFinding(tool.run("diagnose", "--all"))).contains(request);
    assertThat(tool.run("registry").out()).contains("NEEDS", "permission to");

    assertThat(call(shell + " \"$HOOK\" PostToolUse", event)).isEqualTo(" exit 0");
    assertThat(tool.run("diagnose", "p").out()).doesNotContain("needs input from a person");
    assertThat(agent().get("needs").isNull()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sleep 600; true",
        "sleep '600'; true",
        "cd / && A=1 sleep '600'",
        "A=1 sleep 600; true",
        "sh -c 'sleep 600; true' --token 1 --verbose"
      })
  void aPermittedCommandThatRunsShowsThatThePermissionWasGiven(String command) throws IOException {
    report("PermissionRequest", NPM_TEST.replace("npm test", command));
    assertThat(agent().get("needs").asString())
        .isEqualTo("permission to run " + command.replace("1", "***"));

    call("bash -c %s &".formatted(ShellWord.of("eval " + ShellWord.of(command))), new byte[0]);
    awaitNeeds("");
  }

  @Test
  @NeedsProc
  void aPermissionCountsOnlyForTheConversationThatRunsTheCommand() throws IOException {
    for (String agent : List.of("api", "web")) {
      converse(agent, Optional.of("of-" + agent));
      report(
          "PermissionRequest",
          with("session_id", "of-" + agent, NPM_TEST.replace("npm test", "sleep 600")));
    }
    call("CODEX_SESSION_ID=of-api sleep 600 &", new byte[0]);

    awaitNeeds("");
    assertThat(needing()).containsExactly("web");
  }

  @Test
  void r02_anEventConcernsOnlyItsConversation() throws IOException {
    converse("api", Optional.of("one"));
    converse("web", Optional.of("two"));
    report("PermissionRequest", with("session_id", "one", NPM_TEST));
    report("SessionEnd", "{\"session_id\":\"two\"}");

    assertThat(needing()).containsExactly("api");
    assertThat(points.synchronizer().registry().getActiveAgents()).containsExactly("api", "c");
  }

  @ParameterizedTest
  @ValueSource(strings = {"clear", "resume"})
  void r02_anAgentOutlivesClearAndResume(String reason) throws IOException {
    report("SessionEnd", "{\"reason\":\"%s\"}".formatted(reason));

    assertThat(points.synchronizer().registry().getActiveAgents()).containsExactly("c");
  }

  @Test
  void r02_aClientThatAnAgentHasStartedDoesNotEndThatAgent() throws IOException {
    converse("api", Optional.empty());
    call("\"$CLIENT\" -c 'sh \"$HOOK\" SessionEnd; :'", new byte[0]);

    assertThat(points.synchronizer().registry().getActiveAgents()).containsExactly("api", "c");
  }

  @Test
  void aRefusalThatOnlyTheTranscriptShowsLeadsToTheNextTask() throws IOException {
    Path transcript = Files.createFile(directory.resolve("transcript"));
    report("PermissionRequest", with("transcript_path", transcript, NPM_TEST));
    Files.writeString(transcript, "{\"content\":\"Request cancelled.\"}\n");

    awaitNeeds("an answer or the next task");
  }

  @Test
  void toolsOfASubagentLeaveAnOpenPromptAsItIs() throws IOException {
    Path sessions = Files.createDirectory(directory.resolve("sessions"));
    Files.writeString(sessions.resolve(client.pid() + ".json"), "{\"status\":\"waiting\"}");
    report("PermissionRequest", NPM_TEST);
    report("PreToolUse", "{}");

    assertThat(needing()).containsExactly("c");
  }

  @Test
  void theEndOfAnotherToolLeavesAnOpenPromptAsItIs() throws IOException {
    report("PermissionRequest", NPM_TEST);
    report("PostToolUse", NPM_TEST.replace("npm test", "ls"));

    assertThat(needing()).containsExactly("c");
  }

  @Test
  void anIdleAgentThatWaitsAtASyncPointNeedsNoPerson() throws IOException {
    tool.run("arrive", "p", "--agent", "c", "--with", "a");
    report("Notification", "{\"notification_type\":\"idle_prompt\"}");

    assertThat(needing()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "4, agent-sync: a has been waiting for c at Team/merge for 4m.",
    "60, agent-sync: a has been waiting for c at Team/merge for 1h.",
    "125, agent-sync: a has been waiting for c at Team/merge for 2h5m.",
    "181, ''"
  })
  void aPromptSaysWhichAgentWaits_untilTheDeadline(int minutes, String line) throws IOException {
    // An open session would keep its own clock.
    points.close();
    tool.at(Instant.now().minus(Duration.ofMinutes(minutes)))
        .run(
            "arrive", "Team/merge", "--agent", "a", "--with", "c", "--timeout", "3h", "--run", "r");

    assertThat(report("PermissionRequest", NPM_TEST)).isEqualTo(line);
  }

  @Test
  void theScriptAndTheLibraryAgreeOnWhetherAgentsWait() throws IOException {
    List<String> commands =
        List.of(
            "arrive p --agent a --with b,c --after N --payload {\"kind\":\"ended\",\"at\":1}",
            "arrive p --agent b --with a,c --after N",
            "arrive p --agent c --with a,b --after N",
            "arrive p --agent a --with b --after N",
            "withdraw p --agent a",
            "withdraw p --agent c",
            "excuse p c",
            "extend p 1m",
            "abort p");
    Random random = new Random(33);
    Set<Boolean> seen = new HashSet<>();
    SyncStatus point = points.completed("p").synchronizer().getSyncStatus("p");
    for (int step = 0; step < 80; step++) {
      String after = Long.toString(point.generation() - (point.open() ? 1 : 0));
      String command = commands.get(random.nextInt(commands.size())).replace("N", after);
      tool.run(command.split(" ", -1));
      point = points.synchronizer().getSyncStatus("p");
      boolean awaited = point.open() && point.missing().contains("c");
      seen.add(awaited);

      assertThat(!report("UserPromptSubmit", "{}").isEmpty())
          .as("step %d: %s", step, command)
          .isEqualTo(awaited);
    }
    assertThat(seen).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Stop", "AfterAgent"})
  void aTurnThatEndsWhileOthersWaitGetsOneReminder(String event) throws IOException {
    waitForC();
    JsonNode reminder = output(event, "{}");

    assertThat(reminder.get("decision").asString()).isEqualTo("block");
    assertThat(reminder.get("reason").asString())
        .contains("a has been waiting for c at p", "call meet now, as agent c at sync_point p");
    report("PreToolUse", NPM_TEST);
    assertThat(output(event, "{\"stop_hook_active\":false}").isMissingNode()).isTrue();
  }

  @Test
  void theNextGenerationGetsItsOwnReminder() throws IOException {
    tool.run("arrive", "p", "--agent", "a", "--with", "c");
    report("Stop", "{}");
    tool.run("arrive", "p", "--agent", "c");
    tool.run("arrive", "p", "--agent", "a", "--after", "1");

    assertThat(reminds("Stop", "{}")).isTrue();
  }

  @Test
  void aTurnEndsWithoutAReminder_ifNoAgentWaits() throws IOException {
    assertThat(output("Stop", "{}").isMissingNode()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"{\"stop_hook_active\": true}", "{\"last_assistant_message\":\"Red?\"}"})
  void aTurnThatAHookHasProlongedOrThatAsksAQuestionGetsNoReminder(String json) throws IOException {
    waitForC();

    assertThat(reminds("Stop", json)).isFalse();
  }

  @Test
  void aTurnThatTheUserHasEndedGetsNoReminder() throws IOException {
    waitForC();
    report("PermissionRequest", NPM_TEST);

    assertThat(reminds("AfterAgent", "{}")).isFalse();
  }

  @Test
  void aReminderThatCannotBeRecordedIsNotGiven() throws IOException {
    waitForC();

    assertThat(call("( ulimit -f 0; sh \"$HOOK\" Stop )", new byte[0])).isEqualTo(" exit 0");
  }

  @Test
  void anIdleAgentIsTheFirstFinding_untilItsNextPrompt() throws IOException {
    report("AfterAgent", "{}");
    waitForC();
    assertThat(firstFinding(tool.run("diagnose", "p"))).contains("c needs input", "idle");

    report("BeforeAgent", "{}");
    assertThat(needing()).isEmpty();
  }

  @Test
  void anAgentWhoseMeetIsInTheBackgroundIsNotIdle() throws IOException {
    tool.run("arrive", "p", "--agent", "c", "--with", "a");
    report("Stop", "{}");

    assertThat(needing()).isEmpty();
  }

  @Test
  void aScriptThatRunsAClientIsNotIdleWhenThatClientIs() throws IOException {
    waitForC();

    assertThat(call("\"$CLIENT\" -c 'sh \"$HOOK\" Stop; :'", new byte[0])).isEqualTo(" exit 0");
    assertThat(needing()).isEmpty();
  }

  @Test
  void theLauncherOfAClientIsIdleWhenThatClientIs() throws Exception {
    Path launcher = directory.resolve("gemini");
    Files.writeString(
        launcher, "read _; \"$1\" -c 'sh \"$0\" AfterAgent; :' \"$2\" </dev/null; echo; read _");
    ProcessBuilder command =
        new ProcessBuilder("sh", launcher.toString(), directory + "/client", SCRIPT.toString());
    command.environment().put("AGENT_SYNC_STORE", store.toString());
    Process gemini = points.synchronizer().registry().startAgent("g", "", command);
    try {
      gemini.outputWriter().append("\n").flush();
      gemini.inputReader().readLine();

      assertThat(needing()).containsExactly("g");
    } finally {
      gemini.destroyForcibly();
    }
  }

  @Test
  void aToolCallIsProgress() throws IOException {
    callTool("Bash", Instant.now().minusSeconds(15));
    Instant again = Instant.now().truncatedTo(ChronoUnit.MILLIS);
    callTool("Bash", again);

    assertThat(points.synchronizer().registry().activity("c").orElseThrow().lastProgress())
        .isEqualTo(again);
  }

  @Test
  void theNameOfTheLastToolIsStored_butNotItsArguments() throws IOException {
    report("PreToolUse", "{\"tool_name\":\"Read\"}");
    report("PreToolUse", NPM_TEST);

    assertThat(agent().get("lastAction").asString()).isEqualTo("tool call: Bash");
    assertThat(store.resolve("agents/c.jsonl")).content().doesNotContain("npm test");
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "12, 5"})
  void aBurstOfToolCallsLeavesFewRecords(int tools, int records) throws IOException {
    Instant now = Instant.now();
    for (int call = 0; call < 12; call++) {
      callTool("tool" + call % tools, now);
    }

    assertThat(toolCalls()).hasSize(records);
  }

  @Test
  void toolCallsAreNotRecorded_ifSamplingIsOff() throws IOException {
    call(
        "AGENT_SYNC_SAMPLING=off sh \"$HOOK\" PreToolUse",
        NPM_TEST.getBytes(StandardCharsets.UTF_8));

    assertThat(toolCalls()).isEmpty();
  }

  @Test
  void aToolCallDoesNotHideAPromptThatOpensAtTheSameTime() throws IOException {
    reportWithDate(
        "PATH=${PATH#*:}; echo {} | sh \"$HOOK\" PermissionRequest >/dev/null; echo "
            + Instant.now(),
        "PreToolUse",
        NPM_TEST);

    assertThat(toolCalls()).hasSize(1);
    assertThat(needing()).containsExactly("c");
  }

  @Test
  void anAgentThatWorksQuietlyFor20MinutesRaisesNoAlarm() {
    waitForC();
    Tool later = tool.at(Instant.now().plus(Duration.ofMinutes(20)));

    assertThat(later.run("diagnose", "p").out()).doesNotContain("WARNING", "ERROR");
    assertThat(later.run("registry", "--json").json().get("agents").get(0).get("liveness"))
        .hasToString("\"ALIVE\"");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "PermissionRequest | {\"tool_name\":\"Edit\",\"tool_input\":{\"file_path\":\"a.c\"}} | permission to use Edit on a.c",
        "PermissionRequest | {\"tool_name\":\"mcp__x__y\",\"tool_input\":{}} | permission to use mcp__x__y",
        "PermissionRequest | {\"tool_name\":\"AskUserQuestion\",\"tool_input\":{\"questions\":[{\"question\":\"Red?\"}]}} | an answer: Red?",
        "Notification | {\"notification_type\":\"permission_prompt\",\"message\":\"Claude needs it\"} | Claude needs it",
        "Notification | {\"notification_type\":\"idle_prompt\",\"message\":\"m\"} | an answer or the next task",
        "Notification | {\"notification_type\":\"ToolPermission\",\"details\":{\"type\":\"exec\",\"command\":\"ls\"}} | permission to run ls",
        "Notification | {\"notification_type\":\"auth_success\",\"message\":\"m\"} | null",
        "Notification | {\"notification_type\":\"agent_needs_input\"} | an answer",
        "Notification | {\"notification_type\":\"elicitation_url_dialog\"} | an answer",
        "StopFailure | {\"error\":\"rate_limit\"} | help: it has reached a usage limit",
        "StopFailure | {\"error\":\"server_error\"} | help: a model request failed with server_error",
        "Interrupt | {} | an answer or the next task",
        "Stop | {\"last_assistant_message\":\"Done.\\nUse \\\"red\\\"?\"} | an answer",
        "Stop | {\"last_assistant_message\":\"Red? Yes.\"} | an answer or the next task; idle since its turn ended",
        "PostToolUse | {\"tool_name\":\"AskUserQuestion\"} | null",
        "Stop | {\"turn_id\":\"1\"} | an answer or the next task; idle since its turn ended",
        "AfterAgent | {} | an answer or the next task; idle since its turn ended",
        "Stop | {\"background_tasks\":[{\"id\":\"1\"}]} | null",
      })
  void eachClientSaysWhatItNeeds(String event, String json, String needs) throws IOException {
    report(event, json);

    assertThat(agent().get("needs").asString("null")).isEqualTo(needs);
  }

  @ParameterizedTest
  @CsvFileSource(
      resources = "/masked-commands.txt",
      delimiterString = " => ",
      quoteCharacter = '\0')
  void secretsInACommandAreMasked_andTheRestStays(String command, String shown) throws IOException {
    report("PermissionRequest", JsonMapper.shared().writeValueAsString(Map.of("command", command)));

    assertThat(agent().get("needs").asString())
        .isEqualTo("permission to run " + (shown.equals("unchanged") ? command : shown));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Notification | {\"notification_type\":\"ToolPermission\",\"details\":{\"command\":\"%s\"}}",
        "Notification | {\"notification_type\":\"permission_prompt\",\"message\":\"Run %s\"}",
        "PermissionRequest | {\"tool_name\":\"WebFetch\",\"tool_input\":{\"url\":\"https://h/?%s\"}}",
        "PermissionRequest | {\"tool_name\":\"Edit\",\"tool_input\":{\"file_path\":\"%s\"}}",
        "PreToolUse | {\"tool_name\":\"AskUserQuestion\",\"question\":\"Use %s?\"}",
        "StopFailure | {\"error\":\"%s\"}",
      })
  void noKindOfPromptStoresASecret(String event, String json) throws IOException {
    report(event, json.formatted("API_TOKEN=hunter2"));

    assertThat(store.resolve("agents/c.jsonl"))
        .content()
        .contains("API_TOKEN=***")
        .doesNotContain("hunter2");
  }

  @ParameterizedTest
  @ValueSource(ints = {150, 1950})
  void aPasswordThatCrossesALimitOfLengthIsMasked(int length) throws IOException {
    String before = (length < 200 ? "a" : "A=") + "a".repeat(length);
    String command = "%s psql://me:%s@db".formatted(before, "hunter2".repeat(20));
    report("PermissionRequest", NPM_TEST.replace("npm test", command));

    assertThat(agent().get("needs").asString()).contains("psql://").doesNotContain("hunter");
  }

  @Test
  void theEndOfAMaskedCommandClosesItsPrompt() throws IOException {
    String event = NPM_TEST.replace("npm test", "API_TOKEN=abc ./deploy");
    report("PermissionRequest", event);
    assertThat(needing()).containsExactly("c");
    report("PostToolUse", event);

    assertThat(needing()).isEmpty();
  }

  @Test
  void aLaterNotificationKeepsTheWordsOfTheRequest() throws IOException {
    report("PermissionRequest", NPM_TEST);
    report("Notification", "{\"notification_type\":\"permission_prompt\",\"message\":\"m\"}");

    assertThat(agent().get("needs").asString()).isEqualTo("permission to run npm test");
  }

  @Test
  void aTextIsShortenedButNotDamaged() throws IOException {
    String command = "say \\\"\u00fc \u4e16\u754c \ud83d\ude00\\\" \\\\ \\/tmp";
    String json = "{\n \"tool_input\" : { \"command\" : \"%s%s\" } }";
    report("PermissionRequest", json.formatted(command, "\\nmore"));
    assertThat(agent().get("needs").asString())
        .isEqualTo("permission to run say \"\u00fc \u4e16\u754c \ud83d\ude00\" \\ /tmp...");

    report("Stop", "");
    report("PermissionRequest", json.formatted("\u4e16".repeat(5000), ""));
    assertThat(agent().get("needs").asString()).endsWith("\u4e16...").hasSizeLessThan(230);
  }

  @Test
  void garbageDamagesNothing() throws IOException {
    byte[] garbage = new byte[3000];
    for (int i = 0; i < garbage.length; i++) {
      garbage[i] = (byte) (i * 31 + i / 256);
    }
    byte[] field = "{\"command\":\"".getBytes(StandardCharsets.UTF_8);
    for (int from = 0; from < 256; from += 15) {
      System.arraycopy(field, 0, garbage, from, field.length);
      assertThat(call("sh \"$HOOK\" PermissionRequest", garbage)).isEqualTo(" exit 0");
      assertThat(agent().get("needs").asString()).startsWith("permission");
    }
    assertThat(call("sh \"$HOOK\"", garbage)).isEqualTo(" exit 0");
  }

  @Test
  void theEndOfASessionDeregistersTheAgent() throws IOException {
    report("SessionEnd", "{\"reason\":\"exit\"}");

    assertThat(tool.run("registry", "--json").json().get("agents")).isEmpty();
  }

  @Test
  void aProposalStaysWhileTheAgentNeedsAPerson() throws IOException {
    waitForC();
    Proposal proposal = new Proposal("p", Optional.empty(), 1, "c", "\"I\" {need} \\ time");
    assertThat(points.synchronizer().registry().propose("c", proposal)).isTrue();
    report("PermissionRequest", NPM_TEST);
    report("PostToolUse", NPM_TEST);

    assertThat(tool.run("diagnose", "p").out())
        .contains("c proposes to continue without c", "\"I\" {need} \\ time")
        .contains("sync-diag excuse 'p#1' c");
  }

  @Test
  void hooksAtOnceDoNotMixTheirLines() throws IOException {
    byte[] event = NPM_TEST.getBytes(StandardCharsets.UTF_8);
    String hooks =
        "for i in 1 2 3 4 5 6 7 8 9 10 11 12; do sh \"$HOOK\" PermissionRequest <event & done; wait";
    assertThat(call("cd '%s'; %s".formatted(directory, hooks), event)).isEqualTo(" exit 0");

    assertThat(agent().get("needs").asString()).isEqualTo("permission to run npm test");
    assertThat(Files.readAllLines(store.resolve("agents/c.jsonl")))
        .filteredOn(line -> line.contains("\"needs\""))
        .hasSize(12)
        .allMatch(line -> line.startsWith("{\"kind\":\"status\"") && line.endsWith("\"}"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "AGENT_SYNC_STORE=/nowhere",
        "AGENT_SYNC_STORE=zk://localhost/x",
        "AGENT_SYNC_STORE=/dev/null",
        "ulimit -f 0;",
        "PATH=/nowhere /bin/sh -c '. \"$HOOK\"' sh",
      })
  void aStoreThatCannotBeReadOrWrittenDisturbsNothing(String trouble) throws IOException {
    for (String event : List.of("PermissionRequest", "PostToolUse", "SessionEnd")) {
      String command = trouble.endsWith(" sh") ? trouble : trouble + " sh \"$HOOK\"";
      assertThat(
              call(
                  "( %s %s )".formatted(command, event), NPM_TEST.getBytes(StandardCharsets.UTF_8)))
          .isEqualTo(" exit 0");
    }
    assertThat(agent().get("needs").isNull()).isTrue();
  }

  @Test
  void theStoreOfTheRepositoryIsFoundFromAWorktree() throws IOException {
    Path worktree = Files.createDirectories(directory.resolve("other tree/src/main"));
    Path gitDirectory = Files.createDirectories(directory.resolve(".git/worktrees/other"));
    Files.writeString(gitDirectory.resolve("commondir"), "../..\n");
    Files.writeString(directory.resolve("other tree/.git"), "gitdir: " + gitDirectory + "\n");

    String hook = "unset AGENT_SYNC_STORE; cd '%s'; sh \"$HOOK\" PermissionRequest";
    assertThat(call(hook.formatted(worktree), NPM_TEST.getBytes(StandardCharsets.UTF_8)))
        .isEqualTo(" exit 0");
    assertThat(agent().get("needs").asString()).isEqualTo("permission to run npm test");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "AGENT_SYNC_STORE='file://localhost%s'",
        "AGENT_SYNC_STORE=' ' XDG_STATE_HOME='%s/state'",
        "AGENT_SYNC_STORE= XDG_STATE_HOME=relative HOME='%s/home'",
        "AGENT_SYNC_STORE= CLAUDE_PROJECT_DIR='%s/link'",
      })
  void theScriptFindsTheStoreThatTheToolFinds(String variables) throws IOException {
    Path project = Files.createDirectories(directory.resolve("über uns/.git"));
    Files.writeString(project.resolve("HEAD"), "ref: refs/heads/main\n");
    Files.createSymbolicLink(directory.resolve("link"), project.getParent());
    Files.createDirectories(directory.resolve("home/.local/state"));
    Files.createDirectories(directory.resolve("state"));
    for (String place : List.of("home/.local/state", "state", "über uns/.git")) {
      Files.createSymbolicLink(directory.resolve(place).resolve("agent-sync"), store);
    }
    String place = variables.contains("file:") ? "/%C3%BCber%20uns/.git/agent-sync" : "";
    String hook = variables.formatted(directory + place) + " sh \"$HOOK\" PermissionRequest";

    assertThat(call("cd /; " + hook, NPM_TEST.getBytes(StandardCharsets.UTF_8)))
        .isEqualTo(" exit 0");
    assertThat(agent().get("needs").asString()).isEqualTo("permission to run npm test");
  }
}
