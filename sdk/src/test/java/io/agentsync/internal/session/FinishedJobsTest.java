package io.agentsync.internal.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.agentsync.internal.session.FinishedJobsMain.Job;
import io.agentsync.internal.session.worker.SyncPointWorkers;
import io.agentsync.testing.TestSize;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Finished jobs cost a service nothing. At its full size, this test idles for real minutes. */
@Tag("needs-time")
@EnabledOnOs(OS.LINUX)
class FinishedJobsTest {

  private static final Pattern ONLY_FIGURES =
      Pattern.compile(
          "jobs=200 files=(\\d+) threads=(\\d+)\njobs=\\d+ files=(\\d+) threads=(\\d+)\n");

  @TempDir private Path directory;

  @ParameterizedTest
  @EnumSource
  void manyJobsRaiseNoAlarm_andLeaveAsMuchOpenAsTwoHundred(Job job) throws Exception {
    String output = runService(job);

    Matcher figures = ONLY_FIGURES.matcher(output);
    assertThat(figures.matches()).as("no warning or alarm in:%n%s", output).isTrue();
    // A few come and go, such as the files that the listeners' poll is reading.
    assertThat(number(figures, 3)).as(output).isCloseTo(number(figures, 1), within(5));
    assertThat(number(figures, 4)).as(output).isCloseTo(number(figures, 2), within(5));
    // The cap on open journals alone would leave the same 500 files open both times.
    assertThat(number(figures, 3)).as(output).isLessThan(SyncPointWorkers.MANY);
  }

  private static int number(Matcher figures, int group) {
    return Integer.parseInt(figures.group(group));
  }

  private String runService(Job job) throws Exception {
    Path output = directory.resolve("output");
    Process service =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dslf4j.provider=" + PrintedWarnings.class.getName(),
                "-Dslf4j.internal.verbosity=WARN",
                "-cp",
                System.getProperty("java.class.path"),
                FinishedJobsMain.class.getName(),
                directory.resolve("store").toString(),
                job.name(),
                Boolean.toString(TestSize.FULL))
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(service.waitFor(10, TimeUnit.MINUTES)).isTrue();
      return Files.readString(output);
    } finally {
      service.destroyForcibly();
    }
  }
}
