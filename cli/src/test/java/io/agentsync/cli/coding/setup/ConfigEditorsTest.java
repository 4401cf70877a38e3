package io.agentsync.cli.coding.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Editors of configuration files change nothing but their own part, and remove it exactly. */
class ConfigEditorsTest {

  private static final KeyPath SERVER = KeyPath.of("mcpServers", "ours");
  private static final KeyPath TABLE = KeyPath.of("mcp_servers", "agent-sync");
  private static final JsonNode ENTRY = JsonOutline.JSON.readTree("{\"command\": \"a\"}");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        " \r\n",
        "\uFEFF",
        "{}",
        "{ // mine\n}",
        "{ }\n",
        "{\n}\n",
        "\uFEFF{\"a\":1}",
        "{\n  \"a\": 1\n}\n",
        "{\r\n\t\"a\": [1, 2.5e3, true, null],\r\n\t\"b\": \"\\\"}\\u00e4\"\r\n}",
        "// mine\n{ // yours\n  \"a\": {} /* } */\n}\n",
        "{\"mcpServers\":{}}",
        "{\n  \"mcpServers\": {\n  }\n}",
        "{\n    \"mcpServers\": {\n        \"x\": {\"command\": \"x\"}\n    },\n    \"hooks\": {}\n}\n",
        "{\n  \"hooks\": {\n    \"Stop\": [],\n    \"Start\": [\n      {\"hooks\": []}\n    ]\n  }\n}\n"
      })
  void jsonIsRestoredExactly(String text) {
    FileChange file = file("a.json", text);
    JsonEditor editor = new JsonEditor(file);
    List<String> events = List.of("Stop", "Start", "End");
    events.forEach(event -> editor.prepend(KeyPath.of("hooks", event), ENTRY));
    editor.put(SERVER, ENTRY);
    events.forEach(event -> editor.remove(KeyPath.of("hooks", event, 0)));
    editor.remove(SERVER);

    assertThat(file.after()).contains(text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a.json", "a.toml"})
  void aFileThatWasCreatedVanishes(String name) {
    FileChange file = new FileChange(Path.of(name), Optional.empty());
    SettingsEditor.of(file).put(TABLE, ENTRY);
    SettingsEditor.of(file).remove(TABLE);

    assertThat(file.after()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "// mine\n\"ours\": 2",
        "\"ours\": 2 /* mine, */, \"x\": 1",
        "\"x\": 1, // mine\n\"ours\": true"
      })
  void aCommentBesideARemovedValueStays(String members) {
    FileChange file = file("a.json", "{\"mcpServers\": {" + members + "}}");
    new JsonEditor(file).remove(SERVER);

    assertThat(file.text()).contains("mine").doesNotContain("ours");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{",
        "{\"a\": 1,}",
        "{\"a\" 1}",
        "{\"a\": \"secret}",
        "{\"a\": secret}",
        "{} {}",
        "{a: 1}"
      })
  void damagedJsonIsRefused(String text) {
    assertRefused(file("a.json", "\n" + text), "line 2: expected ");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "model",
        "model =",
        "[table",
        "a = \"secret",
        "a = secret",
        "a = [1",
        "a = 1]",
        "[a] b = 1"
      })
  void damagedTomlIsRefused(String text) {
    assertRefused(file("a.toml", "\n" + text), "line 2: expected ");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "a.json | {\"mcp_servers\": [\"secret\"]} | must be an object",
        "a.json | {\"mcp_servers\": {}, \"mcp_servers\": {}} | is defined twice",
        "a.toml | mcp_servers = \"secret\" | must be a table",
        "a.toml | mcp_servers = {x = {command = \"secret\"}} | is an inline table"
      })
  void anUnfitContainerIsNamedByKeyAndLine(String name, String text, String fault) {
    assertRefused(file(name, "\n" + text), "line 2: mcp_servers " + fault);
  }

  @ParameterizedTest
  @CsvSource({"a.json, ''", "a.toml, a ="})
  void tenThousandBracketsAreRefused(String name, String key) {
    assertRefused(file(name, key + "[".repeat(10_000) + "]".repeat(10_000)), "too deep");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "\uFEFF",
        "mcp_servers.other.command = 'x'\n",
        "model = \"a\"",
        "model = \"a\" # [mine]\n\n",
        "a.b = [\n  1, # one\n  {c = ']'},\n]\n[t]\n\"x y\" = '''\n[mcp_servers.agent-sync]\n'''\n[[u]]\n",
        "[mcp_servers.other]\r\ncommand = \"\"\"a\r\n= \\\"\"\"\" \r\n"
      })
  void tomlIsRestoredExactly(String text) {
    FileChange file = file("a.toml", text);
    new TomlEditor(file).put(TABLE, ENTRY);
    new TomlEditor(file).remove(TABLE);

    assertThat(file.after()).contains(text);
  }

  private static void assertRefused(FileChange file, String message) {
    assertThatThrownBy(() -> SettingsEditor.of(file).put(TABLE, ENTRY))
        .isInstanceOf(SetupException.class)
        .hasMessageContaining(message)
        .hasMessageNotContaining("secret");
  }

  private static FileChange file(String name, String text) {
    return new FileChange(Path.of(name), Optional.of(text));
  }
}
