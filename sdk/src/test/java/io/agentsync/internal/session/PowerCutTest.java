package io.agentsync.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.directory.FlakyDisk;
import io.agentsync.internal.follow.JournalReader.Reading;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.model.Durability;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A power failure never undoes a delivered outcome, whichever write the disk refuses (W-2). Each
 * case plays the same generations again, with the next sync as the first that is refused.
 */
@Tag("needs-time")
class PowerCutTest {

  private static final int GENERATIONS = 5;

  /** Long enough for records that cross pages. */
  private static final String PAYLOAD = "x".repeat(3000);

  private final ManualClock time = new ManualClock("here");
  private int processes;

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void w02_noToldEndIsTakenBack_andAllGoOnWhenTheDiskDoes(int refused) throws IOException {
    int first = 1;
    while (play(first, refused)) {
      first++;
    }
    assertThat(first + refused).isGreaterThan(GENERATIONS);
  }

  /** Returns whether the disk had refused all that it was to refuse before the end. */
  private boolean play(int first, int refused) throws IOException {
    Path root = Files.createDirectory(directory.resolve("store-" + first));
    try (FlakyDisk disk = new FlakyDisk(root).refuse(first, refused)) {
      List<TestProcess> crew = new ArrayList<>(List.of(process(disk), process(disk)));
      for (int i = 0; i < GENERATIONS; i++) {
        complete(crew, i % 2, disk);
        // Opens the journal after a failure was reported to the others.
        crew.set(i % 2, process(disk));
      }
      if (!disk.worksAgain()) {
        return false;
      }
      assertThat(complete(List.of(process(disk), process(disk)), 0, disk)).isTrue();
      return true;
    }
  }

  /** Returns whether both agents continue. */
  private boolean complete(List<TestProcess> crew, int first, FlakyDisk disk) throws IOException {
    RecordingSink<SyncResult> one = call(crew.get(first), first);
    RecordingSink<SyncResult> other = call(crew.get(1 - first), 1 - first);
    assertDurable(other, disk);
    crew.get(first).poll();
    assertDurable(one, disk);
    return one.succeeded() && other.succeeded();
  }

  private static RecordingSink<SyncResult> call(TestProcess process, int member) {
    List<String> agents = List.of("a", "b");
    RecordingSink<SyncResult> recorded =
        process.enqueueWithPayload(PAYLOAD, agents.get(member), agents.get(1 - member));
    process.worker().runQueued();
    return recorded;
  }

  private TestProcess process(FlakyDisk disk) {
    time.advance(Duration.ofMillis(1));
    return new TestProcess(
        "process-" + ++processes, disk.store(), time, Durability.POWER, Long.MAX_VALUE);
  }

  private void assertDurable(RecordingSink<SyncResult> recorded, FlakyDisk disk)
      throws IOException {
    if (!recorded.succeeded()) {
      return;
    }
    Path copy = Files.createTempDirectory(directory, "after-power-cut");
    Map<Long, SyncOutcome> left = new HashMap<>();
    Consumer<Reading<SyncPoint>> reader =
        reading ->
            reading
                .state()
                .generations()
                .forEach(past -> past.end().ifPresent(e -> left.put(past.number(), e.outcome())));
    new SyncPointReader(disk.afterPowerCut(copy))
        .readAll(TestProcess.POINT, reader)
        .ifPresent(reader);
    assertThat(left).containsEntry(recorded.result().generation(), recorded.result().outcome());
  }
}
