package io.agentsync.cli.help;

import io.agentsync.internal.machine.UserShell;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The examples in the help. HelpExamplesTest runs the examples of each help twice, in order. */
final class HelpExamples {
  /** A command and its description on each line. */
  private static final String OF_TOOL =
      """
      sync-diag sync build --agent a --with b --timeout 5m      As a, wait for b
      sync-diag fanout notes --job j1 --files *.txt -- ./work   Run it for each file
      sync-diag resume --job j1 -- ./work                       Run it, or continue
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
      Find out why the sync point build of the job j1 is stuck
      sync-diag diagnose build --job j1
      Show what has happened in the job whose ID starts with 92dc
      sync-diag explain --job 92dc
      Show what the worker w1 of the job j1 has done and delivered
      sync-diag explain --job j1 --agent w1
      Draw the job as a waterfall
      sync-diag explain --job j1 -o html --outfile job.html
      Show what has happened at its sync point build
      sync-diag explain build --job j1
      Show only the first generation of build
      sync-diag explain 'build#1' --job j1
      Write an HTML report on all sync points
      sync-diag explain -o html --outfile report.html
      As agent a of the job j1, wait up to 10 minutes for b and c
      sync-diag sync build --job j1 --agent a --with b,c --timeout 10m
      Continue at the deadline if at least two of the three have arrived
      sync-diag sync review --job j1 --agent a --with b,c --at-least 2 --timeout 1m
      As agent a of the job j1, arrive for the first time
      sync-diag arrive build --job j1 --agent a --with b --timeout 10m --after 0
      Arrive again after seeing the outcome of generation 1
      sync-diag arrive build --job j1 --agent a --with b --timeout 10m --after 1
      Wait up to 5 minutes for the outcome of build in the job j1
      sync-diag wait build --job j1 --timeout 5m
      Save the results of the gather findings in the directory found
      sync-diag wait findings --job j1 --timeout 5m --results-dir found
      Cancel the arrival of agent a at generation 1 of build
      sync-diag withdraw 'build#1' --job j1 --agent a
      As worker w1 of the job j1, hand in the result in w1.json
      sync-diag deliver findings --job j1 --agent w1 --payload @w1.json
      Tell the lead that w2 has failed
      sync-diag deliver findings --job j1 --agent w2 --fail 'no sources found'
      In the job j1, save the results of two workers in the directory found
      sync-diag gather findings --job j1 --agent lead --from w1,w2 --timeout 10m --results-dir found
      Succeed if at least two of three workers do
      sync-diag gather reviews --job j1 --agent lead --from w1,w2,w3 --timeout 10m --at-least 2
      Continue with the first result, and print JSON
      sync-diag gather answers --job j1 --agent lead --from w1,w2,w3 --timeout 10m --quorum 1 --json
      Print the plan of the job j1, and run ./plan only if there is none yet
      sync-diag step plan --job j1 --timeout 2m -- ./plan
      Summarize standard input, unless the same input has been summarized
      sync-diag step summary --job j1 --timeout 2m --stdin -- ./summarize
      Summarize each file, four at a time, and print the summaries in order
      sync-diag fanout summaries --job j1 --files *.txt -- ./summarize
      Run one command for each line, eight at a time, and save one file for each
      sync-diag fanout pages --job j1 -P 8 --results-dir pages -- ./work {} <urls.txt
      Write the result for each file to the same path below de
      sync-diag fanout de --job j1 --outfile 'de/{}' --files *.txt -- ./summarize
      Run a script as the job j1, or continue where its last run has ended
      sync-diag resume --job j1 -- ./work
      Only prepare the job, and show the state of each gather as JSON
      sync-diag resume --job j1 --json
      Preview the effect
      sync-diag cancel --job j1 --dry-run
      End the job j1 and stop its commands
      sync-diag cancel --job j1 --reason 'no longer needed'
      Make the next run of the job j1 repeat one worker of findings
      sync-diag redo findings solar --job j1
      See what repeating the whole stage would mean
      sync-diag redo findings --job j1 --dry-run
      Give every failed gather of the job j1 a new attempt
      sync-diag reopen --job j1
      Get the missing results of a gather that succeeded without them
      sync-diag reopen findings --job j1
      Preview the effect
      sync-diag force build --job j1 --dry-run
      Release the agents that are waiting at build in the job j1
      sync-diag force build --job j1
      Preview the effect
      sync-diag abort build --job j1 --dry-run
      End the wait at build in the job j1, and tell the agents why
      sync-diag abort build --job j1 --reason 'release canceled'
      Preview the effect
      sync-diag excuse build b --job j1 --dry-run
      Let the other agents at build in the job j1 continue without b
      sync-diag excuse build b --job j1
      In the job j1, give the missing agents at build 10 more minutes
      sync-diag extend build 10m --job j1
      List all registered agents
      sync-diag registry
      Mark the agents that have been silent for 5 minutes
      sync-diag registry --stale-after 5m
      Register agent a in the job j1, with a role and a capability
      sync-diag register -q a --job j1 --role tester --capability review
      Report that agent a is alive
      sync-diag heartbeat -q a --job j1
      Record what agent a is doing
      sync-diag status -q a ACTIVE --job j1 --action 'running tests'
      Remove agent a when its work is done
      sync-diag deregister -q a --job j1
      Run "make test" as agent a of the job j1
      sync-diag exec a --job j1 -- make test
      Run a worker, and deliver what it prints to the gather findings
      sync-diag exec w1 --job j1 --deliver-to findings --stdout -- ./work
      Deliver the JSON file that a worker writes
      sync-diag exec w2 --job j1 --deliver-to findings --payload @w2.json -- ./work
      As the member writer, run ./work in each phase, for five rounds
      sync-diag phases draft,review --job j1 --agent writer --with editor --until 'test $AGENT_SYNC_ROUND -gt 5' -- ./work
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
