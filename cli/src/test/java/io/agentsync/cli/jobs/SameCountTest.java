package io.agentsync.cli.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.InternalAccess;
import io.agentsync.cli.testing.ProblemCounts;
import io.agentsync.model.text.Scope;
import io.agentsync.testing.NeedsProc;
import io.agentsync.testing.ShortPath;
import io.agentsync.testing.TestSize;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Every format counts the same problems. {@code StoriesTest} checks the same for teams. */
@Tag("needs-time")
@NeedsProc
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class SameCountTest {
  private static final Scope JOB = Scope.ofJob("night");
  private static final int STEPS = 24;

  @TempDir(factory = ShortPath.class)
  private Path directory;

  static LongStream seeds() {
    return LongStream.range(
        TestSize.SEED, TestSize.SEED + Integer.getInteger("agentsync.seeds", TestSize.of(4, 60)));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void inRandomJobs(long seed) throws Exception {
    try (JobScript script = new JobScript(directory)) {
      RandomJobSteps generator =
          new RandomJobSteps(script, new Random(new Random(seed).nextLong()));
      List<String> steps = new ArrayList<>();
      for (int i = 1; i <= STEPS; i++) {
        Scope scope = generator.nextScope();
        // Random steps seldom kill a program in a stage.
        String step = i == STEPS * 3 / 4 ? "kill" : generator.next(scope);
        steps.add(scope.inLog(step));
        script.take(scope, step);
        if (i % 3 == 0) {
          Map<String, Long> counts = counts(script);
          assertThat(Set.copyOf(counts.values())).as("%s after %s", counts, steps).hasSize(1);
        }
      }
    }
  }

  @Test
  void aKilledProgramIsOneProblemInEveryFormat() throws Exception {
    try (JobScript script = killedInFanOut()) {
      assertThat(counts(script).values()).as("%s", counts(script)).containsOnly(1L);
    }
  }

  @Test
  void aKilledProgramIsOneAlarm() throws Exception {
    try (JobScript script = killedInFanOut()) {
      assertThat(PrintedAlarms.of(script.tool().run("stats", "--changes")).subjects()).hasSize(1);
    }
  }

  @Test
  void programsStillGetEveryCause() throws Exception {
    try (JobScript script = killedInFanOut()) {
      assertThat(script.tool().run("diagnose", "--json").json().get("causes"))
          .hasSizeGreaterThan(1);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "'', UNHEALTHY: 3 warnings",
    "-v, UNHEALTHY: 3 warnings",
    "--output=plain, verdict\tfacts\tUNHEALTHY\t0\t3"
  })
  void theDiagnosisOfOneWaitCountsTheSameInEveryFormat(String option, String verdict)
      throws Exception {
    try (JobScript script = new JobScript(directory)) {
      String steps =
          "java boss; boss gathers facts a,b,c,d; block a for facts; a throws;"
              + " block b for facts; b throws; exec c for facts; c throws; block d for facts";
      for (String step : steps.split("; ", -1)) {
        script.take(JOB, step);
      }

      assertThat(
              script.tool().run(("diagnose facts --job night " + option).split(" ", 0)).lastLine())
          .isEqualTo(verdict);
    }
  }

  private JobScript killedInFanOut() throws Exception {
    JobScript script = new JobScript(directory);
    for (String step : List.of("java boss", "boss fans-out facts wind,sun", "kill", "later 20s")) {
      script.take(JOB, step);
    }
    return script;
  }

  private static Map<String, Long> counts(JobScript script) {
    return ProblemCounts.in(script.tool(), InternalAccess.admin(script.service()));
  }
}
