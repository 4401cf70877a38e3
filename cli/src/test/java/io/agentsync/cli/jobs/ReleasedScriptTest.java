package io.agentsync.cli.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.RecordedStore;
import io.agentsync.testing.ShortPath;
import io.agentsync.testing.TestSize;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A shell job that was killed, trimmed or finished under a released commit runs with today's tool,
 * and repeats no call that has a result. Each engine's module holds the recorded store.
 */
@Tag("needs-time")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class ReleasedScriptTest {

  /** A script, with the calls that it still has to make and all that it prints. */
  record Sample(String script, List<String> calls, String output) {}

  private static final Sample STEPS =
      new Sample(
          "sample-resumed-job.sh",
          List.of("in-flight-worker", "in-flight-step", "not-started"),
          """
          plan by the release
          notes by the release
          empty by the release
          not-started by today
          in-flight-step by today
          solar by the release
          in-flight-worker by today
          {"text":"wind by the release"}
          """);

  private static final Sample BATCHES =
      new Sample(
          "sample-batches.sh",
          List.of("tides.txt", "summary", "failed", "in-flight", "queued"),
          """
          redone-script: "ABANDONED"
          chapter 9 by the release
          chapter 10 by the release
          chapter 11 by the release
          chapter 2 by the release
          chapter 1 by the release
          plan by the release
          summary by today
          wind.txt by the release
          tides.txt by today
          solar.txt by the release
          small by the release
          failed by today
          in-flight by today
          queued by today
          finished-batch: "GOOD"
          redone-script: "GOOD"
          killed-batch: "GOOD"
          """);

  private static final String TRIMMED_BY = "1b16d44b-trimmed";

  private static final Sample TRIMMED =
      new Sample(
          "sample-trimmed-batch.sh",
          List.of("monday", "thursday"),
          """
          archive by the release
          wednesday by the release
          archive by the release
          monday by today
          wednesday by the release
          thursday by today
          """);

  private static final String FINISHED_BY = "6b23ea7d-guests";

  private static final Sample FINISHED =
      new Sample(
          "sample-finished-jobs.sh",
          List.of(),
          """
          plan by the release
          wind by the release
          tides by the release
          solar by the release
          outline by the release
          wind.txt by the release
          tides.txt by the release
          critic by the release
          """);

  @TempDir(factory = ShortPath.class)
  private Path directory;

  static Stream<Arguments> recordings() {
    return Stream.of(
        Arguments.of("56382627-resumed", STEPS),
        Arguments.of("9fd4d8fb-resumed", STEPS),
        Arguments.of("9fd4d8fb-stages", BATCHES),
        Arguments.of("1b16d44b-resumed", STEPS),
        Arguments.of("1b16d44b-stages", BATCHES));
  }

  /** Each engine's own tests read every one of these stores, at both sizes. */
  static List<Arguments> recordingsForServers() {
    return TestSize.sample(1, recordings().toList());
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("recordings")
  void aKilledScriptFinishesInADirectory(String release, Sample sample) throws Exception {
    assertFinishes(sample, RecordedStore.inDirectory(release, directory));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("recordingsForServers")
  void aKilledScriptFinishesOnPostgres(String release, Sample sample) throws Exception {
    RecordedStore.onPostgres(release, store -> assertFinishes(sample, store));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("recordingsForServers")
  void aKilledScriptFinishesOnZooKeeper(String release, Sample sample) throws Exception {
    RecordedStore.onZooKeeper(release, directory, store -> assertFinishes(sample, store));
  }

  @Test
  void job15_aTrimmedBatchKeepsItsResultsInADirectory() throws Exception {
    assertFinishes(TRIMMED, RecordedStore.inDirectory(TRIMMED_BY, directory));
  }

  @Test
  void job15_aTrimmedBatchKeepsItsResultsOnPostgres() throws Exception {
    RecordedStore.onPostgres(TRIMMED_BY, store -> assertFinishes(TRIMMED, store));
  }

  @Test
  void job15_aTrimmedBatchKeepsItsResultsOnZooKeeper() throws Exception {
    RecordedStore.onZooKeeper(TRIMMED_BY, directory, store -> assertFinishes(TRIMMED, store));
  }

  @Test
  void finishedJobsRepeatNoCallInADirectory() throws Exception {
    assertFinishes(FINISHED, RecordedStore.inDirectory(FINISHED_BY, directory));
  }

  @Test
  void finishedJobsRepeatNoCallOnPostgres() throws Exception {
    RecordedStore.onPostgres(FINISHED_BY, store -> assertFinishes(FINISHED, store));
  }

  @Test
  void finishedJobsRepeatNoCallOnZooKeeper() throws Exception {
    RecordedStore.onZooKeeper(FINISHED_BY, directory, store -> assertFinishes(FINISHED, store));
  }

  private void assertFinishes(Sample sample, String store) throws Exception {
    SampleScript ran = SampleScript.run(sample.script(), store, directory);

    assertThat(ran.calls()).containsExactlyInAnyOrderElementsOf(sample.calls());
    assertThat(ran.output()).isEqualTo(sample.output().lines().toList());
  }
}
