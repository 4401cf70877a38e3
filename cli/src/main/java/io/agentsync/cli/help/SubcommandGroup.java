package io.agentsync.cli.help;

import java.util.List;
import picocli.CommandLine;

/** The subcommands for users, grouped by purpose, in the order of the help. */
public enum SubcommandGroup {
  MEETING("Meeting", List.of("sync", "exec", "phases", "arrive", "wait", "withdraw")),
  INVESTIGATING(
      "Investigating",
      List.of("list", "diagnose", "monitor", "registry", "stats", "explain", "jobs")),
  REPAIRING("Repairing", List.of("force", "abort", "excuse", "extend")),
  RUNNING(
      "Running jobs",
      List.of("fanout", "step", "resume", "redo", "cancel", "gather", "deliver", "reopen")),
  REGISTERING("Registering", List.of("register", "heartbeat", "status", "deregister")),
  ADMINISTERING("Administering", List.of("cleanup", "doctor", "setup", "mcp", "help"));

  private final String title;

  @SuppressWarnings("ImmutableEnumChecker") // The lists come from List.of.
  private final List<String> names;

  SubcommandGroup(String title, List<String> names) {
    this.title = title;
    this.names = names;
  }

  public String title() {
    return title;
  }

  public List<String> names() {
    return names;
  }

  /** Returns this group's subcommands, from a parser that has all subcommands. */
  public List<CommandLine> in(CommandLine tool) {
    return names.stream().map(tool.getSubcommands()::get).toList();
  }
}
