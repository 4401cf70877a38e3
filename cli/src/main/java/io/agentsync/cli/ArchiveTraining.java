package io.agentsync.cli;

import io.agentsync.cli.invocation.Console;
import java.util.List;

/**
 * Runs the common subcommands once in one JVM. The launcher lets Java archive the classes that they
 * load, so that later calls start faster.
 */
final class ArchiveTraining {

  /** Any files will do. The second input waits in the queue, and a second run replays both. */
  private static final String BATCH =
      "fanout each --job j -P 1 --stdin --files /bin/sh /usr/bin/env -- echo {} /etc/passwd";

  private static final List<String> CALLS =
      List.of(
          "sync warm --agent up --with up",
          "arrive open --agent up --with up,other",
          "sync late --agent up --with other --timeout 10ms",
          "register other",
          "heartbeat other",
          "deliver found --job j --agent up --payload 1",
          "gather found --job j --agent lead --from up",
          BATCH,
          BATCH,
          "arrive new --agent a --with b",
          "list",
          "list --json",
          "list --color always");

  private ArchiveTraining() {}

  /**
   * Runs the subcommands.
   *
   * @param args an empty directory for their store
   */
  public static void main(String[] args) {
    Console console = Console.ofProcess();
    for (String call : CALLS) {
      Main.run(console, ("--store " + args[0] + " " + call).split(" "));
    }
    // The real entry point loads classes of its own. It ends the JVM, so it comes last.
    Main.main(new String[] {"--store", args[0], "list"});
  }
}
