package io.agentsync.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares {@code sync-diag phases} with a loop around {@code sync-diag sync}, for three members
 * whose work is {@code true}. The times include the start of the JVMs.
 */
final class PhasesWorkload {

  private static final List<String> MEMBERS = List.of("a", "b", "c");

  /** A member's script, which gets its name, the number of phases and the checkout. */
  private record Loop(String title, int phases, String script, String checkout) {
    Loop(String title, int phases, String script) {
      this(title, phases, script, ".");
    }

    @Override
    public String toString() {
      return title;
    }
  }

  private static final Loop PHASES =
      new Loop(
          "`phases`",
          300,
          """
          exec "$2"/scripts/sync-diag phases x,y,z --agent $0 --with a,b,c \
            --until "test \\$AGENT_SYNC_ROUND -gt $(($1 / 3))" -- true
          """);

  private static final Loop SYNC =
      new Loop(
          "A loop around `sync`",
          15,
          """
          for round in $(seq $(($1 / 3))); do for phase in x y z; do
            env true && scripts/sync-diag sync $phase --agent $0 --with a,b,c -q || exit
          done; done
          """);

  private final Path disk;

  PhasesWorkload(Path disk) {
    this.disk = disk;
  }

  /** Prints the rows. If there is an {@code earlier} checkout, it replaces the loop. */
  void measure(int turns, String earlier) throws IOException {
    Loop rival =
        earlier.isEmpty()
            ? SYNC
            : new Loop(
                "`phases`, " + Path.of(earlier).getFileName(),
                PHASES.phases(),
                PHASES.script(),
                earlier);
    // Meanwhile, the launchers finish their class archives.
    millisPerPhase(SYNC);
    if (!earlier.isEmpty()) {
      millisPerPhase(rival);
    }
    Comparison.inTurn(turns, new ArrayList<>(List.of(PHASES, rival)), this::millisPerPhase)
        .rows("ms for one phase of three members")
        .forEach(System.out::println);
  }

  private double millisPerPhase(Loop loop) throws IOException {
    Path store = Files.createTempDirectory(disk, "").resolve("store");
    List<Process> members = new ArrayList<>();
    long start = System.nanoTime();
    for (String member : MEMBERS) {
      ProcessBuilder builder =
          new ProcessBuilder(
              "sh", "-c", loop.script(), member, Integer.toString(loop.phases()), loop.checkout());
      builder.environment().put("AGENT_SYNC_STORE", store.toString());
      members.add(builder.inheritIO().start());
    }
    for (Process member : members) {
      if (member.onExit().join().exitValue() != 0) {
        members.forEach(Process::destroy);
        throw new IOException(loop + " exited with " + member.exitValue());
      }
    }
    return (System.nanoTime() - start) / 1e6 / loop.phases();
  }
}
