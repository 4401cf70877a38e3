package io.agentsync.cli.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Page;
import io.agentsync.cli.testing.ReadersShell;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** A command that the prose of the manual recommends after a sample, without showing its output. */
record RecommendedCommand(String command) {

  /** Without arguments, these only name a subcommand. */
  private static final Set<String> ONLY_MENTIONED =
      Set.of("sync-diag exec", "sync-diag phases", "sync-diag sync", "sync-diag resume");

  private static final Pattern JOB = Pattern.compile("\"job\" *: *\"([^\"]+)\"");
  private static final Pattern AGENT = Pattern.compile("\"(?:worker|agent)\" *: *\"([^\"]+)\"");

  static List<RecommendedCommand> after(Page.Block block) {
    return block.spansAfter().stream()
        .filter(span -> span.startsWith("sync-diag ") && !ONLY_MENTIONED.contains(span))
        .map(RecommendedCommand::new)
        .toList();
  }

  /** Runs the command, with a job and an agent from the reader's store for ID and NAME. */
  void checkIn(ReadersShell shell) throws IOException {
    String line = command.replaceFirst("monitor$", "monitor --count 1");
    if (line.contains("--job ID")) {
      String job = first(JOB, shell.run("sync-diag list --json"));
      line = line.replace("--job ID", "--job " + job);
      if (line.contains("NAME")) {
        line =
            line.replace("NAME", first(AGENT, shell.run("sync-diag explain --json --job " + job)));
      }
    }
    // A report exits with 1 if it finds a problem, but then it prints no error.
    assertThat(shell.run(line + " >/dev/null 2>errors; echo $?; cat errors"))
        .as("$ %s", line)
        .matches("(?s)[01]\n.*")
        .doesNotContain("sync-diag: ");
  }

  private static String first(Pattern field, String json) {
    return field
        .matcher(json)
        .results()
        .findFirst()
        .orElseThrow(() -> new AssertionError("The page has not used a job yet: " + json))
        .group(1);
  }
}
