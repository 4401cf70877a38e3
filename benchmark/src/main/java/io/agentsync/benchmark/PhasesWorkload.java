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

  /** A member's script, which gets its name and the number of phases. */
  private record Loop(String title, int phases, String script) {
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
          exec scripts/sync-diag phases x,y,z --agent $0 --with a,b,c \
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

  void measure(int turns) throws IOException {
    // Meanwhile, the launcher finishes its class archive.
    millisPerPhase(SYNC);
    Comparison.inTurn(turns, new ArrayList<>(List.of(PHASES, SYNC)), this::millisPerPhase)
        .rows("ms for one phase of three members")
        .forEach(System.out::println);
  }

  private double millisPerPhase(Loop loop) throws IOException {
    Path store = Files.createTempDirectory(disk, "").resolve("store");
    List<Process> members = new ArrayList<>();
    long start = System.nanoTime();
    for (String member : MEMBERS) {
      ProcessBuilder builder =
          new ProcessBuilder("sh", "-c", loop.script(), member, Integer.toString(loop.phases()));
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
