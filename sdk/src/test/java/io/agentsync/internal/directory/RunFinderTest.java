package io.agentsync.internal.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.journal.Space;
import io.agentsync.testing.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunFinderTest {

  private static final String KIND = "syncpoints";
  private static final int JOBS = RunFinder.RECHECKED + TestSize.of(10, RunFinder.RECHECKED);

  @TempDir Path root;

  /** Returns a finder that has seen all jobs once. */
  private RunFinder besideJobs() throws IOException {
    create(JOBS, "jobpoints");
    RunFinder runs = new RunFinder(new DirectoryLayout(root));
    assertThat(runs.spaces(KIND)).isEmpty();
    return runs;
  }

  private void create(int runs, String kind) throws IOException {
    for (int i = 0; i < runs; i++) {
      Files.createDirectories(root.resolve("runs/job-" + i).resolve(kind));
    }
  }

  @Test
  void aNewRunIsFoundImmediately() throws IOException {
    RunFinder runs = besideJobs();

    Files.createDirectories(root.resolve("runs/night").resolve(KIND));

    assertThat(runs.spaces(KIND)).map(Space::toString).containsExactly("runs/night/syncpoints");
  }

  @Test
  void theKnownDirectoriesAreCheckedAgainInTurns() throws IOException {
    RunFinder runs = besideJobs();

    create(JOBS, KIND);

    assertThat(runs.spaces(KIND)).hasSize(RunFinder.RECHECKED);
    assertThat(runs.spaces(KIND)).hasSize(JOBS);
  }
}
