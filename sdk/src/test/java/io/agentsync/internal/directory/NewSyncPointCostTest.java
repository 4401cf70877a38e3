package io.agentsync.internal.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.agentsync.AgentSynchronizer;
import io.agentsync.testing.Installed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Limits the system calls that name a path in the store when two agents in one process meet at a
 * new sync point. The same paths are checked several times, because each answer can change between
 * two steps. Each check protects against something:
 *
 * <ul>
 *   <li>The directory of a space, before a journal is opened or created: a symbolic link that leads
 *       out of the store.
 *   <li>The tombstone, before and after the first append: continuing from the wrong head, or in a
 *       stale journal (J-7).
 *   <li>The journal and tombstone of a gather with the same ID: one ID for both kinds (G-1).
 *   <li>The owners of the settings, the store and the new file's directory: a file that the store's
 *       owner cannot use.
 *   <li>The settings file, after a journal is created: a journal in a store that has been deleted.
 *   <li>The journal's identity, around each open, after each arrival and before the fsync: using a
 *       journal that has been archived, replaced or deleted.
 * </ul>
 */
@Tag("needs-time")
@Timeout(120)
class NewSyncPointCostTest {

  private static final int POINTS = 21;

  @TempDir Path directory;

  @Test
  void aNewSyncPointTakesFiveOpensAndAtMost18OtherCalls() throws Exception {
    Installed.assumeInstalled("strace");
    assumeTrue(strace("true") == 0, "needs the permission to trace");
    String store = directory.resolve("store").toString();
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String classes = System.getProperty("java.class.path");

    assertThat(strace(java, "-cp", classes, TwoAgents.class.getName(), store)).isZero();

    List<String> calls = cheapestPoint(store);
    assertThat(calls).filteredOn(it -> it.contains(" open")).hasSizeBetween(1, 5);
    // Root checks one more owner.
    assertThat(calls)
        .filteredOn(it -> !it.contains(" open"))
        .hasSizeBetween(1, FileOwnership.BY_ROOT ? 18 : 17);
  }

  /** Returns the calls for one sync point. The others may include a poll or a heartbeat. */
  private List<String> cheapestPoint(String store) throws IOException {
    List<String> calls =
        Files.readAllLines(trace()).stream().filter(it -> it.contains(store)).toList();
    List<String> cheapest = calls;
    for (int point = 1; point < POINTS; point++) {
      List<String> some = calls.subList(firstUse(calls, point - 1), firstUse(calls, point));
      if (some.size() < cheapest.size()) {
        cheapest = some;
      }
    }
    return cheapest;
  }

  private static int firstUse(List<String> calls, int point) {
    String journal = "/point-" + point + ".jsonl";
    return (int) calls.stream().takeWhile(it -> !it.contains(journal)).count();
  }

  private int strace(String... command) throws IOException, InterruptedException {
    List<String> words =
        new ArrayList<>(List.of("strace", "-f", "-e", "trace=%file", "-o", trace().toString()));
    words.addAll(List.of(command));
    return new ProcessBuilder(words)
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve("output").toFile())
        .start()
        .waitFor();
  }

  private Path trace() {
    return directory.resolve("trace");
  }

  /** Runs {@code TwoAgents STORE}. */
  static final class TwoAgents {
    private TwoAgents() {}

    public static void main(String[] args) throws Exception {
      Set<String> both = Set.of("a", "b");
      try (AgentSynchronizer sync = AgentSynchronizer.open(args[0])) {
        for (int point = 0; point < POINTS; point++) {
          var first = sync.joinOrCreateSyncPoint("point-" + point, "a", both);
          sync.joinOrCreateSyncPoint("point-" + point, "b", both).get();
          first.get();
        }
      }
    }
  }
}
