package io.agentsync.cli.coding.setup;

import static io.agentsync.cli.coding.setup.TestProject.write;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Setup tells its own work, also that of other versions, from that of users. */
class ClientSetupTest {

  private static final String EARLIER_SERVER =
      """
      [mcp_servers.agent-sync]
      command = "/gone/sync-diag"
      args = ["mcp"]
      env_vars = ["AGENT_SYNC_STORE", "AGENT_SYNC_RUN", "XDG_STATE_HOME", "JAVA_HOME"]
      tool_timeout_sec = 3600
      """;
  private static final String EARLIER_HOOKS =
      """
      {
        "hooks": {
          "Stop": [
            {"hooks": [{"type": "command", "command": "sh \\"$(git rev-parse --show-toplevel)\\"\
      /.agents/skills/agent-sync/agent-sync-hook.sh Stop"}]}
          ]
        }
      }
      """;

  @TempDir private Path root;
  private TestProject codex;
  private ClientFiles files;

  @BeforeEach
  void createProject() {
    codex = new TestProject(Client.CODEX, root);
    files = codex.files();
  }

  @Test
  void anEarlierSetupBecomesTheCurrentOne(@TempDir Path other) throws IOException {
    TestProject fresh = new TestProject(Client.CODEX, other);
    fresh.install(false);
    writeEarlierSetup();
    codex.install(false);

    assertThat(files.servers()).hasSameTextualContentAs(fresh.files().servers());
    assertThat(files.instructions()).hasSameTextualContentAs(fresh.files().instructions());
    assertThat(JsonOutline.JSON.readTree(files.hooks()))
        .isEqualTo(JsonOutline.JSON.readTree(fresh.files().hooks()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\n", "\nrequired = true\n\n[mcp_servers.agent-sync.env]\nA = 'b'\n"})
  void anEarlierServerGetsTheStartupTimeout(String end) throws IOException {
    write(files.servers(), EARLIER_SERVER.strip() + end);
    codex.install(false);

    JsonNode server =
        SettingsEditor.of(FileChange.read(files.servers())).get(ServerEntry.path(Client.CODEX));
    assertThat(server.path("startup_timeout_sec").asInt(0)).isEqualTo(60);
  }

  @Test
  void anUpdateKeepsTheStartupTimeoutOfTheUser() throws IOException {
    write(files.servers(), EARLIER_SERVER + "startup_timeout_sec = 5\n");
    codex.install(false);

    assertThat(files.servers()).content().endsWith("startup_timeout_sec = 5\n");
  }

  @Test
  void anUpdatePassesTheJobToTheServer() throws IOException {
    write(files.servers(), EARLIER_SERVER.replace("\"XDG", "\"AGENT_SYNC_AGENT\", \"XDG"));
    codex.install(false);

    assertThat(files.servers()).content().contains("AGENT_SYNC_JOB");
  }

  @Test
  void anEarlierSetupIsRemoved() throws IOException {
    writeEarlierSetup();
    codex.remove();

    assertThat(root).isEmptyDirectory();
  }

  @Test
  void anUpdateDropsOurHookOfAnEventThatIsNoLongerListed() throws IOException {
    codex.install(false);
    String event = "\\b" + Client.CODEX.events().get(0) + "\\b";
    write(files.hooks(), Files.readString(files.hooks()).replaceAll(event, "Dropped"));
    codex.install(false);

    assertThat(files.hooks()).content().doesNotContain("Dropped");
  }

  @Test
  void anUpdateKeepsTheTimeLimitOfTheUser() throws IOException {
    write(files.hooks(), EARLIER_HOOKS.replace("Stop\"}", "Stop\", \"timeout\": 9}"));
    codex.install(false);

    assertThat(files.hooks()).content().contains("\"timeout\": 9");
  }

  @Test
  void aHookWithAnEditedCommandGetsNoSecondOne() throws IOException {
    codex.install(false);
    String edited = Files.readString(files.hooks()).replace("|| :", "|| true");
    write(files.hooks(), edited);
    codex.install(false);

    assertThat(files.hooks()).hasContent(edited);
  }

  @Test
  void aHookOfTheUserKeepsTheScriptThatItCalls() throws IOException {
    write(files.hooks(), EARLIER_HOOKS.replace("Stop", "Other"));
    codex.install(false);

    assertThat(codex.remove().notes())
        .singleElement()
        .asString()
        .contains("line 4: kept your hook hooks.Other[0].hooks[0] and the script");
    assertThat(files.script()).exists();
  }

  @Test
  void aScriptOfAnotherVersionIsUpdated_alsoWithOtherLineEnds() throws IOException {
    String other = new SkillFile(FileChange.read(files.script())).marked("echo other version\n");
    write(files.script(), other.replace("\n", "\r\n"));
    codex.install(false);

    assertThat(files.script()).content().doesNotContain("echo other version");
  }

  @Test
  void anEditedSkillIsNamedWithTheWayOut() throws IOException {
    write(files.instructions(), "mine");

    assertThat(codex.install(false).notes())
        .singleElement()
        .asString()
        .contains("SKILL.md", "delete it and run setup again");
  }

  @Test
  void anEntryWithAnAdditionStaysWhole() throws IOException {
    String text = EARLIER_SERVER + "[mcp_servers.agent-sync.env]\nA = 'b'\n";
    write(files.servers(), text);

    assertThat(codex.remove().notes())
        .singleElement()
        .asString()
        .contains("line 1: kept mcp_servers.agent-sync", "(env)");
    assertThat(files.servers()).hasContent(text);
  }

  @Test
  void aWrapperOfTheUserStaysTheCommand() throws IOException {
    Path wrapper = Files.writeString(root.resolve("sync-diag"), "#!/bin/sh\n");
    write(files.servers(), EARLIER_SERVER.replace("/gone/sync-diag", wrapper.toString()));
    codex.install(false);

    assertThat(files.servers()).content().contains(wrapper.toString());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[mcp_servers]\nagent-sync = {command = 'sync-diag'}",
        "mcp_servers.'agent-sync'.command = 'sync-diag'",
        "mcp_servers = {agent-sync = {command = 'sync-diag'}}"
      })
  void aServerThatTheUserHasDefinedStays(String text) throws IOException {
    write(files.servers(), text);
    codex.install(false);
    codex.remove();

    assertThat(files.servers()).hasContent(text);
  }

  @Test
  void aPermissionThatTheUserHadStays() throws IOException {
    TestProject claude = new TestProject(Client.CLAUDE, root);
    String text = "{\"permissions\": {\"allow\": [\"mcp__agent-sync\"]}}";
    write(claude.files().hooks(), text);
    claude.install(true);
    claude.remove();

    assertThat(claude.files().hooks()).hasContent(text);
  }

  private void writeEarlierSetup() throws IOException {
    write(files.servers(), EARLIER_SERVER);
    write(files.hooks(), EARLIER_HOOKS);
    try (InputStream skill = ClientSetupTest.class.getResourceAsStream("unmarked-skill.txt")) {
      write(files.instructions(), new String(skill.readAllBytes(), StandardCharsets.UTF_8));
    }
  }
}
