package io.agentsync.cli.help;

import io.agentsync.internal.machine.UserShell;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The examples in the help. */
final class HelpExamples {
  /** A command and its description on each line. */
  private static final String OF_TOOL =
      """
      sync-diag                                Show an overview of the store
      sync-diag jobs                           What is broken now? What has failed?
      sync-diag explain --job X                What happened in X? Why was it slow?
      sync-diag explain --job X --agent W      What did worker W deliver?
      sync-diag --stats                        Which agent fails or costs most?
      sync-diag --diagnose build               Why is sync point build stuck?
      sync-diag --list --store ../other        List sync points in another store
      sync-diag --monitor                      Watch sync points and agents live
      sync-diag --registry                     Show which agents are alive
      sync-diag --cleanup --older-than 7d      Remove old completed sync points
      sync-diag sync build --agent a --with b  As agent a, wait for b
      sync-diag exec a -- make test            Run a command as agent a
      sync-diag gather out --agent a --from b  Collect the result of b
      sync-diag setup claude                   Set up Claude Code for agent-sync
      """;

  /** Pairs of lines: a description, then the command. */
  private static final String OF_SUBCOMMANDS =
      """
      Show what is broken now, and how the last 24 hours went
      sync-diag jobs
      List the jobs that have failed in the last week
      sync-diag jobs --outcome failed --since 7d
      List all sync points
      sync-diag list
      List the failed sync points as JSON
      sync-diag list --state error --json
      Watch the store until you quit
      sync-diag monitor
      Send an email for each new problem
      sync-diag monitor --notify 'mail -s "$CAUSE" agents@example.org'
      Show all statistics
      sync-diag stats
      In a cron job, report only new and resolved problems
      sync-diag stats --check --changes
      Show the most serious problem in the store
      sync-diag diagnose
      Find out why the sync point build is stuck
      sync-diag diagnose build
      Show what has happened in the job whose ID starts with 92dc
      sync-diag explain --job 92dc
      Show what its worker wind has done and delivered
      sync-diag explain --job 92dc --agent wind
      Draw the job as a waterfall
      sync-diag explain --job 92dc -o html --outfile job.html
      Show what has happened at the sync point build
      sync-diag explain build
      Show only its third generation
      sync-diag explain 'build#3'
      Write an HTML report on all sync points
      sync-diag explain -o html --outfile report.html
      As agent a, wait up to 10 minutes for b and c
      sync-diag sync build --agent a --with b,c --timeout 10m
      As agent b, join the team that a has named
      sync-diag sync build --agent b
      Arrive for the first time
      sync-diag arrive build --agent a --with b
      Arrive again after seeing the outcome of generation 1
      sync-diag arrive build --agent a --after 1
      Wait for the latest generation of build to end
      sync-diag wait build
      Wait up to 5 minutes for generation 3
      sync-diag wait 'build#3' --timeout 5m
      Cancel the arrival of agent a at generation 3 of build
      sync-diag withdraw 'build#3' --agent a
      As worker w1 of the job j1, hand in the result in w1.json
      sync-diag deliver findings --job j1 --agent w1 --payload @w1.json
      Tell the lead that w2 has failed
      sync-diag deliver findings --job j1 --agent w2 --fail 'no sources found'
      In the job j1, collect the results of three workers, two of which are enough
      sync-diag gather findings --job j1 --agent lead --from w1,w2,w3 --at-least 2
      Wait up to 10 minutes for any five workers, and print JSON
      sync-diag gather findings --job j1 --agent a --expect 5 --timeout 10m --json
      Continue with the first result
      sync-diag gather findings --job j1 --agent lead --from w1,w2,w3 --quorum 1
      Print the plan of the job j1, and run ./plan only if there is none yet
      sync-diag step plan --job j1 --timeout 2m -- ./plan
      Summarize standard input, unless the same input has been summarized
      sync-diag step summary --job j1 --stdin -- ./summarize
      At the top of a script, prepare the job j1 for this run
      sync-diag resume --job j1
      Also show the state of each gather, as JSON
      sync-diag resume --job j1 --json
      Preview the effect
      sync-diag cancel --job j1 --dry-run
      End the job j1 and stop its commands
      sync-diag cancel --job j1 --reason 'no longer needed'
      Give every failed gather of the job j1 a new attempt
      sync-diag reopen --job j1
      Get the missing results of a gather that succeeded without them
      sync-diag reopen findings --job j1
      Preview the effect
      sync-diag force build --dry-run
      Release the agents that are waiting at build
      sync-diag force build
      Preview the effect
      sync-diag abort build --dry-run
      End the wait at build and tell the agents why
      sync-diag abort build --reason 'release canceled'
      Preview the effect
      sync-diag excuse build b --dry-run
      Let the other agents at build continue without b
      sync-diag excuse build b
      Give the missing agents 10 more minutes
      sync-diag extend build 10m
      List all registered agents
      sync-diag registry
      Mark the agents that have been silent for 5 minutes
      sync-diag registry --stale-after 5m
      Register agent a with a role and a capability
      sync-diag register a --role tester --capability review
      Report that agent a is alive
      sync-diag heartbeat a
      Record what agent a is doing
      sync-diag status a ACTIVE --action 'running tests'
      Remove agent a when its work is done
      sync-diag deregister a
      Run "make test" as agent a
      sync-diag exec a -- make test
      Run a worker of the job j1, and deliver its file to the gather findings
      sync-diag exec w1 --job j1 --deliver-to findings --payload @w1.json -- ./work
      Deliver what a worker prints
      sync-diag exec w2 --job j1 --deliver-to findings --stdout -- ./work
      Start the server, as an MCP client does
      sync-diag mcp
      Preview the changes
      sync-diag setup claude --dry-run
      Set up Claude Code for the current project
      sync-diag setup claude
      Preview what would be removed
      sync-diag cleanup --older-than 7d --dry-run
      Remove the sync points that completed at least 7 days ago
      sync-diag cleanup --older-than 7d
      Check the store
      sync-diag doctor
      Treat warnings as failures
      sync-diag doctor --strict
      Show the examples and options for one subcommand
      sync-diag help list
      List all subcommands
      sync-diag help --all
      """;

  private HelpExamples() {}

  /** Returns the example commands for a subcommand or the tool, each with its description. */
  static Map<String, String> of(String subcommand) {
    Map<String, String> examples = new LinkedHashMap<>();
    if (subcommand.equals("sync-diag")) {
      OF_TOOL
          .lines()
          .map(line -> line.split(" {2,}", 2))
          .forEach(example -> examples.put(example[0], example[1]));
      return examples;
    }
    List<String> lines = OF_SUBCOMMANDS.lines().toList();
    for (int i = 0; i < lines.size(); i += 2) {
      String command = lines.get(i + 1);
      if ((command + " ").startsWith("sync-diag " + subcommand + " ")) {
        examples.put(forShell(command), lines.get(i));
      }
    }
    return examples;
  }

  private static String forShell(String command) {
    return UserShell.ofPlatform() == UserShell.POSIX
        ? command
        : command.replaceFirst("--notify .*", "--notify notify.cmd").replace('\'', '"');
  }
}
