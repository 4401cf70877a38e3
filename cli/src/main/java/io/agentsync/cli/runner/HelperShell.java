package io.agentsync.cli.runner;

import java.io.File;
import java.util.List;

/** Prepares the shell scripts that {@code exec} runs beside its command. */
final class HelperShell {

  private HelperShell() {}

  static ProcessBuilder of(String script, String name, String... arguments) {
    ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", script, name);
    builder.command().addAll(List.of(arguments));
    // With an agent's variables, the shell would count as a process that the agent left running.
    builder.environment().clear();
    builder
        .environment()
        .put("PATH", "/usr/bin:/bin:" + System.getenv().getOrDefault("PATH", "/bin"));
    return builder.directory(new File("/"));
  }
}
