package io.agentsync.cli.clients;

import io.agentsync.cli.clients.ScriptedModel.Step;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** How each client is started, what it shows, and what it calls its tools. */
enum RealClient {
  CLAUDE("claude --permission-mode default", "-p", "manual mode on", "Do you want to proceed?"),
  CODEX("codex", "exec", "for shortcuts", "Would you like to run"),
  GEMINI("gemini -m gemini-2.5-flash", "-p", "Type your message", "Allow execution");

  final String command;
  final String withoutTerminal;
  final String ready;
  final String permissionPrompt;

  RealClient(String command, String withoutTerminal, String ready, String permissionPrompt) {
    this.command = command;
    this.withoutTerminal = command + " " + withoutTerminal;
    this.ready = ready;
    this.permissionPrompt = permissionPrompt;
  }

  String program() {
    return name().toLowerCase(Locale.ROOT);
  }

  boolean isInstalled() {
    return Files.exists(Path.of(System.getProperty(LiveProject.PROGRAMS), program()));
  }

  String hookScript() {
    return (this == CLAUDE ? ".claude" : ".agents") + "/skills/agent-sync/agent-sync-hook.sh";
  }

  List<Step> call(String tool, Map<String, ?> arguments) {
    Step call = new Step(tool, true, arguments);
    Step load = new Step("ToolSearch", false, Map.of("query", "select:mcp__agent-sync__" + tool));
    return this == CLAUDE ? List.of(load, call) : List.of(call);
  }

  List<Step> meet(String point, String agent, String others, int seconds) {
    return call(
        "meet",
        Map.of(
            "sync_point", point,
            "agent", agent,
            "with", List.of(others),
            "payload", "branch of " + agent,
            "wait_seconds", seconds));
  }

  /** Runs a command for which the client asks the person. */
  List<Step> run(String line) {
    return List.of(
        switch (this) {
          case CLAUDE -> new Step("Bash", false, Map.of("command", line));
          case CODEX ->
              new Step(
                  "exec_command",
                  false,
                  Map.of(
                      "cmd",
                      line,
                      "sandbox_permissions",
                      "require_escalated",
                      "justification",
                      "test"));
          case GEMINI -> new Step("run_shell_command", false, Map.of("command", line));
        });
  }

  /** Asks the person to choose Red or Blue. */
  List<Step> ask(String text) {
    List<?> options =
        Stream.of("Red", "Blue").map(name -> Map.of("label", name, "description", name)).toList();
    Map<String, Object> question =
        new HashMap<>(Map.of("question", text, "header", "Paint", "options", options));
    String tool =
        switch (this) {
          case CLAUDE -> "AskUserQuestion";
          case CODEX -> "message_user.request_user_input";
          case GEMINI -> "ask_user";
        };
    question.putAll(
        switch (this) {
          case CLAUDE -> Map.of("multiSelect", false);
          case CODEX -> Map.of("id", "paint");
          case GEMINI -> Map.of("type", "choice");
        });
    return List.of(new Step(tool, false, Map.of("questions", List.of(question))));
  }
}
